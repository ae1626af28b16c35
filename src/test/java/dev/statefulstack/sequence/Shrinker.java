package dev.statefulstack.sequence;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Simplifies a failing sequence until no stack, event, interruption or installed setting can be dropped from it. */
final class Shrinker {
    private Shrinker() {}

    static Sequence shrink(Sequence sequence, Predicate<Sequence> fails) {
        return simpler(sequence).stream()
                .filter(fails)
                .findFirst()
                .map(smaller -> shrink(smaller, fails))
                .orElse(sequence);
    }

    /** Returns the sequences with one simplification, the largest first. */
    private static List<Sequence> simpler(Sequence sequence) {
        List<Declaration> stacks = sequence.installed();
        List<Event> events = sequence.events();
        List<Sequence> all = new ArrayList<>();
        for (int i = stacks.size() - 1; i >= 0 && stacks.size() > 1; i--) {
            String name = stacks.get(i).name();
            all.add(new Sequence(
                    replaced(stacks, i, List.of()),
                    events.stream().filter(event -> !event.stack().equals(name)).toList()));
        }
        for (int i = events.size() - 1; i >= 0; i--) {
            all.add(new Sequence(stacks, replaced(events, i, List.of())));
        }
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i) instanceof Event.Run run && !run.interruption().equals(Interruption.NONE)) {
                all.add(new Sequence(
                        stacks, replaced(events, i, List.of(new Event.Run(run.command(), Interruption.NONE)))));
            }
        }
        for (int i = 0; i < stacks.size(); i++) {
            Declaration stack = stacks.get(i);
            for (String setting : stack.values().keySet()) {
                all.add(new Sequence(
                        replaced(stacks, i, List.of(stack.with(setting, stack.standard(setting)))), events));
            }
        }
        return all;
    }

    private static <T> List<T> replaced(List<T> items, int index, List<T> replacement) {
        List<T> copy = new ArrayList<>(items);
        copy.remove(index);
        copy.addAll(index, replacement);
        return copy;
    }
}
