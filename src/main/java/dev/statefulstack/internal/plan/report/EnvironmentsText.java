package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Groups;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;

/** The text of several environments: the procedure of a shared merge, then each plan. Identical plans are printed once. */
public final class EnvironmentsText {
    private EnvironmentsText() {}

    /**
     * Returns the text.
     *
     * @param plan prints one environment
     * @param hasPlaceholders whether plans also count as identical if they are {@link AlikePlans}
     */
    public static String of(EnvironmentReports all, Function<ChangeReport, String> plan, boolean hasPlaceholders) {
        StringJoiner out = new StringJoiner("\n");
        SharedMerge merge = all.merge();
        if (merge != null) {
            out.add(Printable.text(procedure(merge)));
        }
        Map<String, String> texts = new LinkedHashMap<>();
        all.reports().forEach((name, report) -> texts.put(name, plan.apply(report)));
        if (hasPlaceholders) {
            for (AlikePlans alike : AlikePlans.of(texts, all.reports())) {
                StringBuilder legend = new StringBuilder();
                alike.legend().forEach(line -> legend.append(Wrapping.lines("", 2, line)));
                out.add(heading(alike.names()) + (legend.isEmpty() ? "" : legend + "\n") + alike.text());
            }
        } else {
            Map<String, List<String>> names = new LinkedHashMap<>();
            texts.forEach((name, text) -> Groups.add(names, text, name));
            names.forEach((text, same) -> out.add(heading(same) + text));
        }
        return out.toString();
    }

    private static String heading(List<String> names) {
        return "== "
                + Printable.line(
                        String.join(", ", names.stream().map(SharedMerge::shown).toList())) + "\n";
    }

    private static String procedure(SharedMerge merge) {
        StringBuilder out = new StringBuilder(merge.heading() + ".\n\n");
        if (merge.apply().isEmpty()) {
            out.append(TextReport.heading(merge.isApplicable()));
        } else {
            // Not indented like the commands of the steps, which scripts collect.
            out.append(SharedMerge.APPLY + "\n  " + merge.apply() + "\n\nOr by hand:\n");
        }
        for (int i = 0; i < merge.steps().size(); i++) {
            SharedMerge.SharedStep step = merge.steps().get(i);
            out.append(PlanText.title(i, step.title())).append(PlanText.commands(step.commands()));
        }
        return out.toString();
    }
}
