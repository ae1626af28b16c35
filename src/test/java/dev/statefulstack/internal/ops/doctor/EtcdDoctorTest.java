package dev.statefulstack.internal.ops.doctor;

import static dev.statefulstack.internal.ops.doctor.States.crashing;
import static dev.statefulstack.internal.ops.doctor.States.ready;
import static dev.statefulstack.internal.ops.doctor.States.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What {@code doctor} concludes about etcd. Logs and answers are shortened from those of 3.6.17. */
class EtcdDoctorTest {
    private static final String EMPTY = """
            {"level":"fatal","msg":"discovery failed","error":"member 26305e3b1c2fc445 has already been bootstrapped"}
            """;
    private static final String CAMPAIGN = """
            {"level":"info","msg":"b2c22e2fcf42a073 [logterm: 2, index: 13] sent MsgPreVote request to 34ee649fe79e7200 at term 2"}
            """;

    private static SavedState etcd(String state, int ready, String... pods) {
        String set = States.SET
                .replace("\"x:1\"", "\"etcd:v3.6.17\", args: [--name=db, --initial-cluster-state=" + state + "]")
                .replace("status: {}", "status: {readyReplicas: " + ready + "}");
        return SavedState.of(set, String.join("", pods)).readAt(States.at("10:00:00"));
    }

    private static SavedState healthy(String state) {
        return etcd(state, 3, ready(0), ready(1), ready(2));
    }

    private static String status(int member, int revision, int committed, int applied) {
        return """
                {"Endpoint":"http://db-%d.db:2379","Status":{"header":{"revision":%d},"raftIndex":%d,"raftAppliedIndex":%d}}
                """.formatted(member, revision, committed, applied);
    }

    @Test
    void aRunningClusterIsAskedToStopBootstrapping() {
        assertThat(healthy("new").diagnosis())
                .contains("note:  set --initial-cluster-state=existing")
                .doesNotContain("cause:");
        assertThat(healthy("existing").diagnosis()).doesNotContain("note:");
    }

    @Test
    void twoEmptyMembersAreToldToJoinTheSurvivor() {
        assertThat(etcd("new", 0, crashing(0), crashing(1), waiting(2))
                        .log("db-0", EMPTY)
                        .log("db-1", EMPTY)
                        .log("db-2", CAMPAIGN)
                        .diagnosis())
                .contains(
                        "recover: rebuild the cluster from db-2",
                        "/containers/0/args/1",
                        "delete pod db-0 db-1 --wait=false\n")
                .doesNotContain("member remove", "pvc");
    }

    @Test
    void memberRemoveNeedsAQuorum() {
        assertThat(etcd("new", 2, crashing(0), ready(1), ready(2))
                        .log("db-0", EMPTY)
                        .diagnosis())
                .contains("member remove");
        assertThat(etcd("new", 1, crashing(0), waiting(1), ready(2))
                        .log("db-0", EMPTY)
                        .diagnosis())
                .contains("cause:")
                .doesNotContain("member remove");
    }

    @Test
    void revisionsAreComparedAtTheSameIndexOnly() {
        assertThat(healthy("existing")
                        .answer("db-0", "status --cluster", status(0, 7, 20, 20) + status(2, 3, 20, 20))
                        .diagnosis())
                .contains("cause: db-0 and db-2 have different revisions at Raft index 20");
        assertThat(healthy("existing")
                        .answer(
                                "db-0",
                                "status --cluster",
                                status(0, 7, 20, 20) + status(1, 8, 21, 20) + status(2, 8, 21, 21))
                        .diagnosis())
                .doesNotContain("cause:");
    }

    @Test
    void aServerWithTlsIsAskedOnlyIfEtcdctlHasTheCa() {
        String tls = "\"etcd:v3.6.17\", args: ['--listen-client-urls=https://0.0.0.0:2379']";
        String ca = ", env: [{name: ETCDCTL_CACERT, value: /etc/statefulstack/tls/ca.crt}]";
        assertThat(withAlarm(tls + ca)).contains("cause: the alarm NOSPACE");
        assertThat(withAlarm(tls)).doesNotContain("NOSPACE");
    }

    private static String withAlarm(String container) {
        return SavedState.of(States.SET.replace("\"x:1\"", container), ready(0) + ready(1) + ready(2))
                .readAt(States.at("10:00:00"))
                .answer("db-1", "endpoint status", "[{\"Status\":{\"errors\":[\"alarm:NOSPACE \"]}}]")
                .diagnosis();
    }

    @Test
    void alarmsAreCauses() {
        for (String alarm : new String[] {"NOSPACE", "CORRUPT"}) {
            String status = "[{\"Status\":{\"errors\":[\"memberID:2751802980292346949 alarm:" + alarm + " \"]}}]";
            assertThat(healthy("existing")
                            .answer("db-1", "endpoint status", status)
                            .diagnosis())
                    .contains("cause: the alarm " + alarm);
        }
    }
}
