package dev.statefulstack.internal.systems.kafka.lint;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.systems.kafka.ExternalAddresses;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.ListenerAddress;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One broker's advertised address, with variable references expanded as far as the manifests allow. */
record AdvertisedAddress(String host, String port) {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\(([^)]+)\\)");

    /** A placeholder for the Kubernetes node's IP address, which is unknown before scheduling. */
    private static final String NODE = "192.0.2.1";

    static AdvertisedAddress of(KafkaServer server, ListenerAddress listener, int ordinal) {
        return new AdvertisedAddress(fill(server, listener.host(), ordinal), fill(server, listener.port(), ordinal));
    }

    private static String fill(KafkaServer server, String text, int ordinal) {
        Matcher references = REFERENCE.matcher(text);
        StringBuilder filled = new StringBuilder();
        while (references.find()) {
            references.appendReplacement(
                    filled, Matcher.quoteReplacement(value(server, references.group(), references.group(1), ordinal)));
        }
        return references.appendTail(filled).toString();
    }

    private static String value(KafkaServer server, String reference, String name, int ordinal) {
        MapNode variable = server.variable(name);
        String field = variable == null ? "" : Nodes.text(variable, "valueFrom", "fieldRef", "fieldPath");
        if (reference.equals(ExternalAddresses.NODE_ID_REFERENCE) || field.contains("pod-index")) {
            return Integer.toString(ordinal);
        }
        return switch (field) {
            case "metadata.name" -> server.set().name() + "-" + ordinal;
            case "metadata.namespace" -> server.set().namespace();
            case "status.hostIP" -> NODE;
            default -> server.env(name).isEmpty() ? reference : server.env(name);
        };
    }

    /**
     * Whether the address is for clients outside the Kubernetes cluster. A short DNS name such as
     * {@code kafka-0.kafka-headless} is internal.
     */
    boolean isExternal(KafkaServer server, List<ServiceDocument> services) {
        boolean known = host.indexOf('.') > 0 && !port.contains("$") && !host.matches("\\$[({][^)}]*[)}]");
        if (!known || new ListenerAddress("", host, port).isInCluster()) {
            return false;
        }
        List<String> names = new ArrayList<>(List.of(server.set().serviceName()));
        services.forEach(service -> names.add(service.name()));
        String namespace = server.set().namespace();
        String domain = host.substring(host.indexOf('.') + 1);
        for (String name : names) {
            if (domain.equals(name) || domain.equals(name + "." + namespace) || host.equals(name + "." + namespace)) {
                return false;
            }
        }
        return true;
    }
}
