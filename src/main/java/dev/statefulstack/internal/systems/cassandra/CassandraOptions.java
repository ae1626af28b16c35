package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.generate.NamedImage;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import java.util.List;

/** The options that only Cassandra has. */
public final class CassandraOptions {
    public static final Option<NamedImage<CassandraDistribution>> IMAGE = Option.of("image");
    public static final Option<String> CLUSTER_NAME = Option.of("clusterName");
    public static final Option<Integer> INITIAL_REPLICAS = Option.of("initialReplicas");
    public static final Option<Integer> NUM_TOKENS = Option.of("numTokens");
    public static final Option<String> HEAP = Option.of("heap");
    public static final Option<KeyValue> CONFIG = Option.of("config");

    /** Unset if automated repair is off. */
    public static final Option<String> REPAIR_INTERVAL = Option.of("repairInterval");

    /** Only for the record of calls, which cannot show that the interval is missing. */
    public static final Option<Boolean> WITHOUT_REPAIRS = Option.of("withoutRepairs");

    public static final Option<List<String>> EXTERNAL_SEEDS = Option.holding("externalSeeds", "seeds", seeds -> seeds);

    public static final Option<String> DATA_CENTER_NAME = Option.of("dataCenter");

    /** The racks of the only datacenter. */
    public static final Option<Rack> RACKS = Option.of("rack", Option.Order.MATTERS);

    /** Racks that were added to it after the cluster was bootstrapped. */
    public static final Option<Rack> LATER_RACKS = Option.of("laterRack");

    /** Explicitly declared datacenters. */
    public static final Option<DataCenterSettings> DATA_CENTERS =
            Option.holding("dataCenter", "racks", DataCenterSettings::rackNames);

    public static final Option<Boolean> SYNC_WAVES = Option.of("syncWaves");

    /** Half of the default {@code gc_grace_seconds}. */
    public static final String DEFAULT_REPAIR_INTERVAL = "5d";

    private CassandraOptions() {}
}
