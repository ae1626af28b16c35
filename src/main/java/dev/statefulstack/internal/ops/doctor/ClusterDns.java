package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.doctor.DiagnosedProblem.Kind;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The cluster DNS servers. Some clusters run them outside of pods, where kubectl cannot see them.
 *
 * <p>Source: kubernetes/kubernetes cluster/addons/dns: the pods of both CoreDNS and kube-dns have this label.
 */
final class ClusterDns {
    static final String NAMESPACE = "kube-system";
    static final String LABEL = "k8s-app=kube-dns";

    private ClusterDns() {}

    static List<LivePod> servers(LiveObjects live) {
        return live.all("Pod").stream()
                .filter(pod -> pod.namespace().equals(NAMESPACE))
                .filter(pod ->
                        Nodes.text(pod.root(), "metadata", "labels", "k8s-app").equals("kube-dns"))
                .map(LivePod::new)
                .toList();
    }

    /** Null if a server is ready, or none is visible. */
    static @Nullable DiagnosedProblem problem(LiveObjects live) {
        List<LivePod> servers = servers(live);
        if (servers.isEmpty() || servers.stream().anyMatch(LivePod::isReady)) {
            return null;
        }
        DiagnosedProblem first = Objects.requireNonNull(new PodProblems(live, servers.getFirst()).first());
        return new DiagnosedProblem(
                Kind.CAUSE,
                "",
                "no cluster DNS pod is ready: pod " + first.pod() + ": " + first.what(),
                "members cannot resolve each other's names",
                first.next());
    }
}
