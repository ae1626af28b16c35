package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.generate.Allow;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds calls of {@link Environment#editPods} that change no pod of any stack, in any environment. */
final class UnusedEdits {
    private UnusedEdits() {}

    static List<Finding> check(List<UnmatchedNames.Subject> subjects) {
        // By class, because a lambda that captures a variable is a new object in each environment.
        Set<Class<?>> accepted = new HashSet<>();
        Map<Class<?>, Finding> unused = new LinkedHashMap<>();
        for (UnmatchedNames.Subject subject : subjects) {
            if (!(subject.stack() instanceof StackBase<?> stack)) {
                continue;
            }
            for (Setting<?> call : stack.options().given(CommonOptions.EDIT_PODS)) {
                Class<?> edit = call.get().getClass();
                if (!call.isShared() || accepted.contains(edit)) {
                    continue;
                }
                Finding finding = call.finding(
                        Edits.CHANGES_NOTHING,
                        "environment",
                        "the edit did not change a pod template of any stack",
                        Edits.USE_POD_SETTERS);
                boolean isAllowed = Allow.filter(new Settings(stack.options()), List.of(finding))
                        .isEmpty();
                if (isAllowed || Edits.changesPods(stack, call)) {
                    accepted.add(edit);
                    unused.remove(edit);
                } else {
                    unused.putIfAbsent(edit, StackGroup.locate(finding, subject.line()));
                }
            }
        }
        return List.copyOf(unused.values());
    }
}
