package dev.statefulstack.internal.plan.diff;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.ImageReference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Normalizes an object: adds the API server's defaults and removes zero values, so that equivalent manifests compare
 * equal. Custom resources get no defaults, because those are in their CRD.
 *
 * <p>Most defaults are data, in {@code defaults.yaml}; here are those that follow from other fields. Source:
 * pkg/apis/apps/v1/defaults.go, pkg/apis/core/v1/defaults.go and their neighbours.
 */
final class Defaults {
    /** Maps in which an empty string or {@code false} is a value: string maps, and one whose fields are all pointers. */
    private static final List<String> STRING_MAPS = List.of(
            "labels",
            "annotations",
            "matchLabels",
            "nodeSelector",
            "data",
            "stringData",
            "binaryData",
            "parameters",
            "options",
            "volumeAttributes",
            "csi",
            "limits",
            "requests",
            "hard");

    /** Fields whose Go type is not a pointer, so that false or 0 is the same as absent. Source: k8s.io/api types. */
    private static final List<String> PLAIN = List.of(
            "hostNetwork",
            "hostPID",
            "hostIPC",
            "stdin",
            "stdinOnce",
            "tty",
            "readOnly",
            "paused",
            "globalDefault",
            "publishNotReadyAddresses",
            "initialDelaySeconds",
            "timeoutSeconds",
            "periodSeconds",
            "successThreshold",
            "failureThreshold",
            "minReadySeconds",
            "hostPort",
            "nodePort",
            "healthCheckNodePort");

    /** Metadata that the API server adds. Manifests that were exported from a cluster have it. */
    private static final List<String> SERVER_METADATA = List.of(
            "managedFields",
            "resourceVersion",
            "uid",
            "creationTimestamp",
            "generation",
            "selfLink",
            "deletionTimestamp");

    private static final List<String> SERVER_ANNOTATIONS =
            List.of("kubectl.kubernetes.io/last-applied-configuration", "deployment.kubernetes.io/revision");

    private static final String NAMESPACE_LABEL = "kubernetes.io/metadata.name";

    private static final List<String> JOB_LABELS =
            List.of("controller-uid", "job-name", "batch.kubernetes.io/controller-uid", "batch.kubernetes.io/job-name");

    private Defaults() {}

    static MapNode of(Document document) {
        MapNode root = new Fields(document.root())
                .remove("status")
                .in("metadata", Defaults::metadata)
                .done();
        if (!isBuiltIn(Nodes.text(root, "apiVersion"))) {
            return withoutNulls(root);
        }
        MapNode tidy = withoutZeroValues(root);
        return KindDefaults.of(document.kind())
                .fill(
                        switch (document.kind()) {
                            case "StatefulSet", "Deployment", "DaemonSet", "ReplicaSet" ->
                                spec(
                                        tidy,
                                        spec -> new Fields(spec)
                                                .in("template", Defaults::template)
                                                .each("volumeClaimTemplates", Defaults::claim)
                                                .done());
                            case "Pod" -> spec(template(tidy), Defaults::pod);
                            case "Job" -> spec(tidy, Defaults::job);
                            case "CronJob" ->
                                spec(
                                        tidy,
                                        spec -> new Fields(spec)
                                                .in("jobTemplate", job -> spec(job, Defaults::job))
                                                .done());
                            case "Service" -> spec(tidy, Defaults::service);
                            case "PersistentVolumeClaim" -> claim(tidy);
                            case "NetworkPolicy" -> spec(tidy, Defaults::networkPolicy);
                            case "LimitRange" ->
                                spec(
                                        tidy,
                                        spec -> new Fields(spec)
                                                .each("limits", Defaults::limits)
                                                .done());
                            case "Secret" -> secret(tidy);
                            default -> tidy;
                        });
    }

    /** The object that is stored when one version is applied over another. */
    static MapNode over(Document before, Document after) {
        MapNode root = of(after);
        boolean completed = after.kind().equals("Job")
                && Nodes.find(before.root(), "spec", "parallelism") == null
                && Nodes.find(after.root(), "spec", "completions") == null;
        // The API server defaults completions only if parallelism is unset, and it has already defaulted parallelism.
        return completed
                ? spec(root, spec -> new Fields(spec).remove("completions").done())
                : root;
    }

    /** Whether the API group is built in: the core group, a name without dots, or a subdomain of k8s.io. */
    private static boolean isBuiltIn(String apiVersion) {
        int slash = apiVersion.indexOf('/');
        String group = slash < 0 ? "" : apiVersion.substring(0, slash);
        return group.indexOf('.') < 0 || group.endsWith(".k8s.io");
    }

    private static MapNode spec(MapNode root, UnaryOperator<MapNode> change) {
        return new Fields(root).in("spec", change).done();
    }

    private static MapNode metadata(MapNode metadata) {
        MapNode written = new Fields(metadata)
                .remove(SERVER_METADATA.toArray(new String[0]))
                .in(
                        "annotations",
                        annotations -> new Fields(annotations)
                                .remove(SERVER_ANNOTATIONS.toArray(new String[0]))
                                .done())
                .in(
                        "labels",
                        labels -> new Fields(labels).remove(NAMESPACE_LABEL).done())
                .done();
        // Custom resources have the same metadata as all kinds, so empty maps and lists are not stored there either.
        return withoutZeroValues(written);
    }

    // ---- zero values

    /** In a custom resource, an empty map or list is a value, but an apply takes null for "absent". */
    private static MapNode withoutNulls(MapNode map) {
        List<MapNode.Entry> kept = new ArrayList<>();
        for (MapNode.Entry entry : map.entries()) {
            if (!(entry.value() instanceof ScalarNode scalar && scalar.kind() == ScalarNode.Kind.NULL)) {
                kept.add(new MapNode.Entry(entry.key(), withoutNulls(entry.value())));
            }
        }
        return new MapNode(kept, map.position());
    }

    private static Node withoutNulls(Node node) {
        if (node instanceof ListNode list) {
            return new ListNode(
                    list.items().stream().map(Defaults::withoutNulls).toList(), list.position());
        }
        return node instanceof MapNode map ? withoutNulls(map) : node;
    }

    private static MapNode withoutZeroValues(MapNode map) {
        List<MapNode.Entry> kept = new ArrayList<>();
        for (MapNode.Entry entry : map.entries()) {
            String key = entry.key().text();
            Node value = entry.value();
            if (!isZeroValue(key, value)) {
                kept.add(new MapNode.Entry(entry.key(), STRING_MAPS.contains(key) ? value : withoutZeroValues(value)));
            }
        }
        return new MapNode(kept, map.position());
    }

    private static Node withoutZeroValues(Node node) {
        if (node instanceof MapNode map) {
            return withoutZeroValues(map);
        }
        if (node instanceof ListNode list) {
            List<Node> items = new ArrayList<>();
            for (Node item : list.items()) {
                items.add(withoutZeroValues(item));
            }
            return new ListNode(items, list.position());
        }
        return node;
    }

    private static boolean isZeroValue(String key, Node value) {
        if (value instanceof ScalarNode scalar) {
            return switch (scalar.kind()) {
                case NULL -> true;
                // An empty class means "none", an absent one "the default".
                case STRING -> scalar.text().isEmpty() && !key.equals("storageClassName");
                case BOOLEAN -> scalar.text().equals("false") && PLAIN.contains(key);
                case INTEGER -> scalar.text().equals("0") && PLAIN.contains(key);
                default -> false;
            };
        }
        if (value instanceof ListNode list) {
            return list.items().isEmpty();
        }
        return STRING_MAPS.contains(key) && ((MapNode) value).entries().isEmpty();
    }

    // ---- defaults that depend on other fields
    /** Normalizes a pod template, or a Pod. */
    private static MapNode template(MapNode template) {
        return spec(template, pod -> {
            Fields fields = new Fields(pod);
            if (!fields.has("serviceAccountName") && fields.has("serviceAccount")) {
                fields.put("serviceAccountName", ScalarNode.string(fields.text("serviceAccount")));
            }
            return fields.remove("serviceAccount")
                    .each("initContainers", container -> withPullPolicy(container, "image", "imagePullPolicy"))
                    .each("containers", container -> withPullPolicy(container, "image", "imagePullPolicy"))
                    .each("volumes", Defaults::volume)
                    .done();
        });
    }

    /** Defaults that apply to Pods but not to pod templates (SetDefaults_Pod). */
    private static MapNode pod(MapNode spec) {
        boolean hostNetwork = Nodes.text(spec, "hostNetwork").equals("true");
        UnaryOperator<MapNode> container = each -> new Fields(each)
                .in("resources", Defaults::requests)
                .each("ports", port -> {
                    Node number = port.get("containerPort");
                    return number == null || !hostNetwork
                            ? port
                            : new Fields(port).orElse("hostPort", number).done();
                })
                .done();
        return new Fields(spec)
                .orElse("enableServiceLinks", ScalarNode.bool(true))
                .each("initContainers", container)
                .each("containers", container)
                .done();
    }

    private static MapNode requests(MapNode resources) {
        Node limits = resources.get("limits");
        return limits == null
                ? resources
                : new Fields(resources)
                        .orElse("requests", new MapNode(List.of()))
                        .in("requests", amounts -> filled(amounts, limits))
                        .done();
    }

    private static MapNode withPullPolicy(MapNode map, String image, String policy) {
        Fields fields = new Fields(map);
        ImageReference reference = ImageReference.parse(fields.text(image));
        boolean moves = reference != null
                && (reference.tag() == null
                        ? reference.digest() == null
                        : reference.tag().equals("latest"));
        return fields.orElse(policy, ScalarNode.string(moves ? "Always" : "IfNotPresent"))
                .done();
    }

    private static MapNode volume(MapNode volume) {
        Fields fields = new Fields(volume);
        if (volume.entries().size() == 1 && fields.has("name")) {
            fields.orElse("emptyDir", new MapNode(List.of()));
        }
        return fields.in("image", image -> withPullPolicy(image, "reference", "pullPolicy"))
                .in(
                        "ephemeral",
                        own -> new Fields(own)
                                .in("volumeClaimTemplate", Defaults::claim)
                                .done())
                .done();
    }

    /** Normalizes a PVC, or a volume claim template. */
    private static MapNode claim(MapNode claim) {
        return new Fields(claim)
                .remove("status", "apiVersion", "kind")
                .in("metadata", Defaults::metadata)
                .done();
    }

    private static MapNode job(MapNode spec) {
        Fields fields = new Fields(spec);
        if (!fields.has("completions") && !fields.has("parallelism")) {
            fields.orElse("completions", ScalarNode.integer(1));
        }
        if (!fields.text("manualSelector").equals("true")) {
            // The API server generates the selector, and adds its labels to the template.
            fields.remove("selector", "manualSelector").in("template", Defaults::withoutJobLabels);
        }
        return fields.orElse(
                        "podReplacementPolicy",
                        ScalarNode.string(fields.has("podFailurePolicy") ? "Failed" : "TerminatingOrFailed"))
                .orElse("backoffLimit", ScalarNode.integer(fields.has("backoffLimitPerIndex") ? Integer.MAX_VALUE : 6))
                .in("template", Defaults::template)
                .done();
    }

    private static MapNode withoutJobLabels(MapNode template) {
        return new Fields(template)
                .in(
                        "metadata",
                        metadata -> withoutZeroValues(new Fields(metadata)
                                .in(
                                        "labels",
                                        labels -> new Fields(labels)
                                                .remove(JOB_LABELS.toArray(new String[0]))
                                                .done())
                                .done()))
                .done();
    }

    private static MapNode service(MapNode spec) {
        Fields fields = new Fields(spec);
        List<Node> addresses = Nodes.items(spec, "clusterIPs");
        if (addresses.size() == 1 && Nodes.text(addresses.getFirst()).equals(fields.text("clusterIP"))) {
            fields.remove("clusterIPs");
        }
        return fields.each("ports", port -> {
                    Node number = port.get("port");
                    return number == null
                            ? port
                            : new Fields(port).orElse("targetPort", number).done();
                })
                .done();
    }

    private static MapNode networkPolicy(MapNode spec) {
        return spec.get("egress") == null
                ? spec
                : new Fields(spec)
                        .orElse(
                                "policyTypes",
                                new ListNode(List.of(ScalarNode.string("Ingress"), ScalarNode.string("Egress"))))
                        .done();
    }

    private static MapNode limits(MapNode limits) {
        if (!Nodes.text(limits, "type").equals("Container")) {
            return limits;
        }
        return new Fields(limits)
                .orElse("default", new MapNode(List.of()))
                .in("default", amounts -> filled(amounts, limits.get("max")))
                .orElse("defaultRequest", new MapNode(List.of()))
                .in("defaultRequest", amounts -> filled(amounts, limits.get("default")))
                .in("defaultRequest", amounts -> filled(amounts, limits.get("max")))
                .in("defaultRequest", amounts -> filled(amounts, limits.get("min")))
                .done();
    }

    private static MapNode filled(MapNode amounts, @Nullable Node others) {
        Fields fields = new Fields(amounts);
        if (others instanceof MapNode more) {
            for (MapNode.Entry entry : more.entries()) {
                fields.orElse(entry.key().text(), entry.value());
            }
        }
        return fields.done();
    }

    /** {@code stringData} is written into {@code data} and never read back. */
    private static MapNode secret(MapNode root) {
        Fields fields = new Fields(root);
        if (root.get("stringData") instanceof MapNode texts) {
            Fields data = new Fields(
                    root.get("data") instanceof MapNode map ? map : new MapNode(List.of(), texts.position()));
            for (MapNode.Entry entry : texts.entries()) {
                if (entry.value() instanceof ScalarNode scalar) {
                    byte[] bytes = scalar.text().getBytes(StandardCharsets.UTF_8);
                    data.put(
                            entry.key().text(),
                            new ScalarNode(
                                    ScalarNode.Kind.STRING,
                                    Base64.getEncoder().encodeToString(bytes),
                                    scalar.position()));
                }
            }
            fields.put("data", data.done()).remove("stringData");
        }
        return fields.done();
    }
}
