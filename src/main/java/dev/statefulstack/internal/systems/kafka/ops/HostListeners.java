package dev.statefulstack.internal.systems.kafka.ops;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodEdits;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.LocalHost;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lets clients on the host reach a broker in Compose. A client connects to the address that the broker advertises, and the host cannot
 * resolve a pod's name. So each client listener gets a copy that advertises the host's port. Jobs and workers keep the original.
 */
final class HostListeners {
    private static final String ADVERTISED = "ADVERTISED_LISTENERS";
    private static final String PROTOCOLS = "LISTENER_SECURITY_PROTOCOL_MAP";
    private static final Pattern LISTENER = Pattern.compile("([^,:]+)://[^,]*:(\\d+)");
    private static final int FIRST_PORT = 29_092;

    private HostListeners() {}

    static List<Document> addTo(List<Document> stack, LocalHost host) {
        Set<String> clientPorts = new HashSet<>();
        for (Document each : stack) {
            if (each.kind().equals("Service") && Nodes.find(each.root(), "spec", "clusterIP") == null) {
                Nodes.maps(each.root(), "spec", "ports").forEach(port -> clientPorts.add(Nodes.text(port, "port")));
            }
        }
        return stack.stream()
                .map(each -> each.kind().equals("StatefulSet") ? addTo(new Workload(each), clientPorts, host) : each)
                .toList();
    }

    private static Document addTo(Workload broker, Set<String> clientPorts, LocalHost host) {
        return PodEdits.withMainContainer(broker, container -> {
                    // The images differ in the prefix of their variables.
                    String prefix = Nodes.maps(container, "env").stream()
                            .map(variable -> Nodes.text(variable, "name"))
                            .filter(name -> name.endsWith("_" + ADVERTISED))
                            .findFirst()
                            .orElse(ADVERTISED)
                            .replace(ADVERTISED, "");
                    MapNode changed = container;
                    int port = FIRST_PORT;
                    for (Matcher found = LISTENER.matcher(value(container, prefix + "LISTENERS")); found.find(); ) {
                        if (clientPorts.contains(found.group(2))) {
                            while (value(changed, prefix + "LISTENERS").contains(":" + port)) {
                                port++;
                            }
                            int onHost = host.redirect(broker, Integer.parseInt(found.group(2)), port);
                            changed = withCopy(changed, prefix, found.group(1), port, onHost);
                        }
                    }
                    return changed;
                })
                .document();
    }

    private static MapNode withCopy(MapNode container, String prefix, String listener, int port, int onHost) {
        String copy = "HOST" + listener;
        String protocol = Stream.of(value(container, prefix + PROTOCOLS).split(",", -1))
                .filter(entry -> entry.startsWith(listener + ":"))
                .findFirst()
                .orElse(listener + ":" + listener);
        MapNode changed = appended(container, prefix + "LISTENERS", copy + "://:" + port);
        changed = appended(changed, prefix + ADVERTISED, copy + "://" + LocalHost.NAME + ":" + onHost);
        changed = appended(changed, prefix + PROTOCOLS, "HOST" + protocol);
        String settings = prefix + "LISTENER_NAME_";
        for (MapNode variable : Nodes.maps(container, "env")) {
            String name = Nodes.text(variable, "name");
            if (name.startsWith(settings + listener + "_")) {
                String renamed = settings + "HOST" + name.substring(settings.length());
                changed = PodEdits.withVariable(changed, variable.with("name", ScalarNode.string(renamed)));
            }
        }
        return changed;
    }

    private static MapNode appended(MapNode container, String variable, String item) {
        return PodEdits.withVariable(container, variable, value(container, variable) + "," + item);
    }

    private static String value(MapNode container, String variable) {
        return Nodes.text(Nodes.named(Nodes.maps(container, "env"), variable), "value");
    }
}
