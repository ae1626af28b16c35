package dev.statefulstack.internal.systems.system;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.ImageChangeRules;
import dev.statefulstack.change.ProcedureKind;
import dev.statefulstack.change.Product;
import dev.statefulstack.change.Relocation;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.RotationVerdicts;
import dev.statefulstack.change.ScaleContract;
import dev.statefulstack.change.Shutdown;
import dev.statefulstack.change.Spot;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.change.SystemComparison;
import dev.statefulstack.change.Verdicts;
import dev.statefulstack.change.Versions;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.credential.Credential;
import dev.statefulstack.internal.model.health.Administration;
import dev.statefulstack.internal.model.health.Diagnostics;
import dev.statefulstack.internal.model.health.Fact;
import dev.statefulstack.internal.model.health.FatalMessage;
import dev.statefulstack.internal.model.health.HealthCheck;
import dev.statefulstack.internal.model.health.LogMessage;
import dev.statefulstack.internal.model.health.Recovery;
import dev.statefulstack.internal.model.manifest.Inventory;
import dev.statefulstack.internal.model.manifest.ManifestCheck;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.model.manifest.ServerContainer;
import dev.statefulstack.internal.model.manifest.ServerFacts;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.model.stack.Releases;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.tree.MapNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Describes a system's servers, in generated and third-party manifests alike. It is the single source of this knowledge for
 * the system's stack, {@code lint}, {@code plan}, {@code doctor} and {@code init}.
 *
 * <p>Every call returns a changed copy.
 */
@Internal
public final class SystemSpec implements ServerFacts {
    /** The steps that a system needs around a change, such as scaling or an upgrade. */
    @FunctionalInterface
    public interface Runbook {
        /**
         * Returns the steps, which may be none, or only a fix if the system does not support the change.
         *
         * @return null if only the general rules apply
         */
        @Nullable
        Remedy of(StatefulSetPair set);

        /** Manual steps as sentences: one before the apply and one after it. */
        static Runbook of(String before, String after) {
            return set -> {
                Remedy remedy = Remedy.steps();
                lines(before, set).forEach((pod, line) -> remedy.before("runbook-before" + pod, line, List.of()));
                lines(after, set).forEach((pod, line) -> remedy.after("runbook-after" + pod, line, List.of()));
                return remedy;
            };
        }

        /** Returns the sentences by the suffix of their step's key: one for each pod if the line has {@code %s}. */
        private static Map<String, String> lines(String line, StatefulSetPair set) {
            Map<String, String> lines = new LinkedHashMap<>();
            if (line.contains("%s")) {
                List<String> pods = set.addedPods().isEmpty() ? set.removedPods() : set.addedPods();
                pods.forEach(pod -> lines.put(":" + pod, line.replace("%s", pod)));
            } else if (!line.isEmpty()) {
                lines.put("", line);
            }
            return lines;
        }
    }

    /**
     * The stack options that {@code init} writes for each environment, such as {@code .memory("8Gi")}.
     */
    public record ProjectDefaults(List<String> staging, List<String> production) {}

    private static final Rule MANUAL_SCALING = Rule.warning(
            "members-by-hand",
            "Kubernetes only starts and stops pods; the system needs additional steps to add or remove members",
            "the system's documentation");
    private static final Rule AUTOMATIC_SCALING =
            Rule.info("members-by-itself", "members join and leave automatically", "the system's documentation");

    private static final Rule UNSUPPORTED_SCALING = Rule.error(
            "members-not-at-once",
            "the system does not support the new number of members, or cannot reach it in one step",
            "the system's documentation");

    private static final Rule UPGRADED = Rule.info(
            "members-upgraded",
            "the system needs specific steps for an upgrade or a downgrade",
            "the system's documentation");

    /** Systems with custom {@link SystemComparison} use it too. */
    public static final Rule VERSION_REFUSED = Rule.error(
            "members-version-refused",
            "the new servers do not start on the data of the old ones, or lose some of it",
            "the system's documentation");

    /** The rules of {@code plan} that all systems without custom {@link SystemComparison} share. */
    public static final List<Rule> CHANGE_RULES =
            List.of(MANUAL_SCALING, AUTOMATIC_SCALING, UNSUPPORTED_SCALING, Standalone.RULE, UPGRADED, VERSION_REFUSED);

    private static final Runbook NOTHING = set -> Remedy.steps();

    private static final Pattern NO_IMAGES = Pattern.compile("");

    private final String name;
    private final List<String> images;
    private List<String> titles = List.of();
    private Pattern otherImages = NO_IMAGES;
    private List<Releases> releases = List.of();
    private @Nullable Standalone standalone;
    private Runbook scaleUp = NOTHING;
    private Runbook scaleDown = NOTHING;
    private Function<Workload, Relocation> relocation = set -> Relocation.UNKNOWN;
    private Function<Workload, Shutdown> shutdown = set -> Shutdown.TOGETHER;
    private Runbook upgrading = NOTHING;
    private Runbook downgrading = NOTHING;
    private Function<MapNode, List<Credential>> credentials = container -> List.of();
    private Function<Server, String> matchingSettings = server -> "";
    private Function<Server, String> stopToSecure = server -> "";
    private Function<Server, @Nullable HealthCheck> health = server -> null;
    private BiFunction<Workload, String, List<HealthCheck>> healthChecks = (set, pod) -> List.of();
    private List<LogMessage> logMessages = List.of();
    private Predicate<Workload> replicated = set -> false;
    private @Nullable Recovery recovery;
    private @Nullable Administration administration;
    private Function<Workload, String> onceRunning = set -> "";
    private BiFunction<Workload, String, List<String>> clientServices = (set, group) -> List.of();
    private List<FatalMessage> fatalMessages = List.of();
    private List<Integer> ports = List.of();
    private Voters voters = Voters.NONE;
    private Readiness readiness = Readiness.OF_ITSELF;
    private Variables variables = Variables.PLAIN;
    private @Nullable Data data;
    private List<String> identities = List.of();
    private ProjectDefaults projectDefaults = new ProjectDefaults(List.of(), List.of());
    private List<SystemRule> rules = List.of();
    private List<Rule> changeRules = CHANGE_RULES;
    private BiConsumer<Versions, Verdicts> comparison = (versions, verdicts) -> {};
    private @Nullable ManifestCheck customCheck;
    private @Nullable SystemComparison customChanges;

    /** The last method called that only the default rules of {@code plan} act on; null if there is none. */
    private @Nullable String modelDefault;

    private SystemSpec(String name, List<String> images) {
        this.name = name;
        this.images = images;
    }

    /**
     * A system without rules or manual steps.
     *
     * @param name the name in its objects' labels
     * @param images the last path segments of its images; by default, its name
     */
    public static SystemSpec of(String name, String... images) {
        return new SystemSpec(name, images.length == 0 ? List.of(name) : List.of(images));
    }

    private SystemSpec with(Consumer<SystemSpec> change) {
        SystemSpec copy = new SystemSpec(name, images);
        copy.titles = titles;
        copy.otherImages = otherImages;
        copy.releases = releases;
        copy.standalone = standalone;
        copy.scaleUp = scaleUp;
        copy.scaleDown = scaleDown;
        copy.relocation = relocation;
        copy.shutdown = shutdown;
        copy.upgrading = upgrading;
        copy.downgrading = downgrading;
        copy.credentials = credentials;
        copy.matchingSettings = matchingSettings;
        copy.stopToSecure = stopToSecure;
        copy.health = health;
        copy.healthChecks = healthChecks;
        copy.logMessages = logMessages;
        copy.replicated = replicated;
        copy.recovery = recovery;
        copy.administration = administration;
        copy.onceRunning = onceRunning;
        copy.clientServices = clientServices;
        copy.fatalMessages = fatalMessages;
        copy.ports = ports;
        copy.voters = voters;
        copy.readiness = readiness;
        copy.variables = variables;
        copy.data = data;
        copy.identities = identities;
        copy.projectDefaults = projectDefaults;
        copy.rules = rules;
        copy.changeRules = changeRules;
        copy.comparison = comparison;
        copy.customCheck = customCheck;
        copy.customChanges = customChanges;
        copy.modelDefault = modelDefault;
        change.accept(copy);
        if (copy.customChanges != null && copy.modelDefault != null) {
            throw new IllegalStateException("the SystemSpec of " + name + " calls both changes(...) and "
                    + copy.modelDefault
                    + "(...), but changes(...) replaces the rules of plan that use it. Remove " + copy.modelDefault
                    + "(...), and implement it in the SystemComparison");
        }
        return copy;
    }

    /** Sets something for the default rules of {@code plan}, which {@link #changes(SystemComparison)} would silently disable. */
    private SystemSpec withModelDefault(String method, Consumer<SystemSpec> change) {
        return with(change.andThen(copy -> copy.modelDefault = method));
    }

    // ---- versions

    /** Sets the known releases, one list for each image. */
    public SystemSpec releases(Releases... ofImages) {
        return with(copy -> copy.releases = List.of(ofImages));
    }

    /** Sets the steps for an upgrade to a newer minor or major version, where the {@link #releases} allow it. */
    public SystemSpec upgrading(Runbook steps) {
        return withModelDefault("upgrading", copy -> copy.upgrading = steps);
    }

    /** Sets the upgrade steps as sentences. */
    public SystemSpec upgrading(String before, String after) {
        return upgrading(Runbook.of(before, after));
    }

    /** Sets the steps for a downgrade to an older minor or major version. */
    public SystemSpec downgrading(Runbook steps) {
        return withModelDefault("downgrading", copy -> copy.downgrading = steps);
    }

    // ---- members

    /**
     * Declares that servers run standalone unless clustering is configured, so that each additional pod is a separate data store.
     *
     * @param joined matches a setting that configures clustering, in the pod template or in a ConfigMap that it refers to
     * @param instead what to do instead of adding pods, in a sentence
     */
    public SystemSpec standalone(String joined, String instead) {
        return withModelDefault(
                "standalone", copy -> copy.standalone = new Standalone(Pattern.compile(joined), instead));
    }

    /** Sets the steps for scaling up. */
    public SystemSpec scaleUp(Runbook steps) {
        return withModelDefault("scaleUp", copy -> copy.scaleUp = steps);
    }

    /**
     * Sets the steps for scaling up as sentences. A sentence with {@code %s} is repeated for each pod.
     *
     * @param before the step before the apply; empty for none
     * @param after the step after the apply; empty for none
     */
    public SystemSpec scaleUp(String before, String after) {
        return scaleUp(Runbook.of(before, after));
    }

    /** Sets the steps for scaling down. */
    public SystemSpec scaleDown(Runbook steps) {
        return withModelDefault("scaleDown", copy -> copy.scaleDown = steps);
    }

    /** Sets the steps for scaling down as sentences. */
    public SystemSpec scaleDown(String before, String after) {
        return scaleDown(Runbook.of(before, after));
    }

    /** Sets how the data gets to a StatefulSet with another name or namespace. */
    public SystemSpec relocation(Function<Workload, Relocation> advice) {
        return withModelDefault("relocation", copy -> copy.relocation = advice);
    }

    /** Sets the order and the preparation of a full stop. By default, all pods stop together. */
    public SystemSpec shutdown(Function<Workload, Shutdown> ofSet) {
        return withModelDefault("shutdown", copy -> copy.shutdown = ofSet);
    }

    /** Sets the settings that must match on all members, such as TLS. For passwords, see {@link #credentials}. */
    public SystemSpec matchingSettings(Function<Server, String> settings) {
        return withModelDefault("matchingSettings", copy -> copy.matchingSettings = settings);
    }

    /** Sets why a server with {@code Phase.PREPARE} needs a full stop for the next phase. The function returns an empty string if it does not. */
    public SystemSpec stoppingToSecure(Function<Server, String> reason) {
        return withModelDefault("stoppingToSecure", copy -> copy.stopToSecure = reason);
    }

    /** Sets the passwords, keys and certificates that a server may have, and how to rotate them. */
    public SystemSpec credentials(Credential... all) {
        List<Credential> list = List.of(all);
        return credentials(container -> list);
    }

    /** Sets credentials that depend on the server's container. */
    public SystemSpec credentials(Function<MapNode, List<Credential>> ofContainer) {
        return withModelDefault("credentials", copy -> copy.credentials = ofContainer);
    }

    // ---- servers

    /** Sets the main health check of a running member. The function returns null if there is none. */
    public SystemSpec health(Function<Server, @Nullable HealthCheck> question) {
        return with(copy -> copy.health = question);
    }

    /** Sets further health checks, by StatefulSet and pod name: alarms, free connections, write errors, whether it has data. */
    public SystemSpec healthChecks(BiFunction<Workload, String, List<HealthCheck>> ofPod) {
        return with(copy -> copy.healthChecks = ofPod);
    }

    /** Sets the log messages that prove a problem, a full volume, or whether a member has data. They need no {@code --ask-servers}. */
    public SystemSpec logMessages(LogMessage... known) {
        return with(copy -> copy.logMessages = List.of(known));
    }

    /** Declares in which StatefulSets each ready member has all data. Without it, only {@link Fact#hasData} proves a copy. */
    public SystemSpec replicated(Predicate<Workload> isReplicated) {
        return with(copy -> copy.replicated = isReplicated);
    }

    /** Sets how the commands for daily operations ask a stack for its roles, and open its client. */
    public SystemSpec administration(Administration commands) {
        return with(copy -> copy.administration = commands);
    }

    /** How to rebuild a cluster from its survivor when most members are empty. */
    public SystemSpec recovery(Recovery commands) {
        return with(copy -> copy.recovery = commands);
    }

    /**
     * What to change in a StatefulSet after its cluster has bootstrapped; empty for nothing. {@code plan --live} and {@code doctor}
     * print it as a note, which changes no exit code.
     */
    public SystemSpec onceRunning(Function<Workload, String> note) {
        return with(copy -> copy.onceRunning = note);
    }

    /** Declares that the stack's client Service has the name of the headless Service, without {@code -headless}. */
    public SystemSpec clientService() {
        return clientServices((set, group) -> List.of(group));
    }

    /**
     * Sets the client Services that the stack generates for a StatefulSet, so that {@code doctor} notices a missing one. The
     * function also gets the name of the headless Service, without {@code -headless}.
     */
    public SystemSpec clientServices(BiFunction<Workload, String, List<String>> names) {
        return with(copy -> copy.clientServices = names);
    }

    /** Sets the fatal log messages that have a single known cause. */
    public SystemSpec fatalMessages(FatalMessage... known) {
        return with(copy -> copy.fatalMessages = List.of(known));
    }

    /** Sets the ports that a server opens by default, and that manifests rarely declare. */
    public SystemSpec ports(Integer... numbers) {
        return with(copy -> copy.ports = List.of(numbers));
    }

    public SystemSpec voters(Voters who) {
        return with(copy -> copy.voters = who);
    }

    public SystemSpec readiness(Readiness questions) {
        return with(copy -> copy.readiness = questions);
    }

    public SystemSpec variables(Variables use) {
        return with(copy -> copy.variables = use);
    }

    /**
     * Sets the data directory of the official images.
     *
     * @param settings the variables, flags and configuration keys that override it
     */
    public SystemSpec data(String directory, String... settings) {
        return with(copy -> copy.data = new Data(directory, List.of(settings)));
    }

    /** Sets the data directory of the official images from this version on. Call {@link #data} first. */
    public SystemSpec dataSince(Version version, String directory) {
        Data before = Objects.requireNonNull(data);
        return with(
                copy -> copy.data = new Data(before.directory(), before.settings(), new Data.Move(version, directory)));
    }

    /** Sets the variables and flags that hold a member's identity, to which its data is bound. */
    public SystemSpec identities(String... settings) {
        return with(copy -> copy.identities = List.of(settings));
    }

    /**
     * Sets the system-specific stack options that {@code init} writes into a new project.
     *
     * @param staging an option for the staging environment; empty for none
     * @param production the options for the production environment
     */
    public SystemSpec projectDefaults(String staging, String... production) {
        return with(copy -> copy.projectDefaults =
                new ProjectDefaults(staging.isEmpty() ? List.of() : List.of(staging), List.of(production)));
    }

    // ---- rules

    /** Sets the lint rules that check a single server. */
    public SystemSpec rules(SystemRule... single) {
        return with(copy -> copy.rules = List.of(single));
    }

    /** Sets how upstream spells the system's name, and then the names of forks that have an image of that name. */
    public SystemSpec titles(String... names) {
        return with(copy -> copy.titles = List.of(names));
    }

    /** Sets a pattern for the last path segments of other common images. See {@link #recognizes}. */
    public SystemSpec otherImages(String pattern) {
        return with(copy -> copy.otherImages = Pattern.compile(pattern));
    }

    /** Sets lint rules that need all manifests. */
    public SystemSpec check(ManifestCheck own) {
        return with(copy -> copy.customCheck = own);
    }

    /**
     * Replaces the default rules of {@code plan}.
     *
     * @throws IllegalStateException if this spec also configures those rules, before or after this call: with steps for scaling,
     *     relocation or upgrades, settings that must match, credentials or further verdicts
     */
    public SystemSpec changes(SystemComparison own) {
        return with(copy -> copy.customChanges = own);
    }

    /** Adds verdicts to the default ones, and declares the rules that they use. */
    public SystemSpec comparing(BiConsumer<Versions, Verdicts> more, List<Rule> named) {
        List<Rule> all = new ArrayList<>(CHANGE_RULES);
        all.addAll(named);
        return withModelDefault("comparing", copy -> {
            copy.comparison = more;
            copy.changeRules = List.copyOf(all);
        });
    }

    // ---- getters

    public String name() {
        return name;
    }

    @Override
    public List<String> images() {
        return images;
    }

    public List<Releases> releases() {
        return releases;
    }

    /** The releases of an image, by its last path segment; null if they are unknown. */
    public @Nullable Releases releases(String image) {
        for (Releases each : releases) {
            if (each.name().equals(image)) {
                return each;
            }
        }
        return null;
    }

    public String defaultImage() {
        return releases.getFirst().defaultImage();
    }

    @Override
    public List<Integer> ports() {
        return ports;
    }

    @Override
    public Voters voters() {
        return voters;
    }

    @Override
    public Readiness readiness() {
        return readiness;
    }

    @Override
    public Variables variables() {
        return variables;
    }

    @Override
    public @Nullable Data data() {
        return data;
    }

    @Override
    public @Nullable Pattern joined() {
        return standalone == null ? null : standalone.clusteringSetting();
    }

    @Override
    public List<String> identities() {
        return identities;
    }

    /** Null for a system without a stack. */
    public @Nullable Administration administration() {
        return administration;
    }

    /** For {@code doctor}. */
    public Diagnostics diagnostics() {
        return new Diagnostics(
                changes()::owns,
                this::allHealthChecks,
                set -> administration != null && isStackMember(set) ? administration.usage(set) : List.of(),
                fatalMessages,
                logMessages,
                replicated,
                recovery,
                onceRunning,
                this::clientServicesOf,
                this::isReplaceable,
                administration == null ? null : administration.rebuild(),
                set -> administration != null && administration.isMember(set) ? administration.failedWork() : null);
    }

    /** A custom stack may run the same image, under its own name. */
    private boolean isOfStack(Workload set) {
        String system = set.document().system();
        return set.document().isGenerated() && (system.equals(name) || images.contains(system));
    }

    /** Whether the system's stack has generated this StatefulSet of servers. Their image may have any name. */
    boolean isStackMember(Workload set) {
        return administration != null
                && set.isStatefulSet()
                && !set.containers().isEmpty()
                && isOfStack(set)
                && administration.isMember(set);
    }

    private boolean isReplaceable(Workload set) {
        return isStackMember(set) && !set.claimTemplates().isEmpty();
    }

    /** Third-party manifests, custom stacks and overlays that add a name suffix have other names, or no such Service. */
    private List<String> clientServicesOf(Workload set) {

        String group = set.serviceName().replaceFirst("-headless$", "");
        return isOfStack(set) && !group.equals(set.serviceName()) ? clientServices.apply(set, group) : List.of();
    }

    private List<HealthCheck> allHealthChecks(Workload set, String pod) {
        List<Server> servers = servers(set);
        HealthCheck first = servers.isEmpty() ? null : health.apply(servers.getFirst());
        List<HealthCheck> all = new ArrayList<>(first == null ? List.of() : List.of(first));
        all.addAll(healthChecks.apply(set, pod));
        // Third-party manifests may configure the server in ways that no check knows.
        boolean isGenerated = set.document().isGenerated();
        all.replaceAll(check -> (isGenerated ? check : check.unlessToolFails()).unlessToolIsMissing());
        return all;
    }

    public ProjectDefaults projectDefaults() {
        return projectDefaults;
    }

    @Override
    public boolean runs(MapNode container) {
        ImageReference image = Workload.image(container);
        return image != null && images.contains(image.lastSegment());
    }

    @Override
    public boolean recognizes(MapNode container) {
        ImageReference image = Workload.image(container);
        return image != null
                && (images.contains(image.lastSegment())
                        || otherImages.matcher(image.lastSegment()).matches());
    }

    /** Returns the container's image if it is one of this system's; otherwise null. An image that was renamed gets its recorded name. */
    @Nullable
    ImageReference imageOf(Workload workload, MapNode container) {
        ImageReference image = Workload.image(container);
        if (image == null || images.contains(image.lastSegment())) {
            return image;
        }
        String recorded = workload.document().description().pods().image();
        return images.contains(recorded) && image.equals(Workload.image(workload.mainContainer()))
                ? new ImageReference(image.repository() + "/" + recorded, image.tag(), image.digest())
                : null;
    }

    /** Whether the container reads the system's credentials. A stack's server or Job does, whatever its image is. */
    private boolean readsCredentials(Workload workload, MapNode container) {
        return imageOf(workload, container) != null
                || ((isStackMember(workload) || (workload.isJob() && isOfStack(workload)))
                        && workload.isMain(container));
    }

    /** Excludes Bitnami's images, which have the same names but read different settings. */
    private boolean runsOfficial(MapNode container) {
        ImageReference image = Workload.image(container);
        return runs(container) && image != null && !image.isBitnami();
    }

    /** The StatefulSet's servers of this system, in any image. */
    public List<Server> servers(Workload set) {
        List<Server> recognized = Server.in(
                List.of(set.document()),
                each -> imageOf(set, each) != null && set.serverCandidates().contains(each));
        return recognized.isEmpty() && isStackMember(set) ? List.of(Server.of(set)) : recognized;
    }

    /** For stacks and {@code lint}. */
    public ManifestCheck check() {
        return new ManifestCheck() {
            @Override
            public List<Rule> rules() {
                List<Rule> all = new ArrayList<>(customCheck == null ? List.of() : customCheck.rules());
                rules.forEach(rule -> all.add(rule.rule()));
                return all;
            }

            @Override
            public List<ServerFacts> facts() {
                return List.of(SystemSpec.this);
            }

            @Override
            public void check(Inventory all) {
                if (customCheck != null) {
                    customCheck.check(all);
                }
                if (rules.isEmpty()) {
                    return;
                }
                for (Server server : Server.in(all.documents(), SystemSpec.this::runsOfficial)) {
                    for (SystemRule rule : rules) {
                        rule.check(server);
                    }
                }
            }
        };
    }

    /** For {@code plan}. */
    public SystemComparison changes() {
        return customChanges != null
                ? customChanges
                : new SystemComparison() {
                    @Override
                    public String switchDowntime(Workload set) {
                        return set.replicas() < 2
                                ? ""
                                : servers(set).stream()
                                        .map(stopToSecure)
                                        .filter(reason -> !reason.isEmpty())
                                        .map(reason -> "needs a full stop, because " + reason)
                                        .findFirst()
                                        .orElse("");
                    }

                    @Override
                    public List<Rule> rules() {
                        return changeRules;
                    }

                    @Override
                    public boolean owns(Workload set) {
                        return !officialName(set).isEmpty();
                    }

                    @Override
                    public String onceRunning(Workload set) {
                        return onceRunning.apply(set);
                    }

                    @Override
                    public Relocation relocation(Workload set) {
                        return relocation.apply(set);
                    }

                    @Override
                    public Shutdown shutdown(Workload set) {
                        return shutdown.apply(set);
                    }

                    // The compatibility of data formats is unknown.
                    @Override
                    public boolean checksDowngrades() {
                        return false;
                    }

                    @Override
                    public List<Credential> credentials(Workload workload, MapNode container) {
                        return readsCredentials(workload, container) ? credentials.apply(container) : List.of();
                    }

                    @Override
                    public @Nullable ScaleContract scaling(StatefulSetPair set, Versions versions) {
                        if (standalone != null
                                && standalone.isScaledOut(
                                        set, versions.after().in(set.after().namespace()))) {
                            return new ScaleContract(
                                    Effect.AT_RISK, Standalone.RULE, "", Remedy.fix(standalone.instead()));
                        }
                        boolean more = set.after().replicas() > set.before().replicas();
                        Remedy remedy = (more ? scaleUp : scaleDown).of(set);
                        if (remedy == null) {
                            return null;
                        }
                        if (!remedy.fix().isEmpty()) {
                            return new ScaleContract(Effect.AT_RISK, UNSUPPORTED_SCALING, "", remedy);
                        }
                        return new ScaleContract(
                                remedy.before().isEmpty() ? Effect.IN_PLACE : Effect.AT_RISK,
                                remedy.hasSteps() ? MANUAL_SCALING : AUTOMATIC_SCALING,
                                "",
                                remedy);
                    }

                    @Override
                    public void check(Versions versions, Verdicts verdicts) {
                        comparison.accept(versions, verdicts);
                        for (StatefulSetPair set : versions.sets()) {
                            checkMatchingSettings(set, verdicts);
                            checkVersion(set, verdicts);
                        }
                    }
                };
    }

    private void checkVersion(StatefulSetPair set, Verdicts verdicts) {
        Version was = version(set.before());
        Version is = version(set.after());
        if (was == null || is == null || !isKnownStep(was, is)) {
            return;
        }
        Releases known = releases(officialName(set.after()));
        String stop = known == null ? "" : known.unsupportedUpgradeFix(was, is);
        Remedy remedy = !stop.isEmpty() ? Remedy.fix(stop) : (is.isBeyond(was) ? upgrading : downgrading).of(set);
        if (remedy == null) {
            return;
        }
        Spot spot = set.pair().spot("spec", "template");
        // A spec can cover several products, such as Valkey and Redis.
        String product = officialName(set.after());
        String what = (titles.stream().anyMatch(product::equalsIgnoreCase) ? product : name) + " " + was + " -> " + is;
        if (!remedy.fix().isEmpty()) {
            verdicts.add(Effect.AT_RISK, VERSION_REFUSED, spot, what, remedy);
            return;
        }
        if (remedy.hasSteps()) {
            verdicts.add(Effect.IN_PLACE, UPGRADED, spot, what, remedy.partOf(ProcedureKind.UPGRADE));
        }
        if (administration != null && is.isBeyond(was) && refusesRollback(set)) {
            ImageChangeRules.reportIrreversible(spot, what, verdicts);
        }
    }

    private boolean refusesRollback(StatefulSetPair upgrade) {
        Remedy rollback = downgrading.of(
                new StatefulSetPair(upgrade.pair(), /* before= */ upgrade.after(), /* after= */ upgrade.before()));
        return rollback != null && !rollback.fix().isEmpty();
    }

    /** Returns which of the {@link #images} the workload runs, or its custom image stands for; empty for none. */
    public String officialName(Workload workload) {
        for (MapNode container : workload.serverCandidates()) {
            ImageReference image = imageOf(workload, container);
            if (image != null) {
                return image.lastSegment();
            }
        }
        if (!isStackMember(workload)) {
            return "";
        }
        return images.contains(workload.document().system())
                ? workload.document().system()
                : images.getFirst();
    }

    private static boolean isKnownStep(Version was, Version is) {
        boolean isMinorSeen = !ServerVersion.isFloating(was) && !ServerVersion.isFloating(is);
        return was.major() != is.major() || (isMinorSeen && was.minor() != is.minor());
    }

    private void checkMatchingSettings(StatefulSetPair set, Verdicts verdicts) {
        String was = matchingSettingsOf(set.before());
        String is = matchingSettingsOf(set.after());
        if (set.before().replicas() > 1 && !was.isEmpty() && !is.isEmpty() && !was.equals(is)) {
            verdicts.add(
                    Effect.AT_RISK,
                    RotationVerdicts.TOGETHER,
                    set.pair().spot("spec", "template"),
                    was + " -> " + is,
                    Remedy.steps().stopFirst(set));
        }
    }

    private String matchingSettingsOf(Workload set) {
        StringJoiner settings = new StringJoiner(", ");
        servers(set).forEach(server -> settings.add(matchingSettings.apply(server)));
        return settings.toString();
    }

    /** Null if the workload is not of this system, or has a vendor's image, whose tag may be another product's version. */
    @Nullable
    Product product(Workload workload) {
        for (MapNode container : workload.serverCandidates()) {
            ImageReference image = imageOf(workload, container);
            if (image == null || titles.isEmpty()) {
                continue;
            }
            Releases known = releases(image.lastSegment());
            String title = titles.stream()
                    .filter(image.lastSegment()::equalsIgnoreCase)
                    .findFirst()
                    .orElse(known == null ? "" : titles.getFirst());
            Version version = version(workload);
            if (!title.isEmpty() && version != null) {
                Releases.Series series = known == null ? null : known.of(version);
                return new Product(title, series == null ? version.text() : series.toString(), version.text());
            }
        }
        Version declared = isStackMember(workload) ? version(workload) : null;
        String name = workload.document().system();
        return declared == null
                ? null
                : titles.stream()
                        .filter(name.replace('-', ' ')::equalsIgnoreCase)
                        .findFirst()
                        .map(title -> new Product(title, declared.text(), declared.text()))
                        .orElse(null);
    }

    /** Returns the {@linkplain ServerVersion version of the servers}; null where the manifest does not show it. */
    public @Nullable Version version(Workload set) {
        ServerVersion version = ServerVersion.of(this, set);
        return version == null ? null : version.number();
    }

    /** Returns the {@link #version} for rules that need its minor number, and the official image's layout; otherwise null. */
    public @Nullable Version exactVersion(ServerContainer server) {
        ImageReference image = Workload.image(server.container());
        Version version = image != null && image.isBitnami() ? null : version(server.set());
        return version == null || ServerVersion.isFloating(version) ? null : version;
    }
}
