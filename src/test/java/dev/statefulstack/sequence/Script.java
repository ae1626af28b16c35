package dev.statefulstack.sequence;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The user's script, and the earlier versions that advice can refer to. */
final class Script {
    enum Version {
        CURRENT,
        /** The current script without its bad templates. */
        ROLLED_BACK,
        /** Each stack as the latest {@code apply} that worked on it declared it. */
        BEGUN,
        /** Each stack as it was last applied in full, or before its unfinished revert. */
        FORMER,
        /** The former script without its bad templates. */
        FORMER_ROLLED_BACK
    }

    private final Map<String, Declaration> current = new LinkedHashMap<>();
    private final Map<String, Declaration> begun = new HashMap<>();
    private final Map<String, Declaration> former = new HashMap<>();
    private final Deque<Map<String, Declaration>> commits = new ArrayDeque<>();
    private boolean isCommitted = true;

    Script(List<Declaration> installed) {
        installed.forEach(stack -> current.put(stack.name(), stack));
        installed.forEach(this::finished);
    }

    /** Returns one stack, or all for an empty name. */
    List<Declaration> stacks(String only) {
        return current.values().stream()
                .filter(stack -> only.isEmpty() || stack.name().equals(only))
                .toList();
    }

    void edit(Event.Edit edit) {
        if (isCommitted) {
            commits.push(Map.copyOf(current));
        }
        isCommitted = false;
        current.put(edit.stack(), current.get(edit.stack()).with(edit.setting(), edit.value()));
    }

    /** Ends the group of edits that one revert takes back. */
    void commit() {
        isCommitted = true;
    }

    void revert() {
        current.putAll(commits.isEmpty() ? Map.of() : commits.pop());
        commit();
    }

    void restore(Version version) {
        if (version == Version.BEGUN) {
            current.putAll(begun);
        } else if (version == Version.FORMER || version == Version.FORMER_ROLLED_BACK) {
            current.putAll(former);
        }
        if (version == Version.ROLLED_BACK || version == Version.FORMER_ROLLED_BACK) {
            current.replaceAll((name, stack) -> stack.with(Subject.TEMPLATE.name(), "good"));
        }
    }

    void began(Declaration stack) {
        Declaration abandoned = begun.put(stack.name(), stack);
        if (stack.equals(former.get(stack.name())) && !stack.equals(abandoned)) {
            former.put(stack.name(), abandoned);
        }
    }

    void finished(Declaration stack) {
        begun.put(stack.name(), stack);
        former.put(stack.name(), stack);
    }
}
