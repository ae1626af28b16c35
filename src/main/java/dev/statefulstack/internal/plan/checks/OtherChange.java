package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.FieldValue;
import dev.statefulstack.internal.plan.action.ResourceType;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Names;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** All other kinds, whose fields either take effect immediately or are immutable. */
public final class OtherChange {
    private static final Rule IMMUTABLE = Rule.fatal(
            "immutable-field",
            "the field is immutable, so the API server rejects the object, including all other changes to it",
            "kubernetes/kubernetes pkg/apis/rbac/validation, kubernetes/kubernetes pkg/apis/storage/validation, kubernetes/kubernetes pkg/apis/scheduling/validation");

    /** The immutable fields, by kind. */
    private static final Map<String, List<String>> IMMUTABLE_FIELDS = new LinkedHashMap<>();

    /** The only mutable fields of the spec, for kinds whose spec is mostly immutable. */
    private static final Map<String, List<String>> MUTABLE_FIELDS = new LinkedHashMap<>();

    static {
        IMMUTABLE_FIELDS.put("RoleBinding", List.of("roleRef"));
        IMMUTABLE_FIELDS.put("ClusterRoleBinding", List.of("roleRef"));
        IMMUTABLE_FIELDS.put(
                "StorageClass", List.of("parameters", "provisioner", "reclaimPolicy", "volumeBindingMode"));
        IMMUTABLE_FIELDS.put("PriorityClass", List.of("value", "preemptionPolicy"));
        IMMUTABLE_FIELDS.put("RuntimeClass", List.of("handler"));
        IMMUTABLE_FIELDS.put("IngressClass", List.of("spec.controller"));
        IMMUTABLE_FIELDS.put("ReplicaSet", List.of("spec.selector"));
        MUTABLE_FIELDS.put(
                "PersistentVolume",
                List.of(
                        "accessModes",
                        "capacity",
                        "claimRef",
                        "mountOptions",
                        "persistentVolumeReclaimPolicy",
                        "storageClassName",
                        "volumeAttributesClassName"));
        MUTABLE_FIELDS.put("Pod", List.of());
    }

    private OtherChange() {}

    public static void check(ChangedObject subject) {
        boolean isPolicy = subject.pair().kind().equals("NetworkPolicy")
                && subject.pair().document().group().equals("networking.k8s.io");
        for (Difference difference : isPolicy ? PolicyChange.check(subject) : subject.differences()) {
            String field = difference.segment(0);
            if (isImmutable(subject.pair().kind(), difference)) {
                subject.add(
                        Effect.REJECTED,
                        IMMUTABLE,
                        difference,
                        difference.values(),
                        keepDisk(subject.pair()).recreate(subject.pair().document()));
            } else if (!field.equals("metadata") && !field.equals("apiVersion")) {
                subject.inPlace(difference, "");
            }
        }
    }

    /** Unless it is retained, a PersistentVolume that is deleted takes the only copy of its data with it. */
    private static Fix keepDisk(Pair pair) {
        Document before = Objects.requireNonNull(pair.before());
        if (!Nodes.text(before.root(), "spec", "persistentVolumeReclaimPolicy").matches("Delete|Recycle")) {
            return Fix.steps();
        }
        FieldValue retain = FieldValue.of("Retain", "spec", "persistentVolumeReclaimPolicy");
        return Fix.steps()
                .before(
                        "retain-disk",
                        "Keep the disk when the PersistentVolume is deleted.",
                        List.of(Actions.patch(before, Selection.named(ResourceType.PV, before.name()), retain)));
    }

    private static boolean isImmutable(String kind, Difference difference) {
        List<String> free = MUTABLE_FIELDS.get(kind);
        if (free != null) {
            return difference.startsWith("spec")
                    && !free.contains(difference.segment(1))
                    && !isMutable(kind, difference);
        }
        String path = difference.path(0) + ".";
        return IMMUTABLE_FIELDS.getOrDefault(kind, List.of()).stream().anyMatch(field -> path.startsWith(field + "."));
    }

    /** Source: pkg/apis/core/validation/validation.go ValidatePodUpdate, ValidatePersistentVolumeUpdate. */
    private static boolean isMutable(String kind, Difference difference) {
        Node before = difference.before();
        Node after = difference.after();
        return switch (difference.segment(1)) {
            case "nodeAffinity" -> before == null && difference.path().size() == 2 && kind.equals("PersistentVolume");
            case "containers", "initContainers" -> difference.segment(3).equals("image");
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
