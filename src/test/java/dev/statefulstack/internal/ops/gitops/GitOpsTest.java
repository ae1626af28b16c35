package dev.statefulstack.internal.ops.gitops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GitOpsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            annotations: {argocd.argoproj.io/tracking-id: x}                                            | Argo CD
            labels: {argocd.argoproj.io/instance: x}                                                    | Argo CD
            managedFields: [{manager: argocd-controller}]                                               | Argo CD
            labels: {kustomize.toolkit.fluxcd.io/name: x}                                               | Flux
            labels: {helm.toolkit.fluxcd.io/name: x}                                                    | Flux
            labels: {kustomize.toolkit.fluxcd.io/name: x, kustomize.toolkit.fluxcd.io/reconcile: disabled} | null
            annotations: {argocd.argoproj.io/sync-wave: a, kustomize.toolkit.fluxcd.io/prune: disabled} | null
            labels: {app.kubernetes.io/instance: x}                                                     | null
            """)
    void manager(String metadata, String tool) {
        Document object = Snapshot.ofText(
                        "live", "{apiVersion: v1, kind: Service, metadata: {name: a, " + metadata + "}}")
                .documents()
                .getFirst();
        assertThat(String.valueOf(GitOps.manager(object))).isEqualTo(tool);
    }
}
