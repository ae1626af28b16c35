package dev.statefulstack.nodes;

/** The namespace of a scenario, as pages and golden files call it. */
final class Namespace {
    static final String NAME = "production";

    private static final String CREATE = """
            kubectl wait --for=delete namespace/production --timeout=10m
            kubectl create namespace production
            kubectl label namespace production pod-security.kubernetes.io/enforce=restricted
            """;

    /** The pods go first, without their owners, who would give them their whole grace period. */
    private static final String DELETE = """
            [ "$(kubectl get namespace production --ignore-not-found -o jsonpath={.status.phase})" = Active ] || exit 0
            kubectl -n production delete statefulsets --all --cascade=orphan
            kubectl -n production delete pods --all --grace-period=1 --wait=false
            kubectl delete namespace production --wait=false
            """;

    /** In one request, so that a killed run leaves no namespace without the label. */
    private static final String CREATE_LABELED = """
            kubectl wait --for=delete namespace/production --timeout=10m
            kubectl create -f - <<<'{"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "production",
              "labels": {"pod-security.kubernetes.io/enforce": "restricted", "statefulstack.dev/created-by": "nodes-test"}}}'
            """;

    static final String DELETE_IF_LABELED = """
            found=$(kubectl get namespace production --ignore-not-found \\
              -o 'jsonpath={.status.phase}/{.metadata.labels.statefulstack\\.dev/created-by}')
            [ -n "$found" ] || exit 0
            if [ "${found#*/}" != nodes-test ]; then
              echo 'refusing to delete the namespace production: the tests did not create it.' \\
                'Set -Dnodes.kubeconfig to a disposable cluster without that namespace.' >&2
              exit 1
            fi
            """ + DELETE;

    private Namespace() {}

    static String create() {
        return (GivenCluster.isUsed() ? CREATE_LABELED : CREATE) + NamespaceAdmin.BIND;
    }

    static String delete() {
        return GivenCluster.isUsed() ? DELETE_IF_LABELED : DELETE;
    }
}
