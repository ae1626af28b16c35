package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Evaluates NetworkPolicies for a workload's pods. A rule that cannot be evaluated with certainty counts as allowing. */
public final class Policies {
    private static final String DNS = "53";

    private final Workload workload;
    private final String direction;
    private final List<Document> policies = new ArrayList<>();

    private Policies(Workload workload, String direction) {
        this.workload = workload;
        this.direction = direction;
    }

    /** Returns the NetworkPolicies that select the pods of each of these workloads, by its document. */
    public static Map<Document, List<Document>> selecting(List<Workload> workloads, Inventory all) {
        Map<String, List<Workload>> byNamespace = new HashMap<>();
        workloads.forEach(set -> Groups.add(byNamespace, set.namespace(), set));
        PodIndex index = new PodIndex(workloads);
        Map<Document, List<Document>> bySet = new HashMap<>();
        for (Document policy : all.documents()) {
            if (!policy.kind().equals("NetworkPolicy")) {
                continue;
            }
            Node selector = Nodes.find(policy.root(), "spec", "podSelector");
            Map<String, String> labels = Nodes.strings(selector, "matchLabels");
            for (Workload set : labels.isEmpty()
                    ? byNamespace.getOrDefault(policy.namespace(), List.of())
                    : index.selectedBy(policy.namespace(), labels)) {
                if (selects(selector, set.podLabels())) {
                    Groups.add(bySet, set.document(), policy);
                }
            }
        }
        return bySet;
    }

    /** Evaluates the ingress policies among those that select the pods. */
    public static Policies ingress(Workload workload, List<Document> selecting) {
        return of(workload, selecting, "Ingress");
    }

    /** Evaluates the egress policies among those that select the pods. */
    public static Policies egress(Workload workload, List<Document> selecting) {
        return of(workload, selecting, "Egress");
    }

    private static Policies of(Workload workload, List<Document> selecting, String type) {
        Policies found = new Policies(workload, type.toLowerCase(Locale.ROOT));
        for (Document document : selecting) {
            if (isAbout(document, type)) {
                found.policies.add(document);
            }
        }
        return found;
    }

    /** Without policyTypes, a policy applies to ingress, and to egress if it has egress rules. */
    private static boolean isAbout(Document policy, String type) {
        List<Node> types = Nodes.items(policy.root(), "spec", "policyTypes");
        if (types.isEmpty()) {
            return type.equals("Ingress") || Nodes.find(policy.root(), "spec", "egress") != null;
        }
        for (Node each : types) {
            if (Nodes.text(each).equals(type)) {
                return true;
            }
        }
        return false;
    }

    /** The policies that select the pods; none means that all is allowed. */
    public List<Document> policies() {
        return policies;
    }

    /** Whether the workload's pods may connect to each other on the port. */
    public boolean allowsMembers(String port) {
        return allows(port, true);
    }

    /** Whether the port is open to any peer at all. */
    public boolean allowsAnyPeer(String port) {
        for (Document policy : policies) {
            for (MapNode rule : Nodes.maps(policy.root(), "spec", direction)) {
                if (opens(rule, port)) {
                    return true;
                }
            }
        }
        return policies.isEmpty();
    }

    /** Whether the port is open to any address that is not a pod's. */
    public boolean allowsExternalClients(String port) {
        for (Document policy : policies) {
            for (MapNode rule : Nodes.maps(policy.root(), "spec", direction)) {
                List<MapNode> peers = Nodes.maps(rule, "from");
                if (opens(rule, port)
                        && (peers.isEmpty() || peers.stream().anyMatch(peer -> peer.get("ipBlock") != null))) {
                    return true;
                }
            }
        }
        return policies.isEmpty();
    }

    /** Whether the pods may send DNS queries. */
    public boolean allowsDns() {
        return allows(DNS, false);
    }

    /** Returns a policy that certainly selects the pods, and so denies what no rule allows. */
    public Optional<Document> restricting() {
        return policies.stream()
                .filter(policy -> LabelSelectors.selectsAny(
                        Nodes.find(policy.root(), "spec", "podSelector"), List.of(workload.podLabels())))
                .findFirst();
    }

    /** Whether an egress rule may allow the destination. */
    public boolean mayReach(Egress destination) {
        return policies.isEmpty()
                || policies.stream()
                        .flatMap(policy -> Nodes.maps(policy.root(), "spec", direction).stream())
                        .anyMatch(rule -> {
                            List<MapNode> peers = Nodes.maps(rule, "to");
                            return mayOpen(rule, destination)
                                    && (peers.isEmpty() || peers.stream().anyMatch(peer -> mayBe(peer, destination)));
                        });
    }

    /** A policy sees the port behind a Service, which can be any. */
    private boolean mayOpen(MapNode rule, Egress destination) {
        List<MapNode> ports = Nodes.maps(rule, "ports");
        // Resolvers ask by UDP first, and a rule's default is TCP.
        if (destination.kind() == Egress.Kind.DNS
                && !ports.isEmpty()
                && ports.stream().noneMatch(each -> Nodes.text(each, "protocol").equals("UDP"))) {
            return false;
        }
        if (destination.kind() == Egress.Kind.DNS || destination.kind() == Egress.Kind.EXTERNAL) {
            return opens(rule, destination.port());
        }
        return ports.isEmpty()
                || ports.stream()
                        .anyMatch(each -> each.get("endPort") != null
                                || !(Nodes.text(each, "port").equals(DNS) || isDns(Nodes.text(each, "port"), DNS)));
    }

    private boolean mayBe(MapNode peer, Egress destination) {
        Node namespaces = peer.get("namespaceSelector");
        return peer.get("ipBlock") != null
                || switch (destination.kind()) {
                    case DNS -> namespaces != null;
                    case EXTERNAL -> false;
                    // It is on the host network, which only some network plugins match by labels.
                    case API_SERVER -> Nodes.contains(peer, "apiserver");
                    case SERVICE ->
                        (namespaces == null
                                        ? destination.namespace().equals(workload.namespace())
                                        : LabelSelectors.maySelect(namespaces, destination.namespace()))
                                && (destination.pods().isEmpty()
                                        || destination.pods().stream()
                                                .anyMatch(labels -> labels.entrySet()
                                                        .containsAll(Labels.withoutState(Nodes.strings(
                                                                        peer, "podSelector", "matchLabels"))
                                                                .entrySet())));
                };
    }

    private boolean allows(String port, boolean amongMembers) {
        for (Document policy : policies) {
            for (MapNode rule : Nodes.maps(policy.root(), "spec", direction)) {
                if (opens(rule, port) && reaches(rule, amongMembers)) {
                    return true;
                }
            }
        }
        return policies.isEmpty();
    }

    private boolean opens(MapNode rule, String port) {
        List<MapNode> ports = Nodes.maps(rule, "ports");
        for (MapNode each : ports) {
            String from = Nodes.text(each, "port");
            int last = Nodes.integer(each, 0, "endPort");
            boolean isInRange = last > 0
                    && Names.isDecimal(from, 5)
                    && Names.isDecimal(port, 5)
                    && Integer.parseInt(from) <= Integer.parseInt(port)
                    && Integer.parseInt(port) <= last;
            // The cluster's DNS pods may listen on another port than their Service.
            if (from.isEmpty() || from.equals(port) || isInRange || isNamed(from, port) || isDns(from, port)) {
                return true;
            }
        }
        return ports.isEmpty();
    }

    private static boolean isDns(String name, String port) {
        return port.equals(DNS) && (name.startsWith("dns") || name.equals("5353") || name.equals("8053"));
    }

    private boolean isNamed(String name, String port) {
        for (MapNode container : workload.allContainers()) {
            MapNode found = Nodes.named(Nodes.maps(container, "ports"), name);
            if (found != null && Nodes.text(found, "containerPort").equals(port)) {
                return true;
            }
        }
        return false;
    }

    private boolean reaches(MapNode rule, boolean members) {
        List<MapNode> peers = Nodes.maps(rule, direction.equals("ingress") ? "from" : "to");
        for (MapNode peer : peers) {
            boolean reaches = members ? isMember(peer) : peer.get("namespaceSelector") != null;
            if (reaches || isPrivate(peer)) {
                return true;
            }
        }
        return peers.isEmpty();
    }

    /** Whether the CIDR block may contain pod IPs: it is private, or covers all addresses. */
    private static boolean isPrivate(MapNode peer) {
        String block = Nodes.text(peer, "ipBlock", "cidr");
        return block.endsWith("/0")
                || block.startsWith("10.")
                || block.startsWith("192.168.")
                || block.startsWith("100.")
                || block.startsWith("172.")
                // NodeLocal DNSCache has a link-local address.
                || block.startsWith("169.254.")
                || block.startsWith("fd");
    }

    /** A namespace that is chosen by its labels may be the workload's own. */
    private boolean isMember(MapNode peer) {
        return peer.get("ipBlock") == null && selects(peer.get("podSelector"), workload.podLabels());
    }

    /** An empty selector selects all pods, and expressions may. */
    private static boolean selects(@Nullable Node selector, Map<String, String> labels) {
        return labels.entrySet()
                .containsAll(Nodes.strings(selector, "matchLabels").entrySet());
    }
}
