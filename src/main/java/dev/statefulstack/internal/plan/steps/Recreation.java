package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.FieldValue;
import dev.statefulstack.internal.plan.action.ResourceType;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.plan.action.Write.Deletion.Flag;
import dev.statefulstack.internal.plan.checks.StorageChange;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Quantities;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Changes an immutable field: the StatefulSet is deleted without its pods and recreated, and the new one adopts them by name
 * and selector. Volume claim templates are not part of a revision, so pods with an unchanged template do not restart.
 * Source: pkg/controller/statefulset/stateful_set.go getPodsForStatefulSet, adoptOrphanRevisions.
 */
public final class Recreation {
    private final Workload before;
    private final Workload after;
    private final ChangedObject subject;

    public Recreation(Workload before, Workload after, ChangedObject subject) {
        this.before = before;
        this.after = after;
        this.subject = subject;
    }

    public Fix remedy() {
        StatefulSetPair set = new StatefulSetPair(subject.pair(), before, after);
        boolean stops = set.isTakenOverAfterStop();
        boolean service = !stops && !subject.below("spec", "serviceName").isEmpty();
        Fix fix = service
                ? Fix.of("keep the Service " + before.serviceName() + " until no member list uses its pod DNS names")
                : Fix.steps();
        if (before.losesVolumesWhenDeleted()) {
            fix.keepVolumes(before);
        }
        boolean moves = StorageChange.moves(set, subject.versions());
        fix.partOf(moves ? ProcedureKind.VOLUME_MOVE : ProcedureKind.RECREATION);
        if (!moves) {
            grow(fix);
            keepClass(fix);
        }
        if (stops) {
            return fix.stopFirst(set).recreate(before.document());
        }
        relabel(fix);
        boolean restarts = !addedClaims().isEmpty() || service;
        fix.replace(
                before.document() + " is deleted without its pods and volumes, and created again: until then, lost pods"
                        + " are not replaced." + (restarts ? " Then its pods are replaced one at a time." : ""),
                List.of(Actions.delete(before.document(), Flag.ORPHAN)));
        List<String> pods = after.pods();
        pods.retainAll(before.pods());
        if (!addedClaims().isEmpty()) {
            // The controller stops at the lowest ordinal whose volumes differ from the templates (FailedUpdate events),
            // which blocks the rollout and all higher pods until that one is replaced. Tested on 1.34.1.
            fix.then(Actions.replace(after, pods.reversed()));
        } else if (service && subject.below("spec", "template").isEmpty()) {
            // Running pods keep their names under the old Service.
            fix.then(Actions.replace(after, pods));
        } else if (!moves || !subject.below("spec", "template").isEmpty()) {
            // A move does not wait: a member on a class that does not work becomes ready only when it has moved back.
            fix.then(Actions.rolled(after));
        }
        return fix;
    }

    /** A StatefulSet never resizes existing PVCs, so they are expanded first. */
    private void grow(Fix fix) {
        Map<String, MapNode> old = claims(before);
        for (Map.Entry<String, MapNode> claim : claims(after).entrySet()) {
            MapNode known = old.get(claim.getKey());
            BigDecimal wanted = Quantities.parse(Claims.size(claim.getValue()));
            BigDecimal is = known == null ? null : Quantities.parse(Claims.size(known));
            if (wanted == null || is == null || wanted.compareTo(is) == 0) {
                continue;
            }
            if (wanted.compareTo(is) > 0) {
                grow(fix, claim.getKey(), Claims.size(claim.getValue()));
            } else {
                fix.replace("Volumes cannot shrink, so existing ones stay as they are.", List.of());
            }
        }
    }

    private void keepClass(Fix fix) {
        Map<String, MapNode> old = claims(before);
        for (Map.Entry<String, MapNode> claim : claims(after).entrySet()) {
            MapNode known = old.get(claim.getKey());
            if (known != null && !Claims.storageClass(known).equals(Claims.storageClass(claim.getValue()))) {
                fix.replace("Existing volumes keep their StorageClass; only new ones get the new class.", List.of());
            }
        }
    }

    private void grow(Fix fix, String claim, String size) {
        StatefulSetPair set = new StatefulSetPair(subject.pair(), before, after);
        List<String> staying = set.keptMembers();
        List<String> claims = staying.stream().map(pod -> claim + "-" + pod).toList();
        FieldValue request = FieldValue.of(size, "spec", "resources", "requests", "storage");
        List<Action> commands = new ArrayList<>();
        for (String name : claims) {
            Action patch = Actions.patch(before.document(), Selection.named(ResourceType.PVC, name), request);
            // A stack that has never run has no PVCs.
            commands.add(before.replicas() == 0 ? patch.doneIf("\\(NotFound\\)") : patch);
        }
        // A new member may get the PVC that a former one has left. The plan cannot know whether it exists, so it does
        // not print this.
        List<Action> returning = set.startedAfter().pods().stream()
                .filter(pod -> !staying.contains(pod))
                .map(pod -> Actions.patch(
                                before.document(), Selection.named(ResourceType.PVC, claim + "-" + pod), request)
                        .doneIf("\\(NotFound\\)|can not be less than"))
                .toList();
        if (!commands.isEmpty()) {
            commands.set(0, commands.getFirst().requiring(returning));
        }
        // A file system grows only while a pod mounts it.
        if (!claims.isEmpty() && before.replicas() > 0) {
            commands.add(grown(claims, size));
        } else if (!claims.isEmpty() && after.replicas() > 0) {
            fix.then(Actions.rolled(after)).then(List.of(grown(claims, size)));
        }
        fix.before("expand-volumes", "Expand the PVCs. Their StorageClass needs allowVolumeExpansion: true.", commands);
    }

    private Action grown(List<String> claims, String size) {
        return Actions.of(before, new ActionKind.AwaitCapacity(claims, Objects.requireNonNull(Quantities.parse(size))));
    }

    /** A new selector adopts only pods that have its labels, and old pods keep theirs. */
    private void relabel(Fix fix) {
        Map<String, String> missing = new TreeMap<>(after.selector());
        missing.entrySet().removeAll(before.podLabels().entrySet());
        if (subject.below("spec", "selector").isEmpty() || missing.isEmpty()) {
            return;
        }

        fix.before(
                "relabel-pods",
                "Add the labels of the new selector to the running pods.",
                List.of(Actions.of(
                        before, new Write.Label(Selection.named(ResourceType.POD, before.pods()), missing))));
    }

    private List<String> addedClaims() {
        List<String> added = new ArrayList<>(claims(after).keySet());
        added.removeAll(claims(before).keySet());
        return added;
    }

    public static Map<String, MapNode> claims(Workload set) {
        Map<String, MapNode> claims = new LinkedHashMap<>();
        for (MapNode claim : set.claimTemplates()) {
            claims.put(Nodes.text(claim, "metadata", "name"), claim);
        }
        return claims;
    }
}
