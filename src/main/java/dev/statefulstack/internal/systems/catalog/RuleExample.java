package dev.statefulstack.internal.systems.catalog;

import dev.statefulstack.internal.text.values.Texts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A manifest that violates a rule, and its correction. RulesPageTest generates {@code examples.txt} from the rules'
 * test cases.
 *
 * @param what the finding for the wrong manifest
 * @param diff the wrong lines after {@code -}, and the corrected ones after {@code +}
 */
public record RuleExample(String what, String fix, List<String> diff) {
    /** Returns null if the rule has no example. */
    public static @Nullable RuleExample of(String id) {
        String all = Texts.of("rules/examples.txt");
        int start = all.indexOf("\n[" + id + "]\n");
        if (start < 0) {
            return null;
        }
        int end = all.indexOf("\n[", start + 1);
        List<String> lines =
                all.substring(start + 1, end < 0 ? all.length() : end).lines().toList();
        return new RuleExample(lines.get(1), lines.get(2), lines.subList(3, lines.size()));
    }
}
