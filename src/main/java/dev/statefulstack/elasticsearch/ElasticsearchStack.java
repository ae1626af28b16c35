package dev.statefulstack.elasticsearch;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.Advisories;
import dev.statefulstack.internal.generate.BackupGap;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.JvmOptions;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.PermissionBase;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.model.backup.Encryption;
import dev.statefulstack.internal.systems.elasticsearch.AccessValidator;
import dev.statefulstack.internal.systems.elasticsearch.Elasticsearch;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchBackup;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchConfigValidator;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchConnection;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchContract;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchDistribution;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchModeler;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchOptions;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchPermission;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchSecurityMode;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchServer;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchSignals;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchSizing;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchUsers;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchValidator;
import dev.statefulstack.internal.systems.elasticsearch.MemberValidator;
import dev.statefulstack.internal.systems.elasticsearch.MemoryValidator;
import dev.statefulstack.internal.systems.elasticsearch.lint.ElasticsearchLint;
import dev.statefulstack.internal.systems.elasticsearch.lint.PodCheck;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.NodePool;
import dev.statefulstack.plan.OptionValues;
import dev.statefulstack.plan.Port;
import dev.statefulstack.stack.DevelopmentShape;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.Requirement;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.SupportsBackup;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * An Elasticsearch cluster: either nodes that have all roles, or dedicated master nodes and data nodes.
 *
 * <p>You must call {@link #secure}, {@link #tls} or {@link #insecure}: otherwise, the server would exit at its first start. The stack
 * computes node names, addresses, seed hosts, initial master nodes, roles and heap size.
 */
@CheckReturnValue
public final class ElasticsearchStack extends ServerBase<ElasticsearchStack>
        implements SupportsBackup<ElasticsearchStack> {
    /** Half of it is heap: 2 GiB. */
    static final String DEFAULT_MEMORY = "4Gi";

    private static final String OF_PASSWORD = "the initial password of the user elastic";

    private ElasticsearchStack(Options options) {
        super(
                new ElasticsearchLint(Elasticsearch.SPEC),
                withPreparation(
                        (isTakenOver(options)
                                        ? options.withDefault(ElasticsearchOptions.CLUSTER_NAME, "elastic")
                                        : options)
                                .withDefault(
                                        ElasticsearchOptions.BOOTSTRAPPED,
                                        isTakenOver(options)
                                                && options.setting(ElasticsearchOptions.INITIAL_REPLICAS) == null),
                        Preparation.ONLY_WITH_TLS));
    }

    /** Creates a cluster named {@code name}, which is also the name of its client Service. */
    public static ElasticsearchStack named(String name) {
        return new ElasticsearchStack(
                options(name, ElasticsearchDistribution.RELEASES.defaultImage(), "30Gi", "1", DEFAULT_MEMORY)
                        .orElse(ElasticsearchOptions.MEMORY_MAP, true));
    }

    /**
     * Sets a custom image, and declares which official image it is compatible with.
     *
     * @param contract such as {@code ElasticsearchImage.official("9.2.4")}
     */
    public ElasticsearchStack image(String image, ElasticsearchImage contract) {
        return image(ElasticsearchOptions.IMAGE, image, contract == null ? null : contract.value);
    }

    // ---- security

    /**
     * Enables TLS for HTTP and transport traffic, and requires clients to authenticate. Overrides {@link #insecure}.
     * {@link #certificateNames} lists the DNS names that the certificate must cover.
     *
     * @param secret an existing Secret of type {@code kubernetes.io/tls} with the keys {@code tls.crt}, {@code tls.key}
     *     and {@code ca.crt}, as cert-manager creates it
     */
    @Override
    public ElasticsearchStack tls(String secret) {
        return super.tls(secret).cancelInsecure("tls(...)");
    }

    /**
     * Uses cert-manager to issue and renew the certificate that clients see. It overwrites the Secret's contents. Without
     * {@link #secure}, the nodes also accept every certificate of this issuer from each other.
     *
     * @param issuer a private CA, because public CAs do not sign cluster-internal names
     */
    @Override
    public ElasticsearchStack certificateFrom(Issuer issuer) {
        return super.certificateFrom(issuer);
    }

    /** Disables TLS and authentication. Overrides {@link #tls}, {@link #certificateFrom} and {@link #adminPassword}. */
    @Override
    public ElasticsearchStack insecure() {
        return super.insecure().cancelCredentials("insecure()");
    }

    /**
     * Reads the initial password of the user {@code elastic} from a Secret key. The cluster stores the password at its first
     * start, so changing the Secret does not rotate it. Default with {@link #secure}: {@code password} in {@code <name>-admin}. Otherwise
     * no client can authenticate until you run {@code elasticsearch-reset-password} in a pod.
     */
    @Override
    public ElasticsearchStack adminPassword(String secret, String key) {
        return adminPassword(secret, key, OF_PASSWORD);
    }

    /**
     * Makes the exporter of {@code .monitoring} authenticate as the built-in {@code remote_monitoring_user}. Set that user's password
     * in Elasticsearch, and store it in this Secret. Default: the exporter authenticates as {@code elastic}. A {@linkplain #secure secure} stack
     * creates a read-only user instead.
     */
    public ElasticsearchStack monitoringPassword(String secret, String key) {
        return record(
                ElasticsearchOptions.MONITORING_PASSWORD,
                Env.SecretKey.of(secret, key, "the password of remote_monitoring_user"),
                secret,
                key);
    }

    /** Undoes {@link #monitoringPassword}. */
    public ElasticsearchStack withoutMonitoringPassword() {
        return unset(ElasticsearchOptions.MONITORING_PASSWORD);
    }

    // ---- bootstrapping and migration

    /**
     * Sets how many master-eligible nodes, counted from the first pod, are listed in {@code cluster.initial_master_nodes}. Default:
     * all of them. Before you scale the masters of an existing cluster, set this to their original number, or call
     * {@link #bootstrapped}.
     *
     * <p>With {@code replicas(1)}, it gives a node that others can join later, instead of {@code discovery.type=single-node}. It
     * cancels an earlier {@link #bootstrapped}, with a warning.
     *
     * @param masters from 1 to the number of masters
     */
    public ElasticsearchStack initialReplicas(int masters) {
        return cancel(ElasticsearchOptions.BOOTSTRAPPED, "initialReplicas(...)")
                .set(ElasticsearchOptions.INITIAL_REPLICAS, masters);
    }

    /**
     * Declares that the cluster has formed, so that the ConfigMap with the initial master nodes is no longer generated; delete the
     * existing one. The pod template does not change, so no pod restarts.
     */
    public ElasticsearchStack bootstrapped() {
        return record(ElasticsearchOptions.BOOTSTRAPPED, true);
    }

    /** Sets {@code cluster.name}. Default: the stack's name. Nodes with different cluster names never join each other. */
    public ElasticsearchStack clusterName(String name) {
        return set(ElasticsearchOptions.CLUSTER_NAME, name);
    }

    /**
     * Migrates from a release of Bitnami's chart by reusing its volumes, in a rolling update without downtime. Name the stack
     * after the release's client Service, and set {@link #image} to the version that is running.
     *
     * <p>The stack keeps the chart's selectors, labels, user id and pod names. The cluster is named {@code elastic} and counts as
     * {@link #bootstrapped}. Declare masters that hold no data with {@link #dedicatedMasters}. The chart's coordinating and
     * ingest nodes hold no data: remove them after their clients have migrated.
     */
    public ElasticsearchStack takesOver(BitnamiRelease release) {
        return takeOver(release);
    }

    // ---- dedicated masters

    /**
     * Adds dedicated master nodes; {@link #replicas} is then the number of data nodes. Default: none, and every node has
     * all roles.
     *
     * @param masters use 3 to tolerate the loss of one
     */
    public ElasticsearchStack dedicatedMasters(int masters) {
        return set(ElasticsearchOptions.MASTERS, masters);
    }

    /** Undoes {@link #dedicatedMasters}, the masters' options and {@link #dataRoles}. */
    public ElasticsearchStack withoutDedicatedMasters() {
        return unset(ElasticsearchOptions.MASTERS)
                .unset(ElasticsearchOptions.MASTER_MEMORY)
                .unset(ElasticsearchOptions.MASTER_CPU)
                .unset(ElasticsearchOptions.MASTER_STORAGE)
                .unset(ElasticsearchOptions.MASTER_NODES)
                .unset(ElasticsearchOptions.DATA_ROLES);
    }

    /** Sets the memory of each dedicated master. Default: {@code 2Gi}; half of it is heap. */
    public ElasticsearchStack masterMemory(String memory) {
        return set(ElasticsearchOptions.MASTER_MEMORY, memory);
    }

    /** Sets the CPU request of each dedicated master. Default: {@code 500m}. */
    public ElasticsearchStack masterCpu(String request) {
        return set(ElasticsearchOptions.MASTER_CPU, request);
    }

    /**
     * Sets the size of each dedicated master's volume, in the storage class of the data nodes. Default:
     * {@code 10Gi}.
     */
    public ElasticsearchStack masterStorage(String size) {
        return record(
                ElasticsearchOptions.MASTER_STORAGE,
                size == null ? null : new ElasticsearchOptions.Disk(size, null),
                size);
    }

    /** Sets the size and the storage class of each dedicated master's volume. */
    public ElasticsearchStack masterStorage(String size, String storageClass) {
        return record(
                ElasticsearchOptions.MASTER_STORAGE,
                size == null || storageClass == null ? null : new ElasticsearchOptions.Disk(size, storageClass),
                size,
                storageClass);
    }

    /** Runs the dedicated masters on these Kubernetes nodes. The pool replaces all node selectors and tolerations for them. */
    public ElasticsearchStack masterNodes(NodePool pool) {
        return record(ElasticsearchOptions.MASTER_NODES, OptionValues.constraints(pool), pool);
    }

    /**
     * Sets the roles of the data nodes in a cluster with dedicated masters. Default: {@code data} and {@code ingest}. A node
     * that holds shards and loses its data role refuses to start.
     *
     * @param roles such as {@code data}, {@code ingest}, {@code transform}, {@code remote_cluster_client}, {@code ml}
     */
    public ElasticsearchStack dataRoles(String... roles) {
        if (roles == null) {
            return record(ElasticsearchOptions.DATA_ROLES, null, (Object) null);
        }
        List<String> given = Arrays.asList(roles);
        boolean usable = given.stream().allMatch(Objects::nonNull);
        return record(ElasticsearchOptions.DATA_ROLES, usable ? List.copyOf(given) : null, given.toArray());
    }

    /** Undoes {@link #dataRoles}. */
    public ElasticsearchStack withoutDataRoles() {
        return unset(ElasticsearchOptions.DATA_ROLES);
    }

    // ---- the server

    /**
     * Sets the heap of the data nodes ({@code -Xms} and {@code -Xmx}), rounded down to whole MiB. Default: half of the memory,
     * at most 31 GiB, the limit for compressed pointers. The page cache uses the rest.
     *
     * @param size a Kubernetes quantity such as {@code 4Gi}, at most 60 % of the memory
     */
    public ElasticsearchStack heap(String size) {
        return set(ElasticsearchOptions.HEAP, size);
    }

    /** Undoes {@link #heap}, so that the heap follows the memory again. */
    public ElasticsearchStack withoutHeap() {
        return unset(ElasticsearchOptions.HEAP);
    }

    /**
     * Adds one option to the servers' JVM, such as {@code -Des.networkaddress.cache.ttl=10}. It follows the generated options.
     * Calls add up.
     */
    public ElasticsearchStack jvmOption(String option) {
        return put(JvmOptions.OPTION, option, option);
    }

    /** Removes an option that {@link #jvmOption} added. */
    public ElasticsearchStack withoutJvmOption(String option) {
        return unset(JvmOptions.OPTION, option, "withoutJvmOption");
    }

    /**
     * Disables memory mapping ({@code node.store.allow_mmap: false}). That is slower, but the Kubernetes nodes need no
     * {@code vm.max_map_count} of at least 262144. Default: memory mapping is enabled, and the nodes need that sysctl.
     */
    public ElasticsearchStack withoutMemoryMap() {
        return record(ElasticsearchOptions.MEMORY_MAP, false);
    }

    /**
     * Sets an {@code elasticsearch.yml} setting on all nodes, overriding an earlier value. Computed keys are rejected, and
     * the finding names the option to use instead.
     *
     * @param key such as {@code indices.memory.index_buffer_size}
     * @param value in YAML, as you would write it after the colon
     */
    public ElasticsearchStack config(String key, String value) {
        return put(ElasticsearchOptions.CONFIG, entry(key, value), key, value);
    }

    /** Removes a setting that {@link #config} added. */
    public ElasticsearchStack withoutConfig(String key) {
        return unset(ElasticsearchOptions.CONFIG, key, "withoutConfig");
    }

    /**
     * Reads a secure setting for all nodes from a Secret key, overriding an earlier one. Elasticsearch reads secure settings, such
     * as passwords and snapshot repository credentials, only from its keystore, which is created when a pod starts. After you
     * rotate the Secret, restart the pods with {@code statefulstack restart}.
     *
     * @param setting such as {@code s3.client.default.secret_key}; the server does not start with an unknown one
     * @param secret an existing Secret
     * @param key the Secret key that holds the value; it is used byte for byte, including a trailing line break
     */
    public ElasticsearchStack secureSetting(String setting, String secret, String key) {
        Env.SecretKey value = Env.SecretKey.of(secret, key, "the setting " + setting);
        return put(
                ElasticsearchOptions.SECURE_SETTING,
                setting == null || value == null ? null : new ElasticsearchOptions.SecureSetting(setting, value),
                setting,
                secret,
                key);
    }

    /** Removes a setting of an earlier {@link #secureSetting} call. Reports a finding if there is none. */
    public ElasticsearchStack withoutSecureSetting(String setting) {
        return unset(ElasticsearchOptions.SECURE_SETTING, setting, "withoutSecureSetting");
    }

    // ---- outputs

    /**
     * Returns the URL for clients in the Kubernetes cluster: {@code https://es.production.svc.cluster.local:9200}.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    public String url() {
        return ElasticsearchModeler.url(settings());
    }

    /**
     * Returns the DNS names that the certificate of {@link #tls} must cover: a wildcard for all nodes, the client Service, and
     * {@code localhost} for tools in a pod. The certificate stays valid when you scale the cluster.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    @Override
    public List<String> certificateNames() {
        return super.certificateNames();
    }

    /** Without {@code secure()}, nodes use the one certificate as TLS servers and as TLS clients. */
    @Override
    protected ConfigContract configContract(Settings settings) {
        return ElasticsearchContract.of(settings);
    }

    @Override
    protected Encryption encryption(Settings settings) {
        return new Encryption(
                ElasticsearchModeler.certificateNames(settings),
                ElasticsearchSecurityMode.of(settings.security()).hasMembersCertificate()
                        ? EnumSet.of(Certificate.Need.ISSUER)
                        : EnumSet.of(Certificate.Need.CLIENT, Certificate.Need.ISSUER),
                true);
    }

    @Override
    protected boolean authenticates(Settings settings) {
        return ElasticsearchSecurityMode.of(settings.security()).isEnabled();
    }

    @Override
    protected @Nullable DesiredState desiredState(Settings settings, StackModel model) {
        return ElasticsearchUsers.desiredState(settings);
    }

    @Override
    protected PermissionBase permission(String text) {
        return new ElasticsearchPermission(text);
    }

    @Override
    protected boolean forbidsBootstrap(Settings settings) {
        return Boolean.TRUE.equals(settings.options().find(ElasticsearchOptions.BOOTSTRAPPED));
    }

    /** The other built-in users have an underscore in their names. */
    @Override
    protected Set<String> reservedLogins() {
        return new TreeSet<>(List.of(ElasticsearchUsers.ADMINISTRATOR, "kibana"));
    }

    @Override
    public ElasticsearchStack backup(Backup store) {
        return backup("backup", store);
    }

    @Override
    public ElasticsearchStack restoredFrom(BackupSource source) {
        return restoredFrom("restoredFrom", source);
    }

    @Override
    protected @Nullable BackupGap storeGap(Settings settings, BackupStore store) {
        return ElasticsearchBackup.gap(settings, store);
    }

    /** The nodes write their snapshots themselves, and have no client-side encryption. */
    @Override
    protected boolean encryptsBackups() {
        return false;
    }

    @Override
    protected BackupMethod backupMethod(Settings settings, StackModel model) {
        return ElasticsearchBackup.method(settings, model);
    }

    @Override
    protected ElasticsearchStack copy(Options options) {
        return new ElasticsearchStack(options);
    }

    @Override
    protected Sizing sizing(Settings settings) {
        return new ElasticsearchSizing(settings);
    }

    @Override
    protected DevelopmentShape development(DevelopmentShape shape) {
        return shape.size("1280Mi")
                .reset(
                        ElasticsearchOptions.MASTERS,
                        ElasticsearchOptions.MASTER_MEMORY,
                        ElasticsearchOptions.MASTER_CPU,
                        ElasticsearchOptions.MASTER_STORAGE,
                        ElasticsearchOptions.MASTER_NODES,
                        ElasticsearchOptions.DATA_ROLES,
                        ElasticsearchOptions.INITIAL_REPLICAS,
                        ElasticsearchOptions.HEAP)
                .set(ElasticsearchOptions.BOOTSTRAPPED, false)
                .resetKeys(
                        ElasticsearchOptions.CONFIG,
                        "cluster\\.routing\\.allocation\\.awareness\\..*|gateway\\..*_nodes")
                .allow("es-single-node");
    }

    @Override
    protected ClientNeeds clientNeeds(Settings settings, Port port) {
        return ElasticsearchModeler.clientNeeds(settings);
    }

    @Override
    protected Connection connection(Settings settings, Connection common) {
        return ElasticsearchConnection.of(common);
    }

    @Override
    protected List<Rule> rules() {
        return Rule.in(
                ElasticsearchValidator.class,
                AccessValidator.class,
                MemberValidator.class,
                ElasticsearchConfigValidator.class,
                MemoryValidator.class);
    }

    @Override
    protected List<ManifestCheck> checks() {
        return ElasticsearchLint.all();
    }

    @Override
    protected List<Requirement> nodeRequirements(Inventory own) {
        List<Requirement> needs = new ArrayList<>();
        for (ElasticsearchServer server : ElasticsearchServer.in(own.documents())) {
            if (PodCheck.needsPreparedNodes(server)) {
                needs.add(Requirement.ofNodes(PodCheck.MAX_MAP_COUNT, PodCheck.REQUIRED_MAP_COUNT, name()));
            }
        }
        return needs;
    }

    @Override
    protected void check(Settings settings, Report report) {
        ElasticsearchDistribution image = ElasticsearchModeler.image(settings);
        Version version = image == null ? null : image.version();
        if (version != null) {
            new Advisories(ElasticsearchDistribution.RELEASES, version).check("Elasticsearch", settings, report);
        }
        JvmOptions.check(settings, report, "call .heap(size) or .memory(size)");
        new ElasticsearchValidator(settings, report).run();
    }

    @Override
    protected StackModel model(Settings settings) {
        StackModel model = new ElasticsearchModeler(settings).model();
        return settings.options().find(ElasticsearchOptions.MASTERS) == null
                ? model
                : model.withFirstGroupOn(settings.options().find(ElasticsearchOptions.MASTER_NODES));
    }

    @Override
    protected Signals signals(Settings settings) {
        return ElasticsearchSignals.of(settings);
    }
}
