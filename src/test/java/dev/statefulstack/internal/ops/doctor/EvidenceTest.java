package dev.statefulstack.internal.ops.doctor;

import static dev.statefulstack.internal.ops.doctor.States.at;
import static dev.statefulstack.internal.ops.doctor.States.crashing;
import static dev.statefulstack.internal.ops.doctor.States.event;
import static dev.statefulstack.internal.ops.doctor.States.exited;
import static dev.statefulstack.internal.ops.doctor.States.onNewVolume;
import static dev.statefulstack.internal.ops.doctor.States.pod;
import static dev.statefulstack.internal.ops.doctor.States.ready;
import static dev.statefulstack.internal.ops.doctor.States.state;
import static dev.statefulstack.internal.ops.doctor.States.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code doctor} concludes from logs and answers, for any system. */
class EvidenceTest {
    private static final String NO_SPACE = "ERROR cannot write /data/log: No space left on device\n";
    private static final String GATE = "bootstrap gate: this volume is empty; waiting for db-1; has data: db-2\n";

    private record Example(boolean hasCopies) implements SystemOps {
        @Override
        public SystemSpec spec() {
            return () -> "x";
        }

        @Override
        public boolean isReplicated(Workload set) {
            return hasCopies;
        }

        @Override
        public List<FatalMessage> fatalMessages() {
            return List.of(new FatalMessage("file is damaged", "restore it")
                    .destructive("{copy} has the data: delete {pod} and its PVC"));
        }

        @Override
        public List<LogMessage> logMessages() {
            return List.of(
                    LogMessage.volumeFull("watermark exceeded").until("watermark is fine"),
                    LogMessage.of("no data yet", Fact.empty()));
        }

        @Override
        public List<HealthCheck> healthChecks(Workload set, String pod) {
            return List.of(
                    HealthCheck.of(
                            "db",
                            List.of("peers"),
                            "db",
                            peer -> List.of(Fact.problem("it is cut off").about(peer))),
                    HealthCheck.of(
                            "db",
                            List.of("position"),
                            "\\d",
                            n -> List.of(Fact.hasData(Long.parseLong(n), "at " + n))));
        }

        @Override
        public Recovery recovery() {
            return loss -> loss.ready().contains(loss.survivor())
                    ? List.of()
                    : List.of(
                            KubectlText.exec(loss.set(), loss.survivor(), "db", "promote"),
                            "echo " + loss.gated().size());
        }
    }

    private static SavedState of(String... objects) {
        return state(objects).systems(new Example(false));
    }

    private static String df(long freeKib) {
        return "Filesystem 1024-blocks Used Available Capacity Mounted on\n/dev/sdb 1048576 1 " + freeKib
                + " 99% /data\n";
    }

    @Test
    void aFullVolumeComesBeforeTheCrashThatItCauses() {
        assertThat(of(waiting(0), crashing(1), ready(2))
                        .log("db-1", NO_SPACE + "INFO closing\n".repeat(60))
                        .diagnosis())
                .contains("cause: pod db-1: the volume data-db-1 is full: its log says: ERROR cannot write /data/log")
                .contains(
                        ".storage(...)",
                        "statefulstack plan",
                        "likely consequences:\n  - pod db-1: the container db keeps exiting")
                .doesNotContain("delete");
    }

    @Test
    void aFullVolumeIsFoundWhileAllPodsAreReady() {
        SavedState state = of(ready(0), ready(1), ready(2));
        assertThat(state.log("db-0", at("09:59:50") + " " + NO_SPACE).diagnosis())
                .contains("data-db-0 is full");
        assertThat(state.log("db-0", "watermark exceeded\n").diagnosis()).contains("data-db-0 is full");
        assertThat(state.log("db-0", "").answer("db-2", "df -Pk /data", df(900)).diagnosis())
                .contains("cause: pod db-2: the volume data-db-2 is full (0 of 1024 MiB are free)\n");
    }

    @Test
    void whatIsOverIsNoCause() {
        SavedState state = of(ready(0), ready(1), ready(2));
        assertThat(state.log("db-0", at("09:49:00") + " " + NO_SPACE).diagnosis())
                .hasLineCount(1);
        assertThat(state.log("db-0", "2026-12-21T10:49:00.5+01:00 " + NO_SPACE).diagnosis())
                .hasLineCount(1);
        assertThat(state.log("db-0", "watermark exceeded\nwatermark is fine\n").diagnosis())
                .hasLineCount(1);
        state.answer("db-0", "df", df(500_000));
        assertThat(state.log("db-0", at("09:59:50") + " " + NO_SPACE).diagnosis())
                .doesNotContain("cause:");
        assertThat(state.log("db-0", at("10:00:01") + " " + NO_SPACE).diagnosis())
                .contains("may be out of inodes");

        String recovered = pod(
                0,
                "True",
                "state: {running: {startedAt: '" + at("09:49:55") + "'}}, " + exited("09:40:00", "09:49:00"));
        assertThat(of(recovered, ready(1), ready(2), event("db-0", "BackOff", "09:49:10", "restarting"))
                        .previousLog("db-0", NO_SPACE)
                        .diagnosis())
                .hasLineCount(1);
    }

    @Test
    void otherPlacesRunOutOfSpaceToo() {
        for (String place : List.of("/run/db.pid", "/tmp/x", "could not resize shared memory segment")) {
            assertThat(of(crashing(0), ready(1), ready(2))
                            .log("db-0", place + ": No space left on device")
                            .diagnosis())
                    .contains("cause: pod db-0: it has run out of space outside its PVCs");
        }
    }

    @Test
    void thePodThatAnswersIsNotBlamedForAnother() {
        assertThat(of(ready(0), ready(1), ready(2))
                        .answer("db-0", "peers", "db-2")
                        .answer("db-1", "peers", "db-2")
                        .diagnosis())
                .contains("cause: pod db-2: it is cut off\n  next:  kubectl -n production exec db-0 -c db -- peers\n");
    }

    @Test
    void theSurvivorIsNamedAndNeverBlamed() {
        assertThat(of(waiting(0), waiting(1), crashing(2))
                        .log("db-0", GATE)
                        .log("db-1", "no data yet\n")
                        .log("db-2", "file is damaged\n")
                        .diagnosis())
                .contains("cause: 2 of 3 members are empty (db-0, db-1), and db-2 has the data\n")
                .contains("- pod db-0: it is running but not ready: " + GATE)
                .doesNotContain("delete", "other problems")
                .contains("""
                          recover: rebuild the cluster from db-2
                            kubectl -n production exec db-2 -c db -- promote
                            echo 1
                        """);
    }

    @Test
    void aSystemThatHealsByItselfGetsNoCommands() {
        assertThat(of(waiting(0), waiting(1), ready(2))
                        .log("db-0", "no data yet")
                        .log("db-1", "no data yet")
                        .answer("db-2", "position", "7")
                        .diagnosis())
                .contains("db-2 has the data: at 7", "No manual recovery applies now")
                .doesNotContain("recover:");
    }

    @Test
    void aFirstStartIsNoLoss() {
        String line = "bootstrap gate: this volume is empty; waiting for db-2\n";
        assertThat(of(waiting(0), waiting(1), waiting(2))
                        .log("db-0", line)
                        .log("db-1", line)
                        .diagnosis())
                .doesNotContain("has the data", "recover:");
    }

    @Test
    void theAgeOfPvcsIsAHint() {
        SavedState state = of(onNewVolume(waiting(0)), onNewVolume(waiting(1)), waiting(2));
        assertThat(state.diagnosis())
                .contains("db-2, which may have the only copy")
                .doesNotContain("recover:");
        assertThat(state.log("db-0", "no data yet").log("db-1", "no data yet").diagnosis())
                .contains("db-2 has the data: judging by the age of its PVC", "recover: ");
    }

    @Test
    void scalingUpIsNoLoss() {
        assertThat(of(ready(0), onNewVolume(waiting(1)), onNewVolume(waiting(2)))
                        .log("db-1", "no data yet")
                        .log("db-2", "no data yet")
                        .diagnosis())
                .doesNotContain("members are empty", "recover:");
    }

    @Test
    void membersThatWereAddedLongAgoAreNoHint() {
        String added = onNewVolume(ready(1) + ready(2)).replace("09:40:00", "09:00:00");
        assertThat(of(waiting(0), added).diagnosis()).doesNotContain("only copy");
    }

    @Test
    void adviceThatDestroysDataNamesAnotherCopy() {
        SavedState state = of(ready(0), ready(1), crashing(2)).log("db-2", "file is damaged");
        String keep = "why:   restore it. Keep the volume of db-2: no other copy of the data was seen\n";
        assertThat(state.diagnosis())
                .as("a ready member may hold another shard")
                .contains(keep);
        assertThat(state.systems(new Example(true)).diagnosis())
                .contains("why:   restore it. db-0 has the data: delete db-2 and its PVC\n");
        assertThat(state(onNewVolume(ready(0)), onNewVolume(ready(1)), crashing(2))
                        .systems(new Example(true))
                        .log("db-2", "file is damaged")
                        .diagnosis())
                .as("members on new volumes may have started an empty cluster")
                .contains(keep);
    }
}
