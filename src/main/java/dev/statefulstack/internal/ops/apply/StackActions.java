package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.ops.apply.StackProgress.Mark;
import dev.statefulstack.internal.ops.engine.Owners;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * One stack's actions in a step group. It translates between a {@link StepPosition} in the group and the stack's {@link StackProgress}.
 *
 * @param own the positions of the stack's actions, in order
 */
record StackActions(NumberedStepGroup group, List<StepPosition> own) {
    /** Returns the actions of each stack of a step group. An action that is about none of them belongs to all. */
    static Map<StackName, StackActions> all(NumberedStepGroup group, Owners owners) {
        Map<StackName, StackActions> actionsByStack = new TreeMap<>();
        group.stacks().forEach(stack -> actionsByStack.put(stack, new StackActions(group, new ArrayList<>())));
        for (StepPosition position : group.positions()) {
            Action action = group.action(position);
            Set<StackName> about = new TreeSet<>(owners.of(Actions.applied(List.of(action))));
            owners.of(action.target()).ifPresent(about::add);
            about.retainAll(actionsByStack.keySet());
            (about.isEmpty() ? actionsByStack.keySet() : about)
                    .forEach(stack -> Objects.requireNonNull(actionsByStack.get(stack))
                            .own()
                            .add(position));
        }
        return actionsByStack;
    }

    /** Returns the positions of the actions that have not finished. */
    List<StepPosition> from(StepPosition position) {
        return own.stream().filter(each -> !position.isPast(each)).toList();
    }

    List<Action> remaining(StepPosition position) {
        return from(position).stream().map(group::action).toList();
    }

    /** Returns the actions that have finished, or may have begun. */
    List<Action> begun(StepPosition position) {
        return own.stream()
                .filter(each -> !each.isPast(position))
                .map(group::action)
                .toList();
    }

    StackProgress progress(StepPosition position) {
        Set<Mark> marks = new TreeSet<>();
        if (group.isProcedure()) {
            marks.add(Mark.PROCEDURE);
            if (begun(position).stream().anyMatch(Action::isPointOfNoReturn)) {
                marks.add(Mark.COMMITTED);
            }
        }
        List<StepPosition> rest = from(position);
        if (rest.stream().noneMatch(this::applies)) {
            marks.add(Mark.APPLIED);
        }
        if (rest.isEmpty()) {
            return new StackProgress(List.of(), -1, 0, marks);
        }
        StepPosition next = rest.getFirst();
        List<StepPosition> step = in(next.step());
        boolean hasBegun = next.step() == position.step() && position.action() >= 0;
        return new StackProgress(
                rest.stream().map(StepPosition::step).distinct().map(group::key).toList(),
                hasBegun ? step.indexOf(next) : -1,
                step.size(),
                marks);
    }

    /** Whether the step group has the step at which the stack has stopped. */
    boolean knows(StackProgress progress) {
        return progress.steps().isEmpty() || step(progress.steps().getFirst()).isPresent();
    }

    /**
     * Returns where the stack continues. With corrected manifests, the steps may differ from those that have begun: it then repeats a step
     * with other actions, passes those that are gone, and never skips manifests that the cluster lacks.
     */
    StepPosition position(StackProgress progress) {
        StepPosition position = StepPosition.before(progress.steps().stream()
                .flatMap(key -> step(key).stream())
                .findFirst()
                .orElse(group.steps().size()));
        List<StepPosition> applies = own.stream().filter(this::applies).toList();
        List<StepPosition> step = in(position.step());
        if (knows(progress) && progress.action() >= 0 && !step.isEmpty()) {
            position = step.get(step.size() == progress.actions() ? progress.action() : 0);
        }
        if (applies.isEmpty()) {
            return position;
        }
        StepPosition last = applies.getLast();
        if (progress.is(Mark.APPLIED)) {
            boolean isFound = knows(progress) || position.step() < group.steps().size();
            return isFound && position.isPast(last) ? position : group.after(last);
        }
        boolean skips = position.isPast(knows(progress) ? last : applies.getFirst());
        return skips ? StepPosition.before(applies.getFirst().step()) : position;
    }

    private Optional<Integer> step(String key) {
        return own.stream()
                .map(StepPosition::step)
                .filter(step -> group.key(step).equals(key))
                .findFirst();
    }

    private List<StepPosition> in(int step) {
        return own.stream().filter(each -> each.step() == step).toList();
    }

    private boolean applies(StepPosition position) {
        return group.action(position).kind() instanceof ActionKind.ApplyManifests;
    }
}
