package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Names;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks port numbers and names in Services and pods. */
final class Ports implements ManifestCheck {
    private static final List<String> PROBES = List.of("startupProbe", "readinessProbe", "livenessProbe");
    private static final List<String> ACTIONS = List.of("tcpSocket", "httpGet");

    @Override
    public List<Rule> rules() {
        return Rule.in(PortRules.class);
    }

    @Override
    public void check(Inventory all) {
        for (ServiceDocument service : all.services()) {
            check(service.document(), "spec.ports", service.ports(), "port", new HashSet<>());
            serviceNames(service);
        }
        for (Workload workload : all.workloads()) {
            Set<String> ofPod = new HashSet<>();
            for (MapNode container : workload.containers()) {
                // The API server allows the same port in two containers of a pod, and that may be intended.
                Set<String> seen = workload.document().isFromFile() ? new HashSet<>() : ofPod;
                check(
                        workload.document(),
                        Workload.containerName(container) + " ports",
                        Nodes.maps(container, "ports"),
                        "containerPort",
                        seen);
                for (String probe : PROBES) {
                    probeName(workload.document(), container, probe);
                }
            }
        }
    }

    /** Service port names may be longer than container port names, but such a name is not valid in an SRV query. */
    private static void serviceNames(ServiceDocument service) {
        Document document = service.document();
        List<MapNode> ports = service.ports();
        for (MapNode port : ports) {
            Node name = port.get("name");
            String text = Nodes.text(name);
            if (name == null) {
                boolean several = ports.size() > 1;
                if (several || service.isHeadless()) {
                    document.report(
                            several ? PortRules.NAME_MISSING.as(Severity.ERROR) : PortRules.NAME_MISSING,
                            port,
                            "spec.ports",
                            "the port " + Nodes.text(port, "port") + " has no name",
                            "name it, for example after its protocol");
                }
            } else if (!Names.isLabel(text)) {
                document.report(
                        PortRules.NAME,
                        name,
                        "spec.ports " + text,
                        "'" + text + "' is not a valid name for a Service's port",
                        PortRules.GRAMMAR);
            } else if (text.length() > Names.PORT && service.isHeadless()) {
                document.report(
                        PortRules.NAME_TOO_LONG_FOR_SRV,
                        name,
                        "spec.ports " + text,
                        "'" + text + "' has " + text.length() + " characters",
                        "use at most " + Names.PORT + " characters");
            }
            Node target = port.get("targetPort");
            if (target instanceof ScalarNode scalar
                    && scalar.kind() == ScalarNode.Kind.STRING
                    && !Names.isPortName(scalar.text())) {
                document.report(
                        PortRules.NAME,
                        target,
                        "spec.ports " + text,
                        "targetPort '" + scalar.text() + "' is a string, not a port name",
                        Names.isDecimal(scalar.text(), 5) ? "remove the quotes" : PortRules.GRAMMAR);
            }
        }
    }

    private static void probeName(Document document, MapNode container, String probe) {
        for (String action : ACTIONS) {
            Node port = Nodes.find(container, probe, action, "port");
            if (port instanceof ScalarNode scalar
                    && scalar.kind() == ScalarNode.Kind.STRING
                    && !Names.isPortName(scalar.text())) {
                document.report(
                        PortRules.NAME,
                        port,
                        Workload.containerName(container) + " " + probe,
                        "the port '" + scalar.text() + "' is a string, not a port name",
                        Names.isDecimal(scalar.text(), 5) ? "remove the quotes" : PortRules.GRAMMAR);
            }
        }
    }

    private static void check(
            Document document, String path, List<MapNode> ports, String numberField, Set<String> seen) {
        for (MapNode port : ports) {
            int number = Nodes.integer(port, -1, numberField);
            // Another rule reports a quoted number.
            boolean quoted = Names.isDecimal(Nodes.text(port, numberField), 5) && number < 0;
            if (!quoted) {
                document.report(port, path, PortRules.checkNumber(number, Nodes.text(port, numberField), numberField));
            }
            String name = Nodes.text(port, "name");
            if (!name.isEmpty() && numberField.equals("containerPort")) {
                document.report(path + " " + name, PortRules.checkName(name));
            }
            String protocol = Nodes.text(port, "protocol");
            if (number >= 0 && !seen.add(number + "/" + (protocol.isEmpty() ? "TCP" : protocol))) {
                document.report(
                        PortRules.DUPLICATE, port, path, "the port " + number + " appears twice", "change one of them");
            }
            if (!name.isEmpty() && !seen.add(name)) {
                document.report(
                        PortRules.DUPLICATE, port, path, "the name '" + name + "' appears twice", "rename one of them");
            }
        }
    }
}
