package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.StoppedWorkloads;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.engine.Guard;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Which systems each step disrupts. A system is the StatefulSets of one namespace that have the same instance label. */
final class Disruptions {
    private final List<String> namespaces;
    private final Map<String, List<Document>> systems = new HashMap<>();
    private final Set<String> rolling = new HashSet<>();
    private final Set<String> withDowntime = new HashSet<>();
    private final Set<String> shrinking = new HashSet<>();
    private final Set<String> stopping = new LinkedHashSet<>();
    private final Set<String> created = new HashSet<>();
    private final List<List<Guard>> guards = new ArrayList<>();

    private final Map<String, List<Document>> former = new HashMap<>();
    private final List<Step> steps;

    /** Systems whose members leave, or in which a server's own command has changed the members, until the manifests follow. */
    private final Set<String> inTransition = new HashSet<>();

    /** The systems that an earlier step has disrupted. */
    private final Set<String> disrupted = new HashSet<>();

    /** Whether an earlier step has begun to stop the stacks that call {@code stopped()}. */
    private boolean hasStopBegun;

    Disruptions(ApplyPlan proposal, NumberedStepGroup group) {
        Change change = proposal.change();
        namespaces = proposal.survey().target().namespaces();
        steps = group.steps();
        index(proposal.manifests(), systems);
        index(change.leftAlone(), systems);
        index(proposal.baseline(), former);
        change.verdicts().stream()
                .filter(verdict ->
                        proposal.owners().isIn(verdict.spot().object().document(), group.stacks()))
                .forEach(this::classify);
        int firstApply = group.firstApply();
        for (Step step : steps) {
            guards.add(guards(step, guards.size() > firstApply));
        }
    }

    private void index(List<Document> documents, Map<String, List<Document>> index) {
        for (Workload set : Workload.statefulSetsIn(documents)) {
            index.computeIfAbsent(system(set.document()), name -> new ArrayList<>())
                    .add(set.document());
        }
    }

    /** Whether the plan announces downtime for it, so that its servers cannot be healthy between two pods. */
    boolean hasDowntime(Document manifest) {
        return withDowntime.contains(manifest.toString());
    }

    /** Whether the step group restarts the pods of this StatefulSet. */
    boolean rolls(Document manifest) {
        return rolling.contains(manifest.toString());
    }

    /** Returns the systems that must be healthy before the step. */
    List<Guard> before(int step) {
        return guards.get(step);
    }

    /**
     * Returns the systems that must be healthy before a step continues at an action that an earlier run has begun: those that
     * the rest of the step still disrupts.
     *
     * @param notApplied reads the cluster, and keeps the manifests that it lacks
     */
    List<Guard> beforeResuming(StepPosition position, UnaryOperator<List<Document>> notApplied) {
        List<Action> actions = steps.get(position.step()).actions();
        List<Action> begun = actions.subList(0, position.action() + 1);
        List<Action> rest = actions.subList(position.action(), actions.size());
        List<Document> unapplied = notApplied.apply(Actions.applied(rest).stream()
                .filter(document -> rolling.contains(document.toString()) || shrinking.contains(document.toString()))
                .toList());
        List<Guard> found = new ArrayList<>();
        for (Guard guard : before(position.step())) {
            List<Action> commands =
                    begun.stream().filter(action -> affects(action, guard)).toList();
            boolean disrupts = unapplied.stream().anyMatch(guard::has)
                    || rest.stream()
                            .anyMatch(action ->
                                    affects(action, guard) && deletedPod(action).isEmpty());
            // An approved full stop has no quorum to keep, and its end is the only way back to one.
            boolean isFullStop = commands.stream().anyMatch(Disruptions::stops);
            if (guard.isIrreversible()) {
                found.add(guard);
            } else if (disrupts && !isFullStop) {
                found.add(commands.isEmpty() ? guard : guard.midway(Guard.Scope.STAYING));
            }
        }
        return found;
    }

    /** Returns the guard for an action that replaces one pod, or null for any other action. */
    @Nullable
    Guard beforePodDeletion(int step, Action action) {
        Document set = action.target();
        if (set == null || deletedPod(action).isEmpty()) {
            return null;
        }
        // Members of a recreated StatefulSet may not find each other until all are replaced.
        Guard.Scope scope = new Workload(set).isOnDelete() ? Guard.Scope.STAYING : Guard.Scope.STAYING_PODS;
        return before(step).stream()
                .filter(guard -> guard.has(set))
                .map(guard -> guard.midway(scope))
                .findFirst()
                .orElse(null);
    }

    /** Returns the pod that an action replaces; empty for none. */
    static String deletedPod(Action action) {
        return action.kind() instanceof Write.DeletePod deletion ? deletion.pod() : "";
    }

    private static boolean stops(Action action) {
        return action.kind() instanceof Write.Scale scale && scale.replicas() == 0;
    }

    private static boolean affects(Action action, Guard guard) {
        return action.impact() != Action.Impact.NONE && guard.has(action.target());
    }

    private void classify(Verdict verdict) {
        Document before = verdict.spot().object().before();
        Document after = verdict.spot().object().after();
        if (after == null || !after.kind().equals("StatefulSet")) {
            return;
        }
        if (before == null) {
            created.add(after.toString());
        } else if (new Workload(after).replicas() < new Workload(before).replicas()) {
            shrinking.add(after.toString());
            if (StoppedWorkloads.is(after)) {
                stopping.add(system(after));
            } else if (new Workload(after).replicas() > 0) {
                // A member that is dead, or has never started, can leave. The system's preconditions protect its data.
                inTransition.add(system(after));
            }
        }
        if (!verdict.remedy().downtime().isEmpty()) {
            withDowntime.add(after.toString());
        }
        if (verdict.effect() == Effect.ROLLS) {
            rolling.add(after.toString());
        }
    }

    private List<Guard> guards(Step step, boolean followsManifests) {
        Set<String> restarted = new LinkedHashSet<>();
        Set<String> reduced = new LinkedHashSet<>();
        Set<String> irreversible = new LinkedHashSet<>();
        for (Document document : NumberedStepGroup.applied(step)) {
            if (shrinking.contains(document.toString())) {
                reduced.add(system(document));
            } else if (rolling.contains(document.toString())) {
                restarted.add(system(document));
            }
        }
        Set<String> commanded = new HashSet<>();
        for (Action action : step.actions()) {
            Document object = action.target();
            if (object == null
                    || !object.kind().equals("StatefulSet")
                    || action.impact() == Action.Impact.NONE
                    || action.kind() instanceof ActionKind.MoveVolumes) {
                continue;
            }
            if (action.impact() == Action.Impact.DISRUPTS) {
                commanded.add(system(object));
                reduced.add(system(object));
            } else {
                (followsManifests ? irreversible : reduced).add(system(object));
            }
        }
        // A stop is checked once, before it takes down the first client. After that, the health checks lack members.
        boolean beginsStop = !hasStopBegun
                && (step.actions().stream().anyMatch(Disruptions::stops)
                        || NumberedStepGroup.applied(step).stream().anyMatch(StoppedWorkloads::is));
        if (beginsStop) {
            reduced.addAll(stopping);
        }
        Set<String> all = new LinkedHashSet<>(restarted);
        all.addAll(reduced);
        all.addAll(irreversible);
        if (hasStopBegun) {
            all.removeAll(stopping);
        }
        hasStopBegun |= beginsStop;
        all.retainAll(systems.keySet());
        List<Guard> found = new ArrayList<>();
        for (String system : all) {
            boolean isIrreversible = irreversible.contains(system);
            List<Document> sets = systems.getOrDefault(system, List.of()).stream()
                    .filter(set -> isIrreversible || !created.contains(set.toString()))
                    .toList();
            boolean onlyRestarts = !isIrreversible && !reduced.contains(system);
            Guard guard = new Guard(
                    sets,
                    former.getOrDefault(system, List.of()),
                    sets.stream()
                            .filter(set -> onlyRestarts && restarts(step, set))
                            .toList(),
                    !isIrreversible && inTransition.contains(system) ? Guard.Scope.STAYING : Guard.Scope.ALL,
                    isIrreversible,
                    !disrupted.add(system));
            found.add(guard);
            // A step with manifests waits for its own pods.
            if (commanded.contains(system) && NumberedStepGroup.applied(step).isEmpty() && !followsManifests) {
                inTransition.add(system);
            }
        }
        return found;
    }

    private boolean restarts(Step step, Document set) {
        return rolling.contains(set.toString())
                && NumberedStepGroup.names(NumberedStepGroup.applied(step)).contains(set.toString());
    }

    /** A live object has a namespace, which its manifest may leave out. */
    private String system(Document set) {
        return (namespaces.contains(set.namespace()) ? set.namespace() : "") + "/" + set.stack();
    }
}
