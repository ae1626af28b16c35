package dev.statefulstack.internal.systems.kafka.lint;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.ListenerAddress;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks that a Service or a route exposes the port that each broker advertises to external clients. */
public final class ExternalAccessCheck implements ManifestCheck {
    private static final Rule NOT_SERVED = Rule.error(
                    "kafka-external-not-served",
                    "external clients can bootstrap, but then connect to the advertised address and"
                            + " cannot reach the broker",
                    "Apache Kafka documentation: advertised.listeners; bitnami/charts issues 3962, 25580;"
                            + " banzaicloud/koperator"
                            + " issue 634")
            .fixInJava(
                    "use .external(...), .externalPort(n) and .replicas(n), which compute the Services and advertised ports");

    private static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

    @Override
    public void check(Inventory all) {
        GatewayRoutes routes = new GatewayRoutes(all.documents());
        for (KafkaServer server : all.servers(KafkaServer.READER)) {
            if (server.isBroker() && !server.isUnseenSetting(ConfigKey.ADVERTISED)) {
                List<ServiceDocument> services = new ArrayList<>();
                for (ServiceDocument service : all.services()) {
                    if (service.document().namespace().equals(server.set().namespace())) {
                        services.add(service);
                    }
                }
                new BrokerServices(server, services, routes).check();
            }
        }
    }

    /** The brokers of one StatefulSet, with the Services of its namespace. */
    private record BrokerServices(KafkaServer server, List<ServiceDocument> services, GatewayRoutes routes) {
        void check() {
            for (ListenerAddress listener : server.advertised()) {
                Map<Integer, String> advertised = new TreeMap<>();
                for (int i = 0; i < server.replicas(); i++) {
                    int ordinal = server.set().firstOrdinal() + i;
                    AdvertisedAddress address = AdvertisedAddress.of(server, listener, ordinal);
                    if (address.isExternal(server, services)) {
                        advertised.put(ordinal, address.port());
                    }
                }
                check(listener, advertised);
            }
        }

        private void check(ListenerAddress listener, Map<Integer, String> advertised) {
            String target = target(listener.name());
            Map<Integer, List<String>> open = new TreeMap<>();
            // A stack is checked without its environment, which may have the routes to such Services.
            boolean hasWayIn = !server.set().document().isFromFile()
                    && services.stream()
                            .noneMatch(service -> service.selector().containsKey(POD_NAME)
                                    && service.text("type").equals("ClusterIP"));
            for (Integer ordinal : advertised.keySet()) {
                List<String> ports = openPorts(ordinal, target, AdvertisedAddress.of(server, listener, ordinal));
                open.put(ordinal, ports);
                hasWayIn |= !ports.isEmpty();
            }
            // The route to the brokers may be configured elsewhere, such as in a proxy.
            Rule rule = hasWayIn ? NOT_SERVED : NOT_SERVED.as(Severity.WARNING);
            for (Map.Entry<Integer, List<String>> broker : open.entrySet()) {
                String port = advertised.get(broker.getKey());
                List<String> ports = broker.getValue();
                if (port != null && !ports.contains(port) && !isOpenOnNode(port) && !isOpenOnAllNodes(port, target)) {
                    String pod = server.set().name() + "-" + broker.getKey();
                    server.reportSetting(
                            rule,
                            ConfigKey.ADVERTISED,
                            pod + " advertises the port " + port + ", and "
                                    + (ports.isEmpty()
                                            ? "no Service exposes a port for it"
                                            : "its Service exposes " + String.join(" and ", ports)),
                            ports.isEmpty()
                                    ? "add a Service of type LoadBalancer or NodePort that selects " + POD_NAME
                                            + ": " + pod + ", and exposes " + port + " for the listener "
                                            + listener.name()
                                    : "advertise the port that the Service exposes, or change the Service's port to "
                                            + port);
                }
            }
        }

        /** The listener's container port; null if it is unknown. */
        private @Nullable String target(String name) {
            for (ListenerAddress listener : server.listeners()) {
                if (listener.name().equals(name) && !listener.port().contains("$")) {
                    return listener.port();
                }
            }
            return null;
        }

        /** The external ports that route to this broker's listener only. */
        private List<String> openPorts(int ordinal, @Nullable String target, AdvertisedAddress address) {
            Map<String, String> labels = new TreeMap<>(server.set().podLabels());
            labels.put(POD_NAME, server.set().name() + "-" + ordinal);
            List<String> open = new ArrayList<>();
            for (ServiceDocument service : services) {
                boolean own = server.replicas() == 1 || service.selector().containsKey(POD_NAME);
                if (own && Workload.selects(service.selector(), labels)) {
                    for (MapNode port : service.ports()) {
                        if (target == null || target.equals(targetOf(port))) {
                            open.addAll(routes.ports(service.document(), Nodes.text(port, "port"), address));
                        }
                    }
                    boolean balanced = service.text("type").equals("LoadBalancer");
                    for (MapNode port : portsRoutedTo(service, target)) {
                        open.add(Nodes.text(port, balanced ? "port" : "nodePort"));
                    }
                }
            }
            open.removeIf(String::isEmpty);
            return open;
        }

        /** Whether a shared NodePort Service exposes the port, for brokers that advertise their Kubernetes node's address. */
        private boolean isOpenOnAllNodes(String port, @Nullable String target) {
            for (ServiceDocument service : services) {
                if (Workload.selects(service.selector(), server.set().podLabels())) {
                    for (MapNode one : portsRoutedTo(service, target)) {
                        if (Nodes.text(one, "nodePort").equals(port)) {
                            return true;
                        }
                    }
                }
            }
            return false;
        }

        /** The ports of an external Service that route to the target port. */
        private List<MapNode> portsRoutedTo(ServiceDocument service, @Nullable String target) {
            List<MapNode> ports = new ArrayList<>();
            if (service.text("type").matches("LoadBalancer|NodePort")) {
                ports.addAll(service.ports());
                ports.removeIf(port -> target != null && !target.equals(targetOf(port)));
            }
            return ports;
        }

        /** The container port number that a Service port targets. */
        private String targetOf(MapNode port) {
            return ServiceDocument.target(port, List.of(server.container()));
        }

        /** Whether the pod exposes the port through {@code hostPort} or {@code hostNetwork}. */
        private boolean isOpenOnNode(String port) {
            boolean onNode = server.podText("hostNetwork").equals("true");
            for (MapNode container : server.set().containers()) {
                for (MapNode own : Nodes.maps(container, "ports")) {
                    if (Nodes.text(own, "hostPort").equals(port)
                            || (onNode && Nodes.text(own, "containerPort").equals(port))) {
                        return true;
                    }
                }
            }
            return false;
        }
    }
}
