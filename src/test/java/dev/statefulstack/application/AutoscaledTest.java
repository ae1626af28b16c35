package dev.statefulstack.application;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Applier;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.deployment.DeploymentStack;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deployments whose size an autoscaler sets. {@code ApplicationsClusterTest} runs the steps. */
class AutoscaledTest {
    private static final ApplicationStack WEB = StatefulStack.deployment("web")
            .namespace("shop")
            .image("example.com/web:1.0.0")
            .port("http", 8080);
    private static final String HPA = """
            apiVersion: autoscaling/v2
            kind: HorizontalPodAutoscaler
            metadata: {name: web}
            spec: {minReplicas: 2, maxReplicas: 9, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
            """;
    private static final String KEDA = """
            apiVersion: keda.sh/v1alpha1
            kind: ScaledObject
            metadata: {name: web, namespace: shop}
            spec: {scaleTargetRef: {name: web}}
            """;

    /** Returns the fixes of the warnings from the generator, and then from {@code lint}. */
    private static List<String> fixes(AnyStack stack, String autoscaler) {
        Environment shop = Environment.only(stack).with(autoscaler);
        return Stream.concat(
                        shop.manifests().findings().stream(),
                        StatefulStack.lint().text("shop.yaml", shop.yaml()).run().findings().stream())
                .filter(finding -> finding.severity() != Severity.INFO)
                .map(Finding::fix)
                .toList();
    }

    private static Change change(AnyStack before, AnyStack after) {
        return Changes.between(Snapshot.ofText("old.yaml", before.yaml()), Snapshot.ofText("new.yaml", after.yaml()));
    }

    @Test
    void onlyTheReplicaCountIsOmitted() {
        assertThat(withoutCalls(WEB.autoscaled().yaml()))
                .isEqualTo(withoutCalls(WEB.yaml().replace("  replicas: 3\n", "")))
                .doesNotContain("replicas");
    }

    @ParameterizedTest
    @ValueSource(strings = {HPA, KEDA})
    void theAdviceEndsAllWarnings(String autoscaler) {
        DeploymentStack grpc = StatefulStack.headlessDeployment("web")
                .namespace("shop")
                .image("example.com/web:1.0.0")
                .user(1000)
                .port("grpc", 50051);

        for (AnyStack fixed : List.of(WEB, grpc)) {
            assertThat(fixes(fixed, autoscaler)).hasSize(2).allMatch(fix -> fix.startsWith("call .autoscaled()"));
        }
        for (AnyStack scaled : List.of(
                WEB.autoscaled(),
                WEB.autoscaled().stopped(),
                grpc.autoscaled(),
                WEB.edit(Deployment.class, "web", d -> d.getSpec().setReplicas(null)),
                WEB.allow("replicas-with-autoscaler", "a test"))) {
            assertThat(fixes(scaled, autoscaler)).isEmpty();
        }
    }

    @Test
    void serversGetAdviceThatTheyCanFollow() {
        PostgreSqlStack db = StatefulStack.postgresql("db").namespace("shop").pooler();
        String ofPooler = HPA.replace("web", "db-pooler");

        assertThat(fixes(db, ofPooler)).hasSize(2).allMatch(fix -> fix.contains("setReplicas(null)"));
        assertThat(fixes(db.edit(Deployment.class, "db-pooler", d -> d.getSpec().setReplicas(null)), ofPooler))
                .isEmpty();
        assertThat(fixes(db, HPA.replace("web", "db").replace("Deployment", "StatefulSet")))
                .anyMatch(fix -> fix.contains("For a StatefulSet, remove the autoscaler"));
    }

    @Test
    void aJobIsRefused() {
        assertThat(StatefulStack.job("x").image("example.com/x:1").autoscaled().findings())
                .extracting(Finding::id)
                .contains("application-option-unfit");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theCountIsKeptBeforeTheManifestsLoseIt(int replicas) {
        Change change = change(WEB.replicas(replicas), WEB.replicas(replicas).autoscaled());

        assertThat(change.verdicts()).extracting(Verdict::id).containsExactly("replicas-handed-over");
        assertThat(change.has(Effect.FAILING)).isFalse();
        assertThat(change.steps()).extracting(Step::key).containsExactly("keep-replicas", "apply");
        assertThat(change.appliedBy(new Applier(Applier.Tool.FLUX, true)).steps())
                .extracting(Step::key)
                .containsSubsequence("suspend-gitops", "keep-replicas", "resume-gitops");
    }

    @Test
    void laterChangesNeedNoStep() {
        ApplicationStack scaled = WEB.autoscaled();

        assertThat(change(scaled.stopped(), scaled).steps())
                .extracting(Step::key)
                .containsExactly("apply");
        assertThat(change(scaled, scaled.cpu("1")).text())
                .contains("rolling update of all pods")
                .doesNotContain("1 pod", "0 pods", "handover");
    }
}
