package dev.statefulstack.stack;

import dev.statefulstack.internal.model.manifest.LabelSelectors;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.tree.MapNode;
import dev.statefulstack.tree.Node;
import java.util.List;
import java.util.Map;

/**
 * A NetworkPolicy among the custom objects. Policies are additive, so it can allow a client that the stack's policy does not. Conditions
 * that manifests cannot decide, such as namespace labels or pod addresses, count as a match.
 */
record IngressPolicy(MapNode root) {

    /** @param servers the labels of the server pods, which are in the policy's namespace */
    boolean admits(Caller caller, List<Map<String, String>> servers) {
        List<Node> types = Nodes.items(root, "spec", "policyTypes");
        boolean isIngress = types.isEmpty() || types.stream().map(Nodes::text).anyMatch("Ingress"::equals);
        return isIngress
                && LabelSelectors.selectsAny(Nodes.find(root, "spec", "podSelector"), servers)
                && Nodes.maps(root, "spec", "ingress").stream()
                        .anyMatch(rule -> opens(rule, caller) && isFrom(rule, caller));
    }

    private static boolean opens(MapNode rule, Caller caller) {
        List<MapNode> ports = Nodes.maps(rule, "ports");
        return ports.isEmpty()
                || caller.ports().stream().allMatch(port -> ports.stream().anyMatch(open -> covers(open, port)));
    }

    private static boolean covers(MapNode open, String port) {
        String first = Nodes.text(open, "port");
        if (!Names.isDecimal(first, 5) || !Names.isDecimal(port, 5)) {
            return true;
        }
        int from = Integer.parseInt(first);
        int number = Integer.parseInt(port);
        return from <= number && number <= Nodes.integer(open, from, "endPort");
    }

    private boolean isFrom(MapNode rule, Caller caller) {
        List<MapNode> peers = Nodes.maps(rule, "from");
        return peers.isEmpty() || peers.stream().anyMatch(peer -> isPeer(peer, caller));
    }

    private boolean isPeer(MapNode peer, Caller caller) {
        if (peer.get("ipBlock") != null) {
            return true;
        }
        Node namespaces = peer.get("namespaceSelector");
        boolean isInNamespace = namespaces == null
                ? caller.namespace().equals(Nodes.text(root, "metadata", "namespace"))
                : LabelSelectors.maySelect(namespaces, caller.namespace());
        return isInNamespace
                && (caller.pods().isEmpty() || LabelSelectors.selectsAny(peer.get("podSelector"), caller.pods()));
    }
}
