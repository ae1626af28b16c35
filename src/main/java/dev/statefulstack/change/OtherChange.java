package dev.statefulstack.change;

import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Document;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.plan.Names;
import dev.statefulstack.tree.ListNode;
import dev.statefulstack.tree.Node;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** All other kinds, whose fields either take effect immediately or are immutable. */
final class OtherChange {
    private static final Rule IMMUTABLE = Rule.fatal(
            "immutable-field",
            "the field is immutable, so the API server rejects the object, including all other changes to it",
            "kubernetes/kubernetes pkg/apis/rbac/validation, kubernetes/kubernetes pkg/apis/storage/validation, kubernetes/kubernetes pkg/apis/scheduling/validation");

    /** The immutable fields, by kind. */
    private static final Map<String, List<String>> FROZEN = new LinkedHashMap<>();

    /** The only mutable fields of the spec, for kinds whose spec is mostly immutable. */
    private static final Map<String, List<String>> FREE = new LinkedHashMap<>();

    static {
        FROZEN.put("RoleBinding", List.of("roleRef"));
        FROZEN.put("ClusterRoleBinding", List.of("roleRef"));
        FROZEN.put("StorageClass", List.of("parameters", "provisioner", "reclaimPolicy", "volumeBindingMode"));
        FROZEN.put("PriorityClass", List.of("value", "preemptionPolicy"));
        FROZEN.put("RuntimeClass", List.of("handler"));
        FROZEN.put("IngressClass", List.of("spec.controller"));
        FROZEN.put("ReplicaSet", List.of("spec.selector"));
        FREE.put(
                "PersistentVolume",
                List.of(
                        "accessModes",
                        "capacity",
                        "claimRef",
                        "mountOptions",
                        "persistentVolumeReclaimPolicy",
                        "storageClassName",
                        "volumeAttributesClassName"));
        FREE.put("Pod", List.of());
    }

    private OtherChange() {}

    static void check(ChangedObject subject) {
        for (Difference difference : subject.differences()) {
            String field = difference.behind(0);
            if (isFrozen(subject.pair().kind(), difference)) {
                subject.add(
                        Effect.REJECTED,
                        IMMUTABLE,
                        difference,
                        difference.values(),
                        keepDisk(subject.pair()).again(subject.pair().document()));
            } else if (!field.equals("metadata") && !field.equals("apiVersion")) {
                subject.inPlace(difference, "");
            }
        }
    }

    /** Unless it is retained, a PersistentVolume that is deleted takes the only copy of its data with it. */
    private static Remedy keepDisk(Pair pair) {
        Document before = Objects.requireNonNull(pair.before());
        if (!Nodes.text(before.root(), "spec", "persistentVolumeReclaimPolicy").matches("Delete|Recycle")) {
            return Remedy.steps();
        }
        String patch = "{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Retain\"}}";
        return Remedy.steps()
                .before(
                        "Keep the disk when the PersistentVolume is deleted.",
                        List.of(Actions.call(before, "patch", "pv", before.name(), "-p", patch)));
    }

    private static boolean isFrozen(String kind, Difference difference) {
        List<String> free = FREE.get(kind);
        if (free != null) {
            return difference.startsWith("spec") && !free.contains(difference.behind(1)) && !isFree(kind, difference);
        }
        String path = difference.path(0) + ".";
        return FROZEN.getOrDefault(kind, List.of()).stream().anyMatch(field -> path.startsWith(field + "."));
    }

    /** Source: pkg/apis/core/validation/validation.go ValidatePodUpdate, ValidatePersistentVolumeUpdate. */
    private static boolean isFree(String kind, Difference difference) {
        Node before = difference.before();
        Node after = difference.after();
        return switch (difference.behind(1)) {
            case "nodeAffinity" -> before == null && difference.path().size() == 2 && kind.equals("PersistentVolume");
            case "containers", "initContainers" -> difference.behind(3).equals("image");
            case "activeDeadlineSeconds" -> number(after) < number(before);
            case "tolerations" -> size(after) > size(before);
            case "schedulingGates" -> size(after) < size(before);
            default -> false;
        };
    }

    /** An absent number is larger than any other. */
    private static long number(@Nullable Node node) {
        String text = Nodes.text(node);
        return Names.isDecimal(text, 18) ? Long.parseLong(text) : Long.MAX_VALUE;
    }

    private static int size(@Nullable Node node) {
        return node instanceof ListNode list ? list.items().size() : 0;
    }
}
