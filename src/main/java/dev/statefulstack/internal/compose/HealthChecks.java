package dev.statefulstack.internal.compose;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates a readiness probe into a health check. Docker only runs commands, so a copy of BusyBox opens the ports. */
final class HealthChecks {
    /** The volume with that copy, and where containers mount it. */
    static final String TOOLS = "tools";

    static final String MOUNT = "/.statefulstack";

    private static final String BUSYBOX = MOUNT + "/busybox";

    /** The failures of a server that is starting do not count for this long. */
    private static final String START_PERIOD = "10m";

    private HealthChecks() {}

    /**
     * Returns null for a container without probes.
     *
     * @param weaker is told if the check proves less than the probe
     */
    static @Nullable MapNode of(
            LocalPod pod, MapNode container, Map<String, String> variables, Consumer<String> weaker) {
        Node probe = container.get(container.get("readinessProbe") == null ? "startupProbe" : "readinessProbe");
        if (probe == null) {
            return null;
        }
        List<String> test = new ArrayList<>(List.of("CMD"));
        if (Nodes.find(probe, "exec") == null) {
            test.addAll(overNetwork(pod, probe, weaker));
        }
        // Source: kubernetes/kubernetes pkg/kubelet/prober/prober.go, which expands references in the command.
        Nodes.items(Nodes.find(probe, "exec"), "command")
                .forEach(word -> test.add(EnvReferences.expand(Nodes.text(word), variables)));
        return Trees.map(
                "test",
                test,
                "interval",
                "10s",
                "timeout",
                Math.max(5, Nodes.integer(probe, 1, "timeoutSeconds")) + "s",
                "retries",
                Nodes.integer(probe, 3, "failureThreshold"),
                "start_period",
                START_PERIOD,
                "start_interval",
                "500ms");
    }

    static boolean needsTools(@Nullable MapNode check) {
        return Nodes.texts(check).contains(BUSYBOX);
    }

    private static List<String> overNetwork(LocalPod pod, Node probe, Consumer<String> weaker) {
        String kind = Stream.of("httpGet", "grpc")
                .filter(each -> Nodes.find(probe, each) != null)
                .findFirst()
                .orElse("tcpSocket");
        String port = Integer.toString(LocalPod.port(pod.workload(), Nodes.text(probe, kind, "port")));
        if (kind.equals("httpGet") && !Nodes.text(probe, kind, "scheme").equals("HTTPS")) {
            List<String> command = new ArrayList<>(List.of(BUSYBOX, "wget", "-q", "-Y", "off", "-O", "/dev/null"));
            Nodes.maps(probe, kind, "httpHeaders")
                    .forEach(header ->
                            command.add("--header=" + Nodes.text(header, "name") + ": " + Nodes.text(header, "value")));
            command.add("http://" + pod.address() + ":" + port + "/"
                    + Nodes.text(probe, kind, "path").replaceFirst("^/", ""));
            return List.copyOf(command);
        }
        if (!kind.equals("tcpSocket")) {
            weaker.accept(
                    "the " + (kind.equals("grpc") ? "gRPC" : "HTTPS") + " probe only checks that its port is open");
        }
        return List.of(BUSYBOX, "nc", "-z", pod.address(), port);
    }
}
