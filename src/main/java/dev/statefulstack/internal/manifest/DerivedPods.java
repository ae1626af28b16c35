package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the Jobs of commands and procedures inherit from the workload that they are made from. They keep all that does not get in their
 * way, so that they follow the user's options and edits, and pass the same admission policies.
 */
public final class DerivedPods {
    private static final MapNode EMPTY = new MapNode(List.of());

    private DerivedPods() {}

    /** Returns the spec of a pod that runs once, beside the workload's pods. The caller replaces its containers and volumes. */
    public static MapNode spec(Workload workload) {
        MapNode pod = without(
                workload.template().get("spec"),
                "initContainers",
                "topologySpreadConstraints",
                "readinessGates",
                "hostname",
                "subdomain",
                "resources",
                "resourceClaims");
        if (!workload.isJob() && pod.get("affinity") instanceof MapNode affinity) {
            pod = pod.with("affinity", affinity.with("podAntiAffinity", null));
        }
        return pod.withEntry("restartPolicy", ScalarNode.string("Never"))
                .withEntry("automountServiceAccountToken", ScalarNode.bool(false));
    }

    /** Returns the pods' annotations, without those that ask for a sidecar or for scrapes, or that name a container. */
    public static MapNode annotations(Workload workload) {
        return new MapNode(without(Nodes.find(workload.template(), "metadata", "annotations")).entries().stream()
                .filter(entry -> !entry.key()
                                .text()
                                .matches(
                                        "(statefulstack\\.dev|prometheus\\.io|(kubectl|container\\..*)\\.kubernetes\\.io)/.*")
                        && !Meshes.isOptIn(entry.key().text(), Nodes.text(entry.value())))
                .toList());
    }

    /** Returns the container without its command, and without what only a server needs. */
    public static MapNode container(MapNode original) {
        return without(
                original,
                "command",
                "args",
                "ports",
                "startupProbe",
                "readinessProbe",
                "livenessProbe",
                "lifecycle",
                "restartPolicy",
                "resizePolicy",
                "volumeDevices");
    }

    /** The same without volumes, Secrets and ConfigMaps, which may not exist yet. */
    public static MapNode standaloneContainer(MapNode original) {
        return without(container(original), "envFrom", "volumeMounts", "workingDir")
                .with(
                        "env",
                        new ListNode(Nodes.items(original, "env").stream()
                                .filter(variable -> Nodes.find(variable, "valueFrom") == null)
                                .toList()));
    }

    private static MapNode without(@Nullable Node node, String... keys) {
        MapNode kept = node instanceof MapNode map ? map : EMPTY;
        for (String key : keys) {
            kept = kept.with(key, null);
        }
        return kept;
    }
}
