package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Names;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Evaluates a NetworkPolicy for one client. Conditions that manifests cannot decide, such as namespace labels or pod addresses, count as a
 * match.
 */
public record IngressPolicy(MapNode root) {

    /** Returns whether it restricts the connections to one of these pods, which are in its namespace. */
    public boolean selects(List<Map<String, String>> servers) {
        List<Node> types = Nodes.items(root, "spec", "policyTypes");
        return (types.isEmpty() || types.stream().map(Nodes::text).anyMatch("Ingress"::equals))
                && LabelSelectors.selectsAny(Nodes.find(root, "spec", "podSelector"), servers);
    }

    /**
     * Returns whether a rule lets the client connect.
     *
     * @param pods the labels of the client's pods; empty if they are unknown
     * @param ports those that it connects to; empty if any port will do
     * @param servers the labels of the server pods
     */
    public boolean admits(
            String namespace, List<Map<String, String>> pods, Set<String> ports, List<Map<String, String>> servers) {
        return selects(servers)
                && Nodes.maps(root, "spec", "ingress").stream()
                        .anyMatch(rule -> opens(rule, ports) && isFrom(rule, namespace, pods));
    }

    private static boolean opens(MapNode rule, Set<String> wanted) {
        List<MapNode> ports = Nodes.maps(rule, "ports");
        return ports.isEmpty()
                || wanted.stream().allMatch(port -> ports.stream().anyMatch(open -> covers(open, port)));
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

    private boolean isFrom(MapNode rule, String namespace, List<Map<String, String>> pods) {
        List<MapNode> peers = Nodes.maps(rule, "from");
        return peers.isEmpty() || peers.stream().anyMatch(peer -> isPeer(peer, namespace, pods));
    }

    private boolean isPeer(MapNode peer, String namespace, List<Map<String, String>> pods) {
        if (peer.get("ipBlock") != null) {
            return true;
        }
        Node namespaces = peer.get("namespaceSelector");
        boolean isInNamespace = namespaces == null
                ? namespace.equals(Nodes.text(root, "metadata", "namespace"))
                : LabelSelectors.maySelect(namespaces, namespace);
        return isInNamespace && (pods.isEmpty() || LabelSelectors.selectsAny(peer.get("podSelector"), pods));
    }
}
