package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.nodes.TestedSystem;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The API server admits a first {@code apply}, although its dry run stores none of the objects that others depend on. */
@Tag("extended")
class NamespaceAdminClusterTest {
    private static final ControlPlane CLUSTER = ControlPlane.get();

    @TempDir
    private Path folder;

    private String run(int exitCode, String commands) {
        ControlPlane.Result result = CLUSTER.run("cd '" + folder + "'; exec 2>&1\n" + commands);
        assertThat(result.exitCode()).as(result.out()).isEqualTo(exitCode);
        return result.out();
    }

    @Test
    void aNamespacesAdministratorInstallsEverySystem() throws IOException {
        List<AnyStack> stacks = Stream.of(TestedSystem.values())
                .<AnyStack>map(system ->
                        system.named(system.stackName()).namespace("team").replicas(1))
                .toList();
        Files.writeString(
                folder.resolve("m.yaml"), Environment.only(stacks).secure().yaml());
        assertThat(run(0, """
    kubectl create namespace team
    kubectl -n team create rolebinding team --clusterrole=admin --user=viewer
    kubectl config view --raw --flatten | sed 's/token: admin/token: viewer/' >team
    export KUBECONFIG=$PWD/team
    until kubectl -n team auth can-i --quiet create rolebindings; do sleep 1; done
    if kubectl auth can-i --quiet list nodes; then exit 9; fi
    statefulstack apply --yes --skip-health-checks m.yaml
    """)).contains("8 to add", "applied").doesNotContain("dry run skipped");
        run(0, "kubectl delete namespace team --wait=false");
    }

    @Test
    void objectsMayDependOnLaterOnesOfTheSameApply() throws IOException {
        Files.writeString(folder.resolve("m.yaml"), """
    apiVersion: v1
    kind: Pod
    metadata: {name: account, namespace: depends}
    spec: {serviceAccountName: own, containers: [{name: a, image: "a:1"}]}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: priority, namespace: depends}
    spec: {priorityClassName: depends, containers: [{name: a, image: "a:1"}]}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: runtime, namespace: depends}
    spec: {runtimeClassName: depends, containers: [{name: a, image: "a:1"}]}
    ---
    {apiVersion: v1, kind: Service, metadata: {name: a, namespace: depends}, spec: {ports: [{port: 80}]}}
    ---
    {apiVersion: depends.example.com/v1, kind: Note, metadata: {name: a, namespace: depends}}
    ---
    {apiVersion: v1, kind: ServiceAccount, metadata: {name: own, namespace: depends}}
    ---
    {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: depends}, value: 1}
    ---
    {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: depends}, handler: runc}
    ---
    {apiVersion: v1, kind: ResourceQuota, metadata: {name: team, namespace: depends}, spec: {hard: {services: "1"}}}
    ---
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: notes.depends.example.com}
    spec:
      group: depends.example.com
      scope: Namespaced
      names: {kind: Note, plural: notes}
      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
    """);
        assertThat(run(0, """
    kubectl create namespace depends
    kubectl -n depends create quota team --hard=services=0 --save-config
    kubectl -n depends wait quota/team --for=jsonpath={.status.used.services}=0 --timeout=5m
    kubectl -n depends wait serviceaccount/default --for=create --timeout=5m
    statefulstack apply --yes m.yaml
    """))
                .contains("skipped Service depends/a, which depends on the new ResourceQuota", "applied");
        assertThat(run(1, "sed 's/{name: a, namespace/{name: b, namespace/' m.yaml | statefulstack plan --live -"))
                .contains("Rejected: Service depends/b");
    }
}
