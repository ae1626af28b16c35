package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;

/** One entry of an EndpointSlice. */
record SliceEndpoint(MapNode node) {
    String podName() {
        return Nodes.text(node, "targetRef", "name");
    }

    boolean hasAddressOf(LivePod pod) {
        return Nodes.items(node, "addresses").stream()
                .anyMatch(address -> pod.addresses().contains(Nodes.text(address)));
    }

    boolean isReady() {
        return !Nodes.text(node, "conditions", "ready").equals("false");
    }
}
