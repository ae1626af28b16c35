package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Step;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.action.ShellLine;
import java.util.List;

/**
 * Steps that end before the next ones begin: one stack's procedure, or the plain changes of any number of stacks.
 *
 * @param objects what the steps change
 */
public record StepGroup(List<Document> objects, List<Step> steps, boolean isProcedure) {
    /** Returns the steps of a change, divided into step groups. */
    public static List<StepGroup> in(Change change) {
        return change.stepGroups();
    }

    /** Returns all steps as one step group: by phase, across all stacks. Operation records count their position in this order. */
    public static StepGroup whole(Change change) {
        return change.inOneGroup();
    }

    /** Whether a procedure gets a step group of its own. Stacks stop and start together. */
    public static boolean isExclusive(ProcedureKind kind) {
        return kind != ProcedureKind.START && kind != ProcedureKind.STOP;
    }

    /** Returns a copy whose titles start with its stacks, for a change with several step groups. */
    StepGroup named(String stacks) {
        return new StepGroup(
                objects,
                steps.stream()
                        .map(step -> new Step(step.key(), stacks + ": " + step.title(), step.actions()))
                        .toList(),
                isProcedure);
    }

    public StepGroup printedBy(ShellLine shell) {
        return new StepGroup(
                objects, steps.stream().map(step -> step.printedBy(shell)).toList(), isProcedure);
    }
}
