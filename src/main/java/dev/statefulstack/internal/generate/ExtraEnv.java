package dev.statefulstack.internal.generate;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.EnvRules;
import dev.statefulstack.internal.model.Dns;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.TargetCluster;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Peers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Inserts the user's environment variables after the generated ones, or before the first generated variable that references them.
 *
 * <p>Invalid variables are reported here, where the source location is known. They are omitted from the model, so that the manifest checks
 * do not report them again.
 */
public final class ExtraEnv {
    /** Also reported for arguments and files. */
    static final Rule MALFORMED_PEERS = Rule.fatal(
            "peer-expression-malformed",
            "the members would get a placeholder instead of a name or a number",
            "statefulstack");

    private final Settings settings;
    private final Report report;
    private final List<Setting<Env>> extra;

    /** Whether references are left to the checks of the finished manifests. */
    private final boolean keepsReferences;

    private ExtraEnv(Settings settings, Report report, boolean keepsReferences) {
        this.keepsReferences = keepsReferences;
        this.settings = settings;
        this.report = report;
        this.extra = settings.options().given(CommonOptions.ENV);
    }

    public static StackModel addTo(StackModel model, Settings settings, Report report) {
        return addTo(model, new ExtraEnv(settings, report, false));
    }

    /**
     * Adds the variables that a system computes. An option's value can put {@code $(NAME)} into them, and the user's variables,
     * which may define it, are not in the model yet.
     */
    public static StackModel addComputedTo(StackModel model, Settings settings, Report report) {
        return addTo(model, new ExtraEnv(settings, report, true));
    }

    private static StackModel addTo(StackModel model, ExtraEnv env) {
        if (env.extra.isEmpty()) {
            return model;
        }
        List<Group> groups = new ArrayList<>();
        for (Group group : model.groups()) {
            groups.add(group.withEnv(env.after(group, model.target())));
        }
        return model.withGroups(groups);
    }

    private List<Env> after(Group group, TargetCluster site) {
        List<Env> computed = group.container().env();
        Set<String> computedNames = names(computed);
        Set<String> all = new HashSet<>(computedNames);
        all.addAll(names(settings.options().values(CommonOptions.ENV)));
        Set<String> defined = new HashSet<>(computedNames);
        List<Env> env = new ArrayList<>(computed);
        for (Setting<Env> setting : extra) {
            Env typed = setting.get();
            Env variable = computed(setting, typed, group, site);
            boolean refersWell = keepsReferences || hasValidReferences(setting, variable, defined, all);
            if (!defined.add(variable.name())) {
                report.add(duplicate(setting, variable.name(), computedNames.contains(variable.name())));
            } else if (refersWell) {
                env.add(place(variable, env), variable);
            }
        }
        return env;
    }

    /** Kubernetes expands only references to variables that are defined earlier. */
    private static int place(Env variable, List<Env> env) {
        if (variable.source() instanceof Env.Text own
                && !EnvReferences.in(own.text()).isEmpty()) {
            return env.size();
        }
        for (int i = 0; i < env.size(); i++) {
            if (env.get(i).source() instanceof Env.Text text
                    && EnvReferences.in(text.text()).contains(variable.name())) {
                return i;
            }
        }
        return env.size();
    }

    /** Resolves a peer list or a client view to a literal value. */
    private Env computed(Setting<Env> setting, Env variable, Group group, TargetCluster site) {
        if (variable.source() instanceof ClientView view) {
            return Env.of(variable.name(), view.address());
        }
        if (variable.source() instanceof Peers peers) {
            Peers.Problem problem = peers.problem(group.kind(), group.identity(), group.ports());
            if (problem == null) {
                return Env.of(variable.name(), peers.text(group.identity(), group.ports(), new Dns(site)));
            }
            report.add(settings.finding(MALFORMED_PEERS, setting, problem.what(), problem.fix()));
            return Env.of(variable.name(), "");
        }
        return variable;
    }

    /** Reports the references that Kubernetes does not expand, and returns whether the user allows them all. */
    private boolean hasValidReferences(Setting<Env> setting, Env variable, Set<String> defined, Set<String> all) {
        List<Violation> unresolved = variable.source() instanceof Env.Text text
                ? EnvRules.checkReferences(variable.name(), text.text(), defined, all)
                : List.of();
        List<Finding> findings = unresolved.stream()
                .map(violation -> settings.finding(setting, violation))
                .toList();
        findings.forEach(report::add);
        return Allow.filter(settings, findings).isEmpty();
    }

    private Finding duplicate(Setting<Env> setting, String name, boolean computed) {
        return settings.finding(
                EnvRules.DUPLICATE,
                setting,
                name + (computed ? " is already generated" : " was set by an earlier call"),
                computed
                        ? "remove the call, and set the option that generates the variable instead, such as .config(key, value)"
                        : "keep one of the calls; to replace the value of a base stack, call .withoutEnv(\"" + name
                                + "\") first");
    }

    private static Set<String> names(List<Env> env) {
        Set<String> names = new HashSet<>();
        for (Env variable : env) {
            names.add(variable.name());
        }
        return names;
    }
}
