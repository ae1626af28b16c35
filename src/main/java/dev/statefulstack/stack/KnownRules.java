package dev.statefulstack.stack;

import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.Advisories;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.ClientValidator;
import dev.statefulstack.internal.generate.CompanyRules;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.generate.CustomObject;
import dev.statefulstack.internal.generate.ExtraEnv;
import dev.statefulstack.internal.generate.GrantTargets;
import dev.statefulstack.internal.generate.ImageVersions;
import dev.statefulstack.internal.generate.IssuerValidator;
import dev.statefulstack.internal.generate.JvmOptions;
import dev.statefulstack.internal.generate.LoadBalancerRules;
import dev.statefulstack.internal.generate.ProbeValidator;
import dev.statefulstack.internal.generate.RepeatedCalls;
import dev.statefulstack.internal.generate.SecretCopies;
import dev.statefulstack.internal.generate.Stop;
import dev.statefulstack.internal.generate.UseValidator;
import dev.statefulstack.internal.lint.checks.AllowRules;
import dev.statefulstack.internal.lint.checks.AmountRules;
import dev.statefulstack.internal.lint.checks.EnvRules;
import dev.statefulstack.internal.lint.checks.GeneralChecks;
import dev.statefulstack.internal.lint.checks.NameRules;
import dev.statefulstack.internal.lint.checks.PortRules;
import dev.statefulstack.internal.lint.fields.KeyRules;
import dev.statefulstack.internal.manifest.FieldTypes;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.text.values.Texts;
import java.util.ArrayList;
import java.util.List;

/** Lists the rules of stacks and environments, for {@code .allow} and for the rule catalog. */
@Internal
public final class KnownRules {
    private KnownRules() {}

    /** Returns the rules that generating the stack can report, alone or as part of an environment. */
    public static List<Rule> reportedBy(StackBase<?> stack) {
        List<Rule> rules = new ArrayList<>(GeneralChecks.rules());
        rules.addAll(Rule.in(
                StackBase.class,
                OptionValidator.class,
                CompanyRules.class,
                RepeatedCalls.class,
                JvmOptions.class,
                ClientValidator.class,
                IssuerValidator.class,
                SecurityValidator.class,
                GrantValidator.class,
                GrantTargets.class,
                LoadBalancerValidator.class,
                LoadBalancerRules.class,
                ConfigContract.class,
                ConfigContractValidator.class,
                BackupValidator.class,
                BackupCoverage.class,
                ReleaseValidator.class,
                ExtraEnv.class,
                ImageVersions.class,
                ImageListValidator.class,
                Advisories.class,
                Edits.class,
                PodValidator.class,
                Stop.class,
                ContentNames.class,
                ConfigReaders.class,
                FluxSubstitution.class,
                References.class,
                SharedObjects.class,
                SecretCollisions.class,
                MissingNamespaces.class));
        rules.addAll(Rule.in(AmountRules.class, EnvRules.class, NameRules.class, ChecksBase.class, PortRules.class));
        for (Rule rule : Rule.in(AllowRules.class)) {
            rules.add(rule.asFatal());
        }
        if (stack instanceof BuiltInBase) {
            rules.addAll(Rule.in(ProbeValidator.class, VersionOption.class, HelperResources.class));
        }
        rules.addAll(stack.rules());
        for (ManifestCheck check : stack.checks()) {
            rules.addAll(check.rules());
        }
        return rules;
    }

    /** Returns the rules whose ids the stack's {@code .allow} accepts: also those of {@code plan}, without their texts. */
    public static List<Rule> allowableOn(StackBase<?> stack) {
        List<Rule> rules = reportedBy(stack);
        // A file has the ids of plan's rules, so that generation needs no class of plan. A line has the id, with ! if
        // the rule cannot be silenced, and then the stacks that it is limited to.
        for (String line : Texts.of("rules/plan.txt").lines().toList()) {
            List<String> words = List.of(line.split(" ", -1));
            if (words.size() == 1 || words.contains(stack.getClass().getSimpleName())) {
                String id = words.getFirst();
                rules.add(id.startsWith("!") ? Rule.fatal(id.substring(1), "", "") : Rule.info(id, "", ""));
            }
        }
        return rules;
    }

    /** Returns the additional rules for objects that {@code Environment.with} adds. */
    public static List<Rule> ofAddedObjects() {
        List<Rule> rules = Rule.in(
                CustomObject.class,
                CustomObjects.class,
                CustomObjectValidator.class,
                KeyRules.class,
                GeneratedSecrets.class,
                SecretCopies.class);
        rules.addAll(FieldTypes.rules());
        return rules;
    }

    /** Returns the additional rules of a stack that uses servers. */
    public static List<Rule> ofConnections() {
        return Rule.in(Connections.class, Wiring.class, ServerCopies.class, UseValidator.class);
    }
}
