package dev.statefulstack.internal.plan.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.change.Applier;
import dev.statefulstack.change.CatalogueFiles;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The steps of a whole change; {@code ProcedureClusterTest} runs them. */
class StepOrderTest {
    private static final CassandraStack RACKS = StatefulStack.cassandra("cassandra")
            .namespace("production")
            .replicas(2)
            .racks("r1", "r2");

    private static Change between(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static Change row(String name) {
        return Changes.between(
                CatalogueFiles.folder(name).resolve("old.yaml"),
                CatalogueFiles.folder(name).resolve("new.yaml"));
    }

    private static List<String> commands(Change change) {
        return change.steps().stream().flatMap(step -> step.commands().stream()).toList();
    }

    @Test
    void volumesGrowBeforeTheSetIsReplaced() {
        assertThat(commands(row("claim-size")))
                .containsExactly(
                        "kubectl -n production patch pvc data-db-2 -p"
                                + " '{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"20Gi\"}}}}'",
                        "kubectl -n production patch pvc data-db-1 -p"
                                + " '{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"20Gi\"}}}}'",
                        "kubectl -n production patch pvc data-db-0 -p"
                                + " '{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"20Gi\"}}}}'",
                        "(n=0; until kubectl -n production get pvc data-db-2 data-db-1 data-db-0 --no-headers -o"
                                + " custom-columns=:.status.capacity.storage | awk '{ u = $1; gsub(/[0-9.]/, \"\", u);"
                                + " if ($1 * (u ~ /i/ ? 1024 : 1000) ^ (index(\" KMGTPE\", substr(u \" \", 1, 1)) - 1)"
                                + " < 21474836480) less = 1 } END { exit less || NR < 3 }'; do [ $((n += 1)) -lt 180 ] ||"
                                + " { echo 'the volumes have not grown' >&2; exit 1; }; sleep 5; done)",
                        "kubectl -n production delete statefulset db --cascade=orphan",
                        "kubectl apply -f target/change/claim-size/new.yaml",
                        "kubectl -n production rollout status statefulset/db");
    }

    /** Kubernetes stores 1024Gi as 1Ti, and drivers round up. The last word is what kubectl prints for three claims. */
    @ParameterizedTest
    @CsvSource({
        "1024Gi, 1Ti, 0",
        "2048Gi, 2Ti, 0",
        "1.5Ti, 1536Gi, 0",
        "1.5Ti, 1Ti, 1",
        "100G, 100G, 0",
        "100G, 94Gi, 0",
        "100G, 93Gi, 1",
        "20Gi, 20Gi, 0",
        "20Gi, 21Gi, 0",
        "20Gi, 10Gi, 1",
        "20Gi, 21474836480, 0",
        "20Gi, 21474836479, 1",
        "20Gi, 20480Mi, 0",
        "20Gi, 20971519Ki, 1",
        "20Gi, <none>, 1"
    })
    void theWaitEndsWhenTheVolumesAreLargeEnough(String wanted, String is, int exitCode) throws Exception {
        String old = Files.readString(CatalogueFiles.file("claim-size/old.yaml"));
        String wait = commands(between(old, old.replace("storage: 10Gi", "storage: " + wanted)))
                .get(3);
        // Nobody waits here: the first look has to be enough.
        String shell = "kubectl() { printf '%s  \\n' '2Pi' '" + is + "' '" + is + "'; }; sleep() { exit 1; }; " + wait;
        assertThat(Processes.run(new ProcessBuilder("sh", "-c", shell)).exitCode())
                .as(shell)
                .isEqualTo(exitCode);
    }

    /** More nodes would lose their majority, so nothing of the change is applied, also not what would be harmless alone. */
    @Test
    void whatMustNotBeAppliedReplacesEverythingElse() {
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace("production");
        Change change = between(
                kafka.replicas(3).storage("200Gi").yaml(),
                kafka.replicas(5).storage("500Gi").yaml());
        assertThat(change.isApplicable()).isFalse();
        assertThat(commands(change)).isEmpty();
        assertThat(change.steps().getFirst().title())
                .startsWith("StatefulSet production/kafka: keep the number of controllers");
        assertThat(change.text()).contains("Do not apply this change. What to do instead:\n1. ");
    }

    /** Both need to be deleted, and their pods would restart together. */
    @Test
    void racksWithLargerDisksGoOneAfterTheOther() {
        List<String> commands = commands(
                between(RACKS.yaml(), RACKS.storage("20Gi").env("TZ", "UTC").yaml()));
        assertThat(commands.subList(commands.size() - 6, commands.size()))
                .containsExactly(
                        "kubectl -n production delete statefulset cassandra-dc1-r1 --cascade=orphan",
                        "kubectl apply -f new.yaml -l statefulstack.dev/rack=r1",
                        "kubectl -n production rollout status statefulset/cassandra-dc1-r1",
                        "kubectl -n production delete statefulset cassandra-dc1-r2 --cascade=orphan",
                        "kubectl apply -f new.yaml -l statefulstack.dev/rack=r2",
                        "kubectl -n production rollout status statefulset/cassandra-dc1-r2");
    }

    @Test
    void aSelectorWithALabelThatPodsLackBeginsByLabellingThem() {
        String old =
                StatefulStack.cassandra("cassandra").namespace("production").yaml();
        String now = old.replace(
                        "      app.kubernetes.io/name: cassandra\n  template",
                        "      app.kubernetes.io/name: cassandra\n      ring: main\n  template")
                .replace(
                        "        app.kubernetes.io/name: cassandra\n    spec",
                        "        app.kubernetes.io/name: cassandra\n        ring: main\n    spec");
        assertThat(commands(between(old, now)))
                .contains("kubectl -n production label --overwrite pod cassandra-2 cassandra-1 cassandra-0 ring=main");
    }

    /** The controller stops at the first pod whose volumes differ, counted from below. */
    @Test
    void podsGetAFurtherClaimFromTheLowestOrdinalOn() {
        assertThat(commands(row("claim-added")))
                .filteredOn(line -> line.contains("delete pod"))
                .containsExactly(
                        "kubectl -n production delete pod db-0",
                        "kubectl -n production delete pod db-1",
                        "kubectl -n production delete pod db-2");
    }

    @Test
    void cassandraIsDecommissionedBeforeItIsScaledDown() {
        String commands = String.join("\n", commands(row("cassandra-down")));
        assertThat(commands)
                .containsSubsequence(
                        "cassandra-4 -c cassandra -- nodetool decommission",
                        "cassandra-3 -c cassandra -- nodetool decommission",
                        "kubectl apply -f ",
                        "delete pvc data-cassandra-4");
    }

    /** The tools run with the broker's own certificate; {@code KafkaImagesNodesTest} runs them. */
    @Test
    void kafkaMovesItsPartitionsBeforeBrokersLeave() {
        KafkaStack kafka = StatefulStack.kafka("kafka")
                .namespace("production")
                .dedicatedControllers(3)
                .tls("kafka-tls");
        assertThat(String.join(
                        "\n",
                        commands(between(
                                kafka.replicas(5).yaml(), kafka.replicas(4).yaml()))))
                .containsSubsequence(
                        "rebalance kafka-broker --without kafka-broker-104",
                        "kubectl apply -f new.yaml",
                        "wait --for=delete --timeout=15m pod/kafka-broker-104",
                        "ssl.keystore.key=${dir:/etc/statefulstack/tls/internal:tls.key}",
                        "--id 104",
                        "delete pvc data-kafka-broker-104");
    }

    @Test
    void membersThatWouldNotReachEachOtherStopTogether() {
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace("production");
        assertThat(commands(between(kafka.yaml(), kafka.tls("kafka-tls").yaml())))
                .containsExactly(
                        "kubectl -n production get secret kafka-tls",
                        "kubectl -n production scale statefulset/kafka --replicas=0",
                        "kubectl -n production wait --for=delete --timeout=15m pod/kafka-2 pod/kafka-1 pod/kafka-0",
                        "kubectl apply -f new.yaml",
                        "kubectl -n production rollout status statefulset/kafka");
    }

    @Test
    void aNewVersionOfKafkaIsMadeKnownToABrokerOnce() {
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace("production").dedicatedControllers(3);
        assertThat(commands(between(
                        kafka.image("apache/kafka:3.9.1").yaml(),
                        kafka.image("apache/kafka:4.4.0").yaml())))
                .filteredOn(command -> command.contains(" exec "))
                .singleElement()
                .asString()
                .contains("exec kafka-broker-100 ", "--release-version 4.4");
    }

    /** Their id is on the volumes. */
    @Test
    void aRenamedKafkaNeedsItsOldId() {
        assertThat(between(
                                StatefulStack.kafka("kafka")
                                        .namespace("production")
                                        .yaml(),
                                StatefulStack.kafka("events")
                                        .namespace("production")
                                        .yaml())
                        .text())
                .contains("with .clusterId(\"6S8L-NwnAfy42lC-Vi3LSQ\")");
    }

    @Test
    void etcdHearsOfAMemberBeforeItStartsAndForgetsOneBeforeItGoes() {
        assertThat(commands(row("etcd-up")).getFirst())
                .isEqualTo("kubectl -n production exec db-0 -c db -- etcdctl member add db-3"
                        + " --peer-urls=http://db-3.db-headless:2380");
        assertThat(commands(row("etcd-down")).getFirst())
                .isEqualTo(
                        "kubectl -n production exec db-0 -c db -- etcdctl member remove"
                                + " \"$(kubectl -n production exec db-0 -c db -- etcdctl member list | grep ', db-3,' | cut -d, -f1)\"");
        assertThat(row("etcd-up-by-two").steps().getFirst().title())
                .endsWith("apply 4 replicas, and the next one when all members" + " are healthy");
    }

    private static final Applier ARGO_CD = new Applier(Applier.Tool.ARGOCD, false);

    @Test
    void argoCdTakesRacksInTurnWhereTheyHaveWaves() {
        CassandraStack next = RACKS.memory("4Gi");
        assertThat(between(RACKS.yaml(), next.yaml()).appliedBy(ARGO_CD).text())
                .contains("sets-roll-together", "fix: give each StatefulSet a separate sync wave with .syncWaves()");
        // It reads the waves of what it applies.
        Change inWaves = between(RACKS.yaml(), next.syncWaves().yaml());
        assertThat(inWaves.text()).contains("sets-roll-together");
        assertThat(inWaves.appliedBy(ARGO_CD).has(Effect.FAILING)).isFalse();
        assertThat(inWaves.appliedBy(ARGO_CD).steps())
                .containsExactly(new Step("merge", "Merge the change: Argo CD applies the manifests.", List.of()));
        assertThat(inWaves.appliedBy(new Applier(Applier.Tool.FLUX, false)).text())
                .contains("fix: put each StatefulSet in a separate Flux Kustomization with wait: true, and chain");
    }

    /** It undoes nothing that is asked of servers, and it reads the waves of sets, which kubectl does not. */
    @Test
    void argoCdIsNotPausedForWhatItLeavesAlone() {
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace("production").image("apache/kafka:4.3.0");
        assertThat(between(kafka.yaml(), kafka.image("apache/kafka:4.4.0").yaml())
                        .appliedBy(ARGO_CD)
                        .steps())
                .extracting(Step::title)
                .satisfiesExactly(
                        apply -> assertThat(apply).isEqualTo("Merge the change: Argo CD applies the manifests."),
                        features -> assertThat(features).startsWith("When every node runs Kafka 4.4"));
        assertThat(row("claim-size").appliedBy(ARGO_CD).steps().getFirst().title())
                .startsWith("Pause Argo CD");
    }

    @Test
    void syncWavesCanBeSetByAnnotation() throws IOException {
        Path row = CatalogueFiles.folder("sets-together");
        String old = Files.readString(row.resolve("old.yaml"));
        String now = Files.readString(row.resolve("new.yaml"));
        assertThat(between(old, now).appliedBy(ARGO_CD).text())
                .contains(
                        "fix: give each StatefulSet a separate sync wave with the annotation argocd.argoproj.io/sync-wave;");
        assertThat(between(old, inWaves(now, 1, 1)).appliedBy(ARGO_CD).has(Effect.FAILING))
                .isTrue();
        assertThat(between(old, inWaves(now, 1, 2)).appliedBy(ARGO_CD).has(Effect.FAILING))
                .isFalse();
    }

    private static String inWaves(String manifests, int... waves) {
        String annotated = manifests;
        for (int wave : waves) {
            annotated = annotated.replaceFirst(
                    "kind: StatefulSet\nmetadata:\n",
                    "kind: StatefulSet\nmetadata: \n  annotations: {argocd.argoproj.io/sync-wave: \"" + wave + "\"}\n");
        }
        return annotated;
    }

    /** kubectl selects by labels only. */
    @Test
    void statefulSetsWithEqualLabelsNeedSeparateFiles() {
        String racks = RACKS.yaml().replaceAll(" +statefulstack.dev/rack: r[12]\n", "");
        Change change = between(racks, racks.replace("CASSANDRA_DC\n", "X\n"));
        assertThat(change.steps())
                .extracting(Step::title)
                .filteredOn(title -> title.endsWith("Move it to a separate file for this."))
                .hasSize(2);
    }

    /** Names that Kubernetes would refuse are a reason not to apply; what is gone is quoted. */
    @Test
    void aManifestCannotPutWordsIntoACommand() {
        String set = """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: "%s", namespace: "p; touch 2"}
                spec:
                  replicas: 1
                  serviceName: x
                  selector: {matchLabels: {a: b}}
                  template:
                    metadata: {labels: {a: b}}
                    spec: {containers: [{name: c, image: "c:1"}]}
                """;
        Change change = between(
                set.formatted("x; touch 1 #"), set.formatted("x; touch 1 #").replace("c:1", "c:2"));
        assertThat(change.isApplicable()).isFalse();
        assertThat(commands(change)).isEmpty();
        String service =
                "---\napiVersion: v1\nkind: Service\nmetadata: {name: s, namespace: p}\nspec: {clusterIP: None}\n";
        assertThat(commands(between(set.formatted("x; touch 1 #") + service, service)))
                .containsExactly("kubectl -n 'p; touch 2' delete statefulset 'x; touch 1 #'");
    }

    @Test
    void aBudgetOfHelmIsDeletedWhereBothItsLimitsWouldMeet() {
        assertThat(commands(row("helm-budget-taken-over")))
                .containsExactly(
                        "kubectl -n production delete poddisruptionbudget db",
                        "kubectl apply -f target/change/helm-budget-taken-over/new.yaml");
    }

    /** Nobody decided to remove it: the stack only has no words for it. */
    @Test
    void objectsThatNoStackReplacesAreNotDeletedWithTheRelease() throws IOException {
        Path row = CatalogueFiles.folder("helm-set-taken-over");
        String release = Files.readString(row.resolve("old.yaml"))
                + helm("v1", "Secret", "password", "")
                + helm("v1", "Secret", "old-token", "")
                + helm("v1", "ServiceAccount", "saver", "")
                + helm("v1", "ServiceAccount", "db", "")
                + helm("rbac.authorization.k8s.io/v1", "Role", "saver", "")
                + helm("rbac.authorization.k8s.io/v1", "Role", "db", "")
                + helm(
                        "rbac.authorization.k8s.io/v1",
                        "RoleBinding",
                        "saver",
                        "roleRef: {name: saver}\nsubjects: [{kind: ServiceAccount, name: saver}]\n")
                + helm(
                        "rbac.authorization.k8s.io/v1",
                        "RoleBinding",
                        "db",
                        "roleRef: {name: db}\nsubjects: [{kind: ServiceAccount, name: db}]\n")
                + helm("v1", "Service", "saver", "spec: {selector: {app: saver}, ports: [{port: 80}]}\n")
                + helm("v1", "Secret", "certificate", "")
                + helm("networking.k8s.io/v1", "Ingress", "db", "spec: {tls: [{secretName: certificate}]}\n")
                + helm("batch/v1", "CronJob", "saver", """
                        spec:
                          jobTemplate:
                            spec:
                              template:
                                metadata: {labels: {app: saver}}
                                spec:
                                  serviceAccountName: saver
                                  containers: [{name: saver, image: "saver:1", envFrom: [{secretRef: {name: password}}]}]
                        """);
        Change change = between(release, Files.readString(row.resolve("new.yaml")));
        assertThat(commands(change))
                .filteredOn(command -> command.contains(" delete "))
                .containsExactly(
                        "kubectl -n production delete statefulset db --cascade=orphan",
                        "kubectl -n production delete secret old-token",
                        "kubectl -n production delete serviceaccount db",
                        "kubectl -n production delete role db",
                        "kubectl -n production delete rolebinding db");
        assertThat(change.text())
                .contains(
                        "do not delete it: CronJob production/saver needs it",
                        "do not delete it: no stack replaces it");
    }

    private static String helm(String version, String kind, String name, String rest) {
        return """
                ---
                apiVersion: %s
                kind: %s
                metadata: {name: %s, namespace: production, labels: {app.kubernetes.io/managed-by: Helm}}
                %s""".formatted(version, kind, name, rest);
    }

    @Test
    void aServiceIsPatchedOnlyToAPortThatTheNewPodsHave() throws IOException {
        assertThat(commands(row("service-left-without-port")))
                .anyMatch(command -> command.contains("patch service db"));
        Change closed = row("service-left-to-one-pod");
        assertThat(commands(closed)).noneMatch(command -> command.contains("patch"));
        assertThat(closed.steps().getFirst().title()).startsWith("Point clients to another address");

        Path row = CatalogueFiles.folder("service-left-to-one-pod");
        Change metrics = between(
                Files.readString(row.resolve("old.yaml"))
                        .replace("name: db\n          containerPort", "name: metrics\n          containerPort")
                        .replace("targetPort: db", "targetPort: metrics"),
                Files.readString(row.resolve("new.yaml")));
        assertThat(commands(metrics)).noneMatch(command -> command.contains("patch"));
        assertThat(metrics.steps().getFirst().title())
                .startsWith("The metrics of Service production/db-0-external stop with the old pods.");
    }
}
