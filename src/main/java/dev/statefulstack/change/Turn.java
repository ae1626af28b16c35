package dev.statefulstack.change;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.action.ShellLine;
import dev.statefulstack.internal.model.manifest.Document;
import java.util.List;

/**
 * Steps that end before the next ones begin: one stack's procedure, or the plain changes of any number of stacks.
 *
 * @param objects what the steps change
 */
@Internal
public record Turn(List<Document> objects, List<Step> steps, boolean isProcedure) {
    /** Returns the steps of a change, divided into step groups. */
    public static List<Turn> in(Change change) {
        return change.stepGroups();
    }

    /** Returns all steps as one step group: by phase, across all stacks. Operation records count their position in this order. */
    public static Turn whole(Change change) {
        return change.inOneGroup();
    }

    /** Whether a procedure gets a step group of its own. Stacks stop and start together. */
    public static boolean isExclusive(ProcedureKind kind) {
        return kind != ProcedureKind.START && kind != ProcedureKind.STOP;
    }

    /** Returns a copy whose titles start with its stacks, for a change with several step groups. */
    Turn named(String stacks) {
        return new Turn(
                objects,
                steps.stream()
                        .map(step -> new Step(step.key(), stacks + ": " + step.title(), step.actions()))
                        .toList(),
                isProcedure);
    }

    Turn printedBy(ShellLine shell) {
        return new Turn(
                objects, steps.stream().map(step -> step.printedBy(shell)).toList(), isProcedure);
    }
}
