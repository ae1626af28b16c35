package dev.statefulstack.internal.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Manifests against what kubectl prints of a cluster. */
class ClusterStateTest {
    private static final String MANIFEST = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata:
              name: db
              namespace: production
              labels: {app.kubernetes.io/instance: db, app.kubernetes.io/managed-by: statefulstack}
            spec:
              replicas: 3
              serviceName: db
              selector: {matchLabels: {app: db}}
              template:
                metadata: {labels: {app: db}}
                spec:
                  containers:
                  - {name: db, image: "db:1", env: [{name: A, value: "1"}, {name: B, value: "2"}]}
            """;

    /** What the server and others write besides, with five replicas and a variable that nobody applied. */
    private static final String STORED =
            MANIFEST.replace("  labels: {app.k", "  uid: 1b\n  generation: 4\n  labels: {app.k")
                            .replace("replicas: 3", "replicas: 5\n  revisionHistoryLimit: 10")
                            .replace(
                                    "value: \"2\"}]}",
                                    "value: \"2\"}, {name: DEBUG, value: \"1\"}], terminationMessagePath: /dev/termination-log}")
                    + "status: {replicas: 5}\n";

    private static final String LAST_APPLIED = "  annotations: {kubectl.kubernetes.io/last-applied-configuration: '"
            + """
              {"spec": {"replicas": 3, "serviceName": "db", "selector": {"matchLabels": {"app": "db"}}, "template": {
                "metadata": {"labels": {"app": "db"}}, "spec": {"containers": [{"name": "db", "image": "db:1",
                "env": [{"name": "A", "value": "1"}, {"name": "B", "value": "2"}]}]}}}}'}
            """.replaceAll("\\s*\\R\\s*", " ").strip() + "\n";

    private static Change plan(String stored, String manifests) {
        return Changes.between(Snapshot.ofText("kubectl", stored), Snapshot.ofText("db.yaml", manifests));
    }

    private static String applied(String stored) {
        return stored.replace("  generation: 4\n", "  generation: 4\n" + LAST_APPLIED);
    }

    @Test
    void driftIsReportedWithItsOutcome() {
        assertThat(plan(applied(STORED), MANIFEST).text())
                .contains("""
                          edited  edited-in-cluster  (db.yaml:1)
                            spec.replicas: 3 -> 5; the manifests overwrite it
                            spec.template.spec.containers[db].env[DEBUG]: new: {name: DEBUG, value: 1}; the manifests do not set it
                        """)
                .contains("spec.replicas  (db.yaml:8)\n    5 -> 3; db-4, db-3 stop")
                .endsWith("1 at risk, 1 edited\n");
        assertThat(plan(applied(STORED), MANIFEST.replace("replicas: 3", "replicas: 5"))
                        .text())
                .as("what was edited is in the manifests now")
                .doesNotContain("spec.replicas");
    }

    /** The applied arguments are {@code [--a, x, --b, v]}. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            --a, z, --b, v      | --a, z, --b, w      | false
            --a, z, --b, v      | --a, z              | false
            --a, x, --b, v, --c | --a, w, --b, v, --c | false
            --a, x              | --a, w              | false
            --a, z, --b, v      | --a, x, --b, w      | true
            --a, z, --b, v      | --a, w, --b, z      | true
            --a, z, --b, z      | --a, z, --b, v      | true
            --a, x, --b, v, --c | --a, x, --b, v      | true
            --a, x              | --a, x, --b, v      | true
            """)
    void anEditedArgumentIsReportedOnlyIfTheManifestsChangeIt(String edited, String declared, boolean isReported) {
        String image = "image: \"db:1\"";
        String stored = applied(MANIFEST.replace("  name: db\n", "  name: db\n  uid: 1b\n  generation: 4\n"))
                .replace("\"image\":", "\"args\": [\"--a\", \"x\", \"--b\", \"v\"], \"image\":")
                .replace(image, image + ", args: [" + edited + "]");

        String plan = plan(stored, MANIFEST.replace(image, image + ", args: [" + declared + "]"))
                .text();

        assertThat(plan).contains("args");
        assertThat(plan.contains("the manifests overwrite it")).as(plan).isEqualTo(isReported);
    }

    /** kubectl adds an empty map of annotations to its record, and the API server stores no empty metadata and no null. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            monitoring.coreos.com/v1 | ServiceMonitor |                   |
            cert-manager.io/v1       | Certificate    | , annotations: {} |
            cert-manager.io/v1       | Certificate    | , labels: {}      |
            cert-manager.io/v1       | Certificate    | , finalizers: []  |
            cert-manager.io/v1       | Certificate    | , labels: null    |
            cert-manager.io/v1       | Certificate    |                   | , duration: null
            policy/v1                | PodDisruptionBudget | , labels: {} | , minAvailable: null
            """)
    void nothingChangesRightAfterAnApply(String version, String kind, String metadata, String spec) {
        String object = "{apiVersion: " + version + ", kind: " + kind
                + ", metadata: {name: db, namespace: production%s}, spec: {selector: {}%s}}";
        String manifest = object.formatted(Objects.toString(metadata, ""), Objects.toString(spec, ""));
        String record = object.formatted(", annotations: {}", "");
        String stored = object.formatted(
                ", uid: 1b, annotations: {kubectl.kubernetes.io/last-applied-configuration: '" + record + "'}", "");

        Change change = plan(stored, manifest);

        assertThat(change.summary()).isEqualTo("nothing changes");
        assertThat(change.steps()).isEmpty();
    }

    @Test
    void whatManifestsNoLongerSayIsRemovedOnlyIfItWasApplied() {
        String without = MANIFEST.replace(", {name: B, value: \"2\"}", "");
        assertThat(plan(applied(STORED), without).text())
                .contains("    containers[db].env[B]: removed: {name: B, value: 2}\n")
                .doesNotContain("env[DEBUG]: removed");
        assertThat(plan(STORED, without).text())
                .as("nobody knows what was applied")
                .contains("env[B]: removed", "env[DEBUG]: removed");
        String owned = """
                  managedFields:
                  - manager: kustomize-controller
                    operation: Apply
                    fieldsV1:
                      f:spec: {f:replicas: {}, f:template: {f:spec: {f:containers: {'k:{"name":"db"}': {
                        .: {}, f:name: {}, f:env: {'k:{"name":"B"}': {.: {}, f:name: {}, f:value: {}}}}}}}}
                  - {manager: kubectl-edit, operation: Update, fieldsV1: {f:spec: {f:replicas: {}}}}
                """;
        assertThat(plan(STORED.replace("  generation: 4\n", owned), without).text())
                .as("a server-side apply removes what it owns")
                .contains("env[B]: removed")
                .doesNotContain("env[DEBUG]: removed");
    }

    @ParameterizedTest
    @CsvSource({
        "Parallel, 3, 0, kubectl -n production wait statefulset/db '--for=jsonpath={.status.availableReplicas}=3'",
        "Parallel, 3, 1, availableReplicas}=3",
        "Parallel, 2, 1, 'have been ready for 60 s., commands=[]'",
        "Parallel, 3, 2, Apply the manifests.",
        "Parallel, 1, 1, Apply the manifests.",
        "OrderedReady, 3, 0, Apply the manifests."
    })
    void anUpdateWaitsForPodsThatWouldGoTogether(String policy, int ready, int available, String firstStep) {
        String manifest = MANIFEST + "  minReadySeconds: 60\n  podManagementPolicy: " + policy + "\n";
        String stored = manifest.replace("  namespace:", "  uid: 1b\n  namespace:")
                + "status: {readyReplicas: %d, availableReplicas: %d}\n".formatted(ready, available);

        assertThat(plan(stored, manifest.replace("name: B", "name: C")).steps().getFirst())
                .asString()
                .contains(firstStep);
        assertThat(plan(stored, manifest).text()).isEqualTo("nothing changes\n");
    }

    @Test
    void unmanagedObjectsAreIgnored() {
        String service = """
                ---
                apiVersion: v1
                kind: Service
                metadata: {name: %s, namespace: production, uid: 2c, labels: {%s}}
                spec: {ports: [{port: 80}]}
                """;
        String ours = "app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/instance: ";
        String stored = STORED.replace("replicas: 5", "replicas: 3")
                + service.formatted("old", ours + "db")
                + service.formatted("web", ours + "web")
                + service.formatted("kubernetes", "");
        String secret = "---\napiVersion: v1\nkind: Secret\nmetadata: {name: db, namespace: production}\n";
        Change change = plan(stored, MANIFEST.replace("\"2\"}]", "\"2\"}, {name: DEBUG, value: \"1\"}]") + secret);
        assertThat(change.verdicts()).hasSize(1);
        assertThat(change.text()).contains("Service production/old\n  delete");
        assertThat(change.hint()).isEqualTo("""
                        note: not compared with the cluster: Secret
                        note: the cluster also has stacks that are not in these manifests: production/web. They stay as they are.""");
    }

    @Test
    void theServerHasTheLastWord() {
        Snapshot now = Snapshot.ofText("db.yaml", MANIFEST.replace("serviceName: db", "serviceName: other"));
        Change change = Changes.between(Snapshot.ofCluster(List.of(STORED.replace("replicas: 5", "replicas: 3"))), now);
        assertThat(change.has(List.of(Effect.REJECTED))).isTrue();
        Document set = now.documents().getFirst();
        assertThat(change.withDryRun(Map.of(set, "")).text()).contains("-> other; the API server accepts it");
        assertThat(change.withDryRun(Map.of(set, "no")).text()).isEqualTo(change.text());
        assertThat(change.withDryRun(Map.of()).text()).as("it was not asked").isEqualTo(change.text());
    }

    /** With a record, an apply removes the old limit by itself. */
    @Test
    void aBudgetOfHelmStaysWhereKubectlHasAppliedIt() {
        String budget = """
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata:
                  name: db
                  namespace: production
                  uid: 3d
                  labels: {app.kubernetes.io/managed-by: Helm}
                spec: {minAvailable: 51%, selector: {matchLabels: {app: db}}}
                """;
        String now = budget.replace("  uid: 3d\n", "")
                .replace("managed-by: Helm", "managed-by: statefulstack")
                .replace("minAvailable: 51%", "maxUnavailable: 1");
        assertThat(plan(budget, now).text()).contains("rejected  pdb-made-by-helm");
        String record =
                "{\"apiVersion\":\"policy/v1\",\"kind\":\"PodDisruptionBudget\",\"metadata\":{\"annotations\":{},"
                        + "\"labels\":{\"app.kubernetes.io/managed-by\":\"Helm\"},\"name\":\"db\",\"namespace\":\"production\"},"
                        + "\"spec\":{\"minAvailable\":\"51%\",\"selector\":{\"matchLabels\":{\"app\":\"db\"}}}}";
        String applied = budget.replace(
                "  uid: 3d\n",
                "  uid: 3d\n  annotations: {kubectl.kubernetes.io/last-applied-configuration: '" + record + "'}\n");
        assertThat(plan(applied, now).text()).doesNotContain("pdb-made-by-helm").contains("removed: 51%");
    }

    /** With one file for each stack, all others are healthy. */
    @Test
    void aSingleFileSaysNothingAboutOtherStacks(@TempDir Path folder) throws IOException {
        String web = """
                ---
                apiVersion: v1
                kind: Service
                metadata:
                  name: web
                  namespace: production
                  uid: 2c
                  labels: {app.kubernetes.io/managed-by: statefulstack, app.kubernetes.io/instance: web}
                spec: {ports: [{port: 80}]}
                """;
        Path file = Files.writeString(folder.resolve("db.yaml"), MANIFEST);
        Snapshot stored = Snapshot.ofCluster(List.of(STORED + web));
        assertThat(Changes.between(stored, Snapshot.of(file)).hint()).isEmpty();
        assertThat(Changes.between(stored, Snapshot.of(folder)).hint()).contains("production/web");
    }
}
