package dev.statefulstack.internal.generate;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.AllowRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Validates and applies the user's {@code .allow} calls. */
public final class Allow {
    private Allow() {}

    public static boolean isUsed(Settings settings) {
        return !settings.options().all(CommonOptions.ALLOW).isEmpty();
    }

    /** Validates the {@code .allow} calls. */
    public static void check(Settings settings, List<Rule> known, Report report) {
        Map<String, Rule> byId = new HashMap<>();
        for (Rule rule : known) {
            byId.put(rule.id(), rule);
        }
        for (Setting<KeyValue> allow : settings.options().given(CommonOptions.ALLOW)) {
            for (Violation violation :
                    AllowRules.check(allow.get().key(), allow.get().value(), byId)) {
                report.add(settings.finding(allow, violation.as(violation.rule().asFatal())));
            }
        }
    }

    /** Returns the findings that are not silenced. */
    public static List<Finding> filter(Settings settings, List<Finding> findings) {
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
}
