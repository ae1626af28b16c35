package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.ArrayList;
import java.util.List;

/**
 * The rest of a volume move whose operation does not continue. A StatefulSet has its new StorageClass before its members do, so a plan
 * would see no change. It gets a baseline with the class that a member still has, and then moves the members.
 */
record DroppedMove(Kube kube, OperationRecord record, List<Document> script) {
    /** Returns the live object as it is, unless its members must move to the class that it already has. */
    Document baseline(Document live) {
        Workload set = new Workload(live);
        if (!set.isStatefulSet()
                || !StackProgress.of(record.section(Section.APPLY)).steps().contains(ActionKind.MoveVolumes.key(set))
                || set.replicas() == 0
                || AppliedManifest.find(script, live)
                        .filter(wanted -> classes(new Workload(wanted)).equals(classes(set)))
                        .isEmpty()) {
            return live;
        }
        List<Node> templates = new ArrayList<>();
        for (int i = 0; i < set.claimTemplates().size(); i++) {
            templates.add(withClassOfMembers(set, i));
        }
        return templates.equals(set.claimTemplates())
                ? live
                : AppliedManifest.withSpec(live, "volumeClaimTemplates", new ListNode(templates));
    }

    private MapNode withClassOfMembers(Workload set, int index) {
        MapNode template = set.claimTemplates().get(index);
        String wanted = Claims.storageClass(template);
        // A PVC names the default class, which its template does not.
        if (wanted.isEmpty() || !(template.get("spec") instanceof MapNode spec)) {
            return template;
        }
        String[] claims = set.pods().stream()
                .map(pod -> "pvc/" + set.claimsOf(pod).get(index))
                .toArray(String[]::new);
        return kube.get(set.namespace(), claims).stream()
                .map(claim -> Claims.storageClass(claim.root()))
                .filter(found -> !found.equals(wanted))
                .findFirst()
                .map(found -> template.with("spec", spec.with("storageClassName", ScalarNode.string(found))))
                .orElse(template);
    }

    private static List<String> classes(Workload set) {
        return set.claimTemplates().stream().map(Claims::storageClass).toList();
    }
}
