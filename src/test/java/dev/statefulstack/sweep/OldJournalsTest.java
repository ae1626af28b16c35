package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Applier;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.compat.StoredData;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.gitops.SuspensionRecord;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What older CLIs have left unfinished continues. The objects of commit 9945a91a were recorded from a real control plane, and those of
 * later commits from their simulated clusters.
 */
@Tag("exhaustive")
class OldJournalsTest {
    private static final Path RECORDED = Path.of("src/test/compat/9945a91/journals");
    private static final ZooKeeperStack ZK = StatefulStack.zookeeper("zk").namespace("shop");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kafka-upgrade     | false | 2 | kafka-features.sh
            kafka-upgrade     | true  | 2 | kafka-features.sh
            larger-volumes    | false | 2 | rollout status statefulset/zk
            larger-volumes    | true  | 2 | rollout status statefulset/zk
            cassandra-shrinks | true  | 1 | delete pvc data-ring-3
            rotation          | false | 2 | rotated
            """)
    void itContinuesAtItsStep(String name, boolean namesEnvironment, int step, String rest) throws IOException {
        SimulatedCluster cluster = new SimulatedCluster();
        cluster.store.create(Store.parse("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}")
                .getFirst());
        Store.parse(Files.readString(RECORDED.resolve(name + ".cluster.yaml")))
                .forEach(object -> cluster.store.objects.put(Store.key(object), object));
        cluster.controllers.tick();
        cluster.controllers.tick();
        String yaml = Files.readString(RECORDED.resolve(name + ".manifests.yaml"));
        if (namesEnvironment) {
            // As the same code generates them today.
            yaml = yaml.replaceAll("(?m)^metadata:\n(?!(  .*\n)*  annotations:)", "$0  annotations:\n")
                    .replaceAll("(?m)^  annotations:\n", "$0    statefulstack.dev/environment: production\n");
        }
        Procedure procedure = name.equals("rotation")
                ? Procedure.rotate(name, yaml, "mq:erlang-cookie")
                : Procedure.apply(name, "", yaml);

        Procedure.Outcome outcome = procedure.run(cluster, cluster);

        assertThat(outcome.output()).containsSubsequence("continues at step " + step, "step " + step + "/", rest);
        assertThat(outcome.isSuccess()).as(outcome.output()).isTrue();
        assertThat(cluster.store.objects.keySet()).noneMatch(key -> key.contains("/statefulstack-"));
    }

    private static String recorded(String commit, String file) throws IOException {
        return StoredData.read(commit, "journals/" + file + ".yaml.gz");
    }

    /** Returns the apply of today's manifests, which make an older PostgreSQL synchronous. */
    private static Procedure upgrading(PostgreSqlStack db) {
        return Procedure.apply("", "", db.yaml(), "automatic-failover-ends", "network-closes-by-default");
    }

    private static Operator after(String commit, String name) throws IOException {
        SimulatedCluster cluster = new SimulatedCluster();
        Store.parse(recorded(commit, name + ".cluster"))
                .forEach(object -> cluster.store.objects.put(Store.key(object), object));
        ObjectNode storeKeys = cluster.store.objects.get("secret/s3");
        if (storeKeys != null) {
            storeKeys.withObject("/metadata/annotations").put("statefulstack.dev/passphrase-copied", "yes");
        }
        cluster.controllers.tick();
        return new Operator(cluster);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            postgresql-upgrade | continues at step 5              | vacuumdb
            kafka-upgrade      | continues at step 1              | kafka-features.sh
            larger-volumes     | continues at step 2              | rollout status statefulset/zk
            rotation           | continues at step 2              | rotated
            restart            | delete zk-0, zk-1, one at a time | replacing zk-1
            replace            | continues it                     | pv-data-zk-2 is released
            """)
    void aRecordOfFormat1ContinuesWhenItsLockHasExpired(String name, String position, String rest) throws IOException {
        Procedure command = switch (name) {
            case "restart" -> Procedure.restart("", "");
            case "replace" -> Procedure.replace("", "", "zk-2");
            case "rotation" -> Procedure.rotate("", recorded("913f752", name + ".manifests"), "mq:erlang-cookie");
            default -> Procedure.apply("", "", recorded("913f752", name + ".manifests"));
        };
        Operator user = after("913f752", name);

        assertThat(user.finishes(command)).containsSubsequence(position, "waiting up to 30 s for the lock", rest);
        assertThat(user.cluster().store.all("lease")).isEmpty();
    }

    /** A user who upgrades the CLI has the same script, but other manifests. */
    @Test
    void aRecordOfFormat1ContinuesWithTodaysManifests() throws IOException {
        PostgreSqlStack db = StatefulStack.postgresql("db")
                .namespace("shop")
                .backup(Backup.toS3("s3://backups/shop", "s3"))
                .image("timescale/timescaledb-ha:pg18.7-ts2.32.1-oss");
        KafkaStack kafka = StatefulStack.kafka("kafka")
                .namespace("shop")
                .replicas(3)
                .image("apache/kafka:4.4.0")
                .clientsFromAnywhere();

        finishesAndStops(after("913f752", "postgresql-upgrade"), db.yaml(), "vacuumdb");
        finishesAndStops(after("913f752", "kafka-upgrade"), kafka.yaml(), "kafka-features.sh");
    }

    /** The operation finishes. The rest of today's manifests follows only after 0.3.0, or if the user accepts the risk. */
    private static void finishesAndStops(Operator user, String yaml, String... progress) {
        assertThat(user.fails(Procedure.apply("", "", yaml, "automatic-failover-ends", "network-closes-by-default")))
                .containsSubsequence(progress)
                .containsSubsequence(
                        progress[progress.length - 1], "upgrade through 0.3.0", "--accept-risk manifests-too-old");
        assertThat(user.records()).isEmpty();
        assertThat(user.finishes(Procedure.apply(
                        "", "", yaml, "automatic-failover-ends", "network-closes-by-default", "manifests-too-old")))
                .contains("applied");
    }

    @Test
    void aRecordedLockHoldsOnlyItsOwnStack() throws IOException {
        Operator user = after("913f752", "restart");

        assertThat(user.succeeds(Operator.applying(StatefulStack.etcd("etcd").namespace("shop"))))
                .doesNotContain("for the lock");
        assertThat(user.records()).containsExactly("configmap/statefulstack-operation-zk");
    }

    @Test
    void anUpgradeContinuesOnlyWithItsOwnTarget() throws IOException {
        PostgreSqlStack db =
                StatefulStack.postgresql("db").namespace("shop").backup(Backup.toS3("s3://backups/shop", "s3"));
        Operator user = after("6c90cb7", "postgresql-upgrade");

        assertThat(user.fails(Operator.applying(db.image("timescale/timescaledb-ha:pg17.12-ts2.32.1-oss"))))
                .contains("do not confirm its target", "commit 6c90cb7b");
        user.succeeds(Operator.applying(ZK));
        assertThat(user.finishes(upgrading(db.annotation("example.com/other", "bytes"))))
                .containsSubsequence("continues at step 5", "vacuumdb", "applied");
        assertThat(user.succeeds(Operator.applying(db.annotation("example.com/other", "bytes"))))
                .contains("nothing changes");
    }

    @Test
    void theClusterMustConfirmTheTarget() throws IOException {
        Operator user = after("6c90cb7", "larger-volumes");

        assertThat(user.fails(Operator.applying(ZK.storage("30Gi")))).contains("do not confirm its target");
        assertThat(user.finishes(Operator.applying(ZK.storage("20Gi").cpu("2"))))
                .contains("continues at step 2");
    }

    @Test
    void aJournalWithTheStepsOfKafkasOwnToolContinues() throws IOException {
        String yaml = StatefulStack.kafka("kafka")
                .namespace("shop")
                .replicas(3)
                .moreBrokers(1)
                .clientsFromAnywhere()
                .yaml();
        Operator user = after("6c90cb7", "own-tool").interrupts(Procedure.apply("", "", yaml), "--generate");

        finishesAndStops(user, yaml, "continues at step", "--verify");
    }

    @Test
    void theNotesOfOtherCommandsContinue() throws IOException {
        assertThat(after("6c90cb7", "restart").finishes(Procedure.restart("", "")))
                .contains("delete zk-0, zk-1, one at a time");
        assertThat(after("6c90cb7", "replace").finishes(Procedure.replace("", "", "zk-2")))
                .contains("continues it", "pv-data-zk-2 is released");
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace("shop").replicas(3);
        assertThat(after("6c90cb7", "factor").finishes(Operator.applying(kafka.topic("logs", 1, 3))))
                .contains("finishing the batch of an earlier run");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FLUX   | kustomization/shop | suspended-flux.json   | {spec: {suspend: true}}
            ARGOCD | application/shop   | suspended-argocd.json | {spec: {syncPolicy: {automated: {enabled: false}}}}
            """)
    void aSuspendedGitOpsToolIsResumed(Applier.Tool tool, String key, String file, String suspension)
            throws IOException {
        Procedure procedure = Reconciled.apply(tool, Reconciled.AFTER);
        SimulatedCluster cluster = procedure.start();
        ObjectNode reconciler = cluster.store.objects.get(key);
        JsonNode spec = reconciler.get("spec").deepCopy();
        Store.merged(reconciler, Store.parse(suspension).getFirst());
        cluster.store.create(
                Store.parse(StoredData.read("6c90cb7", "journals/" + file)).getFirst());

        assertThat(new Operator(cluster).finishes(procedure)).containsSubsequence("resumed the", "applied");
        assertThat(cluster.store.objects.get(key).get("spec")).isEqualTo(spec);
        assertThat(SuspensionRecord.in(cluster, "shop")).isEmpty();
    }

    @Test
    void aHeldRolloutContinuesAndIsReleased() throws IOException {
        Operator user = after("dd9d2910", "held-rollout");
        assertThat(user.field("statefulset/db", "/spec/updateStrategy/type")).isEqualTo("OnDelete");

        user.finishes(upgrading(StatefulStack.postgresql("db").namespace("shop").cpu("3")));

        assertThat(user.cluster().witness.stopped).endsWith("db-0", "db-1");
        assertThat(user.cluster().store.objects.get("statefulset/db").toString())
                .doesNotContain("OnDelete", Labels.HELD_ROLLOUT);
    }

    @Test
    void aProcedureThatPrunesContinuesWithoutTheFlag() {
        EtcdStack etcd = StatefulStack.etcd("etcd").namespace("shop").bootstrapped();
        String extra = "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: extra, namespace: shop, labels:"
                + " {app.kubernetes.io/instance: etcd, app.kubernetes.io/name: etcd, app.kubernetes.io/managed-by: statefulstack}}}\n";
        Procedure whole = Procedure.apply("", etcd.yaml() + extra, etcd.cpu("2").yaml());
        SimulatedCluster cluster = whole.start();
        whole.run(
                (timeout, input, words) -> words.contains("extra") && words.contains("delete")
                        ? SimulatedCluster.error("refused")
                        : cluster.run(timeout, input, words),
                cluster);

        Procedure partial = Procedure.apply(
                "", "", Snapshot.ofText("shop.yaml", etcd.cpu("2").yaml()));

        assertThat(partial.run(cluster, cluster).output()).containsSubsequence("continues at step 2", "applied");
    }

    @Test
    void aProcedureContinuesAlthoughItsJobsHaveGotAnnotations() {
        EtcdStack etcd = StatefulStack.etcd("etcd").namespace("shop").secure();
        String yaml = etcd.storage("20Gi").yaml();
        String former = yaml.replaceAll("(?m)^.*IgnoreExtraneous\n.*/force: enabled\n", "")
                .replaceAll("(?m)^  annotations:\n(?!    )", "");
        assertThat(former).isNotEqualTo(yaml);
        Procedure begun = Procedure.apply("", etcd.storage("10Gi").yaml(), former);
        SimulatedCluster cluster = begun.start();
        begun.run(
                (timeout, input, words) -> words.contains("--cascade=orphan")
                        ? SimulatedCluster.error("refused")
                        : cluster.run(timeout, input, words),
                cluster);

        assertThat(Procedure.apply("", "", yaml).run(cluster, cluster).output())
                .containsSubsequence("continues at step", "applied");
    }
}
