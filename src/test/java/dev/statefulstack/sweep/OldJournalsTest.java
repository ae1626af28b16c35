package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What older CLIs have left unfinished continues. The objects of commit 9945a91a were recorded from a real control plane, and those of
 * 6c90cb7b from its simulated cluster.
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
                .get(0));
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

    private static Operator after6c90cb7b(String name) throws IOException {
        SimulatedCluster cluster = new SimulatedCluster();
        try (InputStream in = new GZIPInputStream(
                Files.newInputStream(Path.of("src/test/compat/6c90cb7/journals", name + ".cluster.yaml.gz")))) {
            for (var object : Store.parse(new String(in.readAllBytes(), StandardCharsets.UTF_8))) {
                cluster.store.objects.put(Store.key(object), object);
            }
        }
        cluster.controllers.tick();
        return new Operator(cluster);
    }

    @Test
    void anUpgradeContinuesOnlyWithItsOwnTarget() throws IOException {
        PostgreSqlStack db =
                StatefulStack.postgresql("db").namespace("shop").backup(Backup.toS3("s3://backups/shop", "s3"));
        Operator user = after6c90cb7b("postgresql-upgrade");

        assertThat(user.fails(Operator.applying(db.image("timescale/timescaledb-ha:pg17.12-ts2.32.1-oss"))))
                .contains("do not confirm its target", "commit 6c90cb7b");
        user.succeeds(Operator.applying(ZK));
        assertThat(user.finishes(Operator.applying(db.annotation("example.com/other", "bytes"))))
                .containsSubsequence("continues at step 5", "vacuumdb", "applied");
        assertThat(user.succeeds(Operator.applying(db.annotation("example.com/other", "bytes"))))
                .contains("nothing changes");
    }

    @Test
    void theClusterMustConfirmTheTarget() throws IOException {
        Operator user = after6c90cb7b("larger-volumes");

        assertThat(user.fails(Operator.applying(ZK.storage("30Gi")))).contains("do not confirm its target");
        assertThat(user.finishes(Operator.applying(ZK.storage("20Gi").cpu("2"))))
                .contains("continues at step 2");
    }

    @Test
    void aJournalWithTheStepsOfKafkasOwnToolContinues() throws IOException {
        Procedure grow = Operator.applying(
                StatefulStack.kafka("kafka").namespace("shop").replicas(3).moreBrokers(1));

        assertThat(after6c90cb7b("own-tool").interrupts(grow, "--generate").finishes(grow))
                .containsSubsequence("continues at step", "--verify", "applied");
    }

    @Test
    void theNotesOfOtherCommandsContinue() throws IOException {
        assertThat(after6c90cb7b("restart").finishes(Procedure.restart("", "")))
                .contains("delete zk-0, zk-1, one at a time");
        assertThat(after6c90cb7b("replace").finishes(Procedure.replace("", "", "zk-2")))
                .contains("continues it", "pv-data-zk-2 is released");
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace("shop").replicas(3);
        assertThat(after6c90cb7b("factor").finishes(Operator.applying(kafka.topic("logs", 1, 3))))
                .contains("finishing the batch of an earlier run");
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
