package dev.statefulstack.nodes;

import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The user as whom the scenarios run statefulstack. It has the role {@code admin} in their namespaces, and otherwise only what the manual
 * demands. A test's own kubectl remains the cluster's administrator.
 */
final class NamespaceAdmin {
    /** The environment variable with the path of its kubeconfig. */
    static final String VARIABLE = "TEAM_KUBECONFIG";

    /** Starts a JVM as this user, with the process ID that the shell reports. */
    static final String JAVA = "env KUBECONFIG=\"${" + VARIABLE + ":?}\" " + Processes.JAVA;

    /** Starts statefulstack itself, so that a test can kill it. */
    static final String MAIN = JAVA + "dev.statefulstack.Main ";

    /** A line that gives a shell the command {@code statefulstack}. */
    static final String COMMAND = Processes.COMMAND.replace(Processes.JAVA, JAVA);

    /** A line after which statefulstack runs as the cluster's administrator, who can create namespaces. */
    static final String AS_CLUSTER_ADMIN = VARIABLE + "=$KUBECONFIG\n";

    /** Binds the role. A user must also be allowed to apply the manifests' custom resources, which bare CRDs do not add to it. */
    static final String BIND = """
            kubectl -n production create -f - <<'END'
            apiVersion: rbac.authorization.k8s.io/v1
            kind: Role
            metadata: {name: team-custom-resources}
            rules:
            - apiGroups: [cert-manager.io, external-secrets.io, generators.external-secrets.io, gateway.networking.k8s.io, monitoring.coreos.com]
              resources: ["*"]
              verbs: [get, list, watch, create, patch, delete]
            END
            kubectl -n production create rolebinding team-custom-resources --role=team-custom-resources --user=team
            kubectl -n production create rolebinding team --clusterrole=admin --user=team
            for _ in {1..100}; do kubectl -n production auth can-i --quiet --as=team create rolebindings && break; sleep 0.3; done
            """;

    private NamespaceAdmin() {}

    /** Writes a kubeconfig that impersonates the user. Only its owner can read the file, which ends with this JVM. */
    static Path kubeconfig(Path folder, String administratorJson) {
        JsonNode config = new ObjectMapper().readTree(administratorJson);
        ((ObjectNode) config.at("/users/0/user")).put("as", "team");
        try {
            Path file = Files.createTempFile(folder, "team-", ".kubeconfig");
            file.toFile().deleteOnExit();
            return Files.writeString(file, config.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the commands that grant what rbac.md lists for moving data, for as long as the namespace exists. */
    static String allowMovingData(String namespace) {
        return allow(
                namespace,
                "",
                "{apiGroups: [''], resources: [persistentvolumes], verbs: [get, patch]},"
                        + " {apiGroups: [storage.k8s.io], resources: [storageclasses], verbs: [list]}");
    }

    /** The same for what gitops.md demands. */
    static String allowSuspending(boolean isFlux) {
        return isFlux
                ? allow(
                        Namespace.NAME,
                        "flux-system",
                        "{apiGroups: [kustomize.toolkit.fluxcd.io], resources: [kustomizations], verbs: [get, patch]},"
                                + " {apiGroups: [source.toolkit.fluxcd.io], resources: [gitrepositories], verbs: [get]}")
                : allow(
                        Namespace.NAME,
                        "argocd",
                        "{apiGroups: [argoproj.io], resources: [applications], verbs: [get, patch]},"
                                + " {apiGroups: [argoproj.io], resources: [applicationsets], verbs: [get]}");
    }

    /** @param scope the namespace in which the rules hold; empty for the cluster */
    private static String allow(String owner, String scope, String rules) {
        return """
                uid=$(kubectl get namespace %1$s -o jsonpath={.metadata.uid})
                common="apiVersion: rbac.authorization.k8s.io/v1, metadata: {name: team-$uid, namespace: '%2$s',
                  ownerReferences: [{apiVersion: v1, kind: Namespace, name: %1$s, uid: $uid}]}"
                kubectl apply -f - <<END
                ---
                {$common, kind: %3$s, rules: [%4$s]}
                ---
                {$common, kind: %3$sBinding, subjects: [{kind: User, name: team}],
                  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: %3$s, name: team-$uid}}
                END
                """.formatted(owner, scope, scope.isEmpty() ? "ClusterRole" : "Role", rules);
    }
}
