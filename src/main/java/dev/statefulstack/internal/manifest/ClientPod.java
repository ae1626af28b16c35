package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.Labels;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A running pod whose settings have the address of a Service.
 *
 * @param port empty if the address has none
 */
public record ClientPod(
        String namespace, String name, Map<String, String> labels, ServiceAddress service, String port) {

    /** Returns the policies of a generated server that keep this pod out; empty if it can connect, or calls none of these objects. */
    public List<Document> blockedBy(Documents objects) {
        List<Document> near = objects.in(service.namespace());
        return objects.named(service.namespace(), service.name()).stream()
                .filter(each -> each.kind().equals("Service") && each.isGenerated())
                .flatMap(each -> blocking(each, near).stream())
                .toList();
    }

    private List<Document> blocking(Document target, List<Document> near) {
        Map<String, String> selector = Nodes.strings(target.root(), "spec", "selector");
        // A pod gets its role as a label only when it runs.
        List<Map<String, String>> servers = Workload.in(near).stream()
                .filter(each -> (each.isStatefulSet() || each.isDeployment())
                        && each.document().stack().equals(target.stack()))
                .map(Workload::podLabels)
                .filter(own -> selector.entrySet().stream()
                        .allMatch(term ->
                                own.getOrDefault(term.getKey(), term.getValue()).equals(term.getValue())))
                .toList();
        Set<String> ports = Nodes.maps(target.root(), "spec", "ports").stream()
                .filter(each -> Nodes.text(each, "port").equals(port))
                .map(each -> Nodes.text(each, "targetPort").matches("[0-9]+") ? Nodes.text(each, "targetPort") : port)
                .collect(Collectors.toSet());
        List<Document> policies = near.stream()
                .filter(each -> each.kind().equals("NetworkPolicy") && new IngressPolicy(each.root()).selects(servers))
                .toList();
        // A stack's own Jobs and exporters are admitted as it needs.
        boolean isOwn = namespace.equals(target.namespace())
                && target.label(Labels.INSTANCE).equals(labels.get(Labels.INSTANCE));
        return isOwn
                        || policies.stream()
                                .anyMatch(each -> new IngressPolicy(each.root())
                                        .admits(namespace, List.of(labels), ports, servers))
                ? List.of()
                : policies;
    }

    @Override
    public String toString() {
        return namespace + "/" + name;
    }
}
