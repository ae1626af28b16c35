package dev.statefulstack.internal.systems.cassandra;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.stack.Environment;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** By default, a write is on the disks of a quorum before it is acknowledged. */
class CommitLogTest {
    private static final CassandraStack RING = StatefulStack.cassandra("ring").namespace("shop");
    private static final Pattern SETTING = Pattern.compile("(?<=settings\\.commitlog_)sync\\w*=\\w+");
    private static final String UNSAFE = "cassandra-writes-unsafe";

    static Stream<Arguments> stacks() {
        CassandraStack group = RING.config("commitlog_sync", "group");
        return Stream.of(
                arguments(RING, "sync=batch sync_period=0ms", ""),
                arguments(RING.version("4.1"), "sync=batch sync_period=0ms", ""),
                arguments(RING.mayLoseWrites(), "", ""),
                arguments(RING.mayLoseWrites().config("commitlog_sync", "batch"), "sync=batch sync_period=0ms", ""),
                arguments(RING.config("commitlog_sync_period_in_ms", "0"), "sync=batch sync_period_in_ms=0", ""),
                arguments(group, "sync=group sync_group_window=2ms sync_period=0ms", ""),
                arguments(
                        group.config("commitlog_sync_group_window_in_ms", "9"),
                        "sync=group sync_group_window_in_ms=9 sync_period=0ms",
                        ""),
                arguments(RING.config("commitlog_sync", "periodic"), "sync=periodic", UNSAFE),
                arguments(RING.config("commitlog_sync_period", "1s"), "sync_period=1s", UNSAFE),
                arguments(RING.mayLoseWrites().config("commitlog_sync_period", "1s"), "sync_period=1s", ""));
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void theServerGetsSettingsThatItStartsWith(CassandraStack stack, String settings, String rule) {
        assertThat(String.join(
                        " ",
                        SETTING.matcher(stack.yaml())
                                .results()
                                .map(MatchResult::group)
                                .toList()))
                .isEqualTo(settings);
        assertThat(stack.findings().stream().map(Finding::id).filter(UNSAFE::equals))
                .containsExactlyElementsOf(rule.lines().toList());
    }

    @Test
    void applicationsUseALocalQuorum() {
        var app = StatefulStack.deployment("app").namespace("shop").image("example.com/app:1");
        Environment both = Environment.only(RING, app.springBoot().uses(RING));

        assertThat(both.yaml())
                .containsIgnoringWhitespaces(
                        "name: RING_CONSISTENCY value: LOCAL_QUORUM", "name: SPRING_CASSANDRA_REQUEST_CONSISTENCY");
        assertThat(Environment.only(RING, app.quarkus().uses(RING)).yaml())
                .contains("QUARKUS_CASSANDRA_REQUEST_CONSISTENCY_LEVEL");
        assertThat(both.mayLoseWrites().yaml()).doesNotContain("_CONSISTENCY", "commitlog_sync");
    }

    @Test
    void planReportsTheEndOfSyncedWritesOnceForAllRacks() {
        CassandraStack racks = RING.rack("a").rack("b").rack("c");

        assertThat(risks(racks, racks.mayLoseWrites())).containsOnlyOnce("writes-may-be-lost");
        assertThat(risks(RING, RING.config("commitlog_sync", "periodic"))).containsExactly("writes-may-be-lost");
        assertThat(risks(RING, RING.config("commitlog_sync", "group"))).isEmpty();
        assertThat(risks(RING.mayLoseWrites(), RING)).isEmpty();
    }

    private static List<String> risks(CassandraStack before, CassandraStack after) {
        KubernetesVersion version = KubernetesVersion.parse(KubernetesVersion.DEFAULT);
        return Systems.change(
                        Snapshot.ofText("old", before.yaml()), Snapshot.ofText("new", after.yaml()), version, version)
                .of(List.of(Effect.AT_RISK))
                .stream()
                .map(Verdict::id)
                .toList();
    }
}
