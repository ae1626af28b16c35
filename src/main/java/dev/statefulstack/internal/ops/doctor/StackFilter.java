package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import java.util.List;

/** Limits a diagnosis to some stacks of a namespace. */
public final class StackFilter {
    private StackFilter() {}

    /**
     * Returns the objects without the workloads of other stacks. Services, PVCs and events stay, because any of them can be the cause.
     *
     * @param stacks names of stacks or StatefulSets; empty for all
     */
    public static List<Document> only(List<String> stacks, List<Document> objects) {
        if (stacks.isEmpty()) {
            return objects;
        }
        return objects.stream()
                .filter(each -> stacks.contains(each.stack())
                        || switch (each.kind()) {
                            case "StatefulSet" -> stacks.contains(each.name());
                            case "Job", "CronJob" -> false;
                            // The pods of other StatefulSets get no report, but can share a Service or a
                            // PodDisruptionBudget.
                            case "Pod" ->
                                Nodes.maps(each.root(), "metadata", "ownerReferences").stream()
                                        .anyMatch(owner ->
                                                !Nodes.text(owner, "kind").equals("Job"));
                            default -> true;
                        })
                .toList();
    }
}
