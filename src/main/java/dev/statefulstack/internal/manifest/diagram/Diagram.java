package dev.statefulstack.internal.manifest.diagram;

import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.FieldTypes;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.diagram.Graph.Shape;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Lists;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Draws Services and workloads, the connections between them, and the traffic that NetworkPolicies allow. The output is a
 * Mermaid flowchart, which code hosts and documentation sites render.
 */
public final class Diagram {
    /** The delimiters of addresses in lists, URLs, assignments and scripts. */
    private static final String SEPARATORS = " \t\r\n,;=@\"'/\\()[]{}<>|&`";

    private static final int MAX_NAMES = 3;

    /** More callers are drawn as one box, because their arrows would hide everything else. */
    private static final int MAX_CALLERS = 50;

    private final Inventory all;
    private final Graph graph;

    /** The invalid fields that were removed from each document. */
    private final IdentityHashMap<Document, List<FieldTypes.Mismatch>> invalidFields = new IdentityHashMap<>();

    /** The Services that select each workload, by its document. */
    private final IdentityHashMap<Document, List<ServiceDocument>> services = new IdentityHashMap<>();

    private final Map<String, List<Workload>> byNamespace = new HashMap<>();

    /** Caches the workloads that a peer selector matches, because many policies repeat the same selector. */
    private final Map<String, List<Workload>> selected = new HashMap<>();

    /** Indexed by namespace and first selector label; policies for all pods only by namespace. */
    private final Map<String, List<Policy>> policies = new HashMap<>();

    /** Caches the Services whose names each workload has, with the port, by its document. */
    private final IdentityHashMap<Document, Map<ServiceDocument, String>> called = new IdentityHashMap<>();

    /** @param number in the order of the manifests */
    private record Policy(int number, Document document, Map<String, String> labels) {}

    private Diagram(List<Document> documents, Graph graph) {
        this.graph = graph;
        List<Document> readable = new ArrayList<>();
        for (Document document : documents) {
            List<FieldTypes.Mismatch> misfits = FieldTypes.rejected(document);
            Document meant = FieldTypes.withIntendedTypes(document, misfits);
            readable.add(meant);
            invalidFields.put(
                    meant,
                    misfits.stream().filter(misfit -> misfit.meant() == null).toList());
        }
        all = new Inventory(readable, null);
        for (ServiceDocument service : all.services()) {
            for (Workload workload : all.servedBy(service)) {
                Groups.add(services, workload.document(), service);
            }
        }
        for (Workload workload : all.workloads()) {
            Groups.add(byNamespace, workload.namespace(), workload);
        }
        int number = 0;
        for (Document document : all.documents()) {
            number++;
            if (document.kind().equals("NetworkPolicy") && isIngress(document)) {
                Map<String, String> labels = Nodes.strings(document.root(), "spec", "podSelector", "matchLabels");
                String first = labels.isEmpty()
                        ? ""
                        : labels.entrySet().iterator().next().toString();
                Groups.add(policies, document.namespace() + "/" + first, new Policy(number, document, labels));
            }
        }
    }

    /** The diagram of these manifests; it ends with a line feed. */
    public static String of(List<Document> documents) {
        return of(Collections.singletonMap("", documents));
    }

    /**
     * The diagram of several clusters, each in a separate subgraph; it ends with a line feed.
     *
     * @param clusters the manifests by cluster name; an empty name gets no subgraph
     */
    public static String of(Map<String, List<Document>> clusters) {
        Graph graph = new Graph();
        clusters.forEach((name, documents) -> {
            graph.part(name);
            new Diagram(documents, graph).draw();
        });
        return graph.toString();
    }

    private void draw() {
        for (ServiceDocument service : all.services()) {
            box(service);
        }
        List<Workload> shown = all.workloads().stream().filter(Diagram::isShown).toList();
        for (Workload workload : shown) {
            box(workload);
        }
        for (Workload workload : shown) {
            callers(workload);
            calls(workload);
        }
        for (ServiceDocument service : all.services()) {
            for (Workload workload : all.servedBy(service)) {
                String pod = service.selector().getOrDefault("statefulset.kubernetes.io/pod-name", "");
                graph.arrow(box(service), box(workload), pod.isEmpty() && service.isHeadless() ? "each pod" : pod);
            }
        }
    }

    /** Each secure server has a Job and a CronJob for its logins, whose arrows would hide those of the applications. */
    private static boolean isShown(Workload workload) {
        return workload.containers().stream()
                .flatMap(container -> Nodes.maps(container, "volumeMounts").stream())
                .noneMatch(mount -> Nodes.text(mount, "mountPath").equals(SecurePaths.DESIRED_STATE));
    }

    private List<ServiceDocument> servicesOf(Workload workload) {
        return services.getOrDefault(workload.document(), List.of());
    }

    // ---- boxes

    private String box(ServiceDocument service) {
        String outside = switch (service.text("type")) {
            case "LoadBalancer" -> "load balancer";
            case "NodePort" -> "node ports";
            default -> "";
        };
        List<String> lines = new ArrayList<>();
        lines.add(service.isHeadless() ? "headless Service" : "Service");
        lines.add(service.name());
        if (!outside.isEmpty()) {
            lines.add(outside);
        }
        return graph.box(service.document(), group(service.document()), Shape.BOX, lines);
    }

    private String box(Workload workload) {
        List<String> lines = new ArrayList<>();
        lines.add(workload.document().kind());
        lines.add(workload.name());
        int pods = workload.replicas();
        List<FieldTypes.Mismatch> misfits = invalidFields.getOrDefault(workload.document(), List.of());
        if (misfits.stream().anyMatch(misfit -> misfit.path().equals("spec.replicas"))) {
            lines.add("pods: unknown number");
        } else if (workload.isStatefulSet()) {
            int last = workload.firstOrdinal() + pods - 1;
            List<String> names = new ArrayList<>();
            for (int i = workload.firstOrdinal(); i <= last && pods <= MAX_NAMES; i++) {
                names.add(workload.name() + "-" + i);
            }
            lines.add(
                    pods <= MAX_NAMES
                            ? String.join(", ", names)
                            : workload.firstPod() + " to " + workload.name() + "-" + last);
        } else if (workload.isAutoscaled()) {
            lines.add("autoscaled");
        } else if (workload.isDeployment()) {
            lines.add(pods == 1 ? "1 pod" : pods + " pods");
        }
        for (MapNode container : workload.containers()) {
            String image = Nodes.text(container, "image");
            lines.add(image.substring(image.indexOf('/', image.indexOf('.') + 1) + 1));
        }
        for (MapNode claim : workload.claimTemplates()) {
            String size = Claims.size(claim);
            lines.add(size + " " + Nodes.text(claim, "metadata", "name") + " for each pod");
        }
        misfits.forEach(misfit -> lines.add("cannot read " + misfit.field()));
        Shape shape = workload.claimTemplates().isEmpty() ? Shape.BOX : Shape.DISK;
        return graph.box(workload.document(), group(workload.document()), shape, lines);
    }

    private static String group(Document document) {
        return document.namespace().isEmpty() ? "" : "namespace " + document.namespace();
    }

    /**
     * A source of allowed traffic.
     *
     * @param isKnown whether it is a workload in the input that the policy selects in its own namespace
     */
    private record Caller(String box, boolean isKnown) {}

    private String sourceBox(String name) {
        return graph.box(name, "", Shape.ROUND, List.of(name));
    }

    // ---- allowed traffic, from NetworkPolicies

    private void callers(Workload workload) {
        List<Policy> policies = policiesOf(workload);
        if (policies.isEmpty()) {
            for (MapNode port : ports(workload)) {
                mayCall(List.of(new Caller(sourceBox("any pod"), false)), workload, Nodes.text(port, "containerPort"));
            }
        }
        for (Policy policy : policies) {
            for (MapNode rule : Nodes.maps(policy.document().root(), "spec", "ingress")) {
                List<Caller> from = sources(rule, workload);
                List<MapNode> ports = Nodes.maps(rule, "ports");
                for (MapNode port : ports.isEmpty() ? ports(workload) : ports) {
                    mayCall(from, workload, Nodes.text(port, ports.isEmpty() ? "containerPort" : "port"));
                }
            }
        }
    }

    private List<Policy> policiesOf(Workload workload) {
        List<Policy> found = new ArrayList<>(policies.getOrDefault(workload.namespace() + "/", List.of()));
        for (Map.Entry<String, String> label : workload.podLabels().entrySet()) {
            for (Policy policy : policies.getOrDefault(workload.namespace() + "/" + label, List.of())) {
                if (workload.podLabels().entrySet().containsAll(policy.labels().entrySet())) {
                    found.add(policy);
                }
            }
        }
        found.sort(Comparator.comparingInt(Policy::number));
        return found;
    }

    private static boolean isIngress(Document policy) {
        List<Node> types = Nodes.items(policy.root(), "spec", "policyTypes");
        boolean ingress = types.isEmpty();
        for (Node type : types) {
            ingress |= Nodes.text(type).equals("Ingress");
        }
        return ingress;
    }

    /** The sources that an ingress rule allows. */
    private List<Caller> sources(MapNode rule, Workload target) {
        List<Caller> found = new ArrayList<>();
        List<MapNode> peers = Nodes.maps(rule, "from");
        if (peers.isEmpty()) {
            found.add(new Caller(sourceBox("any pod"), false));
        }
        for (MapNode peer : peers) {
            String network = Nodes.text(peer, "ipBlock", "cidr");
            Map<String, String> namespaces = Nodes.strings(peer, "namespaceSelector", "matchLabels");
            Map<String, String> pods = Nodes.strings(peer, "podSelector", "matchLabels");
            if (!network.isEmpty()) {
                found.add(new Caller(sourceBox(network), false));
            } else if (peer.get("namespaceSelector") != null) {
                String name = namespaces.getOrDefault("kubernetes.io/metadata.name", "");
                List<Workload> known = pods.isEmpty() ? List.of() : selected(name, pods);
                if (!known.isEmpty() && known.size() <= MAX_CALLERS) {
                    found.addAll(asCallers(known, target, false));
                    continue;
                }
                String where = namespaces.isEmpty()
                        ? "of any namespace"
                        : name.isEmpty() ? "of namespaces with " + labels(namespaces) : "of namespace " + name;
                found.add(new Caller(
                        sourceBox("pods " + (pods.isEmpty() ? "" : "with " + labels(pods) + " ") + where), false));
            } else {
                String where = target.namespace();
                List<Workload> known =
                        pods.isEmpty() ? byNamespace.getOrDefault(where, List.of()) : selected(where, pods);
                if (known.size() > MAX_CALLERS) {
                    String whose = pods.isEmpty() ? "any pod" : "pods with " + labels(pods);
                    found.add(new Caller(sourceBox(whose + " of namespace " + target.namespace()), false));
                    continue;
                }
                found.addAll(asCallers(known, target, true));
                if (known.isEmpty()) {
                    found.add(new Caller(sourceBox("pods with " + labels(pods)), false));
                }
            }
        }
        return found;
    }

    /** A client that names a Service of the target's stack gets one arrow to that, instead of one for each port that admits it. */
    private List<Caller> asCallers(List<Workload> admitted, Workload target, boolean isKnown) {
        String stack = stackOf(target.document());
        List<Caller> callers = new ArrayList<>();
        for (Workload workload : admitted) {
            boolean isClient = target.document().isGenerated()
                    && !stackOf(workload.document()).equals(stack)
                    && servicesCalledBy(workload).keySet().stream()
                            .anyMatch(service -> stackOf(service.document()).equals(stack));
            if (isShown(workload) && !isClient) {
                callers.add(new Caller(box(workload), isKnown));
            }
        }
        return callers;
    }

    private static String stackOf(Document document) {
        return document.namespace() + "/" + Nodes.text(document.root(), "metadata", "labels", Labels.INSTANCE);
    }

    private List<Workload> selected(String namespace, Map<String, String> labels) {
        return selected.computeIfAbsent(namespace + labels, key -> all.pods().selectedBy(namespace, labels));
    }

    private static String labels(Map<String, String> labels) {
        List<String> texts = new ArrayList<>();
        labels.forEach((key, value) -> texts.add(key + "=" + value));
        return String.join(", ", texts);
    }

    /** Pods that a policy selects are usually peers, which connect through the headless Service. */
    private void mayCall(List<Caller> from, Workload workload, String port) {
        Map<ServiceDocument, String> named = new LinkedHashMap<>();
        Map<ServiceDocument, String> others = new LinkedHashMap<>();
        for (ServiceDocument service : servicesOf(workload)) {
            String number = servicePort(service, workload, port);
            if (number.isEmpty()) {
                continue;
            }
            if (isForOutside(service)) {
                graph.arrow(sourceBox("outside of the cluster"), box(service), number);
            } else {
                (service.isHeadless() ? named : others).put(service, number);
            }
        }
        for (Caller caller : from) {
            Map<ServiceDocument, String> through = new LinkedHashMap<>(named);
            if (!caller.isKnown() || named.isEmpty()) {
                through.putAll(others);
            }
            through.forEach((service, number) -> graph.arrow(caller.box(), box(service), number));
            if (through.isEmpty() && !isForOutside(workload, port)) {
                graph.arrow(caller.box(), box(workload), named(ports(workload), "containerPort", port));
            }
        }
    }

    private static boolean isForOutside(ServiceDocument service) {
        return service.text("type").equals("LoadBalancer")
                || service.text("type").equals("NodePort");
    }

    private boolean isForOutside(Workload workload, String port) {
        for (ServiceDocument service : servicesOf(workload)) {
            if (isForOutside(service) && !servicePort(service, workload, port).isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** The name and number of the Service port that targets this container port, or an empty string. */
    private static String servicePort(ServiceDocument service, Workload workload, String port) {
        for (MapNode one : service.ports()) {
            String target = Nodes.text(one, one.get("targetPort") == null ? "port" : "targetPort");
            for (MapNode container : ports(workload)) {
                boolean same = List.of(Nodes.text(container, "name"), Nodes.text(container, "containerPort"))
                        .contains(target);
                if (target.equals(port)
                        || (same && Nodes.text(container, "containerPort").equals(port))
                        || (same && Nodes.text(container, "name").equals(port))) {
                    return (Nodes.text(one, "name") + " " + Nodes.text(one, "port")).strip();
                }
            }
        }
        return "";
    }

    private static String named(List<MapNode> ports, String field, String port) {
        for (MapNode one : ports) {
            if (Nodes.text(one, field).equals(port) || Nodes.text(one, "name").equals(port)) {
                return (Nodes.text(one, "name") + " " + Nodes.text(one, field)).strip();
            }
        }
        return port;
    }

    private static List<MapNode> ports(Workload workload) {
        List<MapNode> ports = new ArrayList<>();
        for (MapNode container : workload.containers()) {
            ports.addAll(Nodes.maps(container, "ports"));
        }
        return ports;
    }

    // ---- connections, from host names in variables, commands and files

    private void calls(Workload workload) {
        servicesCalledBy(workload).forEach((service, port) -> {
            // Traffic between peers is already drawn.
            if (!servicesOf(workload).contains(service)) {
                graph.arrow(box(workload), box(service), named(service.ports(), "port", port));
            }
        });
    }

    private Map<ServiceDocument, String> servicesCalledBy(Workload workload) {
        return called.computeIfAbsent(workload.document(), first -> findCalls(workload));
    }

    private Map<ServiceDocument, String> findCalls(Workload workload) {
        Map<ServiceDocument, String> found = new LinkedHashMap<>();
        for (String text : all.addressesIn(workload)) {
            for (String word : Lists.tokens(text, SEPARATORS)) {
                int colon = word.indexOf(':');
                String port = colon < 0 ? "" : word.substring(colon + 1);
                ServiceDocument service = called(colon < 0 ? word : word.substring(0, colon), port, workload);
                if (service != null) {
                    found.merge(service, port, (first, second) -> first.isEmpty() ? second : first);
                }
            }
        }
        return found;
    }

    private @Nullable ServiceDocument called(String host, String port, Workload from) {
        String[] labels = host.split("\\.", -1);
        if (labels.length == 1) {
            return port.isEmpty() ? null : all.service(from.namespace(), host);
        }
        ServiceDocument service = all.service(labels[1], labels[0]);
        if (service == null && labels.length > 2) {
            service = all.service(labels[2], labels[1]);
        }
        return service;
    }
}
