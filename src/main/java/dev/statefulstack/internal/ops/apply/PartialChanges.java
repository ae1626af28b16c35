package dev.statefulstack.internal.ops.apply;

import static dev.statefulstack.internal.plan.AppliedManifest.find;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.action.Write;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What the actions of an unfinished {@code apply} have done to a stack's StatefulSets, and how to take that back. */
record PartialChanges(
        StoredTarget storedTarget, StackActions stackActions, StepPosition position, List<Document> live) {
    /**
     * Returns what somebody else has changed since; empty for nothing. The remaining steps could then delete the PVC of a member that is
     * back, or remove a member that was never drained.
     */
    String foreignChange() {
        for (Workload set : Workload.statefulSetsIn(storedTarget.manifests())) {
            Document manifest = set.document();
            Integer found = find(live, manifest).map(PartialChanges::replicas).orElse(-1);
            if (!possibleReplicas(manifest).contains(found)) {
                return "somebody has " + (found < 0 ? "deleted " + manifest : "scaled " + manifest + " to " + found);
            }
            boolean hasNewImages = finished().stream().anyMatch(action -> writes(action, manifest));
            Optional<String> former = find(storedTarget.baseline(), manifest).map(PartialChanges::image);
            if (hasNewImages
                    && former.filter(image -> !image.equals(image(manifest))).isPresent()
                    && former.equals(find(live, manifest).map(PartialChanges::image))) {
                return "somebody has reverted the image of " + manifest;
            }
        }
        return "";
    }

    /** Returns the numbers of replicas that a StatefulSet can have now, with -1 for none at all. A step may be partly repeated. */
    private Set<Integer> possibleReplicas(Document set) {
        Set<Integer> possible = new HashSet<>();
        possible.add(
                find(storedTarget.baseline(), set).map(PartialChanges::replicas).orElse(-1));
        for (StepPosition each : stackActions.own()) {
            Optional<Integer> replicas = replicasAfter(stackActions.group().action(each), set);
            // Until its successor exists, a StatefulSet may return for its orphaned pods.
            if (replicas.isPresent()
                    && position.isPast(each)
                    && !OrphanedPods.areLeftBy(stackActions.group().action(each))) {
                possible.clear();
            }
            if (each.step() <= position.step()) {
                replicas.ifPresent(possible::add);
            }
        }
        return possible;
    }

    private static Optional<Integer> replicasAfter(Action action, Document set) {
        if (action.kind() instanceof Write.Scale scale && isAbout(action, set)) {
            return Optional.of(scale.replicas());
        }
        if (action.kind() instanceof Write.Delete && isAbout(action, set)) {
            return Optional.of(-1);
        }
        return find(Actions.applied(List.of(action)), set).map(PartialChanges::replicas);
    }

    /** Whether the action gives the StatefulSet a pod template. */
    static boolean writes(Action action, Document set) {
        return find(Actions.applied(List.of(action)), set).isPresent()
                || (action.kind() instanceof Write.Patch patch
                        && isAbout(action, set)
                        && patch.fields().stream()
                                .anyMatch(field -> field.path().contains("template")));
    }

    static boolean isAbout(Action action, Document set) {
        return action.kind() instanceof Write write && write.objects().equals(Selection.of(set));
    }

    /** Whether a StatefulSet may have its new manifest. */
    boolean hasAppliedAny() {
        return !Workload.statefulSetsIn(Actions.applied(stackActions.begun(position)))
                .isEmpty();
    }

    /** Returns the commands that give the StatefulSets the state in which the operation has left them. */
    List<Action> redo() {
        Map<List<Object>, Action> last = new LinkedHashMap<>();
        for (Workload set : Workload.statefulSetsIn(storedTarget.manifests())) {
            for (Action action : finished()) {
                if (action.kind() instanceof Write.Patch && writes(action, set.document())) {
                    last.put(List.of(set.name(), "template"), action);
                }
            }
            for (Action action : finished()) {
                replicasAfter(action, set.document())
                        .filter(replicas -> replicas >= 0)
                        .ifPresent(replicas -> last.put(List.of(set.name(), "replicas"), Actions.scale(set, replicas)));
            }
        }
        return List.copyOf(last.values());
    }

    /** Returns the actions that end the operation's Jobs, bring back the StatefulSets, and undo the servers' commands. */
    List<Action> undo() {
        List<Action> undo = new ArrayList<>();
        List<Action> begun = stackActions.begun(position);
        begun.stream()
                .filter(action -> action.kind() instanceof ActionKind.RunJob)
                .forEach(undo::add);
        for (Workload set : displaced()) {
            undo.add(
                    find(live, set.document()).isPresent()
                            ? Actions.scale(set, set.replicas())
                            : Actions.apply("", "", List.of(AppliedManifest.asManifest(set.document()))));
        }
        displaced().stream().filter(this::wasScaled).forEach(set -> undo.addAll(Actions.rolled(set)));
        // The servers of a stack that somebody has stopped or deleted cannot answer.
        if (Workload.statefulSetsIn(afterUndo()).stream().anyMatch(set -> set.replicas() > 0)) {
            for (int i = begun.size() - 1; i >= 0; i--) {
                begun.get(i).undo().stream()
                        .filter(action -> !action.isManual())
                        .forEach(undo::add);
            }
        }
        return undo;
    }

    /** Returns the stack's objects as they are after the {@link #undo}. */
    List<Document> afterUndo() {
        List<Document> restored = displaced().stream().map(Workload::document).toList();
        return Stream.concat(live.stream().filter(each -> find(restored, each).isEmpty()), restored.stream())
                .toList();
    }

    /** Returns the StatefulSets of the baseline that the operation has scaled or deleted, and that lack their new manifests. */
    private List<Workload> displaced() {
        return Workload.statefulSetsIn(storedTarget.baseline()).stream()
                .filter(set -> find(storedTarget.manifests(), set.document()).isPresent())
                .filter(set -> find(live, set.document())
                        .map(now -> wasScaled(set)
                                && AppliedManifest.areEqual(
                                        AppliedManifest.asManifest(now), AppliedManifest.asManifest(set.document())))
                        .orElseGet(() -> possibleReplicas(set.document()).contains(-1)))
                .toList();
    }

    private boolean wasScaled(Workload set) {
        return stackActions.own().stream()
                .filter(each ->
                        each.step() < position.step() || (each.step() == position.step() && position.action() >= 0))
                .map(stackActions.group()::action)
                .anyMatch(action -> action.kind() instanceof Write.Scale && isAbout(action, set.document()));
    }

    private List<Action> finished() {
        return stackActions.own().stream()
                .filter(position::isPast)
                .map(stackActions.group()::action)
                .toList();
    }

    private static int replicas(Document set) {
        return new Workload(set).replicas();
    }

    /** Returns the image of a workload's main container. */
    static String image(Document workload) {
        return Nodes.text(new Workload(workload).mainContainer(), "image");
    }
}
