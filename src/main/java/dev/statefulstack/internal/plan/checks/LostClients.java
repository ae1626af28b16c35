package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Description;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.IngressPolicy;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.IpAddresses;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reports the clients that a changed NetworkPolicy or load balancer no longer admits. */
public final class LostClients {
    private static final Rule LOST = Rule.warning(
            "clients-lose-access",
            "their connections time out, unless something outside these manifests admits them",
            "statefulstack");

    public static final Rule CLOSES = Rule.warning(
            "network-closes-by-default",
            "pods in other namespaces could connect until now, and their connections will time out",
            "statefulstack");

    /** Traffic that a policy allows. A null peer is anywhere, and a null port is all ports. */
    private record Access(@Nullable MapNode peer, @Nullable MapNode port) {}

    private static final String EVERY_CLIENT = "every client on ";

    private LostClients() {}

    /**
     * Returns the calls that admit the blocked clients again.
     *
     * @param namespaces those of the known clients that the policy blocks
     */
    public static String fix(Document policy, List<String> namespaces) {
        String calls = Stream.concat(Stream.of(policy.namespace()), namespaces.stream())
                .distinct()
                .map(namespace -> ".clientsFrom(\"" + namespace + "\")")
                .collect(Collectors.joining());
        return "name the clients of " + policy.stack() + ": " + calls
                + (namespaces.isEmpty() ? ".clientsFrom(namespace)" : "")
                + ", and Prometheus with .monitoring(...). Or keep the former access with .clientsFromAnywhere(). If no other pod connects,"
                + " use " + Verdicts.toAccept(CLOSES);
    }

    public static void check(Versions versions, Verdicts verdicts) {
        // A stack names its address ranges in both objects.
        Set<List<String>> reported = new HashSet<>();
        for (Pair pair : versions.pairs()) {
            Document before = pair.before();
            Document after = pair.after();
            if (before == null && after != null && isFirstPolicy(after, versions)) {
                reportClosing(pair, "any port", verdicts);
            }
            if (before == null || after == null) {
                continue;
            }
            List<String> lost = new ArrayList<>(
                    switch (pair.kind()) {
                        case "NetworkPolicy" -> ofPolicy(before, after, versions);
                        case "Service" -> ofLoadBalancer(before, after);
                        default -> List.<String>of();
                    });
            List<String> open =
                    lost.stream().filter(each -> each.startsWith(EVERY_CLIENT)).toList();
            if (!open.isEmpty() && closesByDefault(before, after, open)) {
                lost.removeAll(open);
                reportClosing(
                        pair,
                        open.stream()
                                .map(each -> each.substring(EVERY_CLIENT.length()))
                                .distinct()
                                .collect(Collectors.joining(", ")),
                        verdicts);
            }
            lost.removeIf(clients -> !reported.add(List.of(after.stackId(), clients)));
            if (!lost.isEmpty()) {
                verdicts.add(Effect.IN_PLACE, LOST, pair.spot(), "no longer admits " + String.join("; ", lost));
            }
        }
    }

    /** A user who closes a client port in the same change has decided who connects. */
    private static boolean closesByDefault(Document before, Document after, List<String> open) {
        Description.NetworkFacts facts = after.description().network();
        return facts.hasDefaultClients()
                || (before.isGenerated()
                        && facts.metricsPorts().stream()
                                .map(port -> EVERY_CLIENT + "port " + port)
                                .toList()
                                .containsAll(open));
    }

    /** Whether a default policy selects running pods that had none. */
    private static boolean isFirstPolicy(Document policy, Versions versions) {
        if (!policy.description().network().hasDefaultClients()) {
            return false;
        }
        List<Document> former = versions.before().in(policy.namespace());
        List<Map<String, String>> pods = versions
                .before()
                .selected(policy.namespace(), Nodes.strings(policy.root(), "spec", "podSelector", "matchLabels"))
                .stream()
                .map(Workload::podLabels)
                .toList();
        return !pods.isEmpty()
                && former.stream()
                        .noneMatch(each ->
                                each.kind().equals("NetworkPolicy") && new IngressPolicy(each.root()).selects(pods));
    }

    private static void reportClosing(Pair policy, String ports, Verdicts verdicts) {
        verdicts.add(
                Effect.AT_RISK,
                CLOSES,
                policy.spot(),
                "other namespaces can no longer connect on " + ports,
                fix(policy.document(), List.of()));
    }

    private static List<String> ofLoadBalancer(Document before, Document after) {
        List<String> old = texts(before.root(), "spec", "loadBalancerSourceRanges");
        List<String> now = texts(after.root(), "spec", "loadBalancerSourceRanges");
        if (now.isEmpty() || !Nodes.text(before.root(), "spec", "type").equals("LoadBalancer")) {
            return List.of();
        }
        return (old.isEmpty() ? List.of("0.0.0.0/0") : old)
                .stream()
                        .filter(range -> now.stream().noneMatch(each -> contains(each, range)))
                        .map(LostClients::all)
                        .toList();
    }

    /** A port that closes for everybody is the Service's matter, unless a client is left without any. */
    private static List<String> ofPolicy(Document before, Document after, Versions versions) {
        List<Access> gone = notCovered(ingress(before), ingress(after), after.namespace());
        List<String> types = texts(after.root(), "spec", "policyTypes");
        if (gone.isEmpty() || (!types.isEmpty() && !types.contains("Ingress"))) {
            return List.of();
        }
        List<Access> now = versions.after().in(after.namespace()).stream()
                .filter(each -> each.kind().equals("NetworkPolicy")
                        && selectsAll(
                                Nodes.find(each.root(), "spec", "podSelector"),
                                Nodes.find(after.root(), "spec", "podSelector")))
                .flatMap(each -> ingress(each).stream())
                .toList();
        return gone.stream()
                .filter(old -> now.stream().noneMatch(each -> covers(each, old, after.namespace()))
                        && !isNoClient(old.peer(), after, versions))
                .filter(old -> old.port() == null
                        || now.stream().anyMatch(each -> hasPort(each.port(), old.port()))
                        || now.stream().noneMatch(each -> hasPeer(each.peer(), old.peer(), after.namespace())))
                .map(old -> old.peer() == null
                        ? EVERY_CLIENT + (old.port() == null ? "all ports" : PolicyChange.port(old.port()))
                        : old.peer().get("ipBlock") == null
                                ? PolicyChange.peer(old.peer())
                                : all(PolicyChange.peer(old.peer())))
                .toList();
    }

    /** Each search starts at the previous match. Peers keep their order, so the time is linear in the number of clients. */
    private static List<Access> notCovered(List<Access> before, List<Access> after, String namespace) {
        List<Access> gone = new ArrayList<>();
        int start = 0;
        for (Access old : before) {
            int skipped = 0;
            while (skipped < after.size() && !covers(after.get((start + skipped) % after.size()), old, namespace)) {
                skipped++;
            }
            if (skipped == after.size()) {
                gone.add(old);
            } else {
                start = (start + skipped) % after.size();
            }
        }
        return gone;
    }

    /** A part of the range may still be admitted. */
    private static String all(String range) {
        return "all of " + range;
    }

    /** Whether the peer is the stack itself, or workloads that this change removes. */
    private static boolean isNoClient(@Nullable MapNode peer, Document policy, Versions versions) {
        Map<String, String> labels = Nodes.strings(peer, "podSelector", "matchLabels");
        String namespace = namespace(peer, policy.namespace());
        return !labels.isEmpty()
                && ((namespace.equals(policy.namespace())
                                && policy.isGenerated()
                                && policy.stack().equals(labels.get(Labels.INSTANCE)))
                        || (!versions.before().selected(namespace, labels).isEmpty()
                                && versions.after().selected(namespace, labels).isEmpty()));
    }

    /** Empty unless the peer is in one namespace. */
    private static String namespace(@Nullable MapNode peer, String own) {
        return Nodes.find(peer, "namespaceSelector") == null
                ? own
                : Nodes.text(peer, "namespaceSelector", "matchLabels", PolicyChange.NAMESPACE_NAME);
    }

    private static List<Access> ingress(Document policy) {
        List<Access> all = new ArrayList<>();
        for (MapNode rule : Nodes.maps(policy.root(), "spec", "ingress")) {
            List<MapNode> peers = Nodes.maps(rule, "from");
            List<MapNode> ports = Nodes.maps(rule, "ports");
            for (int peer = 0; peer < Math.max(1, peers.size()); peer++) {
                for (int port = 0; port < Math.max(1, ports.size()); port++) {
                    all.add(new Access(
                            peers.isEmpty() ? null : peers.get(peer), ports.isEmpty() ? null : ports.get(port)));
                }
            }
        }
        return all;
    }

    private static boolean covers(Access wide, Access narrow, String namespace) {
        return hasPort(wide.port(), narrow.port()) && hasPeer(wide.peer(), narrow.peer(), namespace);
    }

    private static boolean hasPort(@Nullable MapNode wide, @Nullable MapNode narrow) {
        return wide == null || (narrow != null && PolicyChange.port(wide).equals(PolicyChange.port(narrow)));
    }

    private static boolean hasPeer(@Nullable MapNode wide, @Nullable MapNode narrow, String own) {
        if (wide == null || narrow == null) {
            return wide == null;
        }
        if (wide.get("ipBlock") != null || narrow.get("ipBlock") != null) {
            return contains(Nodes.text(wide, "ipBlock", "cidr"), Nodes.text(narrow, "ipBlock", "cidr"))
                    && texts(narrow, "ipBlock", "except").containsAll(texts(wide, "ipBlock", "except"));
        }
        Node namespaces = wide.get("namespaceSelector");
        boolean isBySelector = namespaces != null
                && (narrow.get("namespaceSelector") != null
                        || namespace(wide, own).isEmpty());
        boolean hasNamespaces = isBySelector
                ? selectsAll(namespaces, narrow.get("namespaceSelector"))
                : namespace(wide, own).equals(namespace(narrow, own));
        return hasNamespaces && selectsAll(wide.get("podSelector"), narrow.get("podSelector"));
    }

    private static boolean selectsAll(@Nullable Node wide, @Nullable Node narrow) {
        return Nodes.items(wide, "matchExpressions").isEmpty()
                ? Nodes.strings(narrow, "matchLabels")
                        .entrySet()
                        .containsAll(Nodes.strings(wide, "matchLabels").entrySet())
                : PolicyChange.selector(wide).equals(PolicyChange.selector(narrow));
    }

    private static boolean contains(String wide, String narrow) {
        String outer = prefix(wide);
        return wide.equals(narrow) || (!outer.isEmpty() && prefix(narrow).startsWith(outer));
    }

    /** Returns the family and the fixed bits of a CIDR range; empty if it is none. */
    private static String prefix(String range) {
        String[] parts = range.strip().split("/", -1);
        int bits = range.contains(":") ? 128 : 32;
        BigInteger address = bits == 32 ? IpAddresses.ipv4(parts[0]) : IpAddresses.ipv6(parts[0]);
        return address == null || parts.length != 2 || !parts[1].matches("[0-9]{1,3}")
                ? ""
                : bits + ":"
                        + address.setBit(bits).toString(2).substring(1, 1 + Math.min(bits, Integer.parseInt(parts[1])));
    }

    private static List<String> texts(MapNode node, String... path) {
        return Nodes.items(node, path).stream().map(Nodes::text).toList();
    }
}
