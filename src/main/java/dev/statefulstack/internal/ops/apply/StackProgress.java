package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.text.values.Names;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How far an {@code apply} has taken one stack. It names steps by their keys, and counts only the stack's own actions. So it keeps its
 * meaning whatever happens to other stacks.
 *
 * @param steps the keys of the steps that remain; empty in the wait for ready pods
 * @param action the action of the first of them that may have begun; -1 before its health gate has passed
 * @param actions how many actions that step has
 */
record StackProgress(List<String> steps, int action, int actions, Set<Mark> marks) {
    /** What is true of the operation. Records store the names. */
    enum Mark {
        /** It has a step group of its own. */
        PROCEDURE,
        /** All its manifests are in the cluster. */
        APPLIED,
        /** It has reached its point of no return. */
        COMMITTED,
        /** Its cleanup has begun, so it cannot continue. */
        ABANDONED
    }

    boolean is(Mark mark) {
        return marks.contains(mark);
    }

    /** Whether a record without its Secret is damaged: no new plan can replace the steps after the point of no return. */
    boolean needsSecret() {
        return !steps.isEmpty() && is(Mark.COMMITTED) && !is(Mark.ABANDONED);
    }

    StackProgress with(Mark mark) {
        Set<Mark> more = new TreeSet<>(marks);
        more.add(mark);
        return new StackProgress(steps, action, actions, more);
    }

    StackProgress without(Mark mark) {
        Set<Mark> fewer = new TreeSet<>(marks);
        fewer.remove(mark);
        return new StackProgress(steps, action, actions, fewer);
    }

    /** Returns its keys in the operation record. */
    Map<String, String> toData() {
        Map<String, String> data = new TreeMap<>();
        data.put("steps", String.join("\n", steps));
        data.put("action", String.valueOf(action + 1));
        data.put("actions", String.valueOf(actions));
        data.put("marks", marks.stream().map(Mark::name).sorted().collect(Collectors.joining("\n")));
        data.put(OperationRecord.ABANDONABLE, String.valueOf(!is(Mark.COMMITTED)));
        return data;
    }

    static StackProgress of(Map<String, String> data) {
        List<String> marks = data.getOrDefault("marks", "").lines().toList();
        return new StackProgress(
                data.getOrDefault("steps", "").lines().toList(),
                number(data, "action") - 1,
                number(data, "actions"),
                Stream.of(Mark.values())
                        .filter(mark -> marks.contains(mark.name()))
                        .collect(Collectors.toSet()));
    }

    /** Returns 0 for a key that is missing or no number. */
    private static int number(Map<String, String> data, String key) {
        String text = data.getOrDefault(key, "");
        return Names.isDecimal(text, 9) ? Integer.parseInt(text) : 0;
    }
}
