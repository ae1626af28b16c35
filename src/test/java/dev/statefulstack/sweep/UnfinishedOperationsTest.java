package dev.statefulstack.sweep;

import static dev.statefulstack.sweep.Operator.applying;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.status.Status;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.sequence.Sequence;
import dev.statefulstack.sequence.Trial;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the next command does about an operation record, and how runs share a namespace. */
@Tag("exhaustive")
class UnfinishedOperationsTest {
    private static final PostgreSqlStack NEW =
            StatefulStack.postgresql("db").namespace("shop").backup(Backup.toS3("s3://backups/shop", "s3"));
    private static final PostgreSqlStack OLD = NEW.image("timescale/timescaledb-ha:pg17.12-ts2.32.1-oss");
    private static final EtcdStack ETCD =
            StatefulStack.etcd("etcd").namespace("shop").bootstrapped().allow("quorum-even", "a test");
    private static final ZooKeeperStack ZK =
            StatefulStack.zookeeper("zk").namespace("shop").storage("10Gi");
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("shop").replicas(3);
    private static final String CONTAINER = "/spec/template/spec/containers/0";
    private static final String RECORD = "configmap/statefulstack-operation-db";

    private static final SimulatedCluster INSTALLED = Operator.with(OLD, ZK).cluster();

    private static Operator pastRollback() {
        return new Operator(INSTALLED.copy()).interrupts(applying(NEW, ZK), "delete pvc data-db-1");
    }

    @Test
    void anUpgradeOutlivesOtherScriptsAndRefusesItsRevert() {
        Operator user = pastRollback();
        user.succeeds(applying(ZK.cpu("2")));
        assertThat(user.fails(applying(OLD, ZK))).contains("past its point of no return", "pg18", "--delete-data");
        assertThat(user.fails(Procedure.restart("", ""))).contains("an apply of shop/db has not finished");
        assertThat(user.field("statefulset/db", "/spec/replicas")).isEqualTo("0");

        assertThat(user.finishes(applying(NEW.replicas(4), ZK.cpu("3"))))
                .containsSubsequence("continues at step", "vacuumdb", "3 -> 4 members", "statefulset/zk", "applied");
    }

    @Test
    void replaceTellsAStoppedStackFromAWrongPod() {
        Sequence sequence = Sequence.parse("""
                install zk
                replace zk-7
                edit zk replicas=4
                apply --accept-risk sts-even-voters ! KILLED_BEFORE 1 apply statefulset
                replace zk-0
                """);

        assertThat(Trial.of(sequence, SimulatedInstallation::new).transcript())
                .containsSubsequence("no running stack has a pod 'zk-7'", "shop/zk is stopped, so it has no pod 'zk-0'")
                .doesNotContain("has deleted its StatefulSet");
    }

    @Test
    void anUpgradeFinishesAlthoughAnotherStacksChangeIsRefused() {
        Operator user = pastRollback();
        assertThat(user.fails(applying(NEW, ZK.replicas(7)))).containsSubsequence("vacuumdb", "must not be applied");
        assertThat(user.fails(applying(NEW, ZK.replicas(7)))).contains("must not be applied");
        assertThat(user.records()).isEmpty();
    }

    @Test
    void aRegistryAndMoreMemoryReachThePodsThatEndTheDowntime() {
        Operator user = pastRollback();
        Procedure corrected = Procedure.apply(
                "",
                "",
                Environment.only(NEW.memory("9Gi"))
                        .registry("mirror.example.com")
                        .yaml());
        user.interrupts(applying(NEW, ZK), "wait pod/db-0").interrupts(corrected, "vacuumdb");

        assertThat(user.field("statefulset/db", CONTAINER + "/image")).startsWith("mirror.example.com/");
        assertThat(user.field("statefulset/db", CONTAINER + "/resources/limits/memory"))
                .isEqualTo("9Gi");
        user.succeeds(corrected);
        assertThat(user.succeeds(corrected)).contains("nothing changes");
    }

    @Test
    void aRecordThatWasEditedOrIsNewerIsNeitherFollowedNorDropped() {
        Operator user = pastRollback();
        user.cluster().store.objects.get(RECORD).withObject("/data").put("apply.marks", "PROCEDURE");
        assertThat(user.fails(applying(OLD, ZK))).contains("was edited", "--accept-risk unfinished-operation");

        user.cluster().store.objects.get(RECORD).withObject("/data").put("format", "2");
        assertThat(user.fails(applying(NEW, ZK))).contains("has the format '2'");
        assertThat(user.records()).hasSize(2);
    }

    @Test
    void anUpgradeDoesNotContinueOnMembersThatSomebodyHasStarted() {
        Operator user = pastRollback();
        user.cluster().call("shop", "", "scale", "statefulset/db", "--replicas=3");

        assertThat(user.fails(applying(NEW, ZK)))
                .contains("scaled StatefulSet shop/db to 3", "scale statefulset/db --replicas=0");
    }

    @Test
    void theFormerManifestsStartAnUpgradeThatHasOnlyStoppedItsMembers() {
        Operator user = Operator.with(OLD).interrupts(applying(NEW), "logs job/db-pg-upgrade");

        assertThat(user.succeeds(applying(OLD)))
                .contains("abandons", "--replicas=3")
                .doesNotContain("edited-in-cluster");
        assertThat(user.records()).isEmpty();
        assertThat(user.cluster().store.objects).doesNotContainKey("job/db-pg-upgrade");
    }

    @Test
    void theFormerManifestsBringBackADeletedStatefulSet() {
        Operator user = Operator.with(ZK).interrupts(applying(ZK.storage("20Gi")), "cascade=orphan");

        Status status = status(user.cluster());
        assertThat(status.isWell()).isFalse();
        assertThat(status.text(false, ""))
                .contains("an apply of shop/zk has not finished", "on 20Gi", "apply the former manifests");
        assertThat(user.finishes(applying(ZK)))
                .contains("create StatefulSet shop/zk again")
                .doesNotContain("+ zk");
    }

    @Test
    void theCommandThatEndsAnOperationHasItsContextInJson() {
        SimulatedCluster cluster = Operator.with(ZK)
                .interrupts(Procedure.restart("", ""), "zk-2/eviction")
                .cluster();

        assertThat(Store.text(Store.JSON.readTree(status(cluster).json("a\"b")), "/stacks/0/problems/0"))
                .endsWith("statefulstack restart zk -n shop --context 'a\"b'");
    }

    private static Status status(Kube kube) {
        return Status.read(
                kube,
                Status.stacks(kube, "shop", Leaders.SYSTEMS),
                List.of(),
                new Status.Knowledge(Servers.DIAGNOSTICS, List.of()),
                Kube.QUICK,
                Instant.EPOCH);
    }

    @Test
    void aPlainChangeKeepsTheStepThatFinalizesAnUpgrade() {
        Operator user = Operator.with(KAFKA.image("apache/kafka:4.3.1")).interrupts(applying(KAFKA), "rollout status");

        assertThat(user.finishes(applying(KAFKA.memory("9Gi"))))
                .containsSubsequence("continues after this change", "applying", "kafka-features", "applied");
    }

    @Test
    void eachProcedureEndsBeforeTheNextAndClientsComeLast() {
        ApplicationStack app = StatefulStack.deployment("app").namespace("shop").image("app:1.0.0");
        Operator user = Operator.with(ETCD, ZK, app.uses(ZK));

        assertThat(user.finishes(applying(
                        ETCD.replicas(4),
                        ZK.storage("20Gi"),
                        app.image("app:2.0.0").uses(ZK))))
                .containsSubsequence(
                        "step 1/",
                        "member add",
                        "ready: etcd 4/4",
                        "patch pvc",
                        "ready: zk 3/3",
                        "app: Apply",
                        "applied");
    }

    /** Runs the second command while the first waits for a rollout and renews its lock. */
    private static Procedure.Outcome during(Operator user, Procedure first, Procedure second) {
        SimulatedCluster cluster = user.cluster();
        List<Procedure.Outcome> inner = new ArrayList<>();
        List<String> runs = new ArrayList<>();
        Procedure.Outcome outer = first.run(
                (timeout, input, words) -> {
                    if (words.contains("rollout") && runs.isEmpty()) {
                        runs.addAll(cluster.store
                                .objects
                                .get("lease/statefulstack-apply")
                                .at("/metadata/annotations")
                                .propertyNames());
                        runs.removeIf(key -> !key.contains("renewed-"));
                        inner.add(second.run(
                                (limit, text, call) -> {
                                    cluster.store
                                            .objects
                                            .get("lease/statefulstack-apply")
                                            .withObject("/metadata/annotations")
                                            .put(runs.getFirst(), cluster.now().toString());
                                    return cluster.run(limit, text, call);
                                },
                                cluster));
                    }
                    return cluster.run(timeout, input, words);
                },
                cluster);
        assertThat(outer.isSuccess()).as(outer.output()).isTrue();
        assertThat(cluster.store.all("lease")).isEmpty();
        return inner.getFirst();
    }

    @Test
    void aRunningProcedureLocksOnlyItsOwnStack() {
        Operator user = Operator.with(ETCD, ZK);

        Procedure.Outcome other =
                during(user, applying(ETCD, ZK.storage("20Gi")), applying(ETCD.cpu("2"), ZK.storage("20Gi")));

        assertThat(other.output())
                .containsSubsequence("ready: etcd 3/3", "another command is running", "the lock of shop/zk");
        assertThat(user.field("statefulset/etcd", CONTAINER + "/resources/requests/cpu"))
                .isEqualTo("2");
    }

    @Test
    void theLeaseOfAnOlderCliLocksAllStacksUntilItExpires() {
        Operator user = Operator.with(ZK);
        SimulatedCluster cluster = user.cluster();
        String lease =
                "{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: statefulstack-apply}, spec: {holderIdentity: older, renewTime: '%s'}}";
        cluster.call("shop", lease.formatted(""), "create", "-f", "-");

        Procedure.Outcome blocked = applying(ZK.cpu("2"))
                .run(
                        (timeout, input, words) -> {
                            cluster.call("shop", lease.formatted(cluster.now()), "replace", "-f", "-");
                            return cluster.run(timeout, input, words);
                        },
                        cluster);

        assertThat(blocked.output()).contains("older holds Lease").doesNotContain("applying");
        assertThat(user.finishes(applying(ZK.cpu("2")))).contains("for the lock of older to expire");
    }

    @Test
    void aRunSurvivesFailedRenewalsButNotATakeover() {
        SimulatedCluster cluster = Operator.with(ZK).cluster();
        int[] failures = {20};
        Procedure.Outcome patient = applying(ZK.cpu("2"))
                .run(
                        (timeout, input, words) -> words.contains("--type=json") && failures[0]-- > 0
                                ? SimulatedCluster.error("etcdserver: leader changed")
                                : cluster.run(timeout, input, words),
                        cluster);
        assertThat(patient.output()).containsSubsequence("leader changed", "applied");

        Procedure.Outcome lost = applying(ZK.cpu("3"))
                .run(
                        (timeout, input, words) -> {
                            if (words.contains("--type=json")) {
                                cluster.store
                                        .objects
                                        .get("lease/statefulstack-apply")
                                        .withObject("/metadata")
                                        .remove("annotations");
                            }
                            return cluster.run(timeout, input, words);
                        },
                        cluster);
        assertThat(lost.output())
                .contains("another run has taken it over", "Run the same command")
                .doesNotContain("applying");
        assertThat(cluster.store.all("lease")).hasSize(1);
    }
}
