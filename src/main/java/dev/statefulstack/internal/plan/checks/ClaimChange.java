package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.plan.KubernetesVersion;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** A standalone PVC. Source: pkg/apis/core/validation/validation.go ValidatePersistentVolumeClaimUpdate. */
public final class ClaimChange {
    private static final Rule IMMUTABLE = Rule.fatal(
            "pvc-immutable-field",
            "the API server rejects the change: most of a PVC's spec is immutable, and its size can only increase",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go ValidatePersistentVolumeClaimUpdate");
    private static final Rule GROWS = Rule.info(
            "pvc-grows",
            "the PVC must be bound and its StorageClass needs allowVolumeExpansion: true, or the change is"
                    + " rejected; some storage drivers need a pod restart",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go ValidatePersistentVolumeClaimUpdate");

    private static final KubernetesVersion ATTRIBUTES = new KubernetesVersion(34);

    private ClaimChange() {}

    public static void check(ChangedObject subject) {
        for (Difference difference : subject.below("spec")) {
            boolean size = difference.startsWith("spec", "resources", "requests", "storage");
            boolean attributes = difference.startsWith("spec", "volumeAttributesClassName")
                    && subject.kubernetes().isAtLeast(ATTRIBUTES);
            BigDecimal old = size ? amount(difference.before()) : null;
            BigDecimal now = size ? amount(difference.after()) : null;
            if (old != null && now != null && now.compareTo(old) > 0) {
                subject.add(Effect.IN_PLACE, GROWS, difference, difference.values());
            } else if (attributes) {
                subject.inPlace(difference, "");
            } else if (difference.after() == null && difference.segment(1).equals("volumeName")) {
                // The volume binder sets it, so only manifests that were exported from a cluster have it.
                subject.add(Effect.NOTHING, CommonRules.KEPT, difference, difference.values() + ": kept");
            } else {
                subject.add(
                        Effect.REJECTED,
                        IMMUTABLE,
                        difference,
                        difference.values(),
                        "create a new PVC, let the system replicate its data to it, then delete the old one");
            }
        }
    }

    private static @Nullable BigDecimal amount(@Nullable Node node) {
        return node instanceof ScalarNode scalar ? Quantities.parse(scalar.text()) : null;
    }
}
