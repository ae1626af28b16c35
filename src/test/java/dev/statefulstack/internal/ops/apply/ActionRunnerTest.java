package dev.statefulstack.internal.ops.apply;

import static dev.statefulstack.sweep.SimulatedCluster.error;
import static dev.statefulstack.sweep.SimulatedCluster.ok;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.ActionRunner;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.sweep.SimulatedCluster;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The steps of real plans, against scripted answers of kubectl and the servers. */
class ActionRunnerTest {
    private static final EtcdStack ETCD =
            StatefulStack.etcd("etcd").namespace("shop").bootstrapped();
    private static final String FOUR =
            ETCD.replicas(4).allow("quorum-even", "a test").yaml();
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("shop").replicas(3);

    private final SimulatedCluster cluster = new SimulatedCluster();
    private final RunnerOutput output = new RunnerOutput(cluster);

    private void run(String old, String now, String words) {
        // The test has prescribed all that matters, so any other call succeeds.
        cluster.answers("", "");
        Plans plan = Plans.between(old, now);
        Step step = plan.group().steps().get(plan.step(words));
        ActionRunner runner = new ActionRunner(
                output.cluster, output.waiter, output.log, Plans.TIMEOUT, text -> text.replace("hunter2", "***"));
        step.actions().stream()
                .filter(action -> step.command(action).matches("(?s).*(" + words + ").*"))
                .forEach(action -> runner.run(action, step.command(action)));
    }

    private static Kube.Result status(int replicas, int updated) {
        return ok("""
                {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: etcd, namespace: shop}, spec: {replicas: %d},
                 status: {replicas: %d, readyReplicas: %d, updatedReplicas: %d}}
                """.formatted(replicas, replicas, updated == replicas ? replicas : 2, updated));
    }

    @Test
    void aMemberIsRemovedByTheIdThatTheServerPrints() {
        cluster.answers(
                "member list",
                ok("a1, started, etcd-0, http://etcd-0\nb2, started, etcd-3, http://etcd-3\n"),
                error("Error: etcdserver: leader changed"),
                ok("a1, started, etcd-0, http://etcd-0\n"));
        run(FOUR, ETCD.yaml(), "member remove");
        assertThat(cluster.calls()).contains("--namespace=shop exec etcd-0 -c etcd -- etcdctl member remove b2");
    }

    @Test
    void aMemberThatIsGoneIsNotRemovedAgain() {
        cluster.answers("member list", ok("a1, started, etcd-0, http://etcd-0\n"));
        run(FOUR, ETCD.yaml(), "member remove");
        assertThat(cluster.calls()).isNotEmpty().allMatch(call -> call.endsWith("member list"));
    }

    @Test
    void aRefusalForNowIsRetriedAndEarlierWorkIsAccepted() {
        cluster.answers(
                "member add",
                error("Error: etcdserver: unhealthy cluster"),
                error("Error: etcdserver: Peer URLs already exists"));
        run(ETCD.yaml(), FOUR, "member add");
        assertThat(cluster.calls())
                .filteredOn(call -> call.contains("member add"))
                .hasSize(2);
        assertThat(output.printed()).contains("already done");
    }

    @Test
    void anyOtherErrorStopsAndIsQuotedWithoutSecrets() {
        cluster.answers("member add", error("Error: password hunter2 is wrong"));
        assertThatThrownBy(() -> run(ETCD.yaml(), FOUR, "member add"))
                .hasMessageContaining("password *** is wrong")
                .isInstanceOfSatisfying(
                        StoppedException.class, e -> assertThat(e.namespaces()).containsExactly("shop"));
        assertThat(cluster.calls())
                .filteredOn(call -> call.contains("member add"))
                .hasSize(1);
    }

    @Test
    void aDecommissionThatAKilledRunStartedIsAwaited() {
        CassandraStack ring = StatefulStack.cassandra("ring").namespace("shop").initialReplicas(3);
        cluster.answers(
                "decommission",
                ok("This node is still decommissioning.\ndetached: 0"),
                ok("Node was already decommissioned.\ndetached: 0"));
        run(ring.replicas(4).yaml(), ring.replicas(3).yaml(), "decommission");
        assertThat(cluster.calls())
                .filteredOn(call -> call.contains("decommission"))
                .hasSize(2);
    }

    @Test
    void aReassignmentIsAwaitedAndOneThatEndsElsewhereFails() {
        cluster.answers(
                "--verify",
                ok("Reassignment of partition a-0 is still in progress."),
                ok("There is no active reassignment of partition a-0, but replica set is 3,1 rather than 0,1."));
        UnaryOperator<String> thirdParty = yaml -> Golden.asThirdParty(yaml, "us");
        assertThatThrownBy(() -> run(
                        thirdParty.apply(KAFKA.moreBrokers(2).yaml()),
                        thirdParty.apply(KAFKA.moreBrokers(1).yaml()),
                        "--verify"))
                .hasMessageContaining("rather than");
        assertThat(cluster.calls()).hasSize(2);
    }

    @Test
    void shardsHaveLeftBeforeTheirMemberDoes() {
        ElasticsearchStack search = StatefulStack.elasticsearch("es")
                .namespace("shop")
                .insecure()
                .initialReplicas(3)
                .bootstrapped();
        String table = "shards disk.indices node node.role\n     4 1kb es-0 dm\n     %d 1kb es-3 dm\n";
        cluster.answers("_cat/allocation", ok(table.formatted(10)), ok(table.formatted(1)), ok(table.formatted(0)));
        run(search.replicas(4).yaml(), search.replicas(3).yaml(), "_cat/allocation");
        assertThat(cluster.calls()).filteredOn(call -> call.contains("_cat")).hasSize(3);
    }

    @Test
    void aDowngradeWaitsForTheStorageVersionOfEveryMember() {
        String table = """
                | ENDPOINT | ID | VERSION | STORAGE VERSION |
                | http://etcd-0:2379 | a1 | 3.6.17 |   3.5.0 |
                | http://etcd-1:2379 | b2 | 3.6.17 |   %s |
                """;
        cluster.answers("status", ok(table.formatted("3.6.0")), ok(table.formatted("3.5.0")));
        run(ETCD.yaml(), ETCD.image("quay.io/coreos/etcd:v3.5.32").yaml(), "endpoint status");
        assertThat(cluster.calls()).hasSize(2);
    }

    @Test
    void capacitiesAreComparedAsNumbers() {
        cluster.answers("get pvc", ok("1Ti\n10Gi\n<none>\n"), ok("1Ti\n1024Gi\n2T\n"));
        run(ETCD.storage("10Gi").yaml(), ETCD.storage("1024Gi").yaml(), "get pvc");
        assertThat(output.printed()).containsSubsequence("1/3 PVCs", "3/3 PVCs");
    }

    @Test
    void aStatefulSetThatIsAlreadyDeletedIsNoError() {
        run(ETCD.storage("10Gi").yaml(), ETCD.storage("20Gi").yaml(), "--cascade=orphan");
        assertThat(cluster.calls())
                .contains("--namespace=shop delete statefulset etcd --cascade=orphan --ignore-not-found");
    }

    @Test
    void aPatchIsConfirmedWhateverTheSpellingOfItsQuantity() {
        String pvc =
                "{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data}, spec: {resources: {requests: {storage: %s}}}}";
        cluster.answers(" get ", ok(pvc.formatted("1Ti")), ok(pvc.formatted("1Ti")), ok(pvc.formatted("10Gi")));
        assertThatThrownBy(() ->
                        run(ETCD.storage("10Gi").yaml(), ETCD.storage("1024Gi").yaml(), "patch pvc"))
                .hasMessageContaining("it reported success, but the cluster does not show the change");
        assertThat(cluster.calls()).filteredOn(call -> call.contains("patch")).hasSize(3);
    }

    @Test
    void aStalledRolloutIsDiagnosedEarlyAndTimesOut() {
        cluster.answers("rollout status", error("error: timed out")).answers(" get ", status(3, 1));
        assertThatThrownBy(() -> run(ETCD.yaml(), ETCD.cpu("2").yaml(), "rollout status"))
                .hasMessage("no progress for 300 s: ready: etcd 2/3 (1/3 updated)");
        assertThat(output.diagnosed).containsExactly("shop");
    }

    @Test
    void podsThatBecomeReadyAreProgressWhileAJobRuns() {
        List<Document> objects =
                Snapshot.ofText("", ETCD.secure().login("orders").yaml()).documents();
        Document job = objects.stream()
                .filter(each -> each.kind().equals("Job"))
                .findFirst()
                .orElseThrow();
        // A pod every four minutes, with a timeout of five.
        cluster.answers(" wait ", error("error: timed out"))
                .answers(
                        " get ",
                        IntStream.rangeClosed(0, 240)
                                .mapToObj(i -> ok("""
                                        {apiVersion: batch/v1, kind: Job, metadata: {name: %s, namespace: shop}}
                                        ---
                                        {apiVersion: apps/v1, kind: StatefulSet, metadata: {name: etcd, namespace: shop}, spec: {replicas: 3},
                                         status: {replicas: 3, updatedReplicas: 3, readyReplicas: %d}}
                                        """.formatted(job.name(), i / 80)))
                                .toArray(Kube.Result[]::new));
        ActionRunner runner = new ActionRunner(output.cluster, output.waiter, output.log, Plans.TIMEOUT, text -> text);
        runner.watch(objects.stream()
                .filter(each -> each.kind().equals("StatefulSet"))
                .toList());

        assertThatThrownBy(() -> runner.run(Actions.completed(job), "wait"))
                .hasMessage("no progress for 300 s: ready: etcd 3/3; 1 Job running");
    }

    @Test
    void aRolloutThatMakesProgressOutlastsTheTimeout() {
        Kube.Result[] waits = IntStream.rangeClosed(0, 200)
                .mapToObj(i -> i < 200 ? error("error: timed out") : ok(""))
                .toArray(Kube.Result[]::new);
        cluster.answers("rollout status", waits)
                .answers(
                        " get ",
                        IntStream.rangeClosed(0, 200)
                                .mapToObj(i -> status(50, i / 4))
                                .toArray(Kube.Result[]::new));
        run(ETCD.yaml(), ETCD.cpu("2").yaml(), "rollout status");
        assertThat(cluster.now()).isEqualTo(Duration.ofMinutes(10));
    }
}
