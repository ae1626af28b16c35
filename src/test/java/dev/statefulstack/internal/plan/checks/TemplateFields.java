package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.diff.Comparison;
import java.util.List;
import java.util.stream.Collectors;

/** Lists all changed fields of a pod template, of which a verdict shows only the first. */
public final class TemplateFields {
    private TemplateFields() {}

    public static String of(Verdict verdict) {
        Pair pair = verdict.spot().object();
        return Comparison.of(pair.before(), pair.after()).found().stream()
                .filter(difference -> difference.startsWith("spec", "template"))
                .map(difference -> TemplateChange.fields(List.of(difference)))
                .collect(Collectors.joining("\n"));
    }
}
