package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Checks ServiceMonitors against the Services that they select, and monitors against NetworkPolicies. */
final class MonitorCheck implements ManifestCheck {
    private static final String SOURCE = "prometheus-operator pkg/prometheus/promcfg.go generateServiceMonitorConfig";
    private static final Rule NOTHING = Rule.warning(
            "monitor-selects-nothing",
            "Prometheus gets no target and reports no error, so alerts about these servers never fire",
            SOURCE);
    private static final Rule PORT = Rule.warning(
            "monitor-port-missing",
            "Prometheus drops the targets without an error, so alerts about these servers never fire",
            SOURCE);

    @Override
    public List<Rule> rules() {
        return Rule.in(MonitorCheck.class, ScrapedPorts.class);
    }

    @Override
    public void check(Inventory all) {
        if (all.forPrometheus().isEmpty()) {
            return;
        }
        Map<String, List<ServiceDocument>> byLabel = new HashMap<>();
        for (ServiceDocument service : all.services()) {
            labels(service).forEach((key, value) -> Groups.add(byLabel, key + "=" + value, service));
        }
        ScrapedPorts scraped = new ScrapedPorts(all);
        for (Document monitor : all.forPrometheus()) {
            if (monitor.kind().equals("PodMonitor")) {
                scraped.checkPodMonitor(monitor);
            }
            // Without a selector it is a patch.
            if (monitor.kind().equals("ServiceMonitor") && Nodes.find(monitor.root(), "spec", "selector") != null) {
                // Only Services with the selector's rarest label are candidates, to avoid quadratic time.
                List<ServiceDocument> candidates = all.services();
                for (Map.Entry<String, String> label : wanted(monitor).entrySet()) {
                    List<ServiceDocument> some =
                            byLabel.getOrDefault(label.getKey() + "=" + label.getValue(), List.of());
                    candidates = some.size() < candidates.size() ? some : candidates;
                }
                check(monitor, candidates, scraped, all);
            }
        }
    }

    private static void check(Document monitor, List<ServiceDocument> candidates, ScrapedPorts scraped, Inventory all) {
        List<ServiceDocument> selected = new ArrayList<>();
        ServiceDocument elsewhere = null;
        for (ServiceDocument service : candidates) {
            if (Selectors.unmet(monitor, labels(service)).isEmpty()) {
                if (selectsNamespaceOf(monitor, service)) {
                    selected.add(service);
                    scraped.checkServiceMonitor(monitor, service);
                } else if (!monitor.isBuiltApartFrom(service.document())) {
                    elsewhere = service;
                }
            }
        }
        if (!selected.isEmpty()) {
            ports(monitor, selected, all);
        } else if (elsewhere != null) {
            monitor.report(
                    NOTHING,
                    "spec.selector",
                    elsewhere.document() + " has the labels, but the ServiceMonitor does not select its namespace",
                    "add " + elsewhere.document().namespace() + " to spec.namespaceSelector.matchNames");
        } else {
            idle(monitor, all);
        }
    }

    /** Its Service may come from a chart or an operator, so it is a warning only if a Service that is built with it nearly matches. */
    private static void idle(Document monitor, Inventory all) {
        Map<String, String> wanted = wanted(monitor);
        boolean seesServices = false;
        for (ServiceDocument service : all.services()) {
            if (!selectsNamespaceOf(monitor, service)) {
                continue;
            }
            seesServices |= all.seesPodsOf(service.document().namespace());
            if (monitor.isBuiltApartFrom(service.document())) {
                continue;
            }
            if (service.name().equals(monitor.name())
                    || Workload.selects(wanted, service.selector())
                    || ServiceCheck.isNearMiss(wanted, labels(service), () -> false)) {
                monitor.report(
                        NOTHING,
                        "spec.selector",
                        "the selector requires " + Selectors.unmet(monitor, labels(service)) + ", and "
                                + service.document() + " has the labels " + labels(service),
                        "use the same labels here and in the Service's metadata.labels; pod labels do not count");
                return;
            }
        }
        if (seesServices) {
            monitor.report(
                    NOTHING.as(Severity.INFO),
                    "spec.selector",
                    "no Service in these manifests matches the selector",
                    "use the metadata.labels of the Service that it should scrape");
        }
    }

    private static void ports(Document monitor, List<ServiceDocument> selected, Inventory all) {
        Set<String> names = new TreeSet<>();
        Set<String> ofPods = new TreeSet<>();
        boolean seesPods = true;
        for (ServiceDocument service : selected) {
            service.ports().forEach(port -> names.add(Nodes.text(port, "name")));
            List<Workload> served = all.servedBy(service);
            seesPods &= !served.isEmpty();
            for (Workload workload : served) {
                for (MapNode container : workload.allContainers()) {
                    for (MapNode port : Nodes.maps(container, "ports")) {
                        ofPods.add(Nodes.text(port, "name"));
                        ofPods.add(Nodes.text(port, "containerPort"));
                    }
                }
            }
        }
        names.remove("");
        String fix = names.isEmpty()
                ? "name the Service's port, and set port to that name"
                : "set port to one of the Service's port names: " + String.join(", ", names);
        List<MapNode> endpoints = Nodes.maps(monitor.root(), "spec", "endpoints");
        for (int i = 0; i < endpoints.size(); i++) {
            String port = Nodes.text(endpoints.get(i), "port");
            String target = Nodes.text(endpoints.get(i), "targetPort");
            String path = "spec.endpoints[" + i + "].";
            if (lacks(names, port)) {
                monitor.report(
                        PORT, path + "port", selected.getFirst().document() + " has no port named '" + port + "'", fix);
            } else if (port.isEmpty() && seesPods && lacks(ofPods, target)) {
                monitor.report(
                        PORT,
                        path + "targetPort",
                        "no container behind " + selected.getFirst().document() + " declares the port " + target,
                        fix);
            }
        }
    }

    /** Prometheus gets the name as a regular expression, and some people use that. */
    private static boolean lacks(Set<String> ports, String port) {
        return !port.isEmpty() && Names.containsOnly(port, "-_") && !ports.contains(port);
    }

    /** An object without a namespace can get any when it is applied. */
    private static boolean selectsNamespaceOf(Document monitor, ServiceDocument service) {
        String namespace = service.document().namespace();
        Node selector = Nodes.find(monitor.root(), "spec", "namespaceSelector");
        List<Node> names = Nodes.items(selector, "matchNames");
        if (namespace.isEmpty() || Nodes.text(selector, "any").equals("true")) {
            return true;
        }
        return names.isEmpty()
                ? monitor.namespace().isEmpty() || monitor.namespace().equals(namespace)
                : names.stream().map(Nodes::text).anyMatch(namespace::equals);
    }

    private static Map<String, String> wanted(Document monitor) {
        return Nodes.strings(monitor.root(), "spec", "selector", "matchLabels");
    }

    private static Map<String, String> labels(ServiceDocument service) {
        return Nodes.strings(service.document().root(), "metadata", "labels");
    }
}
