package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.TrackingMarks;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.apply.Apply;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.status.Status;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.sequence.Declaration;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.ObjectNode;

/** How {@code apply} and rotations replace pods. At first, the member with the ordinal 1 leads. */
@Tag("exhaustive")
class RolloutTest {
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");
    private static final CassandraStack RACKS =
            StatefulStack.cassandra("ring").namespace("shop").initialReplicas(3).racks("a", "b", "c");
    private static final Procedure UPDATE =
            Procedure.apply("", DB.yaml(), DB.cpu("3").yaml());
    private static final Procedure BAD =
            Procedure.apply("", "", DB.env(Declaration.BAD_VARIABLE, "yes").yaml());
    private static final Procedure REVERT = Procedure.apply("", "", DB.yaml());
    private static final SimulatedCluster START = UPDATE.start();

    private SimulatedCluster cluster = START.copy();

    private String run(Procedure procedure, Kube kube, boolean succeeds) {
        Procedure.Outcome outcome = procedure.run(kube, cluster);
        assertThat(outcome.isSuccess()).as(outcome.output()).isEqualTo(succeeds);
        assertThat(cluster.witness.unsafe).as(outcome.output()).isEmpty();
        return outcome.output();
    }

    /** Returns a kubectl that first gives each command line to the function, which returns null to let it run. */
    private Kube intercepting(Function<String, Kube.Result> answer) {
        return (timeout, input, words) -> Objects.requireNonNullElseGet(
                answer.apply(String.join(" ", words)), () -> cluster.run(timeout, input, words));
    }

    private Kube once(String call, Runnable before) {
        AtomicBoolean isFirst = new AtomicBoolean(true);
        return intercepting(line -> {
            if (line.contains(call) && isFirst.getAndSet(false)) {
                before.run();
            }
            return null;
        });
    }

    private ObjectNode set() {
        return cluster.store.objects.get("statefulset/db");
    }

    private void assertReleased() {
        assertThat(set().toString()).doesNotContain("OnDelete", Labels.HELD_ROLLOUT);
    }

    private String status() {
        return Status.read(
                        cluster,
                        Status.stacks(cluster, "shop", Leaders.SYSTEMS),
                        List.of(),
                        new Status.Knowledge(Servers.DIAGNOSTICS, Systems.changes()),
                        Kube.QUICK,
                        Instant.EPOCH)
                .text(false, "");
    }

    @Test
    void thePrimaryGoesLastAndMovesOnce() {
        run(UPDATE, cluster, true);

        assertThat(cluster.witness.stopped).containsExactly("db-2", "db-0", "db-1");
        assertThat(cluster.servers.leaders.moves).containsExactly("by command");
        assertReleased();
    }

    @Test
    void oneMissedAnswerDoesNotCostThePrimaryOfARecreatedStatefulSet() {
        AtomicBoolean hasMissed = new AtomicBoolean();
        Kube kube = intercepting(line -> line.contains("db-1 -c server -- health")
                        && !cluster.witness.stopped.isEmpty()
                        && !hasMissed.getAndSet(true)
                ? SimulatedCluster.error("error: connection reset")
                : null);

        run(Procedure.apply("", "", DB.storage("200Gi").cpu("3").yaml()), kube, true);

        assertThat(hasMissed).isTrue();
        assertThat(cluster.witness.stopped).containsExactly("db-2", "db-0", "db-1");
        assertThat(cluster.servers.leaders.moves).containsExactly("by command");
    }

    @Test
    void aBadTemplateReachesOnePodUntilItIsReverted() {
        assertThat(run(BAD, cluster, false)).contains("the container db of db-2 was OOM-killed", "rollback: revert");
        assertThat(status()).contains("the rollout of statefulset/db is held before db-0");

        cluster.servers.down.add("db-0");
        cluster.controllers.tick();
        run(BAD, cluster, false);
        assertThat(cluster.witness.stopped).containsExactly("db-2");

        cluster.servers.down.clear();
        cluster.controllers.tick();
        run(REVERT, cluster, true);
        assertThat(cluster.witness.stopped).containsExactly("db-2", "db-2");
        assertReleased();
    }

    /** The API server has the path only once, whether or not kubectl adds it. */
    @ParameterizedTest
    @ValueSource(strings = {"", "/k8s/clusters/c-1"})
    void evictionsReachAServerWithAPath(String addedByKubectl) {
        Kube proxied = intercepting(line -> {
            if (line.startsWith("config view")) {
                return SimulatedCluster.ok("https://rancher.example.com/k8s/clusters/c-1/");
            }
            if (!line.contains("--raw=")) {
                return null;
            }
            String path = addedByKubectl + line.replaceFirst(".*--raw=(\\S+).*", "$1");
            assertThat(path).startsWith("/k8s/clusters/c-1/");
            if (path.equals("/k8s/clusters/c-1/version")) {
                return SimulatedCluster.ok("{\"gitVersion\": \"v1.27.0\"}");
            }
            return path.startsWith("/k8s/clusters/c-1/api/") ? null : SimulatedCluster.error("(NotFound)");
        });

        run(UPDATE, proxied, true);

        assertThat(cluster.witness.stopped).containsExactly("db-2", "db-0", "db-1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {conditions: [{type: PodScheduled, status: 'False', reason: Unschedulable, message: 3 Insufficient memory}]} | db-2 cannot be scheduled: 3 Insufficient memory
            {containerStatuses: [{name: db, state: {waiting: {reason: ErrImagePull, message: not found}}}]}              | the container db of db-2 cannot start: ErrImagePull: not found
            {containerStatuses: [{name: db, state: {terminated: {exitCode: 1, message: ERROR in the shutdown}}}]}        | the container db of db-2 has exited with code 1; its log says: ERROR Fatal error: no class
            """)
    void aPodThatDoesNotStartIsExplainedAtOnce(String status, String cause) {
        List<String> lines = run(UPDATE, afterTheFirstEviction(pod -> pod.set("status", parse(status))), false)
                .lines()
                .toList();

        assertThat(lines)
                .filteredOn(line -> line.endsWith("warning: " + cause))
                .singleElement()
                .asString()
                .matches(" +0:[01]\\d .*");
    }

    @Test
    void aPodThatAQuotaRejectsIsExplained() {
        cluster.store.create(
                parse(
                        "{apiVersion: v1, kind: Event, metadata: {name: e}, lastTimestamp: '2030-01-01T00:00:00Z', message: exceeded quota}"));

        assertThat(run(UPDATE, afterTheFirstEviction(pod -> cluster.store.objects.remove(Store.key(pod))), false))
                .containsOnlyOnce("warning: exceeded quota");
    }

    private static ObjectNode parse(String yaml) {
        return Store.parse("---\n" + yaml).getFirst();
    }

    /** Returns a kubectl that changes the new pod before each call. */
    private Kube afterTheFirstEviction(Consumer<ObjectNode> change) {
        return intercepting(line -> {
            ObjectNode pod = cluster.store.objects.get("pod/db-2");
            if (pod != null && !cluster.witness.stopped.isEmpty()) {
                change.accept(pod);
            }
            return line.contains("logs db-2") ? SimulatedCluster.ok("ERROR Fatal error: no class") : null;
        });
    }

    @Test
    void aRevertReplacesAReadyPodThatDoesNotReplicate() {
        run(UPDATE, once("db-2/eviction", () -> cluster.servers.cutOff.add("db-2")), false);
        run(REVERT, once("db-2/eviction", cluster.servers.cutOff::clear), true);

        assertThat(cluster.witness.stopped).containsExactly("db-2", "db-2");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyAShrinkingLagOutlastsTheTimeout(boolean shrinks) {
        AtomicInteger rounds = new AtomicInteger(60);
        Kube lagging = intercepting(line -> line.matches(".*exec db-2 .*health.*")
                        && cluster.witness.stopped.size() == 1
                        && rounds.decrementAndGet() > 0
                ? SimulatedCluster.ok("degraded by " + (shrinks ? rounds.get() : 100 - rounds.get()))
                : null);

        assertThat(run(UPDATE, lagging, shrinks))
                .contains(shrinks ? "the lag has shrunk from 2 to 1" : "no progress for 90 s");
        assertThat(cluster.witness.stopped).hasSize(shrinks ? 3 : 1);
    }

    @ParameterizedTest
    @CsvSource({"db-2, db-2 db-0 db-1", "db-0, db-2 db-1 db-0"})
    void aSoleCopyHoldsBackOnlyItsOwnPod(String pod, String order) {
        run(
                UPDATE,
                intercepting(
                        line -> line.matches(".*exec " + pod + " .*health.*") && cluster.witness.stopped.size() == 1
                                ? SimulatedCluster.ok("sole copy")
                                : null),
                true);

        assertThat(String.join(" ", cluster.witness.stopped)).isEqualTo(order);
    }

    @Test
    void aDrainBetweenTheCheckAndTheEvictionTakesNoSecondMember() {
        assertThat(run(UPDATE, once("db-2/eviction", () -> cluster.drain("db-0")), true))
                .contains("allows no eviction now");
        assertThat(cluster.witness.stopped).containsExactly("db-2", "db-1");
    }

    @Test
    void aBudgetThatNeverAllowsAnEvictionBlocksNothing() {
        cluster.store
                .objects
                .get("poddisruptionbudget/db")
                .putObject("status")
                .put("observedGeneration", 1)
                .put("expectedPods", 3)
                .put("desiredHealthy", 3);

        assertThat(run(
                        UPDATE,
                        intercepting(line -> line.contains("/eviction") ? SimulatedCluster.OVER_BUDGET : null),
                        true))
                .contains("never allow an eviction");
    }

    @Test
    void aSyncThatEndsTheHoldStopsTheRollout() {
        Kube synced = once(
                "db-2/eviction", () -> set().withObject("/spec/updateStrategy").put("type", "RollingUpdate"));

        assertThat(run(UPDATE, synced, false)).contains("somebody has changed the template or the update strategy");
        run(UPDATE, cluster, true);
        assertReleased();
    }

    @Test
    void aHoldWithoutItsRecordIsFinishedToo() {
        interruptAfterOnePod(UPDATE);
        cluster.store.objects.keySet().removeIf(key -> key.contains("statefulstack-operation"));
        run(UPDATE, cluster, true);

        assertThat(cluster.witness.stopped).containsExactly("db-2", "db-0", "db-1");
        assertReleased();
    }

    private void interruptAfterOnePod(Procedure change) {
        run(
                change,
                intercepting(line -> line.contains("-0/eviction") ? SimulatedCluster.error("denied") : null),
                false);
    }

    @Test
    void aUsersOwnStrategyFreezesAHeldRollout() {
        interruptAfterOnePod(UPDATE);
        run(Procedure.apply("", "", DB.cpu("3").yaml().replace("partition: 0", "partition: 2")), cluster, true);

        assertThat(cluster.witness.stopped).containsExactly("db-2");
        assertReleased();
    }

    @Test
    void aRevertTakesNoReadyPodWhileAnotherIsDegraded() {
        interruptAfterOnePod(UPDATE);
        cluster.servers.cutOff.addAll(List.of("db-0", "db-2"));
        run(REVERT, cluster, false);

        assertThat(cluster.witness.stopped).containsExactly("db-2");
    }

    @Test
    void anotherPatchReleaseReplacesAHeldRollout() {
        ZooKeeperStack zk = StatefulStack.zookeeper("zk").namespace("shop");
        Procedure first = Procedure.apply(
                "",
                zk.image("zookeeper:3.9.5").yaml(),
                zk.image("zookeeper:3.9.6").yaml());
        cluster = first.start();
        interruptAfterOnePod(first);
        run(Procedure.apply("", "", zk.image("zookeeper:3.9.7").yaml()), cluster, true);

        assertThat(cluster.witness.stopped).containsExactly("zk-2", "zk-2", "zk-0", "zk-1");
    }

    @Test
    void racksThatAreAllDownAreFixedInTurn() {
        run(Procedure.apply("", "", RACKS.env(Declaration.BAD_VARIABLE, "yes").yaml()), cluster, false);
        run(Procedure.apply("", "", RACKS.yaml()), cluster, true);

        assertThat(cluster.store.all("pod")).allMatch(Controllers::isReady);
    }

    @Test
    void theDecommissionedNodesOfAllRacksStopBeforeOneRolls() {
        Procedure shrink = Procedure.apply(
                "", RACKS.replicas(6).yaml(), RACKS.replicas(3).cpu("3").yaml());
        cluster = shrink.start();
        AtomicInteger pods = new AtomicInteger();

        Kube kube = once("/eviction", () -> pods.set(cluster.store.all("pod").size()));

        assertThat(run(shrink, kube, true)).contains("replacing ring-dc1-a-0", "replacing ring-dc1-c-0");
        assertThat(pods).hasValue(3);
        assertThat(cluster.store.all("pod")).hasSize(3).allMatch(Controllers::isReady);
    }

    @Test
    void withoutThePermissionKubernetesRolls() {
        cluster.admission.denied.add("create pods/eviction");

        assertThat(run(UPDATE, cluster, true))
                .contains("warning: Kubernetes replaces the pods of statefulset/db", "pods/eviction");
        assertThat(cluster.witness.stopped).isEmpty();
    }

    @Test
    void besideAnActiveGitOpsToolKubernetesRolls() {
        set().withObject("/metadata/labels").put(TrackingMarks.FLUX_NAME, "shop");
        ProcedureFlags options = new ProcedureFlags(
                Procedure.YES.timeout(),
                false,
                false,
                List.of(),
                List.of(),
                false,
                false,
                true,
                Console.DEFAULT_THROTTLE);
        Procedure ignoring = new Procedure("", "", (live, user, out) -> {
            Procedure.runner(live, options, user, out)
                    .run(new Apply(Snapshot.ofText("shop.yaml", DB.cpu("3").yaml()), Procedure.SYSTEMS, false));
            return true;
        });

        assertThat(run(ignoring, cluster, true)).contains("because a GitOps tool manages it");
        assertThat(cluster.witness.stopped).isEmpty();
    }

    @Test
    void aUsersPartitionIsLeftAlone() {
        run(Procedure.apply("", "", DB.cpu("3").yaml().replace("partition: 0", "partition: 2")), cluster, true);

        assertThat(cluster.witness.stopped).isEmpty();
        assertThat(Store.text(set(), "/spec/updateStrategy/rollingUpdate/partition"))
                .isEqualTo("2");
    }

    @Test
    void thePrimaryMovesOnlyToAMemberThatIsFitToLead() {
        Function<String, Kube> unfit = pods -> intercepting(line -> line.matches(".*exec db-[" + pods + "] .*role")
                ? SimulatedCluster.ok("follower without a slot")
                : null);

        assertThat(run(UPDATE, unfit.apply("02"), false))
                .contains("db-1 has no successor; db-0 cannot take over: without a slot");
        assertThat(run(UPDATE, unfit.apply("0"), true)).contains("switching over from db-1 to db-2");
    }

    @Test
    void anInterruptedRotationRestartsNoPodTwiceAndChangesNoTemplate() {
        Procedure rotation = Procedure.rotate(
                "", StatefulStack.etcd("etcd").namespace("shop").secure().yaml(), "etcd-admin");
        cluster = rotation.start();
        String before =
                cluster.store.objects.get("statefulset/etcd").path("spec").toString();

        interruptAfterOnePod(rotation);
        run(rotation, cluster, true);

        assertThat(cluster.witness.stopped).containsExactly("etcd-2", "etcd-0", "etcd-1");
        assertThat(cluster.store.objects.get("statefulset/etcd").path("spec")).hasToString(before);
    }
}
