package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Warns if a second call of an option drops named items of the first, such as users. The last call still wins, because programs
 * use that to override a shared stack.
 */
public final class RepeatedCalls extends ChecksBase {
    public static final Rule DROPS = Rule.warning(
            "option-drops-earlier",
            "calls of this option do not add up: the last one replaces the earlier ones",
            "statefulstack");

    private RepeatedCalls(Settings settings, Report report) {
        super(settings, report);
    }

    @Override
    public boolean isStackIndependent() {
        return true;
    }

    public static void check(Settings settings, Report report) {
        for (Option<?> option : settings.options().repeatedOptions()) {
            new RepeatedCalls(settings, report).check(option);
        }
    }

    private <T> void check(Option<T> option) {
        Option.Items<T> items = Objects.requireNonNull(option.items());
        List<Setting<T>> current = settings.options().given(option);
        if (current.isEmpty()) {
            return;
        }
        Set<String> left = new HashSet<>();
        current.forEach(call -> left.addAll(items.names().apply(call.get())));
        Map<Setting<T>, Set<String>> dropped = new LinkedHashMap<>();
        for (Setting<T> earlier : settings.options().replaced(option)) {
            T value = earlier.value();
            for (String name : value == null ? List.<String>of() : items.names().apply(value)) {
                if (!left.contains(name)) {
                    dropped.computeIfAbsent(successor(earlier, current), call -> new LinkedHashSet<>())
                            .add(name);
                }
            }
        }
        dropped.forEach((call, names) -> add(
                DROPS,
                call,
                "this call replaces an earlier ." + call.methodName() + "(...), and drops these " + items.noun() + ": "
                        + String.join(", ", names),
                "call it once, with all " + items.noun() + " that you want; to drop them on purpose, add .allow(\""
                        + DROPS.id() + "\", reason) to the stack"));
    }

    /** An option with several values, such as one for each database, replaces the one with the same first argument. */
    private static <T> Setting<T> successor(Setting<T> earlier, List<Setting<T>> current) {
        if (current.size() > 1) {
            for (Setting<T> call : current) {
                if (Objects.equals(call.argument(0), earlier.argument(0))) {
                    return call;
                }
            }
        }
        return current.getFirst();
    }
}
