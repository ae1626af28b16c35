package dev.statefulstack.internal.ops.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.plan.Backup;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The preview of each system's restore, against a kubectl that completes any Job. */
class RestorePreviewTest {
    private static final String LOG = """
            chosen 2026-12-26T02:00:00Z h
            location s3://backups/eu1/production/old restoredFrom
            backup 2026-12-26T02:00:00Z h 1 88 none no any 1
            backup 2026-12-27T02:00:00Z h 2 88 none no any 1
            """;

    private final List<Document> created = new ArrayList<>();
    private final List<String> deleted = new ArrayList<>();
    private String claims = "";
    private String refused = "";
    private String log = LOG;
    private List<String> acceptedRisks = List.of();

    private static String manifests(String system) throws IOException {
        return Golden.read(system, "backed-up-and-restored");
    }

    private static List<Document> documents(String yaml) {
        return Snapshot.ofText("db.yaml", yaml).documents();
    }

    private Kube.Result kubectl(String input, List<String> words) {
        String call = String.join(" ", words);
        String out = "";
        if (words.contains(refused)) {
            return new Kube.Result(1, "", "connection refused");
        } else if (words.contains("create")) {
            created.addAll(documents(input));
        } else if (words.contains("delete")) {
            deleted.addAll(words);
        } else if (words.contains("logs")) {
            out = log;
        } else if (call.contains("secret/")) {
            out = "passphrase\naccess-key-id\nsecret-access-key\nca.crt";
        } else if (call.contains("job/")) {
            out =
                    "{apiVersion: batch/v1, kind: Job, metadata: {name: list}, status: {conditions: [{type: Complete, status: 'True'}]}}";
        } else if (call.contains("pvc/")) {
            out = claims;
        }
        return new Kube.Result(0, out, "");
    }

    private String preview(String yaml, String live) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        Cluster cluster = new Cluster((timeout, input, words) -> kubectl(input, words), Timer.SYSTEM, "test", out);
        RestorePreview.check(documents(yaml), documents(live), acceptedRisks, cluster, out);
        return printed.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cassandra", "elasticsearch", "etcd", "postgresql", "rabbitmq", "valkey", "zookeeper"})
    void itsJobNeedsOnlyTheSecretsOfTheSource(String system) throws IOException {
        String yaml = manifests(system);

        assertThat(preview(yaml, ""))
                .containsOnlyOnce("is restored up to 2026-12-26T02:00:00Z")
                .contains(
                        "later data, until 2026-12-27T02:00:00Z. To restore that: .restoredFrom(store.of(\"production\", \"old\")")
                .doesNotContain("PVC");
        Workload job = new Workload(created.getFirst());
        assertThat(job.volumes())
                .extracting(volume -> Nodes.text(volume, "name"))
                .containsExactlyInAnyOrder(
                        "backup-tmp",
                        "backup-shell",
                        "backup-restic",
                        "backup-scripts",
                        "restore-passphrase",
                        "restore-access-key-id",
                        "restore-secret-access-key",
                        "restore-ca");
        assertThat(YamlWriter.write(List.of(job.template())))
                .contains("restartPolicy: Never", "- preview")
                .doesNotContain("Probe", "valueFrom", "envFrom", "serviceAccountName");
        Workload.statefulSetsIn(documents(yaml))
                .forEach(set -> assertThat(job.podLabels().entrySet())
                        .doesNotContainAnyElementsOf(set.selector().entrySet()));
        assertThat(deleted).contains("job/" + job.name(), "--wait=false");
    }

    @Test
    void anExistingStackGetsOneOnlyIfItsFailedRestoreIsCorrected() throws IOException {
        String yaml = manifests("postgresql");
        String other = yaml.replaceFirst("wanted_time='.*'", "wanted_time='2020-01-01T00:00:00Z'");
        claims = "persistentvolumeclaim/data-shop-0";

        assertThat(preview(yaml, yaml)).isEmpty();
        assertThat(preview(
                        yaml, other.replace("kind: StatefulSet\n", "kind: StatefulSet\nstatus: {readyReplicas: 1}\n")))
                .isEmpty();
        assertThat(created).isEmpty();
        assertThat(preview(yaml, other)).contains("is restored up to", "already has PVCs");
    }

    private static String restoring(String namespace, String source) {
        return StatefulStack.etcd("etcd")
                .namespace("shop")
                .restoredFrom(Backup.toS3("s3://backups/eu1", "s3-keys")
                        .of(namespace, source)
                        .at("2026-12-26T02:00:00Z"))
                .yaml();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "logs"})
    void underItsOwnNameItLeavesLaterOrUnknownDataOnlyWithConsent(String failingVerb) {
        refused = failingVerb.isEmpty() ? "nothing" : failingVerb;
        acceptedRisks = List.of("another-risk");

        assertThatThrownBy(() -> preview(restoring("shop", "etcd"), ""))
                .isInstanceOf(StoppedException.class)
                .hasMessageContainingAll("the restore of shop/etcd", "add --accept-risk restore-leaves-later-data");
        assertThat(preview(restoring("shop", "old"), "")).contains("warning: ");
        assertThat(preview(restoring("production", "etcd"), "")).contains("warning: ");

        acceptedRisks = List.of(RestorePreview.LATER_DATA);
        assertThat(preview(restoring("shop", "etcd"), "")).contains("warning: ");
    }

    @Test
    void theLatestDataNeedsNoConsent() {
        log = LOG.replaceFirst("backup 2026-12-27.*\n", "");

        assertThat(preview(restoring("shop", "etcd"), "")).contains("the bucket has no later data");
    }

    @Test
    void aFailedCleanupHidesNoResult() throws IOException {
        refused = "delete";

        assertThat(preview(manifests("etcd"), "")).contains("is restored up to");
    }

    @ParameterizedTest
    @ValueSource(strings = {"get", "create", "logs"})
    void anUnreadSourceIsUnknown(String verb) throws IOException {
        refused = verb;

        assertThat(preview(manifests("etcd"), ""))
                .contains("warning: it is unknown up to which time", "cause: ")
                .doesNotContain("no later data");
    }
}
