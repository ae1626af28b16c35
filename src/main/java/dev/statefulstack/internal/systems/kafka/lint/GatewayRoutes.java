package dev.statefulstack.internal.systems.kafka.lint;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The TLSRoutes and TCPRoutes among some manifests, by their backends. */
final class GatewayRoutes {
    private final Map<String, List<Document>> byBackend = new HashMap<>();

    GatewayRoutes(List<Document> resources) {
        for (Document route : resources) {
            if (!route.kind().equals(ServiceModel.Route.KIND) && !route.kind().equals("TCPRoute")) {
                continue;
            }
            for (MapNode rule : Nodes.maps(route.root(), "spec", "rules")) {
                for (MapNode backend : Nodes.maps(rule, "backendRefs")) {
                    String namespace = Nodes.text(backend, "namespace");
                    Groups.add(
                            byBackend,
                            key(
                                    namespace.isEmpty() ? route.namespace() : namespace,
                                    Nodes.text(backend, "name"),
                                    Nodes.text(backend, "port")),
                            route);
                }
            }
        }
    }

    private static String key(String namespace, String service, String port) {
        return namespace + "/" + service + ":" + port;
    }

    /**
     * Returns the Gateways' ports on which the advertised host leads to a Service's port. Another team usually owns the Gateway, so a
     * route that names no port is taken to have the advertised one.
     */
    List<String> ports(Document service, String port, AdvertisedAddress address) {
        List<String> ports = new ArrayList<>();
        for (Document route : byBackend.getOrDefault(key(service.namespace(), service.name(), port), List.of())) {
            if (serves(route, address.host())) {
                for (MapNode parent : Nodes.maps(route.root(), "spec", "parentRefs")) {
                    ports.add(parent.get("port") == null ? address.port() : Nodes.text(parent, "port"));
                }
            }
        }
        return ports;
    }

    private static boolean serves(Document route, String host) {
        List<Node> names = Nodes.items(route.root(), "spec", "hostnames");
        return names.isEmpty()
                || host.contains("$")
                || names.stream()
                        .map(Nodes::text)
                        .anyMatch(name -> name.equalsIgnoreCase(host)
                                || (name.startsWith("*.") && host.endsWith(name.substring(1))));
    }
}
