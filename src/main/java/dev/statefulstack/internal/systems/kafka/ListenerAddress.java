package dev.statefulstack.internal.systems.kafka;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * An item of {@code listeners} or {@code advertised.listeners}: {@code CLIENT://host:9092}.
 *
 * @param port as written, which may include a variable reference
 */
public record ListenerAddress(String name, String host, String port) {
    /** Parses the items, and skips malformed ones. */
    static List<ListenerAddress> in(List<String> items) {
        List<ListenerAddress> listeners = new ArrayList<>();
        for (String item : items) {
            int name = item.indexOf("://");
            int port = item.lastIndexOf(':');
            if (name > 0 && port >= name + 3) {
                listeners.add(new ListenerAddress(
                        item.substring(0, name).toUpperCase(Locale.ROOT),
                        item.substring(name + 3, port),
                        item.substring(port + 1)));
            }
        }
        return listeners;
    }

    /** Whether the address contains a variable reference. */
    public boolean hasReference() {
        return host.contains("$") || port.contains("$");
    }

    /** Whether only pods of the cluster can resolve the host. */
    public boolean isInCluster() {
        String labels = "." + host + ".";
        return labels.contains(".svc.") || (host.indexOf('.') < 0 && !isReference());
    }

    /** Whether the host is empty, a loopback address or a wildcard address. */
    public boolean isLoopbackOrWildcard() {
        return isLoopback() || List.of("", "0.0.0.0", "::", "[::]").contains(host);
    }

    public boolean isLoopback() {
        return List.of("localhost", "127.0.0.1", "[::1]").contains(host);
    }

    /**
     * Returns the name of the Service that the host stands for, or null if the host has another form or namespace.
     *
     * @param namespace empty if it is unknown
     */
    public @Nullable String serviceIn(String namespace) {
        String[] labels = host.toLowerCase(Locale.ROOT).split("\\.", -1);
        boolean isQualified = labels.length > 2
                && labels[2].equals("svc")
                && (namespace.isEmpty() || labels[1].equals(namespace) || labels[1].startsWith("$"));
        return (labels.length == 1 || isQualified) && !labels[0].contains("$") ? labels[0] : null;
    }

    /** Whether the whole host is filled in when the pod starts, by Kubernetes or by Kafka. */
    private boolean isReference() {
        return host.startsWith("$") && !host.startsWith("$(POD_NAME)");
    }

    @Override
    public String toString() {
        return name + "://" + host + ":" + port;
    }
}
