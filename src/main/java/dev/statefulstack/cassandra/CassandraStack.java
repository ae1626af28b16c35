package dev.statefulstack.cassandra;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.DeclaredValues;
import dev.statefulstack.internal.generate.GrantTargets;
import dev.statefulstack.internal.generate.JvmOptions;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.WriteLoss;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.Encryption;
import dev.statefulstack.internal.systems.cassandra.BitnamiChart;
import dev.statefulstack.internal.systems.cassandra.Cassandra;
import dev.statefulstack.internal.systems.cassandra.CassandraBackup;
import dev.statefulstack.internal.systems.cassandra.CassandraConnection;
import dev.statefulstack.internal.systems.cassandra.CassandraContract;
import dev.statefulstack.internal.systems.cassandra.CassandraDistribution;
import dev.statefulstack.internal.systems.cassandra.CassandraLogins;
import dev.statefulstack.internal.systems.cassandra.CassandraModeler;
import dev.statefulstack.internal.systems.cassandra.CassandraOptions;
import dev.statefulstack.internal.systems.cassandra.CassandraSecurity;
import dev.statefulstack.internal.systems.cassandra.CassandraSecurityValidator;
import dev.statefulstack.internal.systems.cassandra.CassandraSignals;
import dev.statefulstack.internal.systems.cassandra.CassandraSizing;
import dev.statefulstack.internal.systems.cassandra.CassandraValidator;
import dev.statefulstack.internal.systems.cassandra.CommitLogValidator;
import dev.statefulstack.internal.systems.cassandra.DataCenterSettings;
import dev.statefulstack.internal.systems.cassandra.Rack;
import dev.statefulstack.internal.systems.cassandra.RingLayout;
import dev.statefulstack.internal.systems.cassandra.TopologyValidator;
import dev.statefulstack.internal.systems.cassandra.lint.CassandraLint;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.DeclaredDatabase;
import dev.statefulstack.plan.Port;
import dev.statefulstack.stack.DevelopmentShape;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.SupportsBackup;
import dev.statefulstack.stack.SupportsWriteLoss;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An Apache Cassandra cluster with one or more datacenters, and optionally racks.
 *
 * <p>The stack computes seed nodes, addresses, the snitch, the heap size and all object names. {@link #replicas} is the
 * number of pods in each datacenter. They are distributed evenly over its racks, and the first racks get the remainder.
 *
 * <p>The cluster name, a node's datacenter and rack, and {@link #numTokens} cannot change after the first start: the
 * node would refuse to start.
 */
@CheckReturnValue
public final class CassandraStack extends ServerBase<CassandraStack>
        implements SupportsBackup<CassandraStack>, SupportsWriteLoss<CassandraStack> {

    /** Half of it is heap and a quarter direct memory: 4 GiB and 2 GiB. */
    static final String DEFAULT_MEMORY = "8Gi";

    private CassandraStack(Options options) {
        super(new CassandraLint(Cassandra.SPEC), isTakenOver(options) ? BitnamiChart.defaults(options) : options);
    }

    /** Creates a Cassandra stack. Without racks, its client Service and StatefulSet are also called {@code name}. */
    public static CassandraStack named(String name) {
        return new CassandraStack(
                options(name, CassandraDistribution.RELEASES.defaultImage(), "10Gi", "1", DEFAULT_MEMORY)
                        .orElse(CassandraOptions.NUM_TOKENS, CassandraModeler.NUM_TOKENS)
                        .orElse(CassandraOptions.REPAIR_INTERVAL, CassandraOptions.DEFAULT_REPAIR_INTERVAL));
    }

    /**
     * Sets a custom image, and declares which version of the official image it is compatible with.
     *
     * @param contract such as {@code CassandraImage.official("5.0.8")}
     */
    public CassandraStack image(String image, CassandraImage contract) {
        return image(CassandraOptions.IMAGE, image, contract == null ? null : contract.value);
    }

    /**
     * Sets the number of pods that each datacenter had at the first apply; only these can be seed nodes. Default: its
     * replicas. Set it before you scale up: a new pod that is a seed node does not stream data when it joins.
     *
     * <p>With one rack, the first pod is the seed, or the first two if there are three or more. With several racks, the
     * first pod of up to three racks is a seed, but never all pods.
     */
    public CassandraStack initialReplicas(int replicas) {
        return set(CassandraOptions.INITIAL_REPLICAS, replicas);
    }

    /** Sets {@code cluster_name}. Nodes join only a cluster with the same name. Default: the stack's name. */
    public CassandraStack clusterName(String name) {
        return set(CassandraOptions.CLUSTER_NAME, name);
    }

    /** Sets the datacenter name of a cluster with a single datacenter. Default: {@code dc1}. Drivers need this name. */
    public CassandraStack dataCenter(String name) {
        return set(CassandraOptions.DATA_CENTER_NAME, name);
    }

    /**
     * Adds a datacenter to a multi-datacenter cluster, or replaces the one of that name. Each gets its own client Service
     * and PodDisruptionBudget; all share the same seed list.
     *
     * @param name lower-case letters, digits and dashes, because it becomes part of object names
     * @param shape such as <code>dc -> dc.racks("r1", "r2", "r3").replicas(6)</code>
     */
    public CassandraStack dataCenter(String name, UnaryOperator<DataCenter> shape) {
        DataCenter shaped =
                name == null || shape == null ? null : shape.apply(new DataCenter(DataCenterSettings.named(name)));
        DataCenterSettings described = shaped == null ? null : shaped.value;
        return put(
                CassandraOptions.DATA_CENTERS,
                described != null && described.isComplete() ? described : null,
                name,
                described);
    }

    /** Removes a data center that {@link #dataCenter(String, UnaryOperator)} added. */
    public CassandraStack withoutDataCenter(String name) {
        return unset(CassandraOptions.DATA_CENTERS, name, "withoutDataCenter");
    }

    /**
     * Adds a rack that can run in any zone, in a cluster with a single datacenter. Each rack is a StatefulSet called
     * {@code <name>-<dc>-<rack>}. Use as many racks as your keyspaces' replication factor, or none.
     */
    public CassandraStack rack(String name) {
        return add(CassandraOptions.RACKS, name == null ? null : new Rack(name, null, true), name);
    }

    /** Adds a rack whose pods all run in one availability zone. */
    public CassandraStack rack(String name, String zone) {
        Rack rack = name == null || zone == null ? null : new Rack(name, zone, true);
        return add(CassandraOptions.RACKS, rack, name, zone);
    }

    /** Adds several racks that can run in any zone. */
    public CassandraStack racks(String... names) {
        CassandraStack changed = this;
        for (String name : arguments(names)) {
            changed = changed.rack(name);
        }
        return changed;
    }

    /** Adds a rack to a cluster that is already running. None of its pods becomes a seed node, so they all stream data. */
    public CassandraStack laterRack(String name) {
        return add(CassandraOptions.LATER_RACKS, name == null ? null : new Rack(name, null, false), name);
    }

    /** Adds a rack in one availability zone to a cluster that is already running. None of its pods becomes a seed node. */
    public CassandraStack laterRack(String name, String zone) {
        Rack rack = name == null || zone == null ? null : new Rack(name, zone, false);
        return add(CassandraOptions.LATER_RACKS, rack, name, zone);
    }

    /** Undoes {@link #rack}, {@link #racks} and {@link #laterRack}. */
    public CassandraStack withoutRacks() {
        return unset(CassandraOptions.RACKS).unset(CassandraOptions.LATER_RACKS);
    }

    /**
     * Makes Argo CD update one rack at a time: each rack's StatefulSet gets its own sync wave, and Argo CD waits for its
     * rollout before the next. Without this, all racks restart at the same time. Put the whole stack into one Application,
     * and workloads that need Cassandra to become ready into another, because Argo CD would wait for them first. Other
     * tools ignore sync waves.
     */
    public CassandraStack syncWaves() {
        return record(CassandraOptions.SYNC_WAVES, true);
    }

    /** Undoes {@link #syncWaves}. */
    public CassandraStack withoutSyncWaves() {
        return unset(CassandraOptions.SYNC_WAVES);
    }

    /**
     * Sets the seed nodes of datacenters outside this stack, replacing an earlier list. Their nodes and the stack's pods
     * must reach each other on port 7000, and the NetworkPolicy must allow it.
     *
     * @param seeds fully qualified host names or IP addresses, with a port if it is not 7000
     */
    public CassandraStack externalSeeds(String... seeds) {
        @Nullable String[] arguments = arguments(seeds);
        boolean complete = !Arrays.asList(arguments).contains(null);
        return record(CassandraOptions.EXTERNAL_SEEDS, complete ? List.of(seeds) : null, (Object[]) arguments);
    }

    /** Undoes {@link #externalSeeds}. */
    public CassandraStack withoutExternalSeeds() {
        return unset(CassandraOptions.EXTERNAL_SEEDS);
    }

    /** Sets {@code num_tokens}, the number of token ranges (vnodes) per pod. Default: 16. */
    public CassandraStack numTokens(int tokens) {
        return set(CassandraOptions.NUM_TOKENS, tokens);
    }

    /**
     * Sets the initial and maximum JVM heap size, rounded down to MiB. Default: half of the memory, at most 31 GiB.
     * Direct memory is always a quarter of the memory.
     *
     * @param size a Kubernetes quantity such as {@code 4Gi}
     */
    public CassandraStack heap(String size) {
        return set(CassandraOptions.HEAP, size);
    }

    /** Undoes {@link #heap}, so that the heap follows the memory again. */
    public CassandraStack withoutHeap() {
        return unset(CassandraOptions.HEAP);
    }

    /**
     * Sets the interval of Cassandra's automated anti-entropy repair. Default: {@code 5d}. Keep it well below your tables'
     * {@code gc_grace_seconds}, or deleted rows reappear. Needs Cassandra 5.0.8; older versions have no automated repair.
     *
     * @param interval such as {@code 5d} or {@code 36h}
     */
    public CassandraStack repairInterval(String interval) {
        return unset(CassandraOptions.WITHOUT_REPAIRS).set(CassandraOptions.REPAIR_INTERVAL, interval);
    }

    /** Disables automated repair. Use it if you schedule {@code nodetool repair} or Reaper yourself. */
    public CassandraStack withoutRepairs() {
        return unset(CassandraOptions.REPAIR_INTERVAL).record(CassandraOptions.WITHOUT_REPAIRS, true);
    }

    /**
     * Overrides a setting of {@code cassandra.yaml}, or replaces an earlier value. A setting that the stack computes is an
     * error, and the message names the option to use instead.
     *
     * @param key such as {@code authenticator}; join nested keys with dots
     * @param value in ASCII, and without spaces, quotes or backslashes, because the image's start script splits at whitespace
     */
    public CassandraStack config(String key, String value) {
        return put(CassandraOptions.CONFIG, entry(key, value), key, value);
    }

    /** Removes a setting that {@link #config} added. */
    public CassandraStack withoutConfig(String key) {
        return unset(CassandraOptions.CONFIG, key, "withoutConfig");
    }

    /**
     * Acknowledges writes before the commit log is synced, and leaves applications at their driver's consistency level. Writes are faster,
     * and one crash can lose some. Default: a synced commit log, and {@code LOCAL_QUORUM}.
     */
    @Override
    public CassandraStack mayLoseWrites() {
        return record(WriteLoss.ACCEPTED, true);
    }

    /** Undoes {@link #mayLoseWrites}, also that of the environment. */
    @Override
    public CassandraStack withoutMayLoseWrites() {
        return record(WriteLoss.REFUSED, false);
    }

    /** Adds a JVM option, such as {@code -Dcassandra.ring_delay_ms=60000}. */
    public CassandraStack jvmOption(String option) {
        return put(JvmOptions.OPTION, option, option);
    }

    /** Removes an option that {@link #jvmOption} added. */
    public CassandraStack withoutJvmOption(String option) {
        return unset(JvmOptions.OPTION, option, "withoutJvmOption");
    }

    /**
     * Migrates a release of Bitnami's Helm chart in place: reuses its PVCs and replaces its pods in a rolling update. Name
     * the stack after the release's client Service, and set {@link #image} to the version that is running.
     *
     * <p>The stack keeps the chart's selectors, labels, user id and directories. It also uses the chart's defaults: the
     * cluster name {@code cassandra}, the datacenter {@code datacenter1}, 256 tokens, and password authentication. If your
     * chart values differ, call {@link #clusterName}, {@link #dataCenter(String)} or {@link #numTokens}.
     */
    public CassandraStack takesOver(BitnamiRelease release) {
        return takeOver(release);
    }

    /**
     * Returns the contact point for drivers in the Kubernetes cluster: {@code cassandra.production.svc.cluster.local:9042}.
     * With several datacenters, it is that of the first.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    public String contactPoint() {
        Settings settings = settings();
        return contactPoint(settings, RingLayout.of(settings).centers().getFirst());
    }

    /**
     * Returns the contact point for drivers that use this local datacenter.
     *
     * @throws InvalidStackException if there is a finding of severity error
     * @throws IllegalArgumentException if there is no such datacenter
     */
    public String contactPoint(String dataCenter) {
        Settings settings = settings();
        StringJoiner names = new StringJoiner(", ");
        for (RingLayout.Center center : RingLayout.of(settings).centers()) {
            if (center.name().equals(dataCenter)) {
                return contactPoint(settings, center);
            }
            names.add(center.name());
        }
        throw new IllegalArgumentException(
                settings.name() + " has no datacenter '" + dataCenter + "'; it has " + names);
    }

    /**
     * Returns the local datacenter that drivers must set for {@link #contactPoint()}: {@code dc1}.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    public String localDataCenter() {
        return RingLayout.of(settings()).centers().getFirst().name();
    }

    private static String contactPoint(Settings settings, RingLayout.Center center) {
        return settings.dns().service(center.objectName()) + ":" + CassandraModeler.CQL.number();
    }

    /** Keeps a null array as one null argument, so that validation reports it. */
    private static @Nullable String[] arguments(@Nullable String... texts) {
        return texts == null ? new @Nullable String[] {null} : texts;
    }

    @Override
    public CassandraStack backup(Backup store) {
        return backup("backup", store);
    }

    @Override
    public CassandraStack restoredFrom(BackupSource source) {
        return restoredFrom("restoredFrom", source);
    }

    @Override
    protected BackupMethod backupMethod(Settings settings, StackModel model) {
        return CassandraBackup.method(settings, model);
    }

    @Override
    protected CassandraStack copy(Options options) {
        return new CassandraStack(options);
    }

    @Override
    protected Sizing sizing(Settings settings) {
        return new CassandraSizing(settings);
    }

    @Override
    protected DevelopmentShape development(DevelopmentShape shape) {
        DevelopmentShape small = shape.size("2Gi")
                .reset(
                        CassandraOptions.RACKS,
                        CassandraOptions.LATER_RACKS,
                        CassandraOptions.INITIAL_REPLICAS,
                        CassandraOptions.EXTERNAL_SEEDS,
                        CassandraOptions.SYNC_WAVES,
                        CassandraOptions.HEAP)
                .resetKeys(
                        CassandraOptions.CONFIG,
                        "auto_bootstrap|default_keyspace_rf|minimum_replication_factor_.*|memtable_(off)?heap_space|.*_cache_size")
                .allow("cassandra-single-node");
        // The first datacenter keeps its name and its Service, because clients are configured with both.
        List<DataCenterSettings> centers = shape.options().values(CassandraOptions.DATA_CENTERS);
        if (!centers.isEmpty()) {
            DataCenterSettings first = centers.getFirst();
            return small.set(
                    CassandraOptions.DATA_CENTERS,
                    DataCenterSettings.named(first.name())
                            .rack(first.racks().getFirst().name()));
        }
        List<Rack> racks = shape.options().values(CassandraOptions.RACKS);
        return racks.isEmpty()
                ? small
                : small.set(CassandraOptions.RACKS, new Rack(racks.getFirst().name(), null, true));
    }

    @Override
    protected ClientNeeds clientNeeds(Settings settings, Port port) {
        return CassandraModeler.clientNeeds(settings);
    }

    @Override
    protected ConfigContract configContract(Settings settings) {
        return CassandraContract.of(settings);
    }

    @Override
    protected List<DeclaredDatabase> declaredDatabases(Settings settings) {
        return DeclaredValues.databases(settings, CassandraLogins::keyspace, List.of());
    }

    @Override
    protected GrantTargets grantTargets(Settings settings, Set<String> logins) {
        return GrantTargets.of(
                "login", logins.stream().map(CassandraLogins::keyspace).toList(), ".login(\"%s\")");
    }

    @Override
    protected Encryption encryption(Settings settings) {
        return CassandraSecurity.encryption(settings);
    }

    @Override
    protected @Nullable DesiredState desiredState(Settings settings, StackModel model) {
        return CassandraLogins.desiredState(settings);
    }

    @Override
    protected Set<String> reservedLogins() {
        Set<String> names = new TreeSet<>(List.of(CassandraSecurity.DEFAULT_ROLE));
        CassandraLogins.SYSTEM_KEYSPACES.forEach(keyspace -> names.add(keyspace.replace('_', '-')));
        return names;
    }

    @Override
    protected Connection connection(Settings settings, Connection common) {
        return CassandraConnection.of(settings, common);
    }

    @Override
    protected List<Rule> rules() {
        return Rule.in(
                TopologyValidator.class,
                CassandraValidator.class,
                CommitLogValidator.class,
                CassandraSecurityValidator.class,
                SettingRules.class);
    }

    @Override
    protected List<ManifestCheck> checks() {
        return CassandraLint.all();
    }

    @Override
    protected void check(Settings settings, Report report) {
        new TopologyValidator(settings, report).run();
        new CassandraValidator(settings, report).run();
        new CommitLogValidator(settings, report).run();
        new CassandraSecurityValidator(settings, report).run();
    }

    @Override
    protected StackModel model(Settings settings) {
        return new CassandraModeler(settings).model();
    }

    @Override
    protected Signals signals(Settings settings) {
        return CassandraSignals.of(settings);
    }
}
