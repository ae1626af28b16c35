package dev.statefulstack.internal.ops.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Snapshot;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeploymentProblemsTest {
    private static final String NO_IMAGE = """
            ---
            apiVersion: v1
            kind: Pod
            metadata:
              name: db-pooler-7d-a
              namespace: shop
              labels: {app.kubernetes.io/instance: db, app.kubernetes.io/managed-by: statefulstack, pod-template-hash: 7d}
              ownerReferences: [{kind: ReplicaSet, name: db-pooler-7d}]
            status:
              phase: Pending
              conditions: [{type: Ready, status: "False"}]
              containerStatuses: [{name: pooler, state: {waiting: {reason: ErrImagePull, message: not found}}}]
            """;

    private static Doctor doctor(String yaml) {
        return new Doctor(Snapshot.ofText("kubectl", yaml).documents(), List.of(), List.of());
    }

    @Test
    void aDeploymentGetsOneWarningWithTheLikeliestCause() {
        String starting = NO_IMAGE.replace("7d-a", "7d-0").replace("ErrImagePull", "ContainerCreating");
        Doctor doctor = doctor(starting + NO_IMAGE);

        assertThat(doctor.deploymentWarnings(List.of()))
                .startsWith(
                        "warning: Deployment shop/db-pooler: pod db-pooler-7d-a: the container pooler cannot start: ErrImagePull")
                .endsWith("  next:  kubectl -n shop describe pod db-pooler-7d-a\n")
                .containsOnlyOnce("warning")
                .isEqualTo(doctor.deploymentWarnings(List.of("db")));
        assertThat(doctor.report(List.of(), List.of()).isHealthy()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "False, True",
        "Pending, Failed",
        "statefulstack, Helm",
        "ReplicaSet, Job",
        "instance: db, instance: other"
    })
    void otherPodsGetNone(String from, String to) {
        assertThat(doctor(NO_IMAGE.replace(from, to)).deploymentWarnings(List.of("db")))
                .isEmpty();
    }
}
