package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.etcd.EtcdStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A procedure that commit 9945a91a has left unfinished continues. Its objects were recorded from a real control plane. */
class OldJournalsTest {
    private static final Path RECORDED = Path.of("src/test/compat/9945a91/journals");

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
        assertThat(cluster.store.objects.keySet()).noneMatch(key -> key.contains("statefulstack-apply"));
    }

    @Test
    void aProcedureThatPrunesIsNotDroppedForLackOfTheFlag() {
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

        assertThat(partial.run(cluster, cluster).output()).contains("add --prune to continue it");
        assertThat(whole.run(cluster, cluster).output()).containsSubsequence("continues at step 2", "applied");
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
