package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.AppliedManifest;
import dev.statefulstack.change.PlanText;
import dev.statefulstack.change.Step;
import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.action.Write;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The steps of a plan, and what each needs from the user. The wait for ready pods follows them. */
final class Schedule {
    static final String FINAL_WAIT = "Wait until the workloads are ready.";

    private final List<Step> steps;
    private final Target target;

    Schedule(List<Step> steps, Target target) {
        this.steps = steps;
        this.target = target;
    }

    List<Step> steps() {
        return steps;
    }

    /** For {@code --done}. Unlike a number, an id that is left in a CI job cannot skip a step of the next change. */
    String id(int step) {
        return Target.digest(target.digest() + steps.get(step).title(), 3);
    }

    boolean isDone(int step, Options options) {
        return options.done().contains(id(step));
    }

    boolean isManual(int step) {
        return steps.get(step).actions().stream().anyMatch(Action::isManual);
    }

    private boolean beginsDowntime(int step) {
        return steps.get(step).actions().stream().anyMatch(Action::beginsDowntime);
    }

    private boolean has(int step, Action.Impact impact) {
        return steps.subList(step, beginsDowntime(step) ? steps.size() : step + 1).stream()
                .flatMap(each -> each.actions().stream())
                .anyMatch(action -> action.impact() == impact);
    }

    /** Whether the step belongs to a procedure with a downtime, in which each step depends on those before it. */
    boolean followsDowntime(int step) {
        return IntStream.range(0, step).anyMatch(this::beginsDowntime);
    }

    /**
     * Returns the numbers of replicas that a StatefulSet can have at a position, if the steps take it through a downtime. Empty before
     * they have first scaled it, and for other StatefulSets.
     */
    Set<Integer> replicasAt(Position position, Document set) {
        Set<Integer> possible = new HashSet<>();
        boolean hasDowntime = false;
        for (int step = 0; step < steps.size(); step++) {
            List<Action> actions = steps.get(step).actions();
            for (int i = 0; i < actions.size(); i++) {
                Integer replicas = replicasAfter(actions.get(i), set);
                hasDowntime |= replicas != null && actions.get(i).beginsDowntime();
                if (replicas != null && position.isPast(step, i)) {
                    possible = new HashSet<>(List.of(replicas));
                } else if (replicas != null && step == position.step()) {
                    if (possible.isEmpty()) {
                        possible.add(new Workload(Objects.requireNonNullElse(
                                        actions.get(i).target(), set))
                                .replicas());
                    }
                    possible.add(replicas);
                }
            }
        }
        return hasDowntime ? possible : Collections.emptySet();
    }

    /** Returns null if the action does not scale the StatefulSet. */
    private static @Nullable Integer replicasAfter(Action action, Document set) {
        Document target = action.target();
        if (action.operation() instanceof Write.Scale scale && target != null && AppliedManifest.isSame(set, target)) {
            return scale.replicas();
        }
        return applied(List.of(action)).stream()
                .filter(manifest -> AppliedManifest.isSame(set, manifest))
                .map(manifest -> new Workload(manifest).replicas())
                .findFirst()
                .orElse(null);
    }

    /** Why {@code apply} stops before the step, and how to continue; empty if it does not. */
    String obstacle(int step, Options options) {
        if (isDone(step, options)) {
            return "";
        }
        if (isManual(step)) {
            return "it needs a person. When it is done, add --done " + id(step);
        }
        StringJoiner effects = new StringJoiner(" and ");
        StringJoiner flags = new StringJoiner(" ");
        if (has(step, Action.Impact.DELETES_DATA) && !options.deletesData()) {
            effects.add("deletes data");
            flags.add("--delete-data");
        }
        if (has(step, Action.Impact.ENDS_ROLLBACK) && !options.endsRollback()) {
            effects.add("makes a rollback impossible");
            flags.add("--end-rollback");
        }
        if (flags.length() == 0) {
            return "";
        }
        if (beginsDowntime(step)) {
            return "it begins the downtime of a procedure that " + effects + ". To run it, add " + flags;
        }
        return "it " + effects + ". To run it, add " + flags
                + (applied(steps.get(step)).isEmpty() && !followsDowntime(step)
                        ? "; to skip it, add --done " + id(step)
                        : "");
    }

    /** Where a later run starts: earlier than the position if the action there reads a temporary file, which may be gone. */
    Position resume(Position position, Options options) {
        int step = position.step();
        if (step >= steps.size() || isManual(step) || isDone(step, options)) {
            return position;
        }
        Position start = position;
        int action = Math.max(0, position.action());
        while (steps.get(step).actions().get(action).needsPrevious()) {
            if (action == 0) {
                action = steps.get(--step).actions().size();
            }
            start = new Position(step, --action);
        }
        return start;
    }

    /** Returns the actions from this position on, without those of skipped steps. */
    List<Action> actionsFrom(Position start, Options options) {
        List<Action> actions = new ArrayList<>();
        for (int step = start.step(); step < steps.size(); step++) {
            List<Action> all =
                    isDone(step, options) ? List.of() : steps.get(step).actions();
            all.stream()
                    .skip(step == start.step() ? Math.max(0, start.action()) : 0)
                    .forEach(actions::add);
        }
        return actions;
    }

    /** The manifests that are new or differ. */
    List<Document> applied() {
        return appliedBefore(Position.before(steps.size()));
    }

    List<Document> appliedBefore(Position position) {
        List<Document> documents = new ArrayList<>();
        for (int step = 0; step < steps.size(); step++) {
            List<Action> actions = steps.get(step).actions();
            for (int i = 0; i < actions.size(); i++) {
                if (position.isPast(step, i) && actions.get(i).operation() instanceof Operation.Apply apply) {
                    documents.addAll(apply.documents());
                }
            }
        }
        return documents;
    }

    static List<Document> applied(Step step) {
        return applied(step.actions());
    }

    static List<Document> applied(List<Action> actions) {
        List<Document> documents = new ArrayList<>();
        for (Action action : actions) {
            if (action.operation() instanceof Operation.Apply apply) {
                documents.addAll(apply.documents());
            }
        }
        return documents;
    }

    /**
     * The manifests that no step names: unchanged objects, and Secrets, which {@code plan} does not compare. Unchanged workloads
     * are left out, because applying one could undo an earlier step, such as a patch that keeps its volumes.
     */
    List<Document> unplanned() {
        Set<String> planned = names(applied());
        return target.documents().stream()
                .filter(document -> !WorkloadStatus.exists(document) && !planned.contains(document.toString()))
                .toList();
    }

    static Set<String> names(List<Document> documents) {
        return documents.stream().map(Document::toString).collect(Collectors.toSet());
    }

    /** The step that applies the first manifests; the final wait if there is none. */
    int firstApply() {
        int step = 0;
        while (step < steps.size() && applied(steps.get(step)).isEmpty()) {
            step++;
        }
        return step;
    }

    /** Returns what data the steps from this one on move. */
    Set<String> movesFrom(int first) {
        Set<String> moves = new TreeSet<>();
        for (Step step : steps.subList(first, steps.size())) {
            for (Action action : step.actions()) {
                if (action.operation() instanceof Operation.MoveVolumes
                        || action.operation() instanceof Operation.Routine) {
                    moves.add(
                            (action.operation() instanceof Operation.Routine ? "the partitions of " : "the volumes of ")
                                    + action.target());
                }
            }
        }
        return moves;
    }

    List<String> titlesFrom(int first) {
        List<String> titles = new ArrayList<>();
        for (int step = first; step < steps.size(); step++) {
            titles.add((step + 1) + ". " + PlanText.titleInApply(steps.get(step)));
        }
        titles.add((steps.size() + 1) + ". " + FINAL_WAIT);
        return titles;
    }

    /** Equal for two schedules in which a {@link Position} means the same. */
    String outline() {
        StringJoiner outline = new StringJoiner("\n").add(target.digest());
        steps.forEach(step -> outline.add(step.actions().size() + " " + step.title()));
        return outline.toString();
    }
}
