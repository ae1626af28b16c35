package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.CustomObject;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.DnsRecord;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Presents the custom objects of one namespace, or the cluster-scoped ones, as a stack. */
final class CustomObjects implements AnyStack {
    static final Rule NO_NAMESPACE = Rule.fatal(
            "own-object-without-namespace",
            "kubectl would create it in the current context's namespace",
            "kubectl apply --help: --namespace");

    /** The name of their output file. */
    private static final String NAME = "objects";

    /** Source: {@code kubectl api-resources --namespaced=false} of Kubernetes 1.35, without kinds that only the cluster creates. */
    private static final List<String> CLUSTER_SCOPED = List.of(
            "APIService",
            "CSIDriver",
            "ClusterRole",
            "ClusterRoleBinding",
            "ClusterTrustBundle",
            "CustomResourceDefinition",
            "DeviceClass",
            "FlowSchema",
            "IngressClass",
            "MutatingAdmissionPolicy",
            "MutatingAdmissionPolicyBinding",
            "MutatingWebhookConfiguration",
            "Namespace",
            "Node",
            "PersistentVolume",
            "PriorityClass",
            "PriorityLevelConfiguration",
            "RuntimeClass",
            "ServiceCIDR",
            "StorageClass",
            "ValidatingAdmissionPolicy",
            "ValidatingAdmissionPolicyBinding",
            "ValidatingWebhookConfiguration",
            "VolumeAttributesClass");

    private final String namespace;
    private final String context;
    private final CustomObjectValidator checks;
    private final List<Document> documents = new ArrayList<>();

    /** The findings from reading the objects and assigning their namespace. */
    private final List<Finding> mistakes = new ArrayList<>();

    private CustomObjects(String namespace, String context, CustomObjectValidator checks) {
        this.context = context;
        this.namespace = namespace;
        this.checks = checks;
    }

    /** One for each namespace. */
    static List<CustomObjects> of(List<CustomObject> objects, List<AnyStack> stacks, String context) {
        Set<String> namespaces = new LinkedHashSet<>();
        stacks.forEach(stack -> namespaces.add(stack.namespace()));
        CustomObjectValidator checks = new CustomObjectValidator(stacks);
        Map<String, CustomObjects> all = new TreeMap<>();
        for (CustomObject object : objects) {
            MapNode root = object.root() == null ? null : withDefaultNamespace(object.root(), namespaces);
            String namespace = root == null ? "" : Nodes.text(root, "metadata", "namespace");
            all.computeIfAbsent(namespace, first -> new CustomObjects(first, context, checks))
                    .add(object, root, namespaces);
        }
        all.forEach((namespace, own) -> checks.add(namespace, own.documents));
        return List.copyOf(all.values());
    }

    private void add(CustomObject object, @Nullable MapNode root, Set<String> namespaces) {
        mistakes.addAll(object.findings());
        if (root == null) {
            return;
        }
        Document document = new Document(root, object.line());
        if (namespace.isEmpty() && lacksNamespace(root)) {
            mistakes.add(new Finding(
                    NO_NAMESPACE,
                    CustomObject.title(document),
                    "it has no namespace, and "
                            + (namespaces.isEmpty()
                                    ? "there is no stack to inherit one from"
                                    : "the stacks have several: " + String.join(", ", namespaces)),
                    "set metadata.namespace",
                    object.line().toString()));
        }
        documents.add(document);
    }

    /** Assigns the stacks' namespace, if they all share one and the object has none. */
    static MapNode withDefaultNamespace(MapNode root, Set<String> namespaces) {
        if (namespaces.size() != 1 || !lacksNamespace(root) || !(root.get("metadata") instanceof MapNode metadata)) {
            return root;
        }
        List<MapNode.Entry> named = new ArrayList<>(metadata.entries());
        named.removeIf(entry -> entry.key().text().equals("namespace"));
        named.add(
                Math.min(1, named.size()),
                new MapNode.Entry(
                        "namespace", ScalarNode.string(namespaces.iterator().next())));
        List<MapNode.Entry> entries = new ArrayList<>(root.entries());
        entries.replaceAll(entry -> entry.key().text().equals("metadata")
                ? new MapNode.Entry(entry.key(), new MapNode(named, metadata.position()))
                : entry);
        return new MapNode(entries, root.position());
    }

    /** Returns whether the object is namespaced but has no namespace. False for custom kinds, whose scope is unknown. */
    private static boolean lacksNamespace(MapNode root) {
        return Nodes.text(root, "metadata", "namespace").isEmpty()
                && Inventory.isBuiltIn(Nodes.text(root, "apiVersion"))
                && !CLUSTER_SCOPED.contains(Nodes.text(root, "kind"));
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String namespace() {
        return namespace;
    }

    /** The kubectl context of their environment; empty for none. */
    String context() {
        return context;
    }

    @Override
    public Manifests manifests() {
        List<Finding> findings = findings();
        if (!InvalidStackException.errors(findings).isEmpty()) {
            throw new InvalidStackException(findings);
        }
        return new Manifests(documents, findings, List.of());
    }

    @Override
    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>(mistakes);
        findings.addAll(checks.findings(namespace));
        return List.copyOf(findings);
    }

    @Override
    public List<HasMetadata> resources() {
        List<HasMetadata> resources = new ArrayList<>();
        manifests().documents().forEach(document -> resources.add(resource(document.root())));
        return resources;
    }

    private static HasMetadata resource(MapNode root) {
        GenericKubernetesResource resource = new GenericKubernetesResource();
        for (MapNode.Entry entry : root.entries()) {
            switch (entry.key().text()) {
                case "apiVersion" -> resource.setApiVersion(Nodes.text(entry.value()));
                case "kind" -> resource.setKind(Nodes.text(entry.value()));
                case "metadata" -> resource.setMetadata(metadata(root));
                default -> resource.setAdditionalProperty(entry.key().text(), value(entry.value()));
            }
        }
        return resource;
    }

    private static ObjectMeta metadata(MapNode root) {
        ObjectMeta metadata = new ObjectMeta();
        String name = Nodes.text(root, "metadata", "name");
        metadata.setName(name.isEmpty() ? null : name);
        metadata.setNamespace(Nodes.text(root, "metadata", "namespace"));
        metadata.setLabels(Nodes.strings(root, "metadata", "labels"));
        metadata.setAnnotations(Nodes.strings(root, "metadata", "annotations"));
        if (root.get("metadata") instanceof MapNode all) {
            for (MapNode.Entry entry : all.entries()) {
                if (!List.of("name", "namespace", "labels", "annotations")
                        .contains(entry.key().text())) {
                    metadata.setAdditionalProperty(entry.key().text(), value(entry.value()));
                }
            }
        }
        return metadata;
    }

    private static @Nullable Object value(Node node) {
        if (node instanceof MapNode map) {
            Map<String, @Nullable Object> values = new LinkedHashMap<>();
            map.entries().forEach(entry -> values.put(entry.key().text(), value(entry.value())));
            return values;
        }
        if (node instanceof ListNode list) {
            List<@Nullable Object> values = new ArrayList<>();
            list.items().forEach(item -> values.add(value(item)));
            return values;
        }
        ScalarNode scalar = (ScalarNode) node;
        return switch (scalar.kind()) {
            case STRING -> scalar.text();
            case INTEGER -> Long.valueOf(scalar.text());
            case FLOAT -> Double.valueOf(scalar.text());
            case BOOLEAN -> Boolean.valueOf(scalar.text());
            case NULL -> null;
        };
    }

    /** DNS records are not computed for custom objects. */
    @Override
    public List<DnsRecord> dns() {
        return List.of();
    }

    @Override
    public ClientView clientView() {
        throw new InvalidStackException(List.of(new Finding(
                StackBase.NO_CLIENTS,
                NAME,
                "custom objects have no client view",
                "call .clientView() on the stack that clients connect to",
                "")));
    }
}
