package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

class ContainerLedgerTest {
    private static final String RUNS = "{'running': {}}";
    private static final String OOM_KILLED =
            "{'terminated': {'containerID': 'containerd://a', 'exitCode': 137, 'reason': 'OOMKilled'}}";
    private static final String EXITED = "{'terminated': {'containerID': 'containerd://a', 'exitCode': 143}}";

    private final ContainerLedger ledger = new ContainerLedger(null);

    private static ObjectNode pod(String id, String state, String lastState) {
        return (ObjectNode)
                new ObjectMapper().readTree("""
                {'metadata': {'name': 'db-0', 'uid': '1'}, 'spec': {'restartPolicy': 'Always', 'nodeName': 'node-0'},
                 'status': {'qosClass': 'Burstable',
                   'initContainerStatuses': [{'name': 'init', 'state': {'terminated': {'containerID': 'i', 'exitCode': 0}}}],
                   'containerStatuses': [{'name': 'db', 'containerID': 'containerd://%s', 'state': %s, 'lastState': %s}]}}
                """.formatted(id, state, lastState).replace('\'', '"'));
    }

    @Test
    void aReplacedPodKeepsItsOomKill() {
        ledger.see(pod("a", OOM_KILLED, "{}"));
        ledger.see(pod("b", RUNS, "{}"));

        Usage usage = ledger.take();
        assertThat(usage.oomKills()).containsExactly("db-0/db");
        assertThat(usage.restarts()).containsExactly("db-0/db");
    }

    @Test
    void aRestartCountsInOneStage() {
        ledger.see(pod("b", RUNS, OOM_KILLED));
        assertThat(ledger.take().restarts()).hasSize(1);

        ledger.see(pod("b", RUNS, OOM_KILLED));
        assertThat(ledger.hasOomKill()).isFalse();
        assertThat(ledger.take().restarts()).isEmpty();
    }

    @Test
    void aTerminatingPodMayExit() {
        ObjectNode pod = pod("a", EXITED, "{}");
        pod.withObject("/metadata").put("deletionTimestamp", "2027-01-01T00:00:00Z");
        ledger.see(pod);

        assertThat(ledger.take().restarts()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"memory.oom_control, memory.limit_in_bytes, rss", "memory.events, memory.max, anon"})
    void theCgroupShowsThePeakAndAKilledChild(String events, String limit, String anonymous, @TempDir Path root)
            throws IOException {
        Path cgroup = Files.createDirectories(root.resolve("node-0/kubepods/burstable/pod1/a"));
        Files.writeString(cgroup.resolve(events), "oom_kill 1\n");
        Files.writeString(cgroup.resolve(limit), (64 << 20) + "\n");
        Files.writeString(
                cgroup.resolve("memory.stat"),
                "%s %d\nshmem %d\ncache 9999999\n".formatted(anonymous, 50 << 20, 10 << 20));
        ContainerLedger local = new ContainerLedger(root);
        local.see(pod("a", RUNS, "{}"));
        local.sample();
        Files.writeString(cgroup.resolve("memory.stat"), anonymous + " 1\n");

        Usage usage = local.take();
        assertThat(usage.memory()).isEqualTo("db 60/64 MiB");
        assertThat(usage.oomKills()).containsExactly("db-0/db");
        assertThat(usage.restarts()).isEmpty();
    }
}
