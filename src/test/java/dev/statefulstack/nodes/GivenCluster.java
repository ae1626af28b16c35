package dev.statefulstack.nodes;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.opentest4j.TestAbortedException;

/** The cluster of {@code -Dnodes.kubeconfig=FILE}, which pulls the published images. The tests reach it only through kubectl. */
final class GivenCluster {
    private static final String PROPERTY = "nodes.kubeconfig";

    /** Without a context, kubectl would try localhost:8080, or the cluster of the pod that it runs in. */
    static final String SERVER = """
            kubectl config current-context >/dev/null
            kubectl config view --minify -o 'jsonpath={.clusters[0].cluster.server}' | grep .
            """;

    static final String UNTAINTED_NODES = """
            kubectl get nodes -o go-template='{{range .items}}{{if not .spec.taints}}\
            {{index .metadata.labels "kubernetes.io/hostname"}}{{"\\n"}}{{end}}{{end}}'
            """;

    static final String SAVE_LOGS = """
            for pod in $(kubectl -n production get pods -o name); do
              kubectl -n production logs --all-containers --prefix "$pod" >"${pod#pod/}.log" 2>&1 || true
            done
            """;

    private final Path kubeconfig;

    GivenCluster(String file) {
        kubeconfig = Path.of(file).toAbsolutePath();
        // kubectl reads a path with a colon as a list of other files.
        if (!Files.isRegularFile(kubeconfig) || kubeconfig.toString().contains(":")) {
            throw new IllegalArgumentException(
                    "-D" + PROPERTY + "=" + file
                            + ": name one existing file, without a colon in its path, such as the output of `kind get kubeconfig`");
        }
    }

    /** Only the property counts: the tests drain nodes, so KUBECONFIG and ~/.kube/config never select a cluster. */
    static Optional<GivenCluster> fromProperty() {
        return Optional.ofNullable(System.getProperty(PROPERTY)).map(GivenCluster::new);
    }

    static boolean isUsed() {
        return System.getProperty(PROPERTY) != null;
    }

    /** Skips the rest of the test in a given cluster. Call it outside a stage. */
    static void skipTest(String reason) {
        if (skips("the test", reason)) {
            throw new TestAbortedException("needs the nodes of src/nodes: " + reason);
        }
    }

    /** Whether to skip a part of a test. If so, it prints the reason. */
    static boolean skips(String part, String reason) {
        if (isUsed()) {
            System.out.println("with -D" + PROPERTY + ", " + part + " is skipped: " + reason);
        }
        return isUsed();
    }

    /** No public registry can answer for the default, which {@code src/nodes/client-image.sh} builds. */
    static String clientImage() {
        return System.getProperty("nodes.client.image", "localhost/statefulstack-client:1");
    }

    /** @param folder takes kubectl's cache */
    ProcessBuilder command(Path folder, List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().put("KUBECONFIG", kubeconfig.toString());
        builder.environment().put("KUBECACHEDIR", folder.resolve("cache").toString());
        builder.environment().put("KUBERC", "off");
        return builder;
    }
}
