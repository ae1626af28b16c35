package dev.statefulstack.internal.manifest.credential;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceAddress;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Dns;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.TargetCluster;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The StatefulSets and DNS names of the stack that a workload belongs to, as far as manifests show them. */
final class StackServices {

    private final Map<String, List<Document>> byStack = new HashMap<>();

    /** The Services that select a workload, by its key. */
    private final Map<String, List<Document>> selecting = new HashMap<>();

    StackServices(Documents documents) {
        for (Document document : documents.all()) {
            byStack.computeIfAbsent(document.stackId(), first -> new ArrayList<>())
                    .add(document);
            if (document.kind().equals("Service")) {
                for (Workload workload :
                        documents.selected(document.namespace(), Nodes.strings(document.root(), "spec", "selector"))) {
                    selecting
                            .computeIfAbsent(workload.document().key(), first -> new ArrayList<>())
                            .add(document);
                }
            }
        }
    }

    private List<Document> objects(Workload member) {
        return byStack.getOrDefault(member.document().stackId(), List.of());
    }

    List<Workload> statefulSets(Workload member) {
        return Workload.statefulSetsIn(objects(member));
    }

    private List<Document> services(Workload server) {
        return selecting.getOrDefault(server.document().key(), List.of());
    }

    /** The names under which the server's pods are reached inside the Kubernetes cluster. */
    List<String> certificateNames(Workload server, Dns dns) {
        Set<String> services = new LinkedHashSet<>();
        for (Document service : services(server)) {
            // Clients outside call a single pod by another name, and each new pod would need a new certificate.
            if (Nodes.find(service.root(), "spec", "selector", Documents.POD_NAME) == null) {
                services.add(service.name());
            }
        }
        return dns.certificateNames(governing(server), services.toArray(String[]::new));
    }

    /** The names of the pods, and unless only members connect, those of the stack's own Services for clients. */
    List<String> publishedNames(Workload server, Dns dns, boolean isOfMembers) {
        return dns.certificateNames(
                governing(server),
                services(server).stream()
                        .filter(service -> !isOfMembers && isForClients(service, server))
                        .map(Document::name)
                        .toArray(String[]::new));
    }

    /** The names under which clients outside the Kubernetes cluster reach the server's load balancers. */
    List<String> externalNames(Workload server) {
        return services(server).stream()
                .map(service -> Nodes.text(service.root(), "metadata", "annotations", Labels.EXTERNAL_HOST))
                .filter(Names::isSubdomain)
                .toList();
    }

    private static boolean isForClients(Document service, Workload server) {
        MapNode root = service.root();
        return service.name().equals(server.document().stack())
                || (service.isGenerated()
                        && List.of("", "ClusterIP").contains(Nodes.text(root, "spec", "type"))
                        && !Nodes.text(root, "spec", "clusterIP").equals("None")
                        && Nodes.find(root, "spec", "selector", Documents.POD_NAME) == null);
    }

    private static List<String> governing(Workload server) {
        return server.serviceName().isEmpty() ? List.of() : List.of(server.serviceName());
    }

    /** Whether the client's pod spec has the address of one of the stack's Services. */
    boolean isCalledBy(Workload member, Workload client) {
        Set<ServiceAddress> called = ServiceAddress.in(client.document().runtimeTexts());
        return statefulSets(member).stream()
                .flatMap(server -> services(server).stream())
                .anyMatch(service -> called.contains(ServiceAddress.of(service)));
    }

    Dns dns(Workload member) {
        String domain = member.clusterDomain(objects(member));
        return new Dns(new TargetCluster(
                member.namespace(), domain.isEmpty() ? "cluster.local" : domain, KubernetesVersion.FLOOR));
    }
}
