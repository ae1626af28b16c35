package dev.statefulstack.internal.systems.postgresql.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.plan.PatroniChange;
import dev.statefulstack.internal.systems.postgresql.plan.SlotCopies;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the preStop hook and the commands choose the next primary. */
class HandoverTest {
    private static final PostgreSqlStack DB =
            StatefulStack.postgresql("db").namespace("shop").failoverSlots();
    private static final Workload SET = Workload.statefulSetsIn(
                    Snapshot.ofText("db", DB.yaml()).documents())
            .getFirst();
    private static final String ANSWER = """
            {"members": [{"name": "db-0", "role": "leader", "state": "running"}, \
            {"name": "db-1", "role": "%s", "state": "streaming", "lag": 99}, \
            {"name": "db-2", "role": "quorum_standby", "state": "streaming", "lag": 0}]}
            {"state": "running", "role": "replica", "patroni": {"name": "db-1"}}
            """;

    @ParameterizedTest
    @CsvSource({
        "standby good, 0s",
        "paused good, 0s",
        "primary, 0s",
        "primary stopping stopping-uncopied, checkpoint 2s",
        "primary silent, checkpoint 2s",
        "primary stopping uncopied good, checkpoint to:good 2s",
        "primary refused good, checkpoint to:refused to:good 3s",
        "primary refused uncopied, checkpoint to:refused to:refused to:refused hold:uncopied 5s",
        "primary uncopied, checkpoint hold:uncopied 61s",
        "primary joining, checkpoint to:joining 7s",
        "primary outside good, checkpoint to:good 2s",
        "primary outside, checkpoint 61s",
        "asynchronous outside, checkpoint to:outside 2s",
        "slow good, checkpoint to:good 90s",
        "hung good, checkpoint to:good 120s"
    })
    void theHookSwitchesOverToAStandbyThatStaysAndHasTheSlots(String members, String steps) throws IOException {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/python3")), "python3 is not installed");
        assertThat(shell("python3 -B src/test/resources/postgresql/simulate_stop.py " + members))
                .isEqualToNormalizingWhitespace(steps);
    }

    @ParameterizedTest
    @CsvSource({
        "echo a, echo a, ''",
        "true, true, ''",
        "echo a; echo b, echo a; echo bb, it has no usable copy of the logical slot b.*",
        "false, echo a, it cannot compare.*"
    })
    void aStandbyWithoutEachSlotIsUnfitToLead(String primary, String standby, String obstacle) throws IOException {
        String psql = "psql() { case $* in *replication=*) " + primary + ";; *synced) " + standby
                + ";; *) echo t;; esac; }; ";
        assertThat(role(shell(psql + SlotCopies.test()) + ANSWER.formatted("quorum_standby"))
                        .obstacle())
                .matches(obstacle);
    }

    @Test
    void aRolloutWaitsUntilAStandbyIsSynchronous() {
        assertThat(role(ANSWER.formatted("replica")).obstacle()).contains("not a synchronous standby");
        assertThat(PatroniHealth.facts(ANSWER.formatted("replica"), 3))
                .extracting(Fact::kind)
                .containsExactly(Fact.Kind.DEGRADED);
        assertThat(PatroniHealth.facts(ANSWER.formatted("quorum_standby"), 3)).isEmpty();
    }

    @Test
    void aRolloutAlsoWaitsForTheOnlyStandby() {
        String alone = ANSWER.formatted("replica").replaceAll(", \\{\"name\": \"db-2\".*?}", "");
        assertThat(role(alone + "synchronous_mode quorum").obstacle()).contains("not a synchronous standby");
        assertThat(PatroniHealth.facts(alone + "synchronous_mode quorum", 2))
                .extracting(Fact::kind)
                .containsExactly(Fact.Kind.DEGRADED);
        assertThat(role(alone + "synchronous_mode off").obstacle()).isEmpty();
        assertThat(PatroniHealth.facts(alone + "synchronous_mode off", 2)).isEmpty();
    }

    @Test
    void aLagHasItsAmount() {
        assertThat(PatroniHealth.facts(ANSWER.formatted("quorum_standby") + "replica 200 503 60", 3))
                .extracting(Fact::position)
                .containsExactly(99L);
    }

    @Test
    void theCommandsTakeACheckpointFirst() {
        assertThat(Actions.printed(new PatroniOps(Patroni.SPEC).handover().commands(SET, "db-0", "db-1")))
                .containsSubsequence("CHECKPOINT", "patronictl switchover");
    }

    @Test
    void aScaleDownChecksTheSlotsFirst() {
        assertThat(Actions.printed(List.of(PatroniChange.keepPrimaryAmong(Server.of(SET), List.of("db-0")))))
                .containsSubsequence("no usable copy", "&& patronictl switchover");
    }

    private static Role role(String answer) {
        return new PatroniOps(Patroni.SPEC)
                .roles(SET, "db-1", List.of(SET))
                .roles()
                .apply(answer)
                .getFirst();
    }

    private static String shell(String script) throws IOException {
        return Processes.merged(new ProcessBuilder("sh", "-c", script)).out();
    }
}
