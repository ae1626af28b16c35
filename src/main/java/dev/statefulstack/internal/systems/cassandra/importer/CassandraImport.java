package dev.statefulstack.internal.systems.cassandra.importer;

import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.internal.importer.ImportBase;
import dev.statefulstack.internal.systems.cassandra.Cassandra;
import dev.statefulstack.internal.systems.cassandra.CassandraConfig;

/** Translates existing Cassandra manifests into stack options, for {@code import}. */
public final class CassandraImport extends ImportBase<CassandraStack> {
    public CassandraImport() {
        super(
                Cassandra.SPEC,
                CassandraStack::named,
                CassandraStack::takesOver,
                "CASSANDRA_.*|HEAP_NEWSIZE",
                OptionMapping.of(CassandraConfig.CLUSTER_NAME, "clusterName").inChart("cassandra"),
                dataCenter(CassandraConfig.DATA_CENTER),
                dataCenter("CASSANDRA_DATACENTER").inChart("datacenter1"),
                OptionMapping.number(CassandraConfig.NUM_TOKENS, "numTokens").inChart("256"),
                OptionMapping.heap("MAX_HEAP_SIZE"));
    }

    /** SimpleSnitch ignores the variable, and always stores datacenter1. */
    private static OptionMapping dataCenter(String variable) {
        return new OptionMapping(variable, "", (member, calls, value) -> {
            if (!member.env(CassandraConfig.SNITCH).equals("SimpleSnitch")) {
                calls.add("dataCenter", value);
            }
        });
    }
}
