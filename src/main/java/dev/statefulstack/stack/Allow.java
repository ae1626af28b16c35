package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Nearest;
import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Validates and applies the user's {@code .allow} calls. */
final class Allow {
    private static final Rule UNKNOWN =
            Rule.fatal("allow-unknown-rule", "the id does not match any rule, so nothing is silenced", "statefulstack");
    private static final Rule IMPOSSIBLE = Rule.fatal(
            "allow-impossible",
            "this rule cannot be silenced, because no usable manifest can be generated while it is violated",
            "statefulstack");
    private static final Rule WITHOUT_REASON = Rule.fatal(
            "allow-without-reason", "reviewers need to know why the rule does not apply here", "statefulstack");

    private Allow() {}

    static boolean isUsed(Settings settings) {
        return !settings.options().all(CommonOptions.ALLOW).isEmpty();
    }

    /** Validates the {@code .allow} calls. */
    static void check(Settings settings, List<Rule> known, Report report) {
        Map<String, Rule> byId = new HashMap<>();
        for (Rule rule : known) {
            byId.put(rule.id(), rule);
        }
        for (Setting<KeyValue> allow : settings.options().given(CommonOptions.ALLOW)) {
            KeyValue entry = allow.get();
            Rule rule = byId.get(entry.key());
            if (rule == null) {
                report.add(settings.finding(
                        UNKNOWN,
                        allow,
                        "there is no rule '" + entry.key() + "'",
                        "use the id that the finding shows, such as .allow(\"" + nearest(entry.key(), byId)
                                + "\", \"...\")"));
            } else if (!rule.canBeSilenced()) {
                report.add(settings.finding(
                        IMPOSSIBLE,
                        allow,
                        "'" + rule.id() + "' reports a value that prevents generating manifests",
                        "remove the call and fix the finding"));
            }
            if (entry.value().isBlank()) {
                report.add(settings.finding(
                        WITHOUT_REASON,
                        allow,
                        "the reason is empty",
                        ".allow(\"" + entry.key() + "\", \"why this is acceptable\")"));
            }
        }
    }

    /** Returns the findings that are not silenced. */
    static List<Finding> filter(Settings settings, List<Finding> findings) {
        List<KeyValue> allowed = settings.options().values(CommonOptions.ALLOW);
        if (allowed.isEmpty()) {
            return findings;
        }
        List<Finding> left = new ArrayList<>();
        for (Finding finding : findings) {
            if (!finding.rule().canBeSilenced() || !isAllowed(finding, allowed)) {
                left.add(finding);
            }
        }
        return left;
    }

    private static boolean isAllowed(Finding finding, List<KeyValue> allowed) {
        for (KeyValue entry : allowed) {
            if (entry.key().equals(finding.id())) {
                return true;
            }
        }
        return false;
    }

    /** The id that differs by a typo; otherwise the one with the longest common prefix. */
    private static String nearest(String wanted, Map<String, Rule> known) {
        String misspelt = Nearest.to(wanted, new TreeSet<>(known.keySet()));
        if (!misspelt.isEmpty()) {
            return misspelt;
        }
        String best = "";
        int most = -1;
        for (String id : new TreeSet<>(known.keySet())) {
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
