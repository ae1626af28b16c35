package dev.statefulstack.nodes;

/** The namespace of a scenario, as pages and golden files call it. */
final class Namespace {
    static final String NAME = "production";

    static final String CREATE = """
            kubectl wait --for=delete namespace/production --timeout=10m
            kubectl create namespace production
            kubectl label namespace production pod-security.kubernetes.io/enforce=restricted
            """;

    /** The pods go first, without their owners, who would give them their whole grace period. */
    static final String DELETE = """
            [ "$(kubectl get namespace production --ignore-not-found -o jsonpath={.status.phase})" = Active ] || exit 0
            kubectl -n production delete statefulsets --all --cascade=orphan
            kubectl -n production delete pods --all --grace-period=1 --wait=false
            kubectl delete namespace production --wait=false
            """;

    private Namespace() {}
}
