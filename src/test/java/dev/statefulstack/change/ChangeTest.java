package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.plan.KubernetesVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class ChangeTest {
    private static final CassandraStack CASSANDRA =
            StatefulStack.cassandra("cassandra").namespace("production").replicas(3);

    private static Change between(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static Change row(String name) {
        Path folder = CatalogueFiles.folder(name);
        return Changes.between(folder.resolve("old.yaml"), folder.resolve("new.yaml"));
    }

    private static Verdict only(Change change, String id) {
        List<Verdict> found = new ArrayList<>();
        for (Verdict verdict : change.verdicts()) {
            if (verdict.id().equals(id)) {
                found.add(verdict);
            }
        }
        assertThat(found).hasSize(1);
        return found.getFirst();
    }

    /** Their containers are called like the set, or there are several sets. */
    @Test
    void renamedStacksAreFound() {
        assertThat(between(
                                StatefulStack.etcd("old")
                                        .namespace("production")
                                        .yaml(),
                                StatefulStack.etcd("new")
                                        .namespace("production")
                                        .yaml())
                        .verdicts())
                .filteredOn(Verdict::id, "sts-renamed")
                .hasSize(1);
        CassandraStack racks = CASSANDRA.racks("r1", "r2", "r3");
        String renamed = racks.yaml().replace("cassandra-dc1-r", "ring-dc1-r");
        assertThat(between(racks.yaml(), renamed).of(Effect.FAILING))
                .extracting(Verdict::id)
                .containsExactly("cassandra-nodes-replaced");
    }

    @Test
    void aTextWhereANumberBelongsIsRejected() {
        String pod = """
                apiVersion: v1
                kind: Pod
                metadata: {name: import, namespace: production}
                spec:
                  activeDeadlineSeconds: %s
                  containers: [{name: import, image: "registry.example.com/import:1.0"}]
                """;
        assertThat(only(between(pod.formatted("60"), pod.formatted("soon")), "manifest-invalid")
                        .effect())
                .isEqualTo(Effect.REJECTED);
        assertThat(between(pod.formatted("60"), pod.formatted("30")).has(List.of(Effect.REJECTED)))
                .isFalse();
    }

    // ---- how pods roll

    @Test
    void aRolloutTellsItsOrderAndItsTime() {
        String old = CASSANDRA.yaml();
        assertThat(only(between(old, CASSANDRA.env("TZ", "UTC").yaml()), "sts-rolls")
                        .what())
                .endsWith("\nrestart order cassandra-2, cassandra-1, cassandra-0; takes startup time plus 15 s (3 x 5 s"
                        + " minReadySeconds) and up to 540 s for shutdown (3 x 180 s grace period)");
    }

    @Test
    void minReadySecondsCountsForParallelSetsFrom134On() {
        var kafka = StatefulStack.kafka("kafka").namespace("production").replicas(3);
        Snapshot old = Snapshot.ofText("old", kafka.yaml());
        Snapshot now = Snapshot.ofText("new", kafka.env("TZ", "UTC").yaml());
        KubernetesVersion before = new KubernetesVersion(33);
        KubernetesVersion since = new KubernetesVersion(34);
        assertThat(only(Changes.between(old, now, before, before), "sts-rolls").what())
                .contains("takes startup time plus up to")
                .doesNotContain("minReadySeconds");
        assertThat(only(Changes.between(old, now, since, since), "sts-rolls").what())
                .contains("startup time plus 90 s (3 x 30 s minReadySeconds)");
    }

    @Test
    void onlyPodsAboveThePartitionRoll() {
        String old = read("template-image/old.yaml").replace("partition: 0", "partition: 2");
        String now = old.replace("1.4.2", "1.4.3");
        Verdict verdict = only(between(old, now), "sts-rolls");
        assertThat(verdict.pods()).isEqualTo(1);
        assertThat(verdict.what()).contains("\nrestart order db-2;");
    }

    // ---- what is shown

    @Test
    void valuesOfSecretsAreNeverShown() {
        Change change = row("secret-env");
        assertThat(change.text() + change.json()).doesNotContain("alice", "bob", "Ym9i", "YWxpY2U");
        String old = read("template-image/old.yaml").replace("name: A\n", "name: DB_PASSWORD\n");
        Change variable = between(old, old.replace("value: \"1\"", "value: hunter2"));
        assertThat(variable.text() + variable.json()).contains("value changed").doesNotContain("hunter2");
    }

    /** kubectl restarts neither of them. */
    @Test
    void jobsThatReadAChangedSecretAreNotRestarted() {
        String manifests = """
                apiVersion: v1
                kind: Secret
                metadata: {name: users, namespace: shop}
                stringData: {alice: OLD}
                ---
                apiVersion: batch/v1
                kind: Job
                metadata: {name: create-users, namespace: shop}
                spec: {template: {spec: {restartPolicy: Never, containers: [CONTAINER]}}}
                ---
                apiVersion: batch/v1
                kind: CronJob
                metadata: {name: report, namespace: shop}
                spec: {schedule: "0 1 * * *", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [CONTAINER]}}}}}
                """.replace("CONTAINER", "{name: a, image: \"a:1\", envFrom: [{secretRef: {name: users}}]}");

        Change change = between(manifests, manifests.replace("OLD", "NEW"));

        assertThat(change.steps().stream().flatMap(step -> step.commands().stream()))
                .contains("kubectl -n shop delete job create-users")
                .noneMatch(command -> command.contains("rollout") || command.contains("report"));
    }

    @Test
    void anAnnotationAllowsARiskAndItIsStillShown() {
        String old = CASSANDRA.replicas(5).initialReplicas(3).yaml();
        CassandraStack fewer = CASSANDRA.replicas(4).initialReplicas(3);
        assertThat(between(old, fewer.yaml()).has(Effect.FAILING)).isTrue();
        Change allowed = between(
                old,
                fewer.allow("cassandra-scale-down", "decommissioned cassandra-4")
                        .yaml());
        assertThat(allowed.has(Effect.FAILING)).isFalse();
        assertThat(allowed.text()).contains("    allowed: decommissioned cassandra-4\n");
        assertThat(allowed.summary()).contains("1 at risk").endsWith("(1 allowed)");
    }

    @Test
    void noAnnotationAllowsWhatTheServerRejects() {
        String now = read("claim-size/new.yaml")
                .replaceFirst(
                        "metadata:\n",
                        "metadata:\n  annotations:\n    statefulstack.dev/allow.sts-immutable-field: please\n");
        assertThat(between(read("claim-size/old.yaml"), now).has(Effect.FAILING))
                .isTrue();
    }

    @Test
    void aManifestThatWasReadBackFromTheClusterIsTheSame() {
        String old = read("template-image/old.yaml");
        String filledIn = """
                metadata:
                  name: db
                  uid: 1234
                  resourceVersion: "7"
                  generation: 2
                  creationTimestamp: "2026-01-01T00:00:00Z"
                """;
        String read = old.replaceFirst("metadata:\n  name: db\n", filledIn) + "status:\n  replicas: 3\n";
        assertThat(between(read, old).summary()).isEqualTo("nothing changes");
    }

    // ---- what cannot be compared

    @Test
    void unrelatedVersionsAreRefused() {
        assertThatThrownBy(() -> between(
                        CASSANDRA.yaml(),
                        StatefulStack.kafka("kafka").namespace("p").yaml()))
                .isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("no object is in both versions")
                .hasMessageContaining("old.yaml has ConfigMap production/cassandra-gate")
                .hasMessageContaining("new.yaml has ConfigMap p/kafka-files");
    }

    @Test
    void aVersionThatIsEmptyIsFine() {
        assertThat(between("", CASSANDRA.yaml()).summary()).isEqualTo("8 created");
    }

    @Test
    void anObjectThatIsThereTwiceIsRefused() {
        String text = CASSANDRA.yaml();
        assertThatThrownBy(() -> Snapshot.ofText("x.yaml", text + "---\n" + text))
                .isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("StatefulSet production/cassandra appears twice, first at x.yaml:");
    }

    @Test
    void whatIsNoManifestIsRefusedWithItsPlace(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("nameless.yaml"), "kind: Service\nmetadata: {name: a}\n");
        Files.writeString(folder.resolve("broken.yaml"), "kind: Service\na: [1\n");
        assertThatThrownBy(() -> Snapshot.of(folder))
                .isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("nameless.yaml:1:1: this is not a manifest")
                .hasMessageContaining("broken.yaml:");
    }

    @Test
    void aListIsReadAsItsItems() {
        String list = """
                apiVersion: v1
                kind: List
                items:
                - apiVersion: v1
                  kind: ConfigMap
                  metadata:
                    name: x
                  data:
                    a: b
                """;
        String single = """
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: x
                data:
                  a: b
                """;
        assertThat(between(list, single).summary()).isEqualTo("nothing changes");
    }

    @Test
    void aKustomizationThatOnlyListsFilesIsLeftAlone(@TempDir Path folder) throws IOException {
        String list = "apiVersion: kustomize.config.k8s.io/v1beta1\nkind: Kustomization\nresources:\n- cm.yaml\n";
        Files.writeString(folder.resolve("kustomization.yaml"), list);
        Files.writeString(folder.resolve("cm.yaml"), "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: x\n");
        assertThat(Snapshot.of(folder).documents()).hasSize(1);
        Snapshot plain = Snapshot.of(folder);
        for (String change : List.of("helmCharts: [{name: a}]\n", "- ../base\n", "- https://example.com/x\n")) {
            Files.writeString(folder.resolve("kustomization.yaml"), list + change);
            Change found = Changes.between(plain, Snapshot.of(folder));
            assertThat(found.summary()).isEqualTo("nothing changes, 1 not compared");
            assertThat(found.isIncomplete()).isTrue();
        }
    }

    @Test
    void hiddenFoldersAndOtherFilesAreLeftAlone(@TempDir Path folder) throws IOException {
        Files.createDirectories(folder.resolve(".git"));
        Files.writeString(folder.resolve(".git/x.yaml"), "{");
        Files.writeString(folder.resolve("README.md"), "{");
        Files.createDirectories(folder.resolve("sub"));
        Files.writeString(folder.resolve("sub/cm.yml"), "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: x\n");
        assertThat(Snapshot.of(folder).documents()).hasSize(1);
    }

    @Test
    @Timeout(1200)
    void anAbsurdNumberOfMembersCostsNothing() {
        String old = read("scale-and-template/old.yaml");
        String now = old.replace("replicas: 3", "replicas: 2147483647").replace("1.4.2", "1.4.3");
        assertThat(between(old, now).has(Effect.FAILING)).isTrue();
        assertThat(between(now, old).has(Effect.FAILING)).isTrue();
    }

    @Test
    void stacksAndTextsAndFoldersCanBeCompared(@TempDir Path folder) throws IOException {
        CASSANDRA.manifests().writeTo(folder);
        Change change = Changes.between(
                Snapshot.of(folder),
                Snapshot.ofFiles(
                        folder.toString(), CASSANDRA.storage("20Gi").manifests().files()));
        assertThat(change.summary()).isEqualTo("1 rejected");
        assertThat(change.verdicts().getFirst().spot().after().file())
                .isEqualTo(folder + "/cassandra.statefulset.yaml");
        assertThat(Changes.between(
                                Snapshot.ofFiles("", Map.of("a.yaml", CASSANDRA.yaml())),
                                Snapshot.ofText("b", CASSANDRA.yaml()))
                        .summary())
                .isEqualTo("nothing changes");
    }

    private static String read(String path) {
        try {
            return Files.readString(CatalogueFiles.file(path));
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    // ---- versions that go back, or too far

    private static List<String> search(String old, String now) throws IOException {
        String set = Files.readString(CatalogueFiles.file("es-version-skipped/old.yaml"));
        return between(set.replace("8.10.0", old), set.replace("8.10.0", now)).verdicts().stream()
                .map(Verdict::id)
                .filter(id -> id.startsWith("es-"))
                .toList();
    }

    @Test
    void elasticsearchTakesNoOlderVersionNotEvenByAPatch() throws IOException {
        assertThat(search("9.2.4", "9.2.3")).containsExactly("es-image-older");
        assertThat(search("9.2.3", "9.2.4")).isEmpty();
    }

    @Test
    void elasticsearchStopsAtTheLastMinorVersionBeforeAMajorOne() throws IOException {
        assertThat(search("8.17.0", "9.0.1")).containsExactly("es-version-skipped");
        assertThat(search("8.18.2", "9.0.1")).containsExactly("es-release-order", "es-new-major");
        assertThat(search("8.19.0", "9.0.1")).containsExactly("es-version-skipped");
        assertThat(search("8.18.2", "9.2.4")).containsExactly("es-version-skipped");
        assertThat(search("8.19.10", "9.2.4")).containsExactly("es-release-order", "es-new-major");
        assertThat(search("7.17.9", "9.2.4")).containsExactly("es-version-skipped");
    }

    /** Its members speak TLS already, and its clients https. */
    @Test
    void aReleaseOfElasticsearchStopsBecauseOfItsCertificates() throws IOException {
        String off = Files.readString(CatalogueFiles.file("es-tls/old.yaml"));
        String release =
                off.replace("        - name: xpack.security.transport.ssl.enabled\n          value: \"false\"\n", """
                        - {name: ELASTICSEARCH_ENABLE_SECURITY, value: "true"}
                        - {name: ELASTICSEARCH_ENABLE_REST_TLS, value: "true"}
                """);
        String now = off.replace(
                "          value: \"false\"\n",
                "          value: \"true\"\n        - {name: xpack.security.http.ssl.enabled, value: \"true\"}\n");
        Verdict verdict = only(between(release, now), "es-transport-security-changed");
        assertThat(verdict.what()).startsWith("old nodes verify hostnames in certificates");
        assertThat(between(release, now).text()).doesNotContain("Prepare the clients");
        assertThat(between(off, now).text()).contains("Prepare the clients");
        String mode = "        - {name: ELASTICSEARCH_TLS_VERIFICATION_MODE, value: certificate}\n";
        assertThat(only(
                                between(release.replace("        volumeMounts:", mode + "        volumeMounts:"), now),
                                "es-transport-security-changed")
                        .what())
                .contains("certificates from different CAs");
        assertThat(between(release, release.replace("9.1.0", "9.1.1")).verdicts())
                .noneMatch(each -> each.id().equals("es-transport-security-changed"));
    }

    @Test
    void cassandraGoesBackToFourWhereItWritesItsFormat() {
        assertThat(only(row("cassandra-image-older"), "cassandra-image-older")
                        .remedy()
                        .fix())
                .contains("storage_compatibility_mode in cassandra.yaml is CASSANDRA_4");
    }

    @Test
    void sidesThatLookAlikeShowWhatDiffers() {
        String map = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {a: \"%s\"}}";
        assertThat(between(map.formatted("kafka"), map.formatted("kafka\\u200B"))
                        .text())
                .contains("a: \"kafka\" -> \"kafka\\u200B\"");
        assertThat(between(map.formatted("a b"), map.formatted("a\\u00A0b")).text())
                .contains("\"a b\" -> \"a\\u00A0b\"");
        assertThat(between(map.formatted("kafka"), map.formatted("k\\u0430fka")).text())
                .contains("\"kafka\" -> \"k\\u0430fka\"");
        assertThat(between(map.formatted("a\\nb"), map.formatted("a\\nb\\n")).text())
                .contains("only the line endings differ");
        String custom = "{apiVersion: example.com/v1, kind: Port, metadata: {name: a}, spec: {port: %s}}";
        assertThat(between(custom.formatted("9092"), custom.formatted("\"9092\""))
                        .text())
                .contains("9092 (integer) -> \"9092\"");
    }

    /** What a system that nobody here knows does with it stands in its documentation; the rest is no reason to ask. */
    @Test
    void onlyWhatMayCostDataIsAskedOfUnknownSystems() {
        String set = """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: db, namespace: shop}
                spec:
                  serviceName: db
                  replicas: 3
                  selector: {matchLabels: {app: db}}
                  template:
                    metadata: {labels: {app: db}}
                    spec:
                      containers:
                      - name: db
                        image: couch:3.1
                        args: ["http://db-{0...2}.db/data"]
                        volumeMounts: [{name: data, mountPath: /data}]
                  volumeClaimTemplates:
                  - metadata: {name: data}
                    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """;
        assertThat(only(between(set, set.replace("couch:3.1", "couch:4")), "major-version-unknown")
                        .what())
                .isEqualTo("couch 3.1 -> 4");
        assertThat(between(set, set.replace("couch:3.1", "couch:4"))
                        .steps()
                        .getFirst()
                        .title())
                .startsWith("Read the release notes for couch 3.1 -> 4");
        assertThat(only(between(set, set.replace("0...2", "0...1")), "peers-unknown")
                        .what())
                .isEqualTo("removed from the peer list: db-2");
        assertThat(only(
                                between(
                                        set,
                                        set.replace("replicas: 3", "replicas: 4")
                                                .replace("0...2", "0...3")),
                                "sts-voters-changed")
                        .effect())
                .isEqualTo(Effect.AT_RISK);
        for (String harmless : List.of(
                set.replace("couch:3.1", "couch:3.2.1"),
                set.replace("couch:3.1", "mirror.example.com/couch:3.1"),
                set.replace("labels: {app: db}", "labels: {app: db, team: a}"),
                set.replace(".db/data", ".db:80/data"))) {
            assertThat(harmless).isNotEqualTo(set);
            assertThat(between(set, harmless).has(Effect.FAILING)).as(harmless).isFalse();
        }
        String builds = set.replace("couch:3.1", "registry.example.com/couch:%s");
        assertThat(between(builds.formatted("41"), builds.formatted("42")).has(Effect.FAILING))
                .isFalse();
        assertThat(between(builds.formatted("2025.1"), builds.formatted("2026.1"))
                        .has(Effect.FAILING))
                .isFalse();
    }
}
