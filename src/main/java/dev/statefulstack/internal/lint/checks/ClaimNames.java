package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.HashMap;
import java.util.Map;

final class ClaimNames implements ManifestCheck {
    private static final Rule COLLISION = Rule.error(
            "pvc-name-collision",
            "a PVC is named <template>-<statefulset>-<ordinal>, so two StatefulSets would write to one volume",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go getPersistentVolumeClaimName");

    @Override
    public void check(Inventory all) {
        Map<String, Workload> owners = new HashMap<>();
        for (Workload set : all.sets()) {
            for (MapNode claim : set.claimTemplates()) {
                String prefix = Nodes.text(claim, "metadata", "name") + "-" + set.name();
                Workload other = owners.putIfAbsent(set.namespace() + "/" + prefix, set);
                if (other != null && !other.name().equals(set.name()) && sharesOrdinal(set, other)) {
                    set.report(
                            COLLISION,
                            "spec.volumeClaimTemplates",
                            set.name() + " and " + other.name() + " would share the PVCs " + prefix + "-...",
                            "rename one of the StatefulSets");
                }
            }
        }
    }

    private static boolean sharesOrdinal(Workload a, Workload b) {
        return a.firstOrdinal() < b.firstOrdinal() + b.replicas() && b.firstOrdinal() < a.firstOrdinal() + a.replicas();
    }
}
