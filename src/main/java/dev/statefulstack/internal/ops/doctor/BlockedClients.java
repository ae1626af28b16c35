package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.ClientPod;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.ops.cluster.ClientPods;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Read;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reports the pods that have a stack's address, and that its NetworkPolicies block. That may be intended, so each is a warning. */
public final class BlockedClients {
    private BlockedClients() {}

    /**
     * Returns the lines about the clients and the servers of a namespace.
     *
     * @param stacks the servers to report; empty for all
     */
    public static List<String> diagnose(Kube kube, String namespace, List<String> stacks) {
        ClientPods pods = ClientPods.read(kube, List.of(namespace));
        Map<String, List<ClientPod>> byTarget = new TreeMap<>();
        pods.all().stream()
                .filter(pod -> pod.namespace().equals(namespace)
                        || pod.service().namespace().equals(namespace))
                .forEach(pod -> byTarget.computeIfAbsent(pod.service().namespace(), _ -> new ArrayList<>())
                        .add(pod));
        List<String> lines = new ArrayList<>();
        Set<String> unread = new TreeSet<>(pods.unread().isEmpty() ? List.of() : List.of(pods.unread()));
        byTarget.forEach((target, clients) -> {
            Read objects = kube.read(target, "services,statefulsets,deployments,networkpolicies");
            if (objects.isUnknown()) {
                unread.add("the NetworkPolicies of " + target);
            } else {
                report(clients, new Documents(objects.documents()), stacks, lines);
            }
        });
        if (!unread.isEmpty()) {
            lines.add("not checked: blocked clients, without access to " + String.join(", ", unread));
        }
        return lines.stream().map(Printable::line).toList();
    }

    private static void report(List<ClientPod> clients, Documents objects, List<String> stacks, List<String> lines) {
        record Blocked(String stack, String namespace) {}
        Map<Blocked, Set<String>> blocked = new LinkedHashMap<>();
        for (ClientPod pod : clients) {
            pod.blockedBy(objects).stream()
                    .filter(policy -> policy.isGenerated() && (stacks.isEmpty() || stacks.contains(policy.stack())))
                    .map(Document::stackId)
                    .forEach(stack -> blocked.computeIfAbsent(new Blocked(stack, pod.namespace()), _ -> new TreeSet<>())
                            .add(pod.toString()));
        }
        blocked.forEach(
                (each, names) -> lines.addAll(
                        List.of(
                                "warning [client-kept-out] the NetworkPolicy of " + each.stack()
                                        + " blocks these pods, which have its address: "
                                        + Counts.first(5, List.copyOf(names)),
                                "  why:   their connections time out",
                                "  fix:   declare the application with .uses(...), or call .clientsFrom(\""
                                        + each.namespace()
                                        + "\") on the stack. The first such call replaces the stack's own namespace, so name that too")));
    }
}
