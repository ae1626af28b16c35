package dev.statefulstack.internal.ops.doctor;

import static dev.statefulstack.internal.ops.doctor.States.at;
import static dev.statefulstack.internal.ops.doctor.States.crashing;
import static dev.statefulstack.internal.ops.doctor.States.event;
import static dev.statefulstack.internal.ops.doctor.States.exited;
import static dev.statefulstack.internal.ops.doctor.States.pod;
import static dev.statefulstack.internal.ops.doctor.States.ready;
import static dev.statefulstack.internal.ops.doctor.States.service;
import static dev.statefulstack.internal.ops.doctor.States.state;
import static dev.statefulstack.internal.ops.doctor.States.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.systems.catalog.Systems;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A cause or a piece of advice is printed only where the input shows its condition. */
class ConditionsTest {
    private static String diagnosis(String... objects) {
        return state(objects).diagnosis();
    }

    private static String as(String role, String pod) {
        return pod.replace("labels: {app: db}", "labels: {app: db, role: " + role + "}");
    }

    private static String restarted(String isReady, String from, String to, String since) {
        return pod(0, isReady, "state: {running: {startedAt: '" + at(since) + "'}}, " + exited(from, to));
    }

    private static String failedCreate(String message) {
        return event("db", "FailedCreate", "09:59:00", message).replace("kind: Pod", "kind: StatefulSet");
    }

    @Test
    void postgreSqlStaysReadyOnAFullVolume() {
        SavedState state = SavedState.named("postgresql-full-disk");
        assertThat(state.diagnosis()).doesNotContain("Service");
        String panic = "PANIC:  could not write to file \"pg_wal/xlogtemp.61\": No space left on device\n";
        assertThat(state.log("shop-1", panic).diagnosis())
                .contains("cause: pod shop-1: the volume data-shop-1 is full")
                .contains("likely consequences:\n  - pod shop-2: it is running but not ready");
    }

    @Test
    void readyPodsWithoutAPrimaryAreNotHealthy() {
        String replicas = as("replica", ready(0) + ready(1) + ready(2));
        assertThat(diagnosis(replicas, service("db", "app: db, role: primary")))
                .contains("cause: clients of the Service db cannot connect: there is no primary");
        assertThat(diagnosis(replicas, service("db", "")))
                .contains("cause: clients of the Service db cannot connect: it has no selector");
        assertThat(diagnosis(replicas, service("db", "", 1), service("other", "")))
                .hasLineCount(1);
    }

    @Test
    void aReadServiceWithoutAReadyReplicaIsAConsequence() {
        String primary = as("primary", ready(0)) + service("db-read", "app: db, role: replica");
        for (String others : List.of(waiting(1) + waiting(2), as("replica", waiting(1) + waiting(2)))) {
            assertThat(diagnosis(primary, others))
                    .contains("cause: pods db-1, db-2: ", "likely consequences:\n  - clients of the Service db-read");
        }
    }

    @Test
    void eachReadyPodThatAServiceSelectsIsAnEndpoint() {
        String pods = as("primary", ready(0)) + as("replica", ready(1) + ready(2));
        assertThat(diagnosis(pods, service("db-read", "app: db, role: replica", 1, 2)))
                .hasLineCount(1);
        assertThat(diagnosis(pods, service("db-read", "app: db, role: replica", 1)))
                .contains("cause: pod db-2: it is ready, but is not an endpoint of the Service db-read");
        assertThat(diagnosis(pods, service("db-read", "app: db, role: replica")))
                .contains("cause: clients of the Service db-read cannot connect: it selects ready pods");
    }

    @Test
    void aContainerThatHasRunForMinutesDoesNotCrash() {
        String others = ready(1) + ready(2) + event("db-0", "BackOff", "09:49:10", "restarting");
        assertThat(diagnosis(restarted("False", "09:51:00", "09:51:30", "09:52:00"), others))
                .contains("cause: pod db-0: it is running but not ready");
        assertThat(diagnosis(restarted("True", "09:40:00", "09:49:00", "09:49:55"), others))
                .hasLineCount(1);
        assertThat(diagnosis(restarted("False", "09:59:00", "09:59:30", "09:59:50"), others))
                .contains("keeps exiting");
    }

    @Test
    void aLivenessProbeIsTooEarlyOrTooSlow() {
        String others = ready(1)
                + ready(2)
                + event("db-0", "Killing", "09:59:20", "Container db failed liveness probe, will be restarted")
                + event("db-0", "Unhealthy", "09:59:20", "Liveness probe failed: command timed out");
        assertThat(diagnosis(restarted("False", "09:58:50", "09:59:30", "09:59:31"), others))
                .contains("add a startupProbe")
                .doesNotContain("volume");
        assertThat(diagnosis(restarted("False", "06:29:30", "09:59:30", "09:59:31"), others))
                .contains("ran for 210 minutes", "timeoutSeconds")
                .doesNotContain("startupProbe");
        assertThat(diagnosis(crashing(0), others.replace("09:59:20", "09:20:00")))
                .as("an earlier run was killed")
                .doesNotContain("probe");
    }

    @Test
    void outdatedEventsAreNoCause() {
        String deleted = failedCreate("create Pod db-1 in StatefulSet db failed error: pvc data-db-1 is being deleted");
        assertThat(diagnosis(ready(0), crashing(1), deleted))
                .contains("cause: pod db-1: the container db keeps exiting");
        assertThat(diagnosis(ready(0), ready(2), deleted)).doesNotContain("being deleted", "terminating");
        assertThat(diagnosis(ready(0), ready(2), waiting(1), event("db-1", "Evicted", "09:10:00", "low on memory")))
                .contains("cause: pod db-1: it is running but not ready");
        assertThat(diagnosis(ready(0), ready(2), waiting(1), event("db-1", "Unhealthy", "09:10:00", "refused")))
                .doesNotContain("refused");
    }

    @Test
    void aDeadNodeGetsTheTaintUntilItIsBack() {
        String lost = ready(0) + ready(2) + waiting(1) + event("db-1", "NodeNotReady", "09:50:00", "Node is not ready");
        assertThat(diagnosis(lost))
                .contains("Power the node off before")
                .contains("taint node node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute\n");
        assertThat(diagnosis(lost, event("db-1", "Started", "09:55:00", "Started container db")))
                .doesNotContain("taint");
    }

    @Test
    void aRefusalIsExplainedAlsoWhereNoPodWasSeen() {
        String state = States.SET
                + failedCreate(
                        "create Pod db-0 in StatefulSet db failed error: unable to validate against any security"
                                + " context constraint: [.spec.securityContext.fsGroup: Invalid, .containers[0].runAsUser: Invalid]");
        Doctor doctor = new Doctor(Snapshot.ofText("file", state).documents(), List.of("pods"), Systems.operations());
        assertThat(doctor.report(List.of(), List.of()).text())
                .contains(
                        "cause: 3 of 3 pods are missing: create Pod db-0", "OpenShift", "remove fsGroup, runAsUser\n");
    }

    @Test
    void aKnownMessageIsFoundInTheLogOfThePreviousContainer() {
        String message = " # Bad file format reading the append only file appendonly.aof\n";
        SavedState state = state(crashing(0), ready(1), ready(2));
        assertThat(state.previousLog("db-0", at("09:59:09") + message).diagnosis())
                .contains("redis-check-aof");
        assertThat(state.previousLog("db-0", at("09:00:00") + message).diagnosis())
                .doesNotContain("redis-check-aof");
    }
}
