package dev.statefulstack.stack;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.generate.CompanyRule;
import dev.statefulstack.internal.generate.Contribution;
import dev.statefulstack.internal.generate.CustomObject;
import dev.statefulstack.internal.generate.DeclaredEnvironment;
import dev.statefulstack.internal.generate.ImageList;
import dev.statefulstack.internal.generate.JoinedEnvironment;
import dev.statefulstack.internal.generate.StackLookup;
import dev.statefulstack.internal.generate.WriteLoss;
import dev.statefulstack.internal.generate.options.CallSite;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.model.NodeLabel;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.plan.Toleration;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A group of stacks that are deployed together, usually to one Kubernetes cluster. The stacks of an environment are validated
 * together. Stacks in different environments can have the same name. Each named environment is written to a separate directory,
 * and its objects record the name in an annotation, so that {@code apply} refuses to replace them with another environment's.
 *
 * <p>Environment settings apply to all its stacks, and stack settings override them, except for {@link #development()}. They take
 * effect only in this environment's output, such as {@link #yaml()}: {@code stack.yaml()} ignores them.
 *
 * <p>An environment is immutable: each option returns a modified copy.
 */
@CheckReturnValue
public final class Environment {
    /** Separates the segments of a name such as {@code eu/production}. */
    private static final String SEPARATOR = "/";

    /** Rejects hidden directories, {@code ..}, and trailing characters that Windows drops. */
    private static final Pattern FOLDER = Pattern.compile("[A-Za-z0-9](?:[A-Za-z0-9._-]*[A-Za-z0-9])?");

    private final String name;
    private final List<AnyStack> stacks;

    /** The options that apply to all stacks. */
    private final Options shared;

    private final List<CustomObject> customObjects;

    /** The result of {@link #stacks()} for the lookups, which a test may call once for each of hundreds of applications. */
    private volatile @Nullable List<AnyStack> resolved;

    private Environment(String name, Collection<? extends AnyStack> stacks, Options shared, List<CustomObject> own) {
        this.name = name;
        this.stacks = List.copyOf(stacks);
        this.shared = shared;
        this.customObjects = List.copyOf(own);
    }

    /** Creates a named environment. See {@link #of(String, Collection)}. */
    public static Environment of(String name, AnyStack... stacks) {
        return of(name, Arrays.asList(stacks));
    }

    /**
     * Creates a named environment.
     *
     * @param name the output directory, such as {@code production} or {@code eu/production}. Each segment consists of letters, digits,
     *     dots, dashes and underscores, and starts and ends with a letter or digit
     * @throws IllegalArgumentException if the name is invalid
     * @throws NullPointerException if a stack is null
     */
    public static Environment of(String name, Collection<? extends AnyStack> stacks) {
        for (String part : name.split(SEPARATOR, -1)) {
            if (!FOLDER.matcher(part).matches()) {
                throw new IllegalArgumentException("'" + name + "' is not a valid environment name, because '" + part
                        + "' is not a valid directory name: use letters, digits, dots, dashes and underscores, and start and"
                        + " end with a letter or digit");
            }
        }
        return checked(name, stacks);
    }

    /** Creates an unnamed environment. See {@link #only(Collection)}. */
    public static Environment only(AnyStack... stacks) {
        return only(Arrays.asList(stacks));
    }

    /**
     * Creates an unnamed environment, for a repository that has only one. Its files are written directly to the output directory.
     *
     * @throws NullPointerException if a stack is null
     */
    public static Environment only(Collection<? extends AnyStack> stacks) {
        return checked("", stacks);
    }

    /** Creates a part of an environment. See {@link #partOf(String, Collection)}. */
    public static Environment partOf(String name, AnyStack... stacks) {
        return partOf(name, Arrays.asList(stacks));
    }

    /**
     * Adds a team's stacks to the environment that another provider or script defines. They get all its settings, and can use its
     * servers. A part accepts {@linkplain #with(String) custom objects}, but no settings. It is an error if no environment, or more than one,
     * has the name.
     *
     * @param name that of {@link #of(String, Collection)}; empty for the unnamed environment
     */
    public static Environment partOf(String name, Collection<? extends AnyStack> stacks) {
        Environment whole = name.isEmpty() ? only(stacks) : of(name, stacks);
        return whole.with(Options.shared().set(DeclaredEnvironment.PART, true, CallSite.ofUser()));
    }

    /**
     * Returns the environment of this name with all that these providers add to it, as {@code generate} sees it. Use it in tests.
     *
     * @throws IllegalArgumentException if no provider defines it, or it has parts and several define it
     */
    public static Environment join(String name, StackProvider... providers) {
        List<Contribution> all = new ArrayList<>();
        for (StackProvider provider : providers) {
            provider.environments()
                    .forEach(each ->
                            all.add(Contribution.of(each, provider.getClass().getName())));
        }
        return JoinedEnvironment.named(name, all);
    }

    /** Like {@link #join(String, StackProvider...)}, for environments and parts. Those with other names are skipped. */
    public static Environment join(String name, Collection<Environment> environments) {
        return JoinedEnvironment.named(
                name,
                environments.stream().map(each -> Contribution.of(each, "")).toList());
    }

    static Environment from(DeclaredEnvironment declared) {
        return new Environment(declared.name(), declared.stacks(), declared.shared(), declared.objects());
    }

    DeclaredEnvironment declared() {
        return new DeclaredEnvironment(name, stacks, shared, customObjects);
    }

    private void refuseIfPart(String what, String fix) {
        if (declared().isPart()) {
            throw new IllegalStateException("Environment.partOf(\"" + name + "\", ...) " + what
                    + ", because it gets those of its environment: " + fix);
        }
    }

    private static Environment checked(String name, Collection<? extends AnyStack> stacks) {
        for (AnyStack stack : stacks) {
            Objects.requireNonNull(stack, () -> "a stack of the environment '" + name + "' is null");
        }
        return new Environment(name, stacks, Environments.named(name), List.of());
    }

    /**
     * Names the kubectl context of this environment's cluster. {@code apply}, {@code plan --live}, {@code secrets} and
     * {@code backups} then use it instead of the current one. It is in no manifest.
     *
     * @throws IllegalArgumentException if the name is blank, or has a line break or surrounding spaces
     */
    public Environment context(String name) {
        if (name.isEmpty() || !name.equals(name.strip()) || name.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("'" + name + "' is not the name of a kubectl context: use one that"
                    + " kubectl config get-contexts lists");
        }
        return with(shared.set(CommonOptions.CONTEXT, name, CallSite.ofUser(), name));
    }

    // ---- options for all stacks

    /**
     * Pulls public images through this registry mirror, for example in an air-gapped cluster: {@code cassandra:5.0.9} becomes
     * {@code harbor.example.com/hub/library/cassandra:5.0.9}. Images from other registries are unchanged.
     *
     * @param mirror a registry host with an optional path, such as {@code harbor.example.com/hub}
     */
    public Environment registry(String mirror) {
        return with(shared.set(CommonOptions.REGISTRY, mirror, CallSite.ofUser(), mirror));
    }

    /**
     * Pulls the images of one registry through a mirror. Call it once for each registry.
     *
     * @param host the registry to replace, such as {@code quay.io}. Use {@code docker.io}, or another Docker Hub host name, for images
     *     without a host. A host that no image uses causes a warning
     * @param mirror a registry host with an optional path
     */
    public Environment registry(String host, String mirror) {
        return put(CommonOptions.SINGLE_REGISTRY, StackBase.entry(host, mirror), host, mirror);
    }

    /**
     * Pins or replaces any image of the stacks, also those of helpers and of the Jobs that commands create. Each line of the list is
     * {@code NAME:TAG@DIGEST} or {@code OLD NEW}.
     *
     * <p>{@code OLD} without a tag matches every tag, and {@code NEW} without a tag keeps it. Calls add up, and the last matching line wins.
     * {@link #registry(String)} applies afterwards.
     *
     * @param list the lines, such as the content of a file; {@code #} starts a comment
     */
    public Environment images(String list) {
        return with(ImageList.addTo(shared, list, CallSite.ofUser()));
    }

    /** Adds an image pull Secret to all pods. The Secret must exist in the namespace of each stack. */
    public Environment pullSecret(String secret) {
        return put(CommonOptions.PULL_SECRET, secret, secret);
    }

    /** Adds a label to all objects and pods of the stacks, including Job pods. Changing it restarts the pods. */
    public Environment label(String key, String value) {
        return put(CommonOptions.LABEL, StackBase.entry(key, value), key, value);
    }

    /** Adds an annotation to all objects of the stacks, but not to their pods. */
    public Environment annotation(String key, String value) {
        return put(CommonOptions.ANNOTATION, StackBase.entry(key, value), key, value);
    }

    /** Adds an annotation to all pods, including Job pods. Changing it restarts the pods. */
    public Environment podAnnotation(String key, String value) {
        return put(CommonOptions.POD_ANNOTATION, StackBase.entry(key, value), key, value);
    }

    /** Schedules all pods only on Kubernetes nodes with this label. Call it once for each label. */
    public Environment nodeSelector(String key, String value) {
        return put(CommonOptions.NODE_SELECTOR, NodeLabel.of(key, NodeLabel.Match.EQUALS, value), key, value);
    }

    /** Schedules all pods only on Kubernetes nodes whose label has one of these values. It replaces an earlier selector of this key. */
    public Environment nodeSelectorIn(String key, String... values) {
        return put(
                CommonOptions.NODE_SELECTOR_IN,
                NodeLabel.of(key, NodeLabel.Match.IN, values),
                CommonOptions.arguments(key, values));
    }

    /** Schedules all pods only on Kubernetes nodes that have this label, with any value. */
    public Environment nodeSelectorExists(String key) {
        return put(CommonOptions.NODE_SELECTOR_EXISTS, NodeLabel.of(key, NodeLabel.Match.EXISTS), key);
    }

    /** Adds a toleration to all pods for the taint with this key and any value. */
    public Environment toleration(String key, Toleration.Effect effect) {
        Toleration toleration = key == null || effect == null ? null : new Toleration(key, null, effect);
        return with(shared.add(CommonOptions.TOLERATION, toleration, CallSite.ofUser(), key, effect));
    }

    /** Adds a toleration to all pods for the taint with this key and value. */
    public Environment toleration(String key, String value, Toleration.Effect effect) {
        Toleration toleration =
                key == null || value == null || effect == null ? null : new Toleration(key, value, effect);
        return with(shared.add(CommonOptions.TOLERATION, toleration, CallSite.ofUser(), key, value, effect));
    }

    /** Keeps the members of each quorum or replica set on different Kubernetes nodes. */
    public Environment requireNodeSpread() {
        return with(shared.set(CommonOptions.NODE_SPREAD, true, CallSite.ofUser()));
    }

    /** Sets the CPU limit of every container that has none. A container that requests more is limited to its request. */
    public Environment defaultCpuLimit(String limit) {
        return with(shared.set(CommonOptions.DEFAULT_CPU_LIMIT, limit, CallSite.ofUser(), limit));
    }

    /** Modifies every pod template of the stacks, including those of Jobs, exporters and procedures. The stacks' edits run afterwards. */
    public Environment editPods(Consumer<? super PodTemplateSpec> change) {
        return with(shared.add(CommonOptions.EDIT_PODS, change, CallSite.ofUser(), change));
    }

    /** Sets the PriorityClass of all pods. */
    public Environment priorityClass(String name) {
        return with(shared.set(CommonOptions.PRIORITY_CLASS, name, CallSite.ofUser(), name));
    }

    /** Sets the StorageClass of all PersistentVolumeClaims (PVCs). Default: the Kubernetes cluster's default StorageClass. */
    public Environment storageClass(String name) {
        return with(shared.set(CommonOptions.STORAGE_CLASS, name, CallSite.ofUser(), name));
    }

    /** Sets the oldest Kubernetes version that the manifests must support, such as {@code 1.30}. */
    public Environment kubernetesVersion(String version) {
        return with(shared.set(CommonOptions.KUBERNETES_VERSION, version, CallSite.ofUser(), version));
    }

    /** Prepares all stacks for an IPv6-only or dual-stack Kubernetes cluster. See {@link StackBase#ipv6()}. */
    public Environment ipv6() {
        return with(shared.set(CommonOptions.IPV6, true, CallSite.ofUser()));
    }

    /** Omits user and group IDs from all pods. OpenShift assigns each namespace a range of IDs, and rejects pods that use others. */
    public Environment openShift() {
        return with(shared.set(CommonOptions.OPEN_SHIFT, true, CallSite.ofUser()));
    }

    /** Makes every stack {@linkplain StackBase#secure() secure}: TLS, authentication, and NetworkPolicies for the declared clients. */
    public Environment secure() {
        return with(shared.set(CommonOptions.SECURE, SecureState.SECURE, CallSite.ofUser()));
    }

    /** Takes all running clusters one {@linkplain StackBase#secure(Phase) phase} towards {@link #secure()}. */
    public Environment secure(Phase phase) {
        return with(shared.set(
                CommonOptions.SECURE, phase == null ? null : SecureState.of(phase), CallSite.ofUser(), phase));
    }

    /** Lets all pods of the Kubernetes cluster connect to every stack, unless the stack itself calls {@code clientsFrom} or {@code secure}. */
    public Environment clientsFromAnywhere() {
        return with(shared.set(CommonOptions.CLIENTS_FROM_ANYWHERE, true, CallSite.ofUser()));
    }

    /**
     * Lets every stack that {@linkplain SupportsWriteLoss has the choice} lose acknowledged writes in a failure, in return for speed or a
     * quicker failover. The other stacks are unchanged.
     */
    public Environment mayLoseWrites() {
        return with(shared.set(WriteLoss.ACCEPTED, true, CallSite.ofUser()));
    }

    /** Backs up every stack that supports it, and RabbitMQ's definitions. An info names what is left out, such as Kafka. */
    public Environment backup(Backup store) {
        return with(shared.set(CommonOptions.BACKUP, CommonOptions.backup(store), CallSite.ofUser(), store));
    }

    /** Lets every stack start without data although its store has backups of it, unless the stack has a restore. */
    public Environment startsEmpty() {
        return with(shared.set(CommonOptions.STARTS_EMPTY, true, CallSite.ofUser()));
    }

    /** Adds Prometheus metrics, alerts and a Grafana dashboard to every stack. */
    public Environment monitoring(Prometheus prometheus) {
        return with(shared.set(
                CommonOptions.MONITORING, CommonOptions.monitoring(prometheus), CallSite.ofUser(), prometheus));
    }

    /**
     * Adds the objects by which the External Secrets Operator generates the servers' passwords, and cert-manager their
     * certificates from a private CA per stack. A password that exists is never replaced. Secrets that {@link #with(String)} or
     * {@code .certificateFrom} provide, and those of a Helm release that a stack takes over, are left alone. The operator also copies
     * what {@code .uses} needs into an application's namespace.
     */
    public Environment externalSecrets() {
        return with(shared.set(CommonOptions.EXTERNAL_SECRETS, true, CallSite.ofUser()));
    }

    /**
     * Shrinks every stack to one small member without replication or backups, for a laptop or CI. Unlike other environment settings, it
     * overrides stack settings. Never add it to an environment that has data.
     */
    public Environment development() {
        return with(shared.set(CommonOptions.DEVELOPMENT, true, CallSite.ofUser()));
    }

    /** {@linkplain StackBase#stopped() Stops} every stack, and keeps its volumes. Custom objects are unchanged. */
    public Environment stopped() {
        return with(shared.set(CommonOptions.STOPPED, true, CallSite.ofUser()));
    }

    /**
     * Adds a company rule: each stack that does not meet the condition gets an error, unless it calls {@code .allow(id, reason)}. It
     * changes no manifest. Calls add up.
     *
     * <pre>{@code
     * environment.require("backups", "every stack with data needs a backup",
     *         stack -> !stack.hasData() || stack.backup().isPresent())
     * }</pre>
     *
     * @param id up to 57 lower-case letters, digits and dashes; not the ID of a built-in rule
     * @param why what the rule requires, which each finding shows
     * @param condition gets each of {@link #stacks()}, except the custom objects. It can run several times, and in parallel
     */
    public Environment require(String id, String why, Predicate<? super AnyStack> condition) {
        return require(id, why, AnyStack.class, condition);
    }

    /** Adds a company rule for the stacks of one type, such as {@code KafkaStack.class}. */
    public <T extends AnyStack> Environment require(
            String id, String why, Class<T> type, Predicate<? super T> condition) {
        return with(CompanyRule.addTo(shared, id, why, type, condition, CallSite.ofUser()));
    }

    private <T> Environment put(Option<T> option, @Nullable T value, @Nullable Object... arguments) {
        return with(shared.put(option, value, CallSite.ofUser(), arguments));
    }

    List<CustomObject> withGeneratedSecrets(List<AnyStack> made) {
        Setting<Boolean> generates = shared.setting(CommonOptions.EXTERNAL_SECRETS);
        List<CustomObject> all = new ArrayList<>(customObjects);
        if (generates != null) {
            all.addAll(GeneratedSecrets.of(made, customObjects, generates.origin()));
        }
        return all;
    }

    private Environment with(Options changed) {
        refuseIfPart("takes no settings", "call the option on the environment, or on the part's stacks");
        return new Environment(name, stacks, changed, customObjects);
    }

    // ---- custom objects

    /**
     * Adds custom Kubernetes objects. They are written unchanged, and validated together with the stacks. An object without a
     * namespace gets the namespace of the stacks.
     *
     * @throws NullPointerException if an object is null
     */
    public Environment with(HasMetadata... objects) {
        CallSite line = CallSite.ofUser();
        List<CustomObject> more = new ArrayList<>(customObjects);
        for (HasMetadata object : objects) {
            more.add(CustomObject.of(
                    Objects.requireNonNull(object, () -> "an object of the environment '" + name + "' is null"), line));
        }
        return new Environment(name, stacks, shared, more);
    }

    /**
     * Adds custom Kubernetes objects from YAML. Separate several documents with {@code ---}.
     *
     * <p>The items of a {@code List} are written as separate objects. An invalid document is reported as an error finding.
     */
    public Environment with(String yaml) {
        List<CustomObject> more = new ArrayList<>(customObjects);
        more.addAll(CustomObject.of(yaml, CallSite.ofUser()));
        return new Environment(name, stacks, shared, more);
    }

    // ---- outputs
    /** Returns the name, or an empty string for an {@linkplain #only(Collection) unnamed} environment. */
    public String name() {
        return name;
    }

    /** Returns the custom objects, followed by the stacks with the environment's settings applied. */
    public List<AnyStack> stacks() {
        refuseIfPart("lacks its settings", "use Environment.join(name, providers...), or the command generate");
        if (shared.isEmpty() && customObjects.isEmpty()) {
            return Collections.unmodifiableList(Environments.resolve(stacks));
        }
        List<AnyStack> made = new ArrayList<>();
        for (AnyStack stack : ConfigReaders.withCopies(stacks, customObjects)) {
            made.add(stack instanceof StackBase<?> ours ? DevelopmentShape.applyTo(ours.within(shared)) : stack);
        }
        made = Wiring.resolve(made);
        // Custom objects come first, because they can include a Namespace.
        List<AnyStack> all = new ArrayList<>(CustomObjects.of(
                withGeneratedSecrets(made), made, Objects.requireNonNullElse(shared.find(CommonOptions.CONTEXT), "")));
        all.addAll(made);
        return Collections.unmodifiableList(all);
    }

    /** Returns those of {@link #stacks()} that have this type, such as {@code KafkaStack.class}. */
    public <T extends AnyStack> List<T> stacks(Class<T> type) {
        List<AnyStack> all = resolved;
        if (all == null) {
            all = stacks();
            resolved = all;
        }
        return all.stream().filter(type::isInstance).map(type::cast).toList();
    }

    /**
     * Returns the one of {@link #stacks()} that has this type and name.
     *
     * @param name such as {@code events}, or {@code data/events} with its namespace
     * @throws IllegalArgumentException if there is none, or if several namespaces have one
     */
    public <T extends AnyStack> T stack(Class<T> type, String name) {
        return StackLookup.find(stacks(type), type, name, this);
    }

    /**
     * Returns this environment's copy of a stack, with the environment's settings and what its applications add.
     *
     * @param declared identifies the stack by its type and name, and by its namespace if it has one
     * @throws IllegalArgumentException if there is none, or if several namespaces have one
     */
    @SuppressWarnings("unchecked") // the result has the class of the argument
    public <T extends StackBase<T>> T stack(T declared) {
        StackBase<T> base = declared;
        boolean hasNamespace = base.options().explicit(CommonOptions.NAMESPACE) != null;
        return stack((Class<T>) base.getClass(), (hasNamespace ? base.namespace() + SEPARATOR : "") + base.name());
    }

    /** Returns all findings: the errors, warnings and infos of each stack, and those between the stacks. Errors do not throw. */
    public List<Finding> findings() {
        return Environments.findings(stacks());
    }

    /**
     * Returns the manifests of all stacks, validated together.
     *
     * @throws InvalidStackException if a stack has errors, or if stacks conflict with each other
     */
    public Manifests manifests() {
        return Manifests.of(stacks());
    }

    /** Returns all manifests as one YAML string, for example for a snapshot test. See {@link #manifests}. */
    public String yaml() {
        return manifests().yaml();
    }

    /** Returns the prerequisites that must exist before the first apply. See {@link Manifests#requirements()}. */
    public List<Requirement> requirements() {
        return manifests().requirements();
    }

    /** Returns the name and the number of stacks. */
    @Override
    public String toString() {
        return (name.isEmpty() ? "environment" : "environment " + name) + " of " + Counts.of(stacks.size(), "stack");
    }
}
