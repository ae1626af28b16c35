package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A NetworkPolicy's rules have no names and no order, so they are compared by the traffic that they allow. */
public final class PolicyChange {
    private static final String WELL_KNOWN = "app.kubernetes.io/";
    static final String NAMESPACE_NAME = "kubernetes.io/metadata.name";

    private PolicyChange() {}

    /** Reports the rules of both directions, and returns the other differences. */
    static List<Difference> check(ChangedObject subject) {
        List<Difference> others = new ArrayList<>(subject.differences());
        Pair pair = subject.pair();
        for (String direction : List.of("ingress", "egress")) {
            Set<String> before = traffic(Objects.requireNonNull(pair.before()), direction);
            Set<String> after = traffic(pair.document(), direction);
            StringJoiner lines = new StringJoiner("\n");
            before.stream()
                    .filter(each -> !after.contains(each))
                    .forEach(each -> lines.add("no longer allows " + each));
            after.stream().filter(each -> !before.contains(each)).forEach(each -> lines.add("allows " + each));
            if (others.removeIf(difference -> difference.startsWith("spec", direction))) {
                subject.add(
                        Effect.IN_PLACE,
                        CommonRules.IN_PLACE,
                        pair.spot("spec", direction),
                        lines.length() == 0 ? "other rules for the same traffic" : lines.toString());
            }
        }
        return others;
    }

    public static Set<String> traffic(Document policy, String direction) {
        String preposition = direction.equals("ingress") ? "from" : "to";
        Set<String> traffic = new LinkedHashSet<>();
        for (MapNode rule : Nodes.maps(policy.root(), "spec", direction)) {
            List<String> ports =
                    Nodes.maps(rule, "ports").stream().map(PolicyChange::port).toList();
            List<String> peers = Nodes.maps(rule, preposition).stream()
                    .map(PolicyChange::peer)
                    .toList();
            for (String port : ports.isEmpty() ? List.of("all ports") : ports) {
                for (String peer : peers.isEmpty() ? List.of("anywhere") : peers) {
                    traffic.add(port + " " + preposition + " " + peer);
                }
            }
        }
        return traffic;
    }

    static String port(MapNode port) {
        String protocol = Nodes.text(port, "protocol");
        String first = Nodes.text(port, "port");
        String last = Nodes.text(port, "endPort");
        if (first.isEmpty()) {
            return "all " + (protocol.isEmpty() ? "TCP" : protocol) + " ports";
        }
        return (last.isEmpty() ? "port " + first : "ports " + first + "-" + last)
                + (protocol.isEmpty() || protocol.equals("TCP") ? "" : "/" + protocol);
    }

    static String peer(MapNode peer) {
        if (peer.get("ipBlock") instanceof MapNode block) {
            String except =
                    Nodes.items(block, "except").stream().map(Nodes::text).collect(Collectors.joining(", "));
            return Nodes.text(block, "cidr") + (except.isEmpty() ? "" : " except " + except);
        }
        String labels = selector(peer.get("podSelector"));
        String pods = labels.isEmpty() ? "all pods" : "pods " + labels;
        if (peer.get("namespaceSelector") == null) {
            return pods;
        }
        String namespaces = selector(peer.get("namespaceSelector"));
        return pods
                + (namespaces.isEmpty()
                        ? " in all namespaces"
                        : namespaces.startsWith(NAMESPACE_NAME + "=") && !namespaces.contains(",")
                                ? " in namespace " + namespaces.substring(NAMESPACE_NAME.length() + 1)
                                : " in namespaces " + namespaces);
    }

    /** As kubectl takes it, but {@code app.kubernetes.io/name} is {@code .../name}. */
    static String selector(@Nullable Node selector) {
        StringJoiner terms = new StringJoiner(",");
        new TreeMap<>(Nodes.strings(selector, "matchLabels"))
                .forEach((key, value) -> terms.add(key.replace(WELL_KNOWN, ".../") + "=" + value));
        for (MapNode term : Nodes.maps(selector, "matchExpressions")) {
            String values =
                    Nodes.items(term, "values").stream().map(Nodes::text).collect(Collectors.joining(","));
            terms.add(Nodes.text(term, "key") + " " + Nodes.text(term, "operator")
                    + (values.isEmpty() ? "" : " (" + values + ")"));
        }
        return terms.toString();
    }
}
