package dev.statefulstack.internal.lint.fields;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Finding;
import dev.statefulstack.stack.Environment;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KindsTest {
    private static List<Finding> findings(String api, String kind) {
        String yaml = "apiVersion: " + api + "\nkind: " + kind + "\nmetadata: {name: a, namespace: prod}\n"
                + "spec: {selector: {matchLabels: {app: a}}}\n";
        return StatefulStack.lint().text("a.yaml", yaml).run().findings().stream()
                .filter(finding -> finding.id().startsWith("kind-"))
                .toList();
    }

    private static final String MISSPELT = "apiVersion: v1\nkind: Configmap\nmetadata: {name: a, namespace: prod}\n";

    @Test
    void planRejectsAMisspeltKind() {
        String yaml = MISSPELT + "---\napiVersion: v1\nkind: Namespace\nmetadata: {name: prod}\n";
        Snapshot before = Snapshot.ofText("old.yaml", yaml.replace("Configmap", "ConfigMap"));
        assertThat(Changes.between(before, Snapshot.ofText("new.yaml", yaml)).has(List.of(Effect.REJECTED)))
                .isTrue();
    }

    @Test
    void aMisspeltKindIsNotGenerated() {
        assertThatThrownBy(() -> Environment.only(StatefulStack.etcd("etcd").namespace("prod"))
                        .with(MISSPELT)
                        .yaml())
                .hasMessageContaining("write kind: ConfigMap");
    }

    @ParameterizedTest
    @CsvSource({
        "apps/v1, Statefulset, kind-misspelt, write kind: StatefulSet",
        "apps/v1, StatefulSets, kind-misspelt, write kind: StatefulSet",
        "v1, Serivce, kind-misspelt, write kind: Service",
        "app/v1, StatefulSet, kind-misspelt, write apiVersion: apps/v1",
        "apps, StatefulSet, kind-misspelt, write apiVersion: apps/v1",
        "apps/v2, StatefulSet, kind-misspelt, write apiVersion: apps/v1",
        "apps.k8s.io/v1, StatefulSet, kind-misspelt, write apiVersion: apps/v1",
        "v1, deployment, kind-misspelt, write apiVersion: apps/v1 and kind: Deployment",
        "apps/v1, Service, kind-misspelt, write apiVersion: v1",
        "core/v1, ConfigMap, kind-misspelt, write apiVersion: v1",
        "V1, Secret, kind-misspelt, write apiVersion: v1",
        "networking.k8.io/v1, Ingress, kind-misspelt, write apiVersion: networking.k8s.io/v1",
        "authorization.k8s.io/v1, Role, kind-misspelt, write apiVersion: rbac.authorization.k8s.io/v1",
        "autoscaling/v2beta2, HorizontalPodAutoscaler, kind-unknown, write apiVersion: autoscaling/v2",
        "v1, Route, kind-unknown, check kind and apiVersion with kubectl api-resources"
    })
    void aBuiltInTypeIsSpelledAsKubernetesDoes(String api, String kind, String rule, String fix) {
        assertThat(findings(api, kind)).singleElement().satisfies(finding -> {
            assertThat(finding.id()).isEqualTo(rule);
            assertThat(finding.fix()).isEqualTo(fix);
        });
    }

    @ParameterizedTest
    @CsvSource({
        "apps.kruise.io/v1beta1, StatefulSet",
        "serving.knative.dev/v1, Service",
        "batch.volcano.sh/v1alpha1, Job",
        "crd.projectcalico.org/v1, NetworkPolicy",
        "networking.x-k8s.io/v1, Ingress",
        "gateway.networking.k8s.io/v1, Gateway",
        "autoscaling.k8s.io/v1, VerticalPodAutoscaler",
        "skaffold/v4beta6, Config",
        "v1beta1, AgentConfig",
        "events.k8s.io/v1, Event",
        // api-version-removed reports it.
        "policy/v1beta1, PodDisruptionBudget",
        "${API}, Deployment"
    })
    void otherTypesHaveNoFinding(String api, String kind) {
        assertThat(findings(api, kind)).isEmpty();
    }
}
