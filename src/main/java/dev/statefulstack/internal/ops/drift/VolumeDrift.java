package dev.statefulstack.internal.ops.drift;

import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.cluster.DriftItem;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds a stack's PVCs that have another StorageClass than their template, and those that removed members have left. */
final class VolumeDrift {
    private VolumeDrift() {}

    static List<DriftItem> of(LiveStack stack, List<Document> objects) {
        List<Document> near = objects.stream()
                .filter(each -> each.namespace().equals(stack.namespace()))
                .toList();
        Map<String, Document> claims = new TreeMap<>();
        near.stream()
                .filter(each -> each.kind().equals("PersistentVolumeClaim")
                        && Nodes.find(each.root(), "metadata", "deletionTimestamp") == null)
                .forEach(claim -> claims.put(claim.name(), claim));
        List<DriftItem> found = new ArrayList<>();
        stack.members().forEach(member -> checkClasses(stack, member, claims, found));
        // A Helm release that the stack takes over may have more StatefulSets with the same labels.
        for (Workload set : Workload.statefulSetsIn(near)) {
            set.pods().forEach(pod -> set.claimsOf(pod).forEach(claims::remove));
        }
        // A StatefulSet without replicas is stopped, and its members are not removed.
        if (stack.sets().stream().allMatch(set -> set.replicas() > 0)) {
            claims.values().stream()
                    .filter(claim -> wasOfMember(stack, claim))
                    .forEach(claim -> found.add(leftOver(stack, claim)));
        }
        return found;
    }

    /** A template without a class accepts whichever was the default at the time. */
    private static void checkClasses(
            LiveStack stack, LiveStack.Member member, Map<String, Document> claims, List<DriftItem> found) {
        List<String> names = member.set().claimsOf(member.name());
        for (int i = 0; i < names.size(); i++) {
            Document claim = claims.get(names.get(i));
            String wanted = Claims.storageClass(member.set().claimTemplates().get(i));
            if (claim == null || wanted.isEmpty() || wanted.equals(Claims.storageClass(claim.root()))) {
                continue;
            }
            String present = Claims.storageClass(claim.root());
            found.add(new DriftItem(
                    false,
                    "the PVC " + claim.name() + " has "
                            + (present.isEmpty() ? "no StorageClass" : "the StorageClass " + present) + ", but "
                            + wanted + " is declared",
                    stack.members().size() == 1
                            ? "no other member has its data, so add members first, or restore a backup into a new stack"
                            : "replace the member, which first checks that the others have its data: "
                                    + KubectlText.statefulstack(stack.namespace(), "replace", member.name())
                                    + " --delete-data"));
        }
    }

    /** A PVC has its StatefulSet's selector as labels, even after that is gone. Kubernetes itself deletes one that a pod owns. */
    private static boolean wasOfMember(LiveStack stack, Document claim) {
        Map<String, String> selector = stack.sets().getFirst().selector();
        return Stream.of(Labels.NAME, Labels.INSTANCE)
                        .allMatch(key -> Nodes.text(claim.root(), "metadata", "labels", key)
                                .equals(selector.get(key)))
                && claim.name().matches(".+-\\d+")
                && claim.name().contains("-" + stack.name() + "-")
                && Nodes.maps(claim.root(), "metadata", "ownerReferences").stream()
                        .noneMatch(owner -> Nodes.text(owner, "kind").equals("Pod"));
    }

    private static DriftItem leftOver(LiveStack stack, Document claim) {
        return new DriftItem(
                false,
                "the PVC " + claim.name()
                        + " belongs to no member; a new member of that name would start with its old data",
                advice(stack, claim));
    }

    /** The other StatefulSets of a stack are no evidence of a copy: they may be Sentinels, controllers or other racks. */
    private static String advice(LiveStack stack, Document claim) {
        String ordinal = claim.name().substring(claim.name().lastIndexOf('-'));
        if (stack.sets().stream()
                .noneMatch(set -> set.claimsOf(set.name() + ordinal).contains(claim.name()))) {
            return "keep it unless you have removed its StatefulSet on purpose, because it may have the only copy of some"
                    + " data. An interrupted apply creates the StatefulSet again when you continue it";
        }
        return stack.sets().stream().allMatch(set -> new WorkloadStatus(set.document()).isComplete())
                ? "once you have checked that the remaining members have its data: "
                        + KubectlText.call(claim, "delete", "pvc", claim.name())
                : "keep it until all members are ready, because it may have the only copy of some data";
    }
}
