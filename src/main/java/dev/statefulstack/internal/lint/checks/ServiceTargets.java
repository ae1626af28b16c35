package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Nearest;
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

/** Checks that Service ports target container ports. */
final class ServiceTargets implements ManifestCheck {
    private static final Rule UNRESOLVED = Rule.warning(
            "service-target-port-unresolved",
            "the port is silently omitted from the endpoints, so connections to it fail",
            "kubernetes/kubernetes staging/src/k8s.io/endpointslice/utils.go FindPort");
    private static final Rule UNDECLARED = Rule.info(
            "service-target-port-undeclared",
            "this works if the process listens there anyway, but most often the number is mistyped",
            "Kubernetes API: containerPort");
    private static final Rule SHARED_NUMBER = Rule.info(
            "port-number-shared-by-protocols",
            "client-side apply merges ports by number only and may drop one of them; server-side apply does not",
            "kubernetes issues 59482 and 108148");

    @Override
    public void check(Inventory all) {
        for (ServiceDocument service : all.services()) {
            Document document = service.document();
            sharedNumbers(document, "spec.ports", service.ports(), "port");
            if (!service.selector().isEmpty()) {
                List<Workload> served = all.pods().servedBy(document.namespace(), service.selector());
                if (!served.isEmpty()) {
                    targets(service, served);
                }
            }
        }
        for (Workload workload : all.workloads()) {
            for (MapNode container : workload.containers()) {
                sharedNumbers(
                        workload.document(),
                        Workload.containerName(container) + " ports",
                        Nodes.maps(container, "ports"),
                        "containerPort");
            }
        }
    }

    private static void targets(ServiceDocument service, List<Workload> served) {
        Set<String> names = new HashSet<>();
        Set<String> numbers = new HashSet<>();
        for (Workload workload : served) {
            for (MapNode container : workload.allContainers()) {
                for (MapNode port : Nodes.maps(container, "ports")) {
                    names.add(Nodes.text(port, "name") + "/" + protocol(port));
                    numbers.add(Nodes.text(port, "containerPort"));
                }
            }
        }
        for (MapNode port : service.ports()) {
            Node target = port.get("targetPort");
            String text = Nodes.text(target);
            String path = "spec.ports " + Nodes.text(port, "name");
            if (target instanceof ScalarNode scalar && scalar.kind() == ScalarNode.Kind.STRING) {
                if (Names.isPortName(text) && !names.contains(text + "/" + protocol(port))) {
                    service.document()
                            .report(
                                    isOfDisabledFeature(text, service, names)
                                            ? UNRESOLVED.as(Severity.INFO)
                                            : UNRESOLVED,
                                    target,
                                    path,
                                    "targetPort '" + text + "' is not the name of a port of "
                                            + served.getFirst().document(),
                                    "use the name of a container's port, or its number");
                }
            } else {
                Node number = target == null ? port.get("port") : target;
                if (number != null && !numbers.isEmpty() && !numbers.contains(Nodes.text(number))) {
                    service.document()
                            .report(
                                    UNDECLARED,
                                    number,
                                    path,
                                    "no container of " + served.getFirst().document() + " declares the port "
                                            + Nodes.text(number),
                                    "declare it in the container, or use one that is declared");
                }
            }
        }
    }

    /**
     * Whether the port probably belongs to a disabled feature of a chart: other ports of the Service resolve, and no
     * container port has a similar name.
     */
    private static boolean isOfDisabledFeature(String target, ServiceDocument service, Set<String> names) {
        boolean others = false;
        for (MapNode port : service.ports()) {
            String other = Nodes.text(port, "targetPort");
            others |= names.contains(other + "/" + protocol(port)) || Names.isDecimal(other, 5);
        }
        Set<String> known = new HashSet<>();
        for (String name : names) {
            known.add(name.substring(0, name.indexOf('/')));
        }
        return service.document().isFromFile()
                && others
                && Nearest.to(target, known).isEmpty();
    }

    private static void sharedNumbers(Document document, String path, List<MapNode> ports, String field) {
        for (int i = 0; i < ports.size(); i++) {
            for (int k = 0; k < i; k++) {
                String number = Nodes.text(ports.get(i), field);
                if (number.equals(Nodes.text(ports.get(k), field))
                        && !protocol(ports.get(i)).equals(protocol(ports.get(k)))) {
                    document.report(
                            SHARED_NUMBER,
                            ports.get(i),
                            path,
                            "port " + number + " is used for " + protocol(ports.get(k)) + " and "
                                    + protocol(ports.get(i)),
                            "apply with --server-side");
                }
            }
        }
    }

    private static String protocol(MapNode port) {
        String protocol = Nodes.text(port, "protocol");
        return protocol.isEmpty() ? "TCP" : protocol;
    }
}
