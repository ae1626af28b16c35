package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Policies;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Names;
import java.util.List;
import java.util.Map;

/** Checks that the NetworkPolicies of a StatefulSet open the ports that Prometheus scrapes. */
final class ScrapedPorts {
    static final Rule BLOCKED = Rule.warning(
            "policy-blocks-metrics",
            "every scrape times out, so there are no metrics, and alerts about these servers never fire",
            "Kubernetes documentation: network policies; strimzi/strimzi-kafka-operator issue 926");

    private final Inventory all;
    private final Map<Document, List<Document>> policies;

    /** A network plugin's own kind of policy may open any port. */
    private final boolean hasOtherPolicies;

    ScrapedPorts(Inventory all) {
        this.all = all;
        policies = Policies.selecting(all.sets(), all);
        hasOtherPolicies = all.customResources().stream()
                .anyMatch(document -> document.kind().endsWith("NetworkPolicy"));
    }

    void checkServiceMonitor(Document monitor, ServiceDocument service) {
        for (MapNode endpoint : Nodes.maps(monitor.root(), "spec", "endpoints")) {
            String target = Nodes.text(endpoint, "targetPort");
            MapNode port =
                    endpoint.get("port") == null ? null : Nodes.named(service.ports(), Nodes.text(endpoint, "port"));
            if (port != null) {
                target = Nodes.text(port, port.get("targetPort") == null ? "port" : "targetPort");
            }
            for (Workload workload : all.servedBy(service)) {
                check(monitor, workload, target);
            }
        }
    }

    /** Skips selectors that need more than the labels in the monitor's own namespace. */
    void checkPodMonitor(Document monitor) {
        Map<String, String> labels = Nodes.strings(monitor.root(), "spec", "selector", "matchLabels");
        if (labels.isEmpty()
                || Nodes.find(monitor.root(), "spec", "selector", "matchExpressions") != null
                || Nodes.find(monitor.root(), "spec", "namespaceSelector", "matchNames") != null) {
            return;
        }
        for (MapNode endpoint : Nodes.maps(monitor.root(), "spec", "podMetricsEndpoints")) {
            for (Workload workload : all.pods().selectedBy(monitor.namespace(), labels)) {
                check(monitor, workload, Nodes.text(endpoint, endpoint.get("port") == null ? "portNumber" : "port"));
            }
        }
    }

    private void check(Document monitor, Workload workload, String port) {
        String number = number(workload, port);
        Policies ingress = Policies.ingress(workload, policies.getOrDefault(workload.document(), List.of()));
        if (!hasOtherPolicies && Names.isDecimal(number, 5) && !ingress.allowsAnyPeer(number)) {
            ingress.policies()
                    .getFirst()
                    .report(
                            BLOCKED,
                            "spec.ingress",
                            "no rule opens port " + number + " of " + workload.name() + ", which " + monitor
                                    + " scrapes",
                            "allow port " + number + " from the namespace of Prometheus");
        }
    }

    private static String number(Workload workload, String port) {
        for (MapNode container : workload.allContainers()) {
            MapNode named = port.isEmpty() ? null : Nodes.named(Nodes.maps(container, "ports"), port);
            if (named != null) {
                return Nodes.text(named, "containerPort");
            }
        }
        return port;
    }
}
