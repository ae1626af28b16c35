package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.ProcessOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.EnvRules;
import dev.statefulstack.internal.lint.checks.NameRules;
import dev.statefulstack.internal.lint.checks.PortRules;
import dev.statefulstack.internal.lint.checks.SizeRules;
import dev.statefulstack.internal.model.Container;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Port;
import dev.statefulstack.stack.ProcessBase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Validates the options of {@link ProcessBase}. */
public final class ProcessValidator extends ChecksBase {
    private static final Rule IMAGE =
            Rule.fatal("image-missing", "without an image there is nothing to run", "statefulstack");
    private static final Rule NO_PORT =
            Rule.fatal("port-missing", "Services, probes and policies are computed from the ports", "statefulstack");
    private static final Rule NO_PROGRAM = Rule.fatal(
            "command-empty",
            "the API server rejects a hook without a command, and an empty program name cannot be executed",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go validateExecAction; execve(2)");
    private static final Rule USER = Rule.fatal(
            "user-illegal",
            "the pods must not run as root, and user IDs have at most 31 bits",
            "Pod Security Standards, restricted; kubernetes/kubernetes pkg/apis/core/validation");
    private static final Rule USER_UNKNOWN = Rule.warning(
            "user-unknown",
            "the pods have runAsNonRoot, so the kubelet rejects an image whose user is root or not numeric; and"
                    + " without fsGroup, root owns the volumes",
            "kubernetes/kubernetes pkg/kubelet/kuberuntime/security_context.go verifyRunAsNonRoot");
    private static final Rule SECONDS = Rule.fatal(
            "seconds-out-of-range", "the duration is negative, or longer than any process needs", "statefulstack");

    private static final long HIGHEST_USER = Integer.MAX_VALUE;

    /** A day. */
    private static final int MAX_SECONDS = 24 * 60 * 60;

    private final Options options;
    private final Group.Kind kind;
    private final Identity identity;
    private final List<Port> ports;
    private final MountValidator mounts;

    /** The variables that the containers and Jobs get besides the user's. */
    private final Set<String> generated = new HashSet<>();

    private boolean needsPort = true;

    public ProcessValidator(Settings settings, Report report, Group.Kind kind) {
        super(settings, report);
        this.options = settings.options();
        this.kind = kind;
        this.identity = Identity.only(settings.name(), settings.replicas(), settings.firstOrdinal());
        this.ports = options.values(ProcessOptions.PORT);
        this.mounts = new MountValidator(settings, report, this::peers);
    }

    /** Returns the rules that these checks report, and those of the given classes. */
    public static List<Rule> rulesWith(Class<?>... others) {
        List<Rule> rules = new ArrayList<>(
                Rule.in(ProcessValidator.class, MountValidator.class, ProbeValidator.class, SizeRules.class));
        rules.addAll(Rule.in(others));
        return rules;
    }

    /** Validates an application, which needs no port, and has these variables from its servers. */
    public void runForApplication(List<Env> connections) {
        connections.forEach(variable -> generated.add(variable.name()));
        needsPort = false;
        run();
    }

    /** Returns the calls that apply only to long-running pods. */
    public List<Setting<?>> servingOptions() {
        List<Setting<?>> calls = new ArrayList<>();
        for (Option<?> option : List.of(
                ProcessOptions.PORT,
                ProcessOptions.STARTUP,
                ProcessOptions.READINESS,
                ProcessOptions.LIVENESS,
                ProcessOptions.BEFORE_START,
                ProcessOptions.GRACE)) {
            calls.addAll(options.all(option));
        }
        return calls;
    }

    public void run() {
        if (settings.imageSetting() == null) {
            add(
                    IMAGE,
                    null,
                    "the stack has no image",
                    "call .image(\"registry.example.com/" + settings.name() + ":1.0\")");
        }
        ports();
        arguments();
        steps(ProcessOptions.BEFORE_START);
        steps(ProcessOptions.JOB);
        mounts.run();
        user();
        new ProbeValidator(settings, report).run();
        seconds(grace());
    }

    private void ports() {
        if (needsPort && options.all(ProcessOptions.PORT).isEmpty()) {
            add(
                    NO_PORT,
                    null,
                    "the stack has no port",
                    "call .port(\"http\", 8080) with the port that the process listens on");
        }
        Map<String, Setting<Port>> seen = new HashMap<>();
        for (Setting<Port> setting : options.given(ProcessOptions.PORT)) {
            Port port = setting.get();
            Setting<Port> other = seen.putIfAbsent(port.number() + "/" + port.protocol(), setting);
            Setting<Port> namesake = seen.putIfAbsent(port.name(), setting);
            Violation invalid = PortRules.checkNumber(port.number());
            if (invalid != null) {
                add(setting, invalid);
            } else if (other != null) {
                add(PortRules.DUPLICATE, setting, other + " is the same port", "use another number for one of them");
            } else if (namesake != null) {
                add(PortRules.DUPLICATE, setting, namesake + " has the same name", "use another name for one of them");
            }
            add(setting, PortRules.checkName(port.name()));
        }
    }

    private void arguments() {
        Setting<List<String>> command = options.setting(ProcessOptions.COMMAND);
        program(command);
        if (command != null && command.value() != null) {
            references(command, command.value(), false);
        }
        for (Setting<ProcessOptions.Argument> setting : options.given(ProcessOptions.ARGUMENT)) {
            ProcessOptions.Argument argument = setting.get();
            references(setting, List.of(argument.text()), false);
            if (argument.peers() != null) {
                peers(setting, argument.peers());
            }
        }
    }

    /** Validates that a command names a program. */
    public void program(@Nullable Setting<List<String>> setting) {
        if (setting != null && setting.value() != null) {
            program(setting, setting.value());
        }
    }

    private void program(Setting<?> setting, List<String> words) {
        if (words.isEmpty() || words.getFirst().isEmpty()) {
            add(
                    NO_PROGRAM,
                    setting,
                    words.isEmpty() ? "the command is empty" : "the program name is empty",
                    "pass the program and each argument as separate strings, or remove the call");
        }
    }

    /**
     * Validates references that look like variables. A shell's <code>$(command)</code> is valid where a shell runs it.
     *
     * @param isJob whether the command belongs to a Job, which gets fewer variables than the members
     */
    private void references(Setting<?> setting, List<String> words, boolean isJob) {
        Set<String> defined = new HashSet<>(isJob ? List.of() : List.of(Env.POD_NAME));
        defined.addAll(generated);
        for (Setting<Env> env : settings.envSettings()) {
            if (!isJob || ProcessModeler.isReferenced(env.get())) {
                defined.add(env.get().name());
            }
        }
        for (String reference :
                words.stream().flatMap(word -> EnvReferences.in(word).stream()).toList()) {
            if (!defined.contains(reference) && isJob && isUserVariable(reference)) {
                add(
                        EnvRules.UNDEFINED,
                        setting,
                        "a Job does not get the variable " + reference,
                        "use the literal value: Jobs get only variables from Secrets and ConfigMaps, so that other changes do not"
                                + " rerun them");
            } else if (!defined.contains(reference)) {
                Violation unresolved = EnvRules.explain("the argument", reference, defined, defined);
                if (unresolved.rule().equals(EnvRules.SHELL_SYNTAX) || EnvReferences.isVariable(reference)) {
                    add(setting, unresolved);
                }
            }
        }
    }

    private boolean isUserVariable(String variable) {
        return settings.hasEnv(variable);
    }

    private void steps(Option<Container.OneShotCommand> option) {
        boolean isJob = option == ProcessOptions.JOB;
        int most = Names.LABEL - (isJob ? settings.name().length() + 1 + Task.CHECKSUM : 0);
        for (Setting<Container.OneShotCommand> setting : options.all(option)) {
            Container.OneShotCommand step = setting.value();
            if (step == null) {
                continue;
            }
            program(setting, step.command());
            references(setting, step.command(), isJob);
            if (!Names.isLabel(step.name()) || step.name().length() > most) {
                add(
                        NameRules.ILLEGAL,
                        setting,
                        "'" + step.name() + "' is not a valid name for " + (isJob ? "a Job" : "an init container"),
                        "use up to " + most
                                + " lower-case letters, digits and dashes, beginning and ending with a letter"
                                + " or digit");
            } else if (!isJob && step.name().equals(settings.name())) {
                add(
                        NameRules.ILLEGAL,
                        setting,
                        "the main container has the same name",
                        "use a name that describes the command");
            }
            if (step.image() != null) {
                image(setting, step.image());
            }
        }
    }

    private void peers(Setting<?> setting, Peers peers) {
        Peers.Problem problem = peers.problem(kind, identity, ports);
        if (problem != null) {
            add(ExtraEnv.MALFORMED_PEERS, setting, peers + ": " + problem.what(), problem.fix());
        }
    }

    private void user() {
        Setting<Long> setting = options.setting(ProcessOptions.USER);
        if (setting == null) {
            add(
                    USER_UNKNOWN,
                    null,
                    "the stack has no user ID",
                    "call .user(id) with the numeric user ID that the image expects");
        } else if (setting.value() != null && (setting.value() < 1 || setting.value() > HIGHEST_USER)) {
            add(USER, setting, "the user ID is " + setting.value(), "use a number from 1 to " + HIGHEST_USER);
        }
    }

    /** Validates a mount path, and returns whether it is usable. */
    public boolean mountPath(Setting<?> setting, String path) {
        return mounts.path(setting, path);
    }

    /** Returns the liveness setting if it performs the same action as the readiness probe, or else null. */
    public @Nullable Setting<?> livenessLikeReadiness() {
        return new ProbeValidator(settings, report).livenessLikeReadiness();
    }

    /** Whether there is a port that can be used. */
    public boolean hasPorts() {
        return !ports.isEmpty();
    }

    /** Returns the grace period's setting, or null for the default. */
    public @Nullable Setting<Integer> grace() {
        return options.setting(ProcessOptions.GRACE);
    }

    /** Validates a duration in seconds. */
    public void seconds(@Nullable Setting<Integer> setting) {
        Integer seconds = setting == null ? null : setting.value();
        if (seconds != null && (seconds < 0 || seconds > MAX_SECONDS)) {
            add(SECONDS, setting, "the duration is " + seconds + " seconds", "use a number from 0 to " + MAX_SECONDS);
        }
    }
}
