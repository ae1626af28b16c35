package dev.statefulstack.stack;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.CancelledCalls;
import dev.statefulstack.internal.generate.DeclaredValues;
import dev.statefulstack.internal.generate.ExternalApplication;
import dev.statefulstack.internal.generate.ExtraEnv;
import dev.statefulstack.internal.generate.ImageList;
import dev.statefulstack.internal.generate.NamedImage;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.CallSite;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.credential.CredentialSource;
import dev.statefulstack.internal.model.Client;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.DnsRecords;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.NodeLabel;
import dev.statefulstack.internal.model.Placement;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.DnsRecord;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.plan.Toleration;
import dev.statefulstack.plan.UsedServer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The options and outputs that all stacks share. A stack describes one deployment of a system, such as a Kafka cluster, and generates
 * its Kubernetes manifests.
 *
 * <p>A stack is immutable: each option returns a modified copy. Options do not validate their arguments. Validation runs when you
 * request an output, such as {@link #yaml()}, and {@link #findings()} reports all problems at once.
 *
 * @param <S> the concrete stack type, which each option returns
 */
// IntelliJ recognizes only three class-level annotations, by their full names (CHECK_ANNOTATIONS of its
// IgnoreResultOfCallInspection), and Error Prone accepts any CheckReturnValue. This one works in both.
@CheckReturnValue
public abstract class StackBase<S extends StackBase<S>> implements AnyStack {
    static final Rule NO_CLIENTS = Rule.fatal(
            "client-view-without-port", "a client view needs a port that clients can connect to", "statefulstack");

    private final Options options;

    /** Computed once, because hundreds of applications may ask one server for it. */
    private volatile @Nullable ClientView clientView;

    /** @param options with the system's defaults, which override the shared defaults */
    protected StackBase(Options options) {
        this.options = CommonOptions.withDefaults(options);
    }

    /** Returns the options of a new stack, with the defaults that every system must define. */
    protected static Options options(String name, String image, String storage, String cpu, String memory) {
        return Options.named(name)
                .orElse(CommonOptions.IMAGE, image)
                .orElse(CommonOptions.STORAGE, new CommonOptions.Disk(storage, null))
                .orElse(CommonOptions.CPU, new CommonOptions.Cpu(cpu, null))
                .orElse(CommonOptions.MEMORY, memory);
    }

    /** Returns the options of a new stack that has no default image and no default volume. */
    protected static Options options(String name, String cpu, String memory) {
        return Options.named(name)
                .orElse(CommonOptions.CPU, new CommonOptions.Cpu(cpu, null))
                .orElse(CommonOptions.MEMORY, memory);
    }

    // ---- implemented by each system
    /** Returns a copy of this stack with other options. */
    protected abstract S copy(Options options);

    /** Returns the rules that {@link #check} reports, so that {@link #allow} can validate rule IDs. */
    protected abstract List<Rule> rules();

    /** Validates the system's options. Values may be invalid, but an option that has a default is never missing. */
    protected abstract void check(Settings settings, Report report);

    /** Returns what recognizes the credentials of the system's servers; null if the stack is no known system. */
    protected @Nullable CredentialSource credentials() {
        return null;
    }

    /** Returns the system's checks of the generated manifests, which run in addition to the general checks. */
    protected List<ManifestCheck> checks() {
        return List.of();
    }

    /** Returns the checks of the systems that this stack can run. They describe their servers to the general server rules. */
    protected List<ManifestCheck> systems() {
        return checks();
    }

    /** Returns the prerequisites that no manifest shows, such as kernel settings of the Kubernetes nodes. */
    protected List<Requirement> nodeRequirements(Inventory own) {
        return List.of();
    }

    /** Returns the protocol, CA and credentials that clients need for this port. Default: unknown. */
    protected ClientNeeds clientNeeds(Settings settings, Port port) {
        return ClientNeeds.UNKNOWN;
    }

    /**
     * Returns the system's shape in a development environment. The argument already has one replica and a small CPU request.
     * Default: nothing else changes.
     */
    protected DevelopmentShape development(DevelopmentShape shape) {
        return shape;
    }

    /** Returns how a member's memory is divided. Called only with valid options. */
    protected Sizing sizing(Settings settings) {
        return new Sizing.OfVariables(settings);
    }

    /** Returns the system's alerts and dashboard panels. Called only if monitoring is enabled. Default: none. */
    protected Signals signals(Settings settings) {
        return Signals.NONE;
    }

    /** Returns whether the stack has StatefulSets, which have a lower name length limit. */
    protected boolean hasStatefulSets() {
        return true;
    }

    /** Returns whether the user supplies commands, probes and files, so that options can violate any rule. */
    boolean runsCustomImage() {
        return false;
    }

    /** Computes the model. Called only if the options have no fatal finding. */
    protected abstract StackModel model(Settings settings);

    /** Returns the final model, given one that has the user's environment variables. Default: the same. */
    protected StackModel finish(StackModel model, Settings settings) {
        return model;
    }

    /** Returns the model with the parts that shared code derives from it. */
    StackModel completeModel(Settings settings) {
        return model(settings);
    }

    // ---- target cluster

    /**
     * Sets the namespace of all objects. Default: {@code default}, with an info finding, because that is rarely intended.
     *
     * @param namespace a DNS label. It is part of the DNS names that the pods use to reach each other
     */
    public S namespace(String namespace) {
        return set(CommonOptions.NAMESPACE, namespace);
    }

    /**
     * Sets the DNS domain of the Kubernetes cluster. Default: {@code cluster.local}. It must match the kubelet's {@code clusterDomain}
     * setting, which statefulstack cannot detect.
     */
    public S clusterDomain(String domain) {
        return set(CommonOptions.CLUSTER_DOMAIN, domain);
    }

    /**
     * Prepares the stack for an IPv6-only or dual-stack Kubernetes cluster: client Services get an address of each IP family, and the
     * servers accept connections on both. RabbitMQ does not start on an IPv6-only cluster without it.
     */
    public S ipv6() {
        return record(CommonOptions.IPV6, true);
    }

    /**
     * Sets the oldest Kubernetes version that the manifests must support. Default: {@code 1.28}. The minimum is {@code 1.27}, which has
     * no pod-index label, so a script computes the ordinal.
     *
     * @param version a minor version, such as {@code 1.30}
     */
    public S kubernetesVersion(String version) {
        return set(CommonOptions.KUBERNETES_VERSION, version);
    }

    // ---- replicas and image
    /** Sets the number of pods. Default: 3. */
    public S replicas(int replicas) {
        return set(CommonOptions.REPLICAS, replicas);
    }

    /**
     * Stops all pods, and pauses the CronJobs and alerts. Volumes and membership stay, so removing the call starts the same cluster
     * again.
     */
    public S stopped() {
        return record(CommonOptions.STOPPED, true);
    }

    /** Sets the ordinal of the first pod ({@code spec.ordinals.start}). Default: 0. */
    public S firstOrdinal(int ordinal) {
        return set(CommonOptions.FIRST_ORDINAL, ordinal);
    }

    /** Sets the container image. For a built-in system, the tag must contain the version. */
    public S image(String image) {
        return set(CommonOptions.IMAGE, image);
    }

    // ---- resources and environment variables

    /**
     * Sets the size of each pod's PersistentVolumeClaim (PVC).
     *
     * @param size a Kubernetes quantity such as {@code 100Gi}
     */
    public S storage(String size) {
        return record(CommonOptions.STORAGE, size == null ? null : new CommonOptions.Disk(size, null), size);
    }

    /**
     * Sets the size and the StorageClass of each pod's PVC. An empty StorageClass name selects statically provisioned volumes.
     *
     * @param size a Kubernetes quantity such as {@code 100Gi}
     */
    public S storage(String size, String storageClass) {
        return record(
                CommonOptions.STORAGE,
                size == null || storageClass == null ? null : new CommonOptions.Disk(size, storageClass),
                size,
                storageClass);
    }

    /** Sets the StorageClass of the PVCs for which no other option names one. Default: the environment's, or else the Kubernetes cluster's. */
    public S storageClass(String name) {
        return set(CommonOptions.STORAGE_CLASS, name);
    }

    /** Undoes {@link #storageClass}, and removes the StorageClass of {@link #storage(String, String)}. */
    public S withoutStorageClass() {
        CommonOptions.Disk disk = options.find(CommonOptions.STORAGE);
        S undone = undo(CommonOptions.STORAGE_CLASS, "withoutStorageClass");
        return disk == null || disk.storageClass() == null
                ? undone
                : undone.unset(CommonOptions.STORAGE).storage(disk.size());
    }

    /**
     * Sets the CPU request of each pod, without a limit. A limit throttles the server even if the Kubernetes node has spare CPU.
     *
     * @param request a Kubernetes quantity such as {@code 500m} or {@code 2}
     */
    public S cpu(String request) {
        return record(CommonOptions.CPU, request == null ? null : new CommonOptions.Cpu(request, null), request);
    }

    /** Sets the CPU request and limit of each member's main and init containers. For all others, see {@link #defaultCpuLimit}. */
    public S cpu(String request, String limit) {
        return record(
                CommonOptions.CPU,
                request == null || limit == null ? null : new CommonOptions.Cpu(request, limit),
                request,
                limit);
    }

    /**
     * Sets the CPU limit of every container that has none, including sidecars, init containers, Jobs and the pods that commands create.
     * A container that requests more is limited to its request.
     */
    public S defaultCpuLimit(String limit) {
        return set(CommonOptions.DEFAULT_CPU_LIMIT, limit);
    }

    /** Undoes {@link #defaultCpuLimit}. */
    public S withoutDefaultCpuLimit() {
        return undo(CommonOptions.DEFAULT_CPU_LIMIT, "withoutDefaultCpuLimit");
    }

    /**
     * Sets both the memory request and the memory limit of each pod.
     *
     * @param memory a Kubernetes quantity such as {@code 4Gi}
     */
    public S memory(String memory) {
        return unset(CommonOptions.MEMORY_REQUEST).set(CommonOptions.MEMORY, memory);
    }

    /**
     * Sets the memory request and limit of each member's main and init containers. The heap and the buffers follow the limit, and get a
     * warning if they exceed the request.
     */
    public S memory(String request, String limit) {
        return request == null || limit == null
                ? unset(CommonOptions.MEMORY_REQUEST).record(CommonOptions.MEMORY, null, request, limit)
                : record(CommonOptions.MEMORY, limit, request, limit)
                        .record(CommonOptions.MEMORY_REQUEST, request, request, limit);
    }

    /**
     * Adds an environment variable. It follows the generated variables, so its value can reference <code>$(POD_NAME)</code>, and
     * Kubernetes reduces {@code $$} to {@code $}. A duplicate name is an error: to replace a variable that you added, call
     * {@link #withoutEnv(String)} first.
     */
    public S env(String name, String value) {
        return add(CommonOptions.ENV, name == null || value == null ? null : Env.of(name, value), name, value);
    }

    /**
     * Adds an environment variable with a computed value: a peer list ({@link Peers}), another stack's address
     * ({@link AnyStack#clientView()}), its password or CA certificate ({@code clientView().password(user)}), or a property of the pod
     * ({@link Env.Self}).
     */
    public S env(String name, Env.Source source) {
        return add(CommonOptions.ENV, name == null || source == null ? null : new Env(name, source), name, source);
    }

    /** Adds an environment variable from a key of an existing Secret. */
    public S envFromSecret(String name, String secret, String key) {
        Env env = name == null || secret == null || key == null ? null : new Env(name, new Env.SecretKey(secret, key));
        return add(CommonOptions.ENV_FROM_SECRET, env, name, secret, key);
    }

    /** Adds an environment variable from a key of an existing ConfigMap. */
    public S envFromConfigMap(String name, String configMap, String key) {
        Env env = name == null || configMap == null || key == null
                ? null
                : new Env(name, new Env.ConfigKey(configMap, key, false));
        return add(CommonOptions.ENV_FROM_CONFIG_MAP, env, name, configMap, key);
    }

    /** Removes an environment variable that an earlier call added, but never a generated one. An unknown name causes a finding. */
    public S withoutEnv(String name) {
        return unset(CommonOptions.ENV, name, "withoutEnv");
    }

    // ---- labels and annotations

    /**
     * Adds a label to all objects and pods, or replaces its value. Selectors never use it. Changing a label restarts the pods, and reruns
     * Jobs under new names.
     */
    public S label(String key, String value) {
        return put(CommonOptions.LABEL, entry(key, value), key, value);
    }

    /** Removes a label that {@link #label} added. */
    public S withoutLabel(String key) {
        return unset(CommonOptions.LABEL, key, "withoutLabel");
    }

    /** Adds an annotation to all objects but not to the pods, or replaces its value. */
    public S annotation(String key, String value) {
        return put(CommonOptions.ANNOTATION, entry(key, value), key, value);
    }

    /** Removes an annotation that {@link #annotation} added. */
    public S withoutAnnotation(String key) {
        return unset(CommonOptions.ANNOTATION, key, "withoutAnnotation");
    }

    /** Adds an annotation to the pods, except those of added Jobs and exporters, or replaces its value. Changing it restarts the pods. */
    public S podAnnotation(String key, String value) {
        return put(CommonOptions.POD_ANNOTATION, entry(key, value), key, value);
    }

    /** Removes an annotation that {@link #podAnnotation} added. */
    public S withoutPodAnnotation(String key) {
        return unset(CommonOptions.POD_ANNOTATION, key, "withoutPodAnnotation");
    }

    // ---- scheduling
    /** Sets the ServiceAccount of the pods. Its token is mounted only for PostgreSQL. */
    public S serviceAccount(String name) {
        return set(CommonOptions.SERVICE_ACCOUNT, name);
    }

    /** Undoes {@link #serviceAccount}. */
    public S withoutServiceAccount() {
        return unset(CommonOptions.SERVICE_ACCOUNT);
    }

    /** Schedules the pods only on Kubernetes nodes with this label. Call it once for each label. */
    public S nodeSelector(String key, String value) {
        return put(CommonOptions.NODE_SELECTOR, NodeLabel.of(key, NodeLabel.Match.EQUALS, value), key, value);
    }

    /** Schedules the pods only on Kubernetes nodes whose label has one of these values. It replaces an earlier selector of this key. */
    public S nodeSelectorIn(String key, String... values) {
        return put(
                CommonOptions.NODE_SELECTOR_IN,
                NodeLabel.of(key, NodeLabel.Match.IN, values),
                CommonOptions.arguments(key, values));
    }

    /** Schedules the pods only on Kubernetes nodes that have this label, with any value. */
    public S nodeSelectorExists(String key) {
        return put(CommonOptions.NODE_SELECTOR_EXISTS, NodeLabel.of(key, NodeLabel.Match.EXISTS), key);
    }

    /** Removes the node selector of this key. An unknown key causes a finding. */
    public S withoutNodeSelector(String key) {
        return unset(CommonOptions.NODE_SELECTOR, key, "withoutNodeSelector");
    }

    /** Adds a toleration for the taint with this key and any value. The usual effect is {@code Toleration.Effect.NO_SCHEDULE}. */
    public S toleration(String key, Toleration.Effect effect) {
        return add(
                CommonOptions.TOLERATION,
                key == null || effect == null ? null : new Toleration(key, null, effect),
                key,
                effect);
    }

    /** Adds a toleration for the taint with this key and value, such as {@code "dedicated", "data", Toleration.Effect.NO_SCHEDULE}. */
    public S toleration(String key, String value, Toleration.Effect effect) {
        return add(
                CommonOptions.TOLERATION,
                key == null || value == null || effect == null ? null : new Toleration(key, value, effect),
                key,
                value,
                effect);
    }

    /** Removes the tolerations of this key that {@link #toleration} added. */
    public S withoutToleration(String key) {
        return unset(CommonOptions.TOLERATION, key, "withoutToleration");
    }

    /** Spreads the pods evenly across zones if possible. This is the default, and reverts {@link #requireZoneSpread}. */
    public S preferZoneSpread() {
        return record(CommonOptions.ZONES.called("preferZoneSpread"), Placement.ZoneSpread.PREFERRED);
    }

    /**
     * Requires an even spread across zones: a pod stays Pending if scheduling it would make the spread uneven. Default: an even spread
     * is preferred, not required.
     */
    public S requireZoneSpread() {
        return record(CommonOptions.ZONES, Placement.ZoneSpread.REQUIRED);
    }

    /** Keeps the members of each quorum or replica set on different Kubernetes nodes. A member without a free node stays Pending. */
    public S requireNodeSpread() {
        return record(CommonOptions.NODE_SPREAD, true);
    }

    /** Spreads the pods across Kubernetes nodes if possible. This is the default, and reverts {@link #requireNodeSpread}. */
    public S preferNodeSpread() {
        return record(CommonOptions.NODE_SPREAD.called("preferNodeSpread"), false);
    }

    /** Adds an image pull Secret. It must exist in the stack's namespace. */
    public S pullSecret(String secret) {
        return put(CommonOptions.PULL_SECRET, secret, secret);
    }

    /** Removes a Secret that {@link #pullSecret} added. */
    public S withoutPullSecret(String secret) {
        return unset(CommonOptions.PULL_SECRET, secret, "withoutPullSecret");
    }

    /** Sets the PriorityClass of the pods. */
    public S priorityClass(String name) {
        return set(CommonOptions.PRIORITY_CLASS, name);
    }

    /** Undoes {@link #priorityClass}. */
    public S withoutPriorityClass() {
        return undo(CommonOptions.PRIORITY_CLASS, "withoutPriorityClass");
    }

    // ---- network policy, monitoring and disruption budget
    /**
     * Enables TLS on every connection, authentication and authorization, and limits the NetworkPolicy to the declared clients. The commands
     * {@code secrets} and {@code apply} create the Secrets. For a custom image, it only limits the NetworkPolicy.
     */
    public S secure() {
        return record(CommonOptions.SECURE, SecureState.SECURE);
    }

    /**
     * Takes a running cluster one step towards {@link #secure()}. Apply each phase in order; {@code plan} names the next one. {@link
     * #clientView} and the applications that use the stack change with {@link Phase#SWITCH}.
     */
    public S secure(Phase phase) {
        return record(CommonOptions.SECURE, phase == null ? null : SecureState.of(phase), phase);
    }

    /** Omits the NetworkPolicy. */
    public S withoutNetworkPolicy() {
        return record(CommonOptions.NETWORK_POLICY, false);
    }

    /**
     * Allows client connections from all pods in this namespace. Calls add up, and replace the default: the stack's own namespace, or
     * all pods for an application. The applications that use the stack, and its external clients, can always connect.
     */
    public S clientsFrom(String namespace) {
        return put(CommonOptions.CLIENTS, namespace == null ? null : Client.of(namespace), namespace);
    }

    /**
     * Allows client connections from the pods in this namespace that have this label, such as the pods of a Job. Calls add up: see
     * {@link #clientsFrom(String)}.
     */
    public S clientsFrom(String namespace, String key, String value) {
        Client client = namespace == null || key == null || value == null ? null : Client.of(namespace, key, value);
        return options.values(CommonOptions.CLIENTS).contains(client)
                ? copy(options)
                : add(CommonOptions.CLIENTS, client, namespace, key, value);
    }

    /**
     * Allows client connections from the pods of another stack. Calls add up: see {@link #clientsFrom(String)}.
     *
     * @param stack the client stack, with its namespace already set
     */
    public S clientsFrom(AnyStack stack) {
        return put(CommonOptions.CLIENTS, stack == null ? null : client(stack), stack);
    }

    /** Allows client connections from all pods of the Kubernetes cluster. */
    public S clientsFromAnywhere() {
        return record(CommonOptions.CLIENTS_FROM_ANYWHERE, true);
    }

    /** Undoes {@link #clientsFromAnywhere}, also that of the stack's environment. */
    public S withoutClientsFromAnywhere() {
        return record(CommonOptions.CLIENTS_FROM_ANYWHERE.called("withoutClientsFromAnywhere"), false);
    }

    /**
     * Removes all clients in this namespace that {@link #clientsFrom} added. If none is left, the default applies again.
     */
    public S withoutClientsFrom(String namespace) {
        return unsetMatching(
                CommonOptions.CLIENTS, client -> client.namespace().equals(namespace), "withoutClientsFrom", namespace);
    }

    /**
     * Adds metrics, alerts and a Grafana dashboard. Only this Prometheus can scrape the metrics. Default: no monitoring.
     *
     * @param prometheus such as {@code Prometheus.operator("release", "kube-prometheus-stack")}
     */
    public S monitoring(Prometheus prometheus) {
        return record(CommonOptions.MONITORING, CommonOptions.monitoring(prometheus), prometheus);
    }

    /** Disables monitoring for this stack, even if its environment enables it. */
    public S withoutMonitoring() {
        return record(CommonOptions.MONITORING.called("withoutMonitoring"), Optional.empty());
    }

    /** Omits the PodDisruptionBudget. */
    public S withoutDisruptionBudget() {
        return record(CommonOptions.BUDGET, false);
    }

    /** Omits the NetworkPolicy and the PodDisruptionBudget. */
    public S bare() {
        return withoutNetworkPolicy().withoutDisruptionBudget();
    }

    // ---- escape hatches

    /**
     * Modifies one generated object with fabric8's setters: the escape hatch for fields that have no option. Edits run in call order,
     * before the manifests are validated. An edit that matches no object is an error, unless
     * {@link Environment#development()} removed the object.
     *
     * <pre>{@code
     * stack.edit(StatefulSet.class, "kafka", set -> set.getSpec().setRevisionHistoryLimit(3))
     * }</pre>
     *
     * @param type the object's model class, such as {@code StatefulSet.class}
     * @param name the object's name; for a ConfigMap, without the content hash
     * @param change modifies the object in place
     */
    public <T extends HasMetadata> S edit(Class<T> type, String name, Consumer<? super T> change) {
        CommonOptions.Edit<T> edit =
                type == null || name == null || change == null ? null : new CommonOptions.Edit<>(type, name, change);
        return add(CommonOptions.EDIT, edit, type, name, change);
    }

    /** Removes all changes that {@link #edit} made to this object. */
    public S withoutEdit(Class<? extends HasMetadata> type, String name) {
        return unsetMatching(
                CommonOptions.EDIT,
                edit -> edit.type().equals(type) && edit.name().equals(name),
                "withoutEdit",
                type,
                name);
    }

    /**
     * Modifies every pod template, including those of Jobs, exporters and procedures. Calls run in order, after those of the environment
     * and before {@link #edit}.
     *
     * <pre>{@code
     * stack.editPods(pod -> pod.getSpec().setRuntimeClassName("gvisor"))
     * }</pre>
     */
    public S editPods(Consumer<? super PodTemplateSpec> change) {
        return add(CommonOptions.EDIT_PODS, change, change);
    }

    /** Removes the stack's calls of {@link #editPods}. */
    public S withoutEditPods() {
        return undo(CommonOptions.EDIT_PODS, "withoutEditPods");
    }

    /**
     * Writes a copy of one of this stack's ConfigMaps under a fixed name, without the content hash, for consumers outside the stack.
     *
     * <p>The copy is updated in place. It is written automatically for consumers in the same {@link Environment}, unless an edit added
     * their reference.
     *
     * @param name the ConfigMap's name without the hash, such as {@code shop-config}
     */
    public S keepConfigMap(String name) {
        return put(CommonOptions.KEEP_CONFIG_MAP, name, name);
    }

    /** Removes a copy that {@link #keepConfigMap} added. */
    public S withoutKeepConfigMap(String name) {
        return unset(CommonOptions.KEEP_CONFIG_MAP, name, "withoutKeepConfigMap");
    }

    /**
     * Suppresses the findings of one rule for this stack. The reason is recorded in the annotation
     * {@code statefulstack.dev/allow.<rule-id>} of its objects.
     *
     * @param ruleId the rule ID that the finding shows, also one of {@link Environment#require(String, String, Predicate)}
     * @param reason why the finding is acceptable here
     */
    public S allow(String ruleId, String reason) {
        return put(CommonOptions.ALLOW, entry(ruleId, reason), ruleId, reason);
    }

    /** Removes an exception that {@link #allow} added. */
    public S withoutAllow(String ruleId) {
        return unset(CommonOptions.ALLOW, ruleId, "withoutAllow");
    }

    // ---- outputs

    @Override
    public Manifests manifests() {
        return Pipeline.withCompanyRules(this).manifests();
    }

    @Override
    public String name() {
        return options.stack();
    }

    @Override
    public String namespace() {
        return String.valueOf(options.find(CommonOptions.NAMESPACE));
    }

    @Override
    public List<HasMetadata> resources() {
        return Pipeline.withCompanyRules(this).resources();
    }

    @Override
    public List<Finding> findings() {
        return Pipeline.withAllFindings(this).findings();
    }

    @Override
    public List<DnsRecord> dns() {
        return DnsRecords.of(Pipeline.of(this).model());
    }

    @Override
    public ClientView clientView() {
        ClientView view = clientView;
        if (view == null) {
            view = clientView(Pipeline.of(this).model());
            clientView = view;
        }
        return view;
    }

    @Override
    public Map<String, String> labels() {
        return Collections.unmodifiableMap(options.sorted(CommonOptions.LABEL));
    }

    @Override
    public Map<String, Env.Source> variables() {
        return DeclaredValues.variables(new Settings(options));
    }

    @Override
    public List<UsedServer> servers() {
        return DeclaredValues.servers(options, namespace());
    }

    final ClientView clientView(StackModel model) {
        StackBase<S> seen = seenByClients();
        Settings settings = new Settings(seen.options);
        ClientView view = ClientView.of(
                seen.options == options ? model : seen.completeModel(settings),
                port -> seen.clientNeeds(settings, port));
        if (view == null) {
            throw new InvalidStackException(List.of(settings.finding(
                    NO_CLIENTS, null, "the stack has no client port", "add a port with the role Port.Role.CLIENT")));
        }
        return view;
    }

    /**
     * Returns the validated settings, for getters such as a connection string.
     *
     * @throws InvalidStackException if the stack has an error finding
     */
    protected final Settings settings() {
        Pipeline.of(this).refuseErrors();
        return new Settings(options);
    }

    /** Returns the stack's type and name. */
    @Override
    public String toString() {
        return getClass().getSimpleName() + " " + options.stack();
    }

    final Options options() {
        return options;
    }

    /** Returns a copy with the environment's options applied. */
    final S within(Options shared) {
        return copy(options.within(shared));
    }

    final S inEnvironment(String name) {
        return copy(options.without(CommonOptions.ENVIRONMENT).within(Environments.named(name)));
    }

    /** Returns the stack as its clients use it: until {@link Phase#SWITCH}, they connect as they did without {@code secure}. */
    final StackBase<S> seenByClients() {
        return options.find(CommonOptions.SECURE) == SecureState.PREPARE
                ? copy(options.without(CommonOptions.SECURE).orElse(CommonOptions.IN_FIRST_PHASE, true))
                : this;
    }

    /** Returns the images as the stack names them, without the environment's list and mirrors. */
    final Set<String> declaredImages() {
        Options plain = options.without(CommonOptions.REGISTRY)
                .without(CommonOptions.SINGLE_REGISTRY)
                .without(ImageList.OPTION);
        return Manifests.images(Pipeline.of(copy(plain)).documents());
    }

    /** Returns the NetworkPolicy peer that selects the stack's pods. */
    static Client client(AnyStack stack) {
        if (stack instanceof StackBase<?> ours && ExternalApplication.is(ours.options())) {
            return new Client(stack.namespace(), ExternalApplication.selector(ours.options()));
        }
        BitnamiRelease release =
                stack instanceof StackBase<?> ours ? ours.options().find(CommonOptions.RELEASE) : null;
        return Client.of(stack.namespace(), Labels.INSTANCE, release == null ? stack.name() : release.name());
    }

    /** Sets a custom image, and the official image that it is compatible with. */
    protected final <C> S image(Option<NamedImage<C>> option, @Nullable String image, @Nullable C contract) {
        NamedImage<C> named = image == null || contract == null ? null : new NamedImage<>(image, contract);
        return set(CommonOptions.IMAGE, image).record(option, named, image, contract);
    }

    // ---- migration from a Helm release
    /** Reuses the volumes of a release. The system then uses the chart's defaults: see {@link #isTakenOver}. */
    protected final S takeOver(@Nullable BitnamiRelease release) {
        return set(CommonOptions.RELEASE, release);
    }

    /** Returns the names that the system's charts can give to a release's objects, the most common first. */
    protected List<String> namesOf(BitnamiRelease release, String system) {
        return List.of(release.fullName(system));
    }

    /** Returns whether the stack takes over a release. */
    protected static boolean isTakenOver(Options options) {
        return options.find(CommonOptions.RELEASE) != null;
    }

    /** Returns the release that the stack takes over, or null. */
    protected static @Nullable BitnamiRelease releaseOf(Options options) {
        return options.find(CommonOptions.RELEASE);
    }

    // ---- for systems that are built on an inner stack
    /** Returns the options without the user's environment variables, which are added after the system's. */
    protected final Options withoutEnv() {
        return options.without(CommonOptions.ENV);
    }

    /** Returns the model of the inner stack, including its environment variables. */
    protected static StackModel planOf(StackBase<?> members) {
        Settings settings = new Settings(members.options());
        Report mistakes = new Report();
        StackModel model = ExtraEnv.addComputedTo(members.model(settings), settings, mistakes);
        if (!mistakes.findings().isEmpty()) {
            throw new IllegalStateException(mistakes.findings().toString());
        }
        return model;
    }

    // ---- recording options
    /** Sets an option, replacing any earlier value. */
    protected final <T> S set(Option<T> option, @Nullable T value) {
        return record(option, value, value);
    }

    /** Sets an option. The arguments are those of the user's call, for findings to quote. */
    protected final <T> S record(Option<T> option, @Nullable T value, @Nullable Object... arguments) {
        return copy(options.set(option, value, CallSite.ofUser(), arguments));
    }

    /** Removes all values of an option. */
    protected final <T> S unset(Option<T> option) {
        return copy(options.without(option));
    }

    /** The same for an option that environments have too. If only the environment sets it, a finding quotes the call. */
    final S undo(Option<?> option, String method) {
        return copy(CancelledCalls.undo(options, option, method, CallSite.ofUser()));
    }

    /**
     * Removes an option that contradicts the one being set. If the user had set it, a finding names both.
     *
     * @param by the call being made, such as {@code mayLoseWrites()}
     */
    protected final S cancel(Option<?> option, String by) {
        return copy(CancelledCalls.cancel(options, option, by));
    }

    /** Removes the value with this first argument. If there is none, a finding quotes the call. */
    protected final <T> S unset(Option<T> option, @Nullable String firstArgument, String call) {
        return removed(option, options.without(option, firstArgument), call, firstArgument);
    }

    /** The same for the calls of one {@linkplain Option#called alias}. */
    protected final <T> S unsetCallsOf(Option<T> alias, @Nullable String firstArgument, String call) {
        Options without = options.withoutCalls(
                alias, setting -> setting.isCallOf(alias) && Objects.equals(setting.argument(0), firstArgument));
        return removed(alias, without, call, firstArgument);
    }

    /** Removes the values that match. If there is none, a finding quotes the call with these arguments. */
    protected final <T> S unsetMatching(
            Option<T> option, Predicate<T> matches, String call, @Nullable Object... arguments) {
        Options without =
                options.withoutCalls(option, setting -> setting.value() != null && matches.test(setting.get()));
        return removed(option, without, call, arguments);
    }

    /** Removes the values with this first argument, if there are any. */
    protected final S discard(Option<?> option, @Nullable String firstArgument) {
        return copy(options.without(option, firstArgument));
    }

    private S removed(Option<?> option, Options without, String call, @Nullable Object... arguments) {
        if (without.all(option).size() < options.all(option).size()) {
            return copy(without);
        }
        String name = Arrays.asList(arguments).contains(null) ? null : String.valueOf(arguments[arguments.length - 1]);
        return add(CommonOptions.NOTHING_TO_REMOVE.called(call), name, arguments);
    }

    /** Appends a value to a repeatable option. */
    protected final <T> S add(Option<T> option, @Nullable T value, @Nullable Object... arguments) {
        return copy(options.add(option, value, CallSite.ofUser(), arguments));
    }

    /** Appends a value, and removes any earlier value with the same first argument. */
    protected final <T> S put(Option<T> option, @Nullable T value, @Nullable Object... arguments) {
        return copy(options.put(option, value, CallSite.ofUser(), arguments));
    }

    /** Returns null if the key or the value is null. */
    protected static @Nullable KeyValue entry(@Nullable String key, @Nullable String value) {
        return key == null || value == null ? null : new KeyValue(key, value);
    }
}
