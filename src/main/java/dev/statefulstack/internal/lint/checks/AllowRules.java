package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Rules for silencing a rule. They are warnings for an annotation, and fatal for a stack's {@code .allow}. */
public final class AllowRules {
    private static final Rule UNKNOWN = Rule.warning(
            "allow-unknown-rule", "the id does not match any rule, so nothing is silenced", "statefulstack");
    private static final Rule IMPOSSIBLE = Rule.warning(
            "allow-impossible",
            "this rule cannot be silenced, because a manifest that violates it is unusable",
            "statefulstack");
    private static final Rule WITHOUT_REASON = Rule.warning(
            "allow-without-reason", "reviewers need to know why the rule does not apply here", "statefulstack");

    private AllowRules() {}

    /** Checks that the id names a known rule that can be silenced, and that there is a reason. */
    public static List<Violation> check(String id, String reason, Map<String, Rule> known) {
        List<Violation> violations = new ArrayList<>();
        Rule rule = known.get(id);
        if (rule == null) {
            Set<String> ids = new TreeSet<>(known.keySet());
            String near = Nearest.to(id, ids);
            violations.add(new Violation(
                    UNKNOWN,
                    "there is no rule '" + id + "'",
                    near.isEmpty() ? "use an id that 'statefulstack explain' lists" : "did you mean " + near + "?",
                    "use the id that the finding shows, such as .allow(\""
                            + (near.isEmpty() ? withLongestPrefix(id, ids) : near) + "\", \"...\")"
                            + (near.isEmpty()
                                    ? ". The id of a company rule is known only in an environment that calls .require with it"
                                    : "")));
        } else if (!rule.canBeSilenced()) {
            violations.add(new Violation(
                    IMPOSSIBLE,
                    "'" + id + "' cannot be silenced",
                    "fix what the rule reports",
                    "remove the call and fix the finding"));
        }
        if (reason.isBlank()) {
            violations.add(new Violation(
                    WITHOUT_REASON,
                    "the reason is empty",
                    "write why the rule does not apply here",
                    ".allow(\"" + id + "\", \"why this is acceptable\")"));
        }
        return violations;
    }

    private static String withLongestPrefix(String wanted, Set<String> ids) {
        String best = "";
        int most = -1;
        for (String id : ids) {
            int shared = 0;
            while (shared < Math.min(id.length(), wanted.length()) && id.charAt(shared) == wanted.charAt(shared)) {
                shared++;
            }
            if (shared > most) {
                most = shared;
                best = id;
            }
        }
        return best;
    }
}
