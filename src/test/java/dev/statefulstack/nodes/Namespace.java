package dev.statefulstack.nodes;

/**
 * The namespace of a scenario. Tests, pages and golden files all say {@code production}; {@code -Dnodes.namespace=other} puts
 * another in its place, so that two runs can share a cluster.
 */
final class Namespace {
    private static final String USUAL = "production";

    static final String NAME = System.getProperty("nodes.namespace", USUAL);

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

    static boolean sharesTheCluster() {
        return !NAME.equals(USUAL);
    }

    static String in(String text) {
        return text.replace(USUAL, NAME);
    }
}
