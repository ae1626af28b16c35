package dev.statefulstack.cassandra;

import dev.statefulstack.stack.KeyValue;
import dev.statefulstack.stack.NamedImage;
import dev.statefulstack.stack.Option;
import java.util.List;

/** The options that only Cassandra has. */
final class CassandraOptions {
    static final Option<NamedImage<CassandraDistribution>> IMAGE = Option.of("image");
    static final Option<String> CLUSTER_NAME = Option.of("clusterName");
    static final Option<Integer> INITIAL_REPLICAS = Option.of("initialReplicas");
    static final Option<Integer> NUM_TOKENS = Option.of("numTokens");
    static final Option<String> HEAP = Option.of("heap");
    static final Option<KeyValue> CONFIG = Option.of("config");

    /** Unset if automated repair is off. */
    static final Option<String> REPAIR_INTERVAL = Option.of("repairInterval");

    /** Only for the record of calls, which cannot show that the interval is missing. */
    static final Option<Boolean> WITHOUT_REPAIRS = Option.of("withoutRepairs");

    static final Option<List<String>> EXTERNAL_SEEDS = Option.holding("externalSeeds", "seeds", seeds -> seeds);

    static final Option<String> DATA_CENTER_NAME = Option.of("dataCenter");

    /** The racks of the only datacenter. */
    static final Option<Rack> RACKS = Option.of("rack", Option.Order.MATTERS);

    /** Racks that were added to it after the cluster was bootstrapped. */
    static final Option<Rack> LATER_RACKS = Option.of("laterRack");

    /** Explicitly declared datacenters. */
    static final Option<DataCenterSettings> DATA_CENTERS = Option.holding("dataCenter", "racks", DataCenterSettings::rackNames);

    static final Option<Boolean> SYNC_WAVES = Option.of("syncWaves");

    /** Half of the default {@code gc_grace_seconds}. */
    static final String DEFAULT_REPAIR_INTERVAL = "5d";


    private CassandraOptions() {}
}
