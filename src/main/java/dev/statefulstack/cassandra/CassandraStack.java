package dev.statefulstack.cassandra;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Check;
import dev.statefulstack.monitoring.Signals;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.ClientNeeds;
import dev.statefulstack.plan.Plan;
import dev.statefulstack.plan.Port;
import dev.statefulstack.rules.SettingRules;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.Options;
import dev.statefulstack.stack.Settings;
import dev.statefulstack.stack.StackBase;
import java.util.Arrays;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * An Apache Cassandra cluster: one data centre or several, with racks or without.
 *
 * <p>Seeds, addresses, snitch, heap and the names of everything are computed. {@link #replicas} counts the pods of each
 * data centre; they are shared out evenly over its racks, and what is left over goes to the first ones.
 *
 * <p>Cluster name, data centres, racks and {@link #numTokens} are fixed at the first start: nodes refuse to start with
 * others.
 */
@CheckReturnValue
public final class CassandraStack extends StackBase<CassandraStack> {

    /** Half of the time after which deleted rows return. */
    static final String DEFAULT_REPAIR_INTERVAL = "5d";

    /** Half of it is heap and a quarter direct memory: 4 GiB and 2 GiB. */
    static final String DEFAULT_MEMORY = "8Gi";

    private CassandraStack(Options options) {
        super(isTakenOver(options) ? BitnamiChart.defaults(options) : options);
    }

    /** A cluster called {@code name}; without racks, that is the name of its client Service and StatefulSet as well. */
    public static CassandraStack named(String name) {
        return new CassandraStack(options(name, CassandraImage.RELEASES.defaultImage(), "10Gi", "1", DEFAULT_MEMORY)
                .orElse(CassandraOptions.NUM_TOKENS, CassandraPlanner.NUM_TOKENS)
                .orElse(CassandraOptions.REPAIR_INTERVAL, DEFAULT_REPAIR_INTERVAL));
    }

    /**
     * Sets an image of your own, with the official image that it behaves like.
     *
     * @param contract such as {@code CassandraImage.official("5.0.8")}
     */
    public CassandraStack image(String image, CassandraImage contract) {
        return image(CassandraOptions.IMAGE, image, contract);
    }

    /**
     * Sets the number of pods that each data centre had at the first apply. Default: its replicas. Set it before you
     * scale up: a pod that is in the list of seeds at its first start does not stream data.
     *
     * <p>Seeds are chosen among these pods: of one rack the first one, from three pods on the first two; of several
     * racks the first pod of up to three racks, never all pods.
     */
    public CassandraStack initialReplicas(int replicas) {
        return set(CassandraOptions.FOUNDING_REPLICAS, replicas);
    }

    /** @deprecated use {@link #initialReplicas(int)}, which generates the same manifests */
    @Deprecated
    public CassandraStack foundingReplicas(int replicas) {
        return set(CassandraOptions.FOUNDING_REPLICAS.called("foundingReplicas"), replicas);
    }

    /** Sets the name of the cluster. Nodes with different names do not join each other. Default: the stack's name. */
    public CassandraStack clusterName(String name) {
        return set(CassandraOptions.CLUSTER_NAME, name);
    }

    /** Sets the name of the only data centre. Default: {@code dc1}. Drivers need this name. */
    public CassandraStack dataCenter(String name) {
        return set(CassandraOptions.DATA_CENTER_NAME, name);
    }

    /**
     * Adds one of several data centres, or replaces an earlier description of it. Each has a client Service and a
     * disruption budget of its own; all have the same seeds.
     *
     * @param name lower-case letters, digits and dashes: it is part of the names of objects
     * @param shape such as <code>dc -> dc.racks("r1", "r2", "r3").replicas(6)</code>
     */
    public CassandraStack dataCenter(String name, UnaryOperator<DataCenter> shape) {
        DataCenter described = name == null || shape == null ? null : shape.apply(DataCenter.named(name));
        return put(
                CassandraOptions.DATA_CENTERS,
                described != null && described.isComplete() ? described : null,
                name,
                described);
    }

    /**
     * Adds a rack to the only data centre, in any zone. Each rack is a StatefulSet of its own, called
     * {@code <name>-<dc>-<rack>}. Use as many racks as your keyspaces have replicas, or none.
     */
    public CassandraStack rack(String name) {
        return add(CassandraOptions.RACKS, name == null ? null : new Rack(name, null, true), name);
    }

    /** Adds a rack whose pods all run in one zone. */
    public CassandraStack rack(String name, String zone) {
        Rack rack = name == null || zone == null ? null : new Rack(name, zone, true);
        return add(CassandraOptions.RACKS, rack, name, zone);
    }

    /** Adds racks, each in any zone. */
    public CassandraStack racks(String... names) {
        CassandraStack changed = this;
        for (String name : arguments(names)) {
            changed = changed.rack(name);
        }
        return changed;
    }

    /** Adds a rack that joined a running cluster: none of its pods becomes a seed. */
    public CassandraStack laterRack(String name) {
        return add(CassandraOptions.LATER_RACKS, name == null ? null : new Rack(name, null, false), name);
    }

    /** Adds a rack in one zone that joined a running cluster: none of its pods becomes a seed. */
    public CassandraStack laterRack(String name, String zone) {
        Rack rack = name == null || zone == null ? null : new Rack(name, zone, false);
        return add(CassandraOptions.LATER_RACKS, rack, name, zone);
    }

    /**
     * Lets Argo CD change one rack after the other: each rack's StatefulSet has a sync wave of its own, so Argo CD waits until
     * all its pods are replaced and ready before it changes the next. Without this, all racks restart at the same time.
     * Put the whole stack into one Application, and what needs Cassandra to become ready into another one: Argo CD would
     * wait for it first. Other tools ignore the waves.
     */
    public CassandraStack syncWaves() {
        return record(CassandraOptions.SYNC_WAVES, true);
    }

    /**
     * Adds seeds of data centres elsewhere to the list. Replaces an earlier list. Their nodes and these pods must reach
     * each other on port 7000, and the network policy must allow it.
     *
     * @param seeds full host names or addresses, with a port where it is not 7000
     */
    public CassandraStack externalSeeds(String... seeds) {
        @Nullable String[] arguments = arguments(seeds);
        boolean complete = !Arrays.asList(arguments).contains(null);
        return record(CassandraOptions.EXTERNAL_SEEDS, complete ? List.of(seeds) : null, (Object[]) arguments);
    }

    /** Sets how many ranges of the ring each pod owns. Default: 16. */
    public CassandraStack numTokens(int tokens) {
        return set(CassandraOptions.NUM_TOKENS, tokens);
    }

    /**
     * Sets the initial and maximum size of the heap, rounded down to MiB. Default: half of the memory, at most 31 GiB.
     * Direct memory is always a quarter of the memory.
     *
     * @param size a Kubernetes quantity such as {@code 4Gi}
     */
    public CassandraStack heap(String size) {
        return set(CassandraOptions.HEAP, size);
    }

    /**
     * Sets how often each node compares all its data with the other replicas, and repairs it. Default: {@code 5d}. Keep it
     * well below the {@code gc_grace_seconds} of your tables, or deleted rows return. Needs Cassandra 5.0.8; older versions
     * have no repairs of their own.
     *
     * @param interval such as {@code 5d} or {@code 36h}
     */
    public CassandraStack repairInterval(String interval) {
        return set(CassandraOptions.REPAIR_INTERVAL, interval);
    }

    /** Switches the nodes' own repairs off, for those who run {@code nodetool repair} or Reaper. */
    public CassandraStack withoutRepairs() {
        return forget(CassandraOptions.REPAIR_INTERVAL);
    }

    /**
     * Sets a line of {@code cassandra.yaml}, or replaces an earlier value. Computed keys are refused, and the message
     * names the option to use instead.
     *
     * @param key such as {@code authenticator}, with dots for nested ones
     * @param value one word: the image's start script splits at blanks
     */
    public CassandraStack config(String key, String value) {
        return put(CassandraOptions.CONFIG, entry(key, value), key, value);
    }

    /** Adds an option of the JVM, such as {@code -Dcassandra.ring_delay_ms=60000}. */
    public CassandraStack jvmOption(String option) {
        return put(CassandraOptions.JVM_OPTION, option, option);
    }

    /**
     * Goes on with the volumes of a release of Bitnami's chart, online and one pod after the other. The stack is called
     * like the release's client Service, and the {@link #image} has the version that runs now.
     *
     * <p>Selectors, labels, user and directories are those of the chart then, and so are its defaults: the cluster
     * {@code cassandra} with the data centre {@code datacenter1}, 256 tokens, and users with passwords. Where the
     * chart's values say something else, call {@link #clusterName}, {@link #dataCenter(String)} or {@link #numTokens}.
     */
    public CassandraStack takesOver(BitnamiRelease release) {
        return takeOver(release);
    }

    /**
     * The address that drivers in the cluster connect to first: {@code cassandra.production.svc.cluster.local:9042}.
     * With several data centres, it is that of the first one.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    public String contactPoint() {
        Settings settings = settings();
        return contactPoint(settings, Layout.of(settings).centers().get(0));
    }

    /**
     * The address that drivers with this local data centre connect to first.
     *
     * @throws InvalidStackException if there is a finding of severity error
     * @throws IllegalArgumentException if there is no such data centre
     */
    public String contactPoint(String dataCenter) {
        Settings settings = settings();
        StringJoiner names = new StringJoiner(", ");
        for (Layout.Center center : Layout.of(settings).centers()) {
            if (center.name().equals(dataCenter)) {
                return contactPoint(settings, center);
            }
            names.add(center.name());
        }
        throw new IllegalArgumentException(
                settings.name() + " has no data centre '" + dataCenter + "'; there are " + names);
    }

    /**
     * The data centre of {@link #contactPoint()}, which drivers want to be told as the local one: {@code dc1}.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    public String localDataCenter() {
        return Layout.of(settings()).centers().get(0).name();
    }

    private static String contactPoint(Settings settings, Layout.Center center) {
        return settings.dns().service(center.object()) + ":" + CassandraPlanner.CQL.number();
    }

    /** Users may pass null all the same; findings tell them so. */
    private static @Nullable String[] arguments(@Nullable String... texts) {
        return texts == null ? new @Nullable String[] {null} : texts;
    }

    @Override
    protected CassandraStack copy(Options options) {
        return new CassandraStack(options);
    }

    @Override
    protected ClientNeeds clientNeeds(Settings settings, Port port) {
        return CassandraPlanner.clientNeeds(settings);
    }

    @Override
    protected List<Rule> rules() {
        return Rule.in(TopologyChecks.class, CassandraChecks.class, SettingRules.class);
    }

    @Override
    protected List<Rule> changeRules() {
        return Rule.in(CassandraChange.class);
    }

    @Override
    protected List<Check> checks() {
        return Cassandra.rules();
    }

    @Override
    protected List<Check> systems() {
        return List.of(Cassandra.SPEC.check());
    }

    @Override
    protected void check(Settings settings, Report report) {
        new TopologyChecks(settings, report).run();
        new CassandraChecks(settings, report).run();
    }

    @Override
    protected Plan plan(Settings settings) {
        return new CassandraPlanner(settings).plan();
    }

    @Override
    protected Signals signals(Settings settings) {
        return CassandraSignals.ALL;
    }
}
