package dev.statefulstack.internal.manifest.kustomize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Golden;
import dev.statefulstack.Samples;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.kube.ApiServer;
import dev.statefulstack.kube.NeedsApiServer;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Manifests;
import dev.statefulstack.valkey.ValkeyStack;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code plan} says about overlays on generated stacks, built by the Kustomize in Kubernetes' own kubectl. */
@NeedsApiServer
class StackOverlaysTest extends RepositoryBase {
    private static final String RULE = "overlay-breaks-stack";

    @Override
    String program() {
        return String.valueOf(ApiServer.path("kubectl"));
    }

    private static String yaml(String stacks) {
        PostgreSqlStack db = StatefulStack.postgresql("db").namespace("shop");
        KafkaStack kafka = StatefulStack.kafka("db").namespace("shop");
        ValkeyStack cache = StatefulStack.valkey("db").namespace("shop").replicas(1);
        return switch (stacks) {
            case "kafka" -> kafka.yaml();
            case "older kafka" -> kafka.yaml().replaceAll(" *" + Labels.DESCRIPTION + ": .*\n", "");
            case "etcd" -> StatefulStack.etcd("db").namespace("shop").yaml();
            case "postgresql" -> db.yaml();
            case "single postgresql" -> db.replicas(1).yaml();
            case "single postgresql with backups" ->
                db.replicas(1).backup(Backup.toS3("s3://backups/all", "s3")).yaml();
            case "single valkey" -> cache.yaml();
            case "two etcds" ->
                Manifests.of(
                                StatefulStack.etcd("a").namespace("shop"),
                                StatefulStack.etcd("b").namespace("shop"))
                        .yaml();
            case "client" -> client().yaml();
            case "single valkey and client" -> Manifests.of(cache, client()).yaml();
            default -> throw new AssertionError(stacks);
        };
    }

    private static AnyStack client() {
        return StatefulStack.deployment("web")
                .namespace("shop")
                .image("example/web:1.0")
                .env("CACHE", "db.shop.svc.cluster.local:6379");
    }

    private void version(String name, String yaml, String overlay) throws IOException {
        write(
                name + "/all.yaml",
                yaml
                        + "---\n{apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1}\n");
        write(name + "/kustomization.yaml", "resources: [all.yaml]\n" + overlay + "\n");
    }

    private String plan(int exitCode) {
        return run(exitCode, "plan @/old @/new").replaceAll("\\s+", " ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kafka                          | namespace: staging                               | call .namespace("staging") on each of its stacks
            older kafka                    | namespace: staging                               | call .namespace("staging") on each of its stacks
            postgresql                     | namespace: staging                               | connect to db-headless.shop.svc
            single postgresql with backups | namespace: staging                               | remove namespace
            single valkey and client       | namespace: staging                               | Deployment staging/web
            etcd                           | nameSuffix: -eu                                  | remove namePrefix and nameSuffix
            single postgresql              | namePrefix: eu-                                  | name the pod db-0
            kafka                          | replicas: [{name: db, count: 5}]                 | scale the stack in Java
            single postgresql with backups | replicas: [{name: db, count: 2}]                 | the backups leave out db-1
            postgresql                     | replicas: [{name: db, count: 1}]                 | has set replicas to 1
            two etcds                      | commonLabels: {app.kubernetes.io/instance: shop} | from the overlay's labels
            kafka                          | namespace: shop                                  |
            single valkey                  | namespace: staging                               |
            single valkey                  | namePrefix: eu-                                  |
            single postgresql              | namespace: staging                               |
            client                         | namespace: staging                               |
            postgresql                     | replicas: [{name: db, count: 5}]                 |
            kafka                          | replicas: [{name: db, count: 0}]                 |
            etcd                           | commonLabels: {app.kubernetes.io/instance: shop} |
            two etcds                      | labels: [{pairs: {app.kubernetes.io/instance: shop}}] |
            """)
    void aNewStackIsRefusedOnlyIfTheOverlayBreaksIt(String stacks, String overlay, String message) throws IOException {
        version("old", "", overlay.startsWith("replicas") ? "" : overlay);
        version("new", yaml(stacks), overlay);

        if (message == null) {
            assertThat(plan(0)).doesNotContain(RULE);
        } else {
            assertThat(plan(1)).contains(RULE, "Do not apply this change", message);
        }
    }

    @ParameterizedTest
    @CsvSource({"etcd, 4, true", "postgresql, 2, false"})
    void anOverlayMayScaleARunningStackUnlessItsMembersVote(String stack, int replicas, boolean isRefused)
            throws IOException {
        version("old", yaml(stack), "");
        version("new", yaml(stack), "replicas: [{name: db, count: " + replicas + "}]");

        assertThat(run(0, "plan --fail-on none @/old @/new").contains(RULE)).isEqualTo(isRefused);
    }

    @Test
    void noGeneratedStackLooksBroken() {
        for (String name : Samples.of(Golden.names())) {
            Change first = Changes.between(Snapshot.ofCluster(List.of()), Snapshot.ofText(name, Golden.read(name)));

            assertThat(first.verdicts())
                    .as("%s", name)
                    .extracting(Verdict::id)
                    .isNotEmpty()
                    .doesNotContain(RULE);
        }
    }

    @Test
    void anOverlayThatIsAlreadyInUseBlocksNoOtherChange() throws IOException {
        version("old", Golden.withoutCalls(yaml("kafka")), "namespace: staging");
        version("new", yaml("kafka"), "namespace: staging");

        assertThat(plan(0)).contains("Warning: StatefulSet staging/db [" + RULE + "]", ".namespace(\"staging\")");
    }
}
