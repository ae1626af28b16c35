package dev.statefulstack.internal.ops.doctor;

import static dev.statefulstack.internal.ops.doctor.States.crashing;
import static dev.statefulstack.internal.ops.doctor.States.ready;
import static dev.statefulstack.internal.ops.doctor.States.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code doctor} makes of the logs and answers of PostgreSQL and Patroni. */
class PostgreSqlDoctorTest {
    private static final String SET = States.SET.replace(
            "image: \"x:1\"", "image: \"timescale/timescaledb-ha:pg18\", command: [python3, /etc/patroni/member.py]");

    private static final String EMPTY = "INFO: waiting for leader to bootstrap\n";
    private static final String WAL_REMOVED = "FATAL:  could not receive data from WAL stream: ERROR:  requested WAL"
            + " segment 000000010000000000000003 has already been removed\n";

    private static SavedState of(String... pods) {
        return SavedState.of(SET + String.join("", pods));
    }

    @Test
    void aSurvivorThatIsBehindIsNamedWithItsFailover() {
        String answer = """
                {"members": [{"name": "db-2", "role": "replica", "state": "running", "lag": 5300000}], "scope": "db"}
                {"role": "replica", "xlog": {"received_location": 50331648}, "database_system_identifier": "7", "patroni": {"name": "db-2"}}
                """;
        assertThat(of(waiting(0), waiting(1), waiting(2))
                        .log("db-0", EMPTY)
                        .log("db-1", EMPTY)
                        .answer("db-2", "/cluster", answer)
                        .diagnosis())
                .contains("db-2 has the data: 5 MB of WAL behind", "patronictl failover --candidate db-2 --force")
                .doesNotContain("empty volumes", "reinit");
    }

    @Test
    void theSurvivorOnRealNodesIsNamed() {
        assertThat(SavedState.named("postgresql-two-disks-lost")
                        .answer("shop-2", "/cluster", "{\"members\": []}\n{\"database_system_identifier\": \"7\"}")
                        .diagnosis())
                .contains("cause: 2 of 3 members are empty (shop-0, shop-1), and shop-2 has the data")
                .contains("recover: rebuild the cluster from shop-2");
    }

    @Test
    void emptyVolumesAreNamedOnlyIfAllAreEmpty() {
        String all = "bootstrap gate: this volume is empty, and so are all others, but Patroni does not bootstrap\n";
        String unknown = "bootstrap gate: this volume is empty; waiting for db-2; has data: none\n";
        SavedState state = of(waiting(0), waiting(1), waiting(2)).log("db-1", EMPTY);
        assertThat(state.log("db-0", all + EMPTY).diagnosis()).contains("Start again with empty volumes");
        assertThat(state.log("db-0", all + unknown + EMPTY).diagnosis()).doesNotContain("empty volumes");
    }

    @Test
    void aMemberThatWaitsForItsEtcdSaysSo() {
        String waits = "2026-01-01 05:13:56,472 INFO: waiting on etcd\n";
        SavedState state = of(ready(0), ready(1), waiting(2));
        assertThat(state.log("db-2", waits).diagnosis())
                .contains("cause: pod db-2: Patroni cannot use the etcd", "Patroni 4.1.1");
        assertThat(state.log("db-2", waits + "INFO: Lock owner: db-0; I am db-2\n")
                        .diagnosis())
                .doesNotContain("etcd");
    }

    @Test
    void reinitNeedsTheLogMessageAndAnotherCopy() {
        assertThat(of(ready(0), ready(1), waiting(2)).log("db-2", WAL_REMOVED).diagnosis())
                .contains("As db-0 has the data", "patronictl reinit \"$PATRONI_SCOPE\" db-2 --force");
        assertThat(of(waiting(0), waiting(1), waiting(2))
                        .log("db-2", WAL_REMOVED)
                        .diagnosis())
                .doesNotContain("reinit");
    }

    /** Pods of older manifests exit with code 0, so they have no termination message. */
    @Test
    void anotherSystemIdKeepsTheVolume() {
        String exit = crashing(2).replace("reason: Error, exitCode: 1", "reason: Completed, exitCode: 0");
        assertThat(of(ready(0), ready(1), exit)
                        .log("db-2", "CRITICAL: system ID mismatch, node db-2 belongs to a different cluster: 1 != 2\n")
                        .diagnosis())
                .contains("may be its only copy")
                .doesNotContain("delete");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        sessions|0|0; all connection slots are in use
        psql: error: connection to server failed: FATAL:  sorry, too many clients already; all connection slots are in use
        sessions|90|3; commits wait for a synchronous standby
        """)
    void readyPodsThatTakeNoWritesAreReported(String answer, String said) {
        SavedState state = of(ready(0), ready(1), ready(2));
        assertThat(state.answer("db-0", "psql", "sessions|90|0").diagnosis()).doesNotContain("cause:");
        assertThat(state.answer("db-0", "psql", answer).diagnosis()).contains("cause: pod db-0: " + said);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        "leader" | "replica" | no member is the primary
        "running" | "stopped" | pod db-0: it is the primary, but its state is stopped
        "streaming", | "running", | pod db-1: it does not stream from the primary (running)
        "lag": 0 | "pending_restart": true | patronictl restart db db-1
        "scope" | "pause": true, "scope" | patronictl resume
        , {"name": "db-2", "state": "streaming"} | '' | Patroni sees 2 of 3 members
        """)
    void itReadsTheMembers(String right, String wrong, String said) {
        String answer = """
        {"members": [{"name": "db-0", "role": "leader", "state": "running"}, \
        {"name": "db-1", "role": "quorum_standby", "state": "streaming", "lag": 0}, {"name": "db-2", "state": "streaming"}], "scope": "db"}
        """;
        SavedState state = of(ready(0), ready(1), ready(2));
        assertThat(state.answer("db-0", "/cluster", answer).diagnosis()).doesNotContain("cause:");
        assertThat(state.answer("db-0", "/cluster", answer.replace(right, wrong))
                        .diagnosis())
                .contains(said)
                .doesNotContain("reinit");
    }
}
