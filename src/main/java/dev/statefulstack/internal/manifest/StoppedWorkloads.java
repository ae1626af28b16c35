package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Names;
import java.util.List;

/** The StatefulSets and Deployments of a stack that calls {@code stopped()}. They have no replicas, and remember how many they had. */
public final class StoppedWorkloads {
    private StoppedWorkloads() {}

    /** Whether the object is one. It is not after somebody has scaled it up. */
    public static boolean is(Document document) {
        return recorded(document) > 0 && Nodes.integer(document.root(), 1, "spec", "replicas") == 0;
    }

    /** Whether the documents have one of this stack, which is named as by {@link Document#stackId}. */
    public static boolean areIn(List<Document> documents, String stack) {
        return documents.stream().anyMatch(each -> each.stackId().equals(stack) && is(each));
    }

    /** Returns a stopped workload with the replicas that it starts with, and any other object as it is. */
    public static Document started(Document document) {
        if (!is(document)
                || !(document.root().get("spec") instanceof MapNode spec)
                || !(spec.get("replicas") instanceof ScalarNode zero)) {
            return document;
        }
        boolean isAutoscaled = Nodes.find(document.root(), "metadata", "annotations", Labels.AUTOSCALED) != null;
        ScalarNode replicas = new ScalarNode(zero.kind(), String.valueOf(recorded(document)), zero.position());
        return document.withRoot(document.root().with("spec", spec.with("replicas", isAutoscaled ? null : replicas)));
    }

    private static int recorded(Document document) {
        String replicas = Nodes.text(document.root(), "metadata", "annotations", Labels.STOPPED_REPLICAS);
        return Names.isDecimal(replicas, 9) ? Integer.parseInt(replicas) : 0;
    }
}
