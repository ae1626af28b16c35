package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A server without system-specific accessors. */
public final class Server extends ServerContainer {
    private Server(Workload set, MapNode container) {
        super(set, container);
    }

    /** Returns the server in the workload's {@linkplain Workload#mainContainer main container}. */
    public static Server of(Workload set) {
        return new Server(set, set.mainContainer());
    }

    /** Returns the pod's name in DNS, which a stack's certificate covers. */
    public String host(String pod) {
        String domain = set().clusterDomain(List.of());
        return pod + "." + set().serviceName() + "." + set().namespace() + ".svc"
                + (domain.isEmpty() ? "" : "." + domain);
    }

    /** Returns only the servers that were read from files, for advice that {@code lint} gives and {@code generate} does not. */
    public static List<Server> inFiles(List<Document> documents, Predicate<MapNode> kind) {
        List<Server> servers = in(documents, kind);
        servers.removeIf(server -> !server.set().document().isFromFile());
        return servers;
    }

    public static List<Server> in(List<Document> documents, Predicate<MapNode> kind) {
        List<Server> servers = new ArrayList<>();
        for (Workload set : Workload.statefulSetsIn(documents)) {
            for (MapNode container : set.containers()) {
                if (kind.test(container)) {
                    servers.add(new Server(set, container));
                }
            }
        }
        return servers;
    }
}
