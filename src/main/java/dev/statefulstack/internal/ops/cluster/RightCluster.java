package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.checks.EnvironmentChange;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Keeps a command from using the cluster of another environment. */
public final class RightCluster {
    private RightCluster() {}

    /**
     * Chooses between the context that an environment names and that of {@code --context}. Names belong to a kubeconfig, so the
     * flag wins unless this kubeconfig shows that it leads to another cluster. No cluster is contacted.
     *
     * @param kubeconfig a kubectl without a context
     * @param named by the environment; empty for none
     * @return null for the current context
     */
    public static @Nullable String context(Kube kubeconfig, String named, @Nullable String given, PrintStream err) {
        if (named.isEmpty() || named.equals(given)) {
            return given;
        }
        boolean isKnown =
                config(kubeconfig, "get-contexts", "-o", "name").lines().anyMatch(named::equals);
        if (given == null) {
            if (!isKnown) {
                throw new UnusableInputException("the environment names the kubectl context '" + named
                        + "', which your kubeconfig lacks\n  fix: add --context with your name for that cluster, or"
                        + " --context= to use the current one");
            }
            return named;
        }
        if (!isKnown) {
            err.println(Printable.line("note: your kubeconfig lacks the environment's context '" + named
                    + "', so --context takes its place"));
        } else if (!server(kubeconfig, named).equals(server(kubeconfig, given))) {
            throw new UnusableInputException("--context '" + given + "' has another API server than '" + named
                    + "', the context that the environment names"
                    + "\n  fix: leave out --context. If the environment has moved, change its .context(...)");
        }
        return given.isEmpty() ? null : given;
    }

    private static String server(Kube kubeconfig, String context) {
        return config(
                        kubeconfig,
                        "view",
                        "--minify",
                        "--context=" + context,
                        "-o",
                        "jsonpath={.clusters[0].cluster.server}")
                .strip();
    }

    private static String config(Kube kubeconfig, String... words) {
        List<String> all = new ArrayList<>(List.of("config"));
        all.addAll(List.of(words));
        return new Read(kubeconfig.call("", "", all.toArray(String[]::new)))
                .orThrow("your kubeconfig")
                .text();
    }

    /** Throws if the live workloads of these stacks record another environment. For commands that make no plan. */
    public static void requireEnvironment(Cluster cluster, List<Document> manifests, PrintStream err) {
        Set<String> namespaces = new TreeSet<>();
        manifests.stream().filter(Document::isGenerated).forEach(each -> namespaces.add(each.namespace()));
        for (String namespace : namespaces) {
            Read live = new Read(cluster.kube()
                            .call(
                                    namespace,
                                    "",
                                    "get",
                                    "statefulsets,deployments",
                                    "--selector=" + Labels.MANAGED_BY,
                                    "-o",
                                    "yaml"))
                    .orThrowUnlessForbidden("which environment runs in " + namespace);
            if (live.isUnknown()) {
                err.println(Printable.line("note: not checked which environment runs in " + namespace
                        + ", because you may not list its StatefulSets and Deployments"));
                continue;
            }
            List<EnvironmentChange.Mismatch> found = EnvironmentChange.mismatches(live.documents(), manifests);
            if (!found.isEmpty()) {
                throw StoppedException.failed("nothing was changed, because "
                        + found.getFirst().what() + "\n  fix: "
                        + found.getFirst().fix(cluster.context()));
            }
        }
    }
}
