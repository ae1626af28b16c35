package dev.statefulstack.internal.compose;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/**
 * The one pod of a workload.
 *
 * @param stack the id of its stack
 * @param service the name of its main container's Compose service
 * @param aliases the DNS names that reach it, its own first
 * @param published the ports on the host, by the port that clients in Kubernetes use
 */
record LocalPod(
        Workload workload,
        String stack,
        String service,
        Set<String> aliases,
        SortedMap<Integer, PublishedPort> published) {
    /** A port of the host, and that of the container to which it leads. */
    record PublishedPort(int host, int container) {}

    /** Whether the object runs locally. CronJobs do not: they only back up, or repeat a Job. */
    static boolean runs(Document object) {
        return List.of("StatefulSet", "Deployment", "Job").contains(object.kind());
    }

    /** Returns the workload's name. A Job's has no hash, so that a changed Job replaces its container. */
    static String stableName(Workload pods) {
        return pods.isJob() ? pods.name().replaceFirst("-[0-9a-f]{8}$", "") : pods.name();
    }

    static String id(Workload pods) {
        return pods.namespace() + "/" + stableName(pods);
    }

    static String hostName(Workload pods) {
        return pods.isStatefulSet() ? pods.firstPod() : stableName(pods);
    }

    /** Returns the number of a port that may be named; 0 if no container has the name. */
    static int port(Workload pods, String port) {
        return pods.allContainers().stream()
                .flatMap(container -> Nodes.maps(container, "ports").stream())
                .filter(each -> Nodes.text(each, "name").equals(port))
                .map(each -> Nodes.integer(each, 0, "containerPort"))
                .findFirst()
                .orElseGet(() -> port.matches("\\d{1,5}") ? Integer.parseInt(port) : 0);
    }

    /** Stands in for the pod's IP address, which Docker chooses only at the start. */
    String address() {
        return aliases.iterator().next();
    }

    /** Returns the name of a volume in the Compose project. It does not depend on other stacks, because it holds data. */
    String volume(String name) {
        return id(workload).replace('/', '_') + "_" + name;
    }
}
