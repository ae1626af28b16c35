package dev.statefulstack.internal.systems.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Finding;
import dev.statefulstack.compat.LastRelease;
import dev.statefulstack.internal.ops.doctor.SavedState;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.valkey.ValkeyStack;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Which stacks keep acknowledged writes, and what users are told about it. */
class ValkeyDurabilityTest {
    private static final ValkeyStack STACK = StatefulStack.valkey("cache").namespace("production");
    private static final String PROMOTE = "statefulstack switchover cache -n production --accept-risk writes-lost";
    private static final String ENDS = "automatic-failover-ends";
    private static final String LOST = "writes-may-be-lost";

    static Stream<Arguments> stacks() {
        return Stream.of(
                Arguments.of(true, STACK.yaml()),
                Arguments.of(
                        true, StatefulStack.redis("cache").namespace("shop").yaml()),
                Arguments.of(true, STACK.replicas(2).yaml()),
                Arguments.of(
                        true, STACK.config("maxmemory-policy", "volatile-lru").yaml()),
                Arguments.of(
                        true,
                        Environment.only(STACK.withoutMayLoseWrites())
                                .mayLoseWrites()
                                .yaml()),
                Arguments.of(false, STACK.mayLoseWrites().yaml()),
                Arguments.of(false, Environment.only(STACK).mayLoseWrites().yaml()),
                Arguments.of(false, STACK.withoutDisk().yaml()),
                Arguments.of(
                        false, STACK.config("maxmemory-policy", "allkeys-lfu").yaml()),
                Arguments.of(
                        false,
                        STACK.config("maxmemory-policy", "\"ALLKEYS-LRU\"").yaml()),
                Arguments.of(false, STACK.config("appendonly", "no").yaml()));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("stacks")
    void onlyTheOptionOrACacheGivesUpWrites(boolean isDurable, String yaml) {
        assertThat(yaml).contains("is_durable='" + isDurable).doesNotContain("is_durable='" + !isDurable);
        assertThat(yaml.contains("appendfsync always")).isEqualTo(isDurable);
    }

    @ParameterizedTest
    @CsvSource({"appendfsync, everysec", "appendfsync, no", "no-appendfsync-on-rewrite, yes"})
    void aSettingThatSkipsTheSyncNeedsTheOption(String key, String value) {
        assertThat(STACK.config(key, value).findings())
                .anyMatch(found -> found.toString().contains(".mayLoseWrites()"));
        assertThat(STACK.mayLoseWrites().config(key, value).findings())
                .extracting(Finding::id)
                .isEqualTo(STACK.findings().stream().map(Finding::id).toList());
    }

    static Stream<Arguments> changes() throws IOException {
        var old = LastRelease.manifests();
        String lossy = STACK.mayLoseWrites().yaml();
        ValkeyStack one = STACK.replicas(1);
        return Stream.of(
                Arguments.of(List.of(ENDS), old.get("valkey/three-servers"), STACK.yaml()),
                Arguments.of(List.of(ENDS), old.get("redis/three-servers"), Golden.read("redis", "three-servers")),
                Arguments.of(List.of(), old.get("valkey/three-servers"), lossy),
                Arguments.of(List.of(), old.get("valkey/one-server"), one.yaml()),
                Arguments.of(
                        List.of(),
                        old.get("valkey/without-disk"),
                        STACK.withoutDisk().yaml()),
                Arguments.of(List.of(ENDS), lossy, STACK.yaml()),
                Arguments.of(List.of(LOST), STACK.yaml(), lossy),
                Arguments.of(List.of(LOST), STACK.yaml(), old.get("valkey/three-servers")),
                Arguments.of(
                        List.of(LOST),
                        STACK.yaml(),
                        STACK.config("maxmemory-policy", "allkeys-lru").yaml()),
                Arguments.of(
                        List.of(LOST),
                        STACK.yaml(),
                        STACK.config("appendfsync", "everysec").yaml()),
                Arguments.of(List.of(LOST), one.yaml(), one.mayLoseWrites().yaml()),
                Arguments.of(List.of(), STACK.yaml(), STACK.replicas(5).yaml()));
    }

    @ParameterizedTest(name = "{index}: {0}")
    @MethodSource("changes")
    void planReportsBothDirections(List<String> risks, String before, String after) {
        assertThat(Changes.between(Snapshot.ofText("old", before), Snapshot.ofText("new", after))
                        .of(Set.of(Effect.AT_RISK)))
                .extracting(Verdict::id)
                .filteredOn(id -> !id.equals("network-closes-by-default"))
                .isEqualTo(risks);
    }

    @Test
    void theAlertHasThePromotionOnlyWhereItWorks() {
        ValkeyStack monitored = STACK.monitoring(Prometheus.operator());
        assertThat(monitored.yaml().replaceAll("\\s+", " ")).contains(PROMOTE);
        assertThat(monitored.mayLoseWrites().yaml()).doesNotContain("writes-lost");
        assertThat(monitored.replicas(1).yaml()).doesNotContain("writes-lost");
    }

    @ParameterizedTest
    @CsvSource({
        "Connecting to PRIMARY, true",
        "'PRIMARY replied to PING, replication can continue...', false",
        "'MASTER replied to PING, replication can continue...', false",
        "PRIMARY MODE enabled (user request from 'id=5'), false"
    })
    void doctorReadsTheWaitInAReplicasLog(String later, boolean isWaiting) {
        String log = "waiting for the primary cache-0.cache-headless.production.svc.cluster.local\n" + later + "\n";
        assertThat(STACK.yaml()).contains("echo \"waiting for the primary ${primary:?}\"");
        assertThat(SavedState.named("valkey-volumes-full")
                        .log("cache-1", log)
                        .diagnosis()
                        .contains(PROMOTE))
                .isEqualTo(isWaiting);
    }
}
