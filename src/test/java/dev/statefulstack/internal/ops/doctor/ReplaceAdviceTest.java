package dev.statefulstack.internal.ops.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.stack.ServerBase;
import org.junit.jupiter.api.Test;

/** {@code doctor} advises {@code replace} where that command works, and elsewhere the manual steps. */
class ReplaceAdviceTest {
    private static final String REPLACE = "statefulstack replace db-2 -n production --delete-data";

    private static final String ZOOKEEPER = "image: 'zookeeper:3.9.4'";
    private static final String CORRUPT = "No snapshot found, but there are log entries. Something is broken!\n";

    private static String set(String system, String container) {
        return States.SET
                .replace("image: \"x:1\"", container)
                .replace(
                        "production}",
                        "production, labels: {app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/name: "
                                + system + "}}")
                .replace(
                        "status: {}", "  volumeClaimTemplates: [{metadata: {name: data}}]\nstatus: {readyReplicas: 2}");
    }

    private static SavedState state(String system, String container, String... more) {
        return SavedState.of(set(system, container), States.ready(0), States.ready(1), String.join("", more))
                .readAt(States.at("10:00:00"));
    }

    private static String ofCorruptMember(String system) {
        return state(system, ZOOKEEPER, States.crashing(2)).log("db-2", CORRUPT).diagnosis();
    }

    @Test
    void aCorruptMemberOfAStackIsReplaced() {
        assertThat(ofCorruptMember("zookeeper")).contains(REPLACE);
    }

    private static String ofEmptyEtcdMember(String clusterState, String log) {
        String container =
                "image: 'etcd:v3.6.17', args: [--listen-client-urls=x, --initial-cluster-state=" + clusterState + "]";
        return state("etcd", container, States.crashing(2)).log("db-2", log).diagnosis();
    }

    @Test
    void theAdviceHasTheStepWithoutWhichReplaceRefuses() {
        assertThat(ofEmptyEtcdMember("new", "member 9b35 has already been bootstrapped\n"))
                .contains(REPLACE + ". Before that, apply the manifests of this release, with --repair");
        assertThat(
                        ofEmptyEtcdMember(
                                "existing",
                                "tocommit(9) is out of range [lastIndex(0)]. Was the raft log corrupted, truncated, or lost?\n"))
                .contains(REPLACE + "\n");
    }

    @Test
    void thereIsNoAdviceToReplaceWhereThatCommandRefusesForGood() {
        assertThat(ofLostVolume("rabbitmq:3.13.7")).contains(REPLACE);
        assertThat(ofLostVolume("rabbitmq:3.12.14"))
                .contains("pv-2 does not exist", "cannot be rebuilt automatically: RabbitMQ 3.12")
                .doesNotContain("statefulstack replace");
    }

    @Test
    void theManualStepsSayWhyReplaceCannotHelp() {
        String report = SavedState.of(
                        set("zookeeper", ZOOKEEPER)
                                .replace("replicas: 3", "replicas: 2")
                                .replace("readyReplicas: 2", "readyReplicas: 1"),
                        States.ready(0),
                        States.crashing(1))
                .readAt(States.at("10:00:00"))
                .log("db-1", CORRUPT)
                .diagnosis();

        assertThat(report)
                .contains("delete db-1 and its PVCs", "cannot be rebuilt automatically: ")
                .doesNotContain("statefulstack replace");
    }

    @Test
    void aLostPvcIsTheCauseAfterItsEventHasExpired() {
        String pod = States.pod(2, "False", "state: {waiting: {reason: ContainerCreating}}")
                .replace("Running", "Pending");

        assertThat(state("zookeeper", ZOOKEEPER, pod.replace("phase: Bound", "phase: Lost"))
                        .diagnosis())
                .contains("its PVC data is not bound: it has lost its PersistentVolume", REPLACE);
        assertThat(state("zookeeper", ZOOKEEPER, pod.replace("phase: Bound", "phase: Pending"))
                        .diagnosis())
                .doesNotContain("is not bound", REPLACE);
    }

    private static String ofLostVolume(String image) {
        String pod = States.pod(2, "False", "state: {waiting: {reason: ContainerCreating}}")
                .replace("Running", "Pending")
                .replace("status: {phase: Bound}", "spec: {volumeName: pv-2}");
        String event = States.event("db-2", "FailedAttachVolume", "09:59:30", "volume pv-2 does not exist");
        String container = "image: '" + image + "', env: [{name: RABBITMQ_NODENAME, value: rabbit@db}]";
        return state("rabbitmq", container, pod, event).diagnosis();
    }

    @Test
    void aCustomStackWithTheSameImageGetsTheManualSteps() {
        assertThat(ofCorruptMember("db")).contains("delete db-2 and its PVCs").doesNotContain("statefulstack replace");
    }

    @Test
    void theMembersOfEverySystemCanBeReplaced() {
        assertThat(Systems.WITH_STACKS).allSatisfy(known -> {
            String yaml = ((ServerBase<?>) known.stack().apply("db"))
                    .namespace("shop")
                    .replicas(3)
                    .secure()
                    .yaml();
            assertThat(Workload.statefulSetsIn(Snapshot.ofText("", yaml).documents()))
                    .as(known.name())
                    .isNotEmpty()
                    .allMatch(set -> Systems.operations().stream()
                            .anyMatch(system -> system.spec().owns(set) && system.isReplaceable(set)));
        });
    }
}
