package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.Step;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.steps.StepGroup;
import dev.statefulstack.internal.text.values.Sha256;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The steps of one step group, and what each needs from the user. The wait for ready pods follows them.
 *
 * @param stacks those that the steps change
 * @param digest that of the script
 * @param offset the number of steps in earlier step groups
 */
record NumberedStepGroup(List<Step> steps, boolean isProcedure, Set<StackName> stacks, String digest, int offset) {
    static final String FINAL_WAIT = "Wait until the workloads are ready.";

    NumberedStepGroup(StepGroup stepGroup, Set<StackName> stacks, String digest, int offset) {
        this(stepGroup.steps(), stepGroup.isProcedure(), stacks, digest, offset);
    }

    /** Returns a step's number in the printed plan. */
    int number(int step) {
        return offset + step + 1;
    }

    String key(int step) {
        return steps.get(step).key();
    }

    /** Returns the position of each action. */
    List<StepPosition> positions() {
        return IntStream.range(0, steps.size())
                .boxed()
                .flatMap(step -> IntStream.range(0, steps.get(step).actions().size())
                        .mapToObj(action -> new StepPosition(step, action)))
                .toList();
    }

    Action action(StepPosition position) {
        return steps.get(position.step()).actions().get(position.action());
    }

    StepPosition after(StepPosition position) {
        return position.action() + 1 < steps.get(position.step()).actions().size()
                ? new StepPosition(position.step(), position.action() + 1)
                : StepPosition.before(position.step() + 1);
    }

    /** For {@code --done}. Unlike a number, an id that is left in a CI job cannot skip a step of the next change. */
    String id(int step) {
        return Sha256.hex(digest, 2)
                + Sha256.hex(
                        (isProcedure ? stacks.toString() : "")
                                + key(step)
                                + steps.get(step).title(),
                        2);
    }

    /** Whether an id is for the script with this digest. */
    static boolean isIdFor(String digest, String id) {
        return id.startsWith(Sha256.hex(digest, 2));
    }

    boolean isDone(int step, ProcedureFlags options) {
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
                .anyMatch(action -> action.has(impact));
    }

    /** Whether the step belongs to a procedure with a downtime, in which each step depends on those before it. */
    boolean followsDowntime(int step) {
        return IntStream.range(0, step).anyMatch(this::beginsDowntime);
    }

    /** Why {@code apply} stops before the step, and how to continue; empty if it does not. */
    String obstacle(int step, ProcedureFlags options) {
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
    StepPosition resume(StepPosition position, ProcedureFlags options) {
        int step = position.step();
        if (step >= steps.size() || isManual(step) || isDone(step, options)) {
            return position;
        }
        StepPosition start = position;
        int action = Math.max(0, position.action());
        while (steps.get(step).actions().get(action).needsPrevious()) {
            if (action == 0) {
                action = steps.get(--step).actions().size();
            }
            start = new StepPosition(step, --action);
        }
        return start;
    }

    /** Returns the actions from this position on, without those of skipped steps. */
    List<Action> actionsFrom(StepPosition start, ProcedureFlags options) {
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
        return appliedBefore(StepPosition.before(steps.size()));
    }

    List<Document> appliedBefore(StepPosition position) {
        return Actions.applied(
                positions().stream().filter(position::isPast).map(this::action).toList());
    }

    static List<Document> applied(Step step) {
        return Actions.applied(step.actions());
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
}
