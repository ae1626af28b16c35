package dev.statefulstack.internal.systems.valkey.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.ops.doctor.SavedState;
import dev.statefulstack.internal.ops.health.Fact;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code doctor} reads in a server's {@code INFO}. */
class ValkeyHealthTest {
    private static final String HEALTHY = """
            role:master
            min_slaves_good_slaves:2
            aof_last_write_status:ok
            used_memory:1100
            mem_not_counted_for_evict:200
            maxmemory:1000
            maxmemory_policy:noeviction
            """.replace("\n", "\r\n");

    private static final List<String> PODS = List.of("cache-0", "cache-1");

    @Test
    void aFullVolumeOnRealNodesIsNamed() {
        assertThat(SavedState.named("valkey-volumes-full").diagnosis()).contains("the volume data-cache-0 is full");
        assertThat(SavedState.named("valkey-volumes-full")
                        .answer(
                                "cache-0",
                                "df ",
                                "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb 996780 996780 0 100% /data\n")
                        .answer("cache-0", "valkey-cli info", HEALTHY.replace("status:ok", "status:err"))
                        .diagnosis())
                .contains("cause: pod cache-0: the volume data-cache-0 is full", "aof_last_write_status:err");
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 2400", "0, 1, 1700", "1, 1, 400"})
    void theAmountShrinksThroughThePhasesOfASync(int loading, int syncing, long left) {
        String info =
                "maxmemory:1000\nloading_total_bytes:500\nloading_loaded_bytes:100\nmaster_sync_read_bytes:300\nloading:"
                        + loading + "\nmaster_sync_in_progress:" + syncing;
        assertThat(ValkeyHealth.ofServer(info, PODS)).extracting(Fact::position).containsExactly(left);
    }

    /** Recorded from Redis 7.0.15, with a suspended replica. */
    private static final String BEHIND = """
            # Replication
            role:master
            connected_slaves:1
            slave0:ip=cache-1.cache-headless.production.svc.cluster.local,port=17612,state=online,offset=0,lag=7
            master_failover_state:no-failover
            master_repl_offset:80000104
            """.replace("\n", "\r\n");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        lag=7 | lag=0 | cache-1: it is 76 MB behind the primary
        offset=0 | offset=30000000 | ''
        offset=0,lag=7 | offset=80000104,lag=11 | cache-1: it has not acknowledged the primary's writes for 11 s
        cache-1.cache-headless.production.svc.cluster.local | 10.1.0.7 | *: the replica 10.1.0.7 is 76 MB behind the primary
        port=17612 | port=0 | ''
        online | send_bulk | ''
        """)
    void thePrimaryNamesAReplicaThatLags(String recorded, String changed, String said) {
        List<Fact> facts = ValkeyHealth.ofServer(BEHIND.replace(recorded, changed), PODS);
        assertThat(facts).allMatch(fact -> fact.kind() == Fact.Kind.DEGRADED);
        assertThat(facts.stream().map(fact -> fact.pod() + ": " + fact.what()).collect(Collectors.joining("; ")))
                .isEqualTo(said);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        status:ok | status:err | cannot write its append-only file
        good_slaves:2 | good_slaves:0 | no replica is in sync
        evict:200 | evict:0 | reached maxmemory
        role:master | master_link_status:down | master_link_status:down
        role:master | master_sync_in_progress:1 | still syncing
        role:master | loading:1 | still loading
        role:master | ERR max number of clients reached | all connection slots are in use
        """)
    void itNamesWhatStopsWrites(String right, String wrong, String said) {
        assertThat(ValkeyHealth.ofServer(HEALTHY, PODS)).isEmpty();
        assertThat(ValkeyHealth.ofServer(HEALTHY.replace(right, wrong), PODS))
                .singleElement()
                .satisfies(fact -> assertThat(fact.what()).contains(said));
    }
}
