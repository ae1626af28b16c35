package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.findings.Rule;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;

/**
 * What the commands {@code plan} and {@code apply} print: one line per stack, the risks, the steps and the totals. It is written for
 * one screen of 80 columns. Only commands are longer, because each must stay one line for those who paste it.
 */
public final class PlanText {
    /** Scripts find the commands of the steps by it. No other line of the steps is indented so far. */
    private static final String COMMAND = "     ";

    private static final int MOST_LINES_OF_RISK = 4;

    private final ChangeReport report;
    private final boolean hasDetails;
    private final List<ReportStep> steps;

    /** With details, the plan has all commands, and the verdicts by object. */
    public PlanText(ChangeReport report, boolean hasDetails) {
        this.report = report;
        this.hasDetails = hasDetails;
        steps = report.steps();
    }

    /**
     * The plan for a person who pastes its commands.
     *
     * @param createSecrets the command that generates the Secrets of the new version; empty if it is unknown
     */
    public String forPlan(String createSecrets) {
        if (report.entries().isEmpty()) {
            return TextReport.of(report);
        }
        StringBuilder out = new StringBuilder();
        for (int i = 0; i < steps.size(); i++) {
            ReportStep step = steps.get(i);
            out.append(TextReport.headingAbove(i, steps, report.isApplicable())).append(title(i, step.title()));
            if (step.checksSecrets() && !createSecrets.isEmpty()) {
                out.append("   To generate them: ").append(createSecrets).append('\n');
            }
            out.append(commands(step.commands()));
        }
        return text(steps.size(), out.toString());
    }

    /**
     * The plan for a person who approves it.
     *
     * @param preparation what {@code apply} does before the first step, in lines
     * @param lastSteps the titles of the steps that {@code apply} adds
     * @param notes lines below the steps
     */
    public String forApply(String preparation, List<String> lastSteps, String notes) {
        String procedure = preparation + stepsOfApply(lastSteps) + notes;
        if (report.entries().isEmpty()) {
            return procedure.isEmpty() || report.isIncomplete()
                    ? TextReport.of(report) + procedure
                    : "No object of the manifests changes.\n" + Printable.text(procedure);
        }
        return text(steps.size() + lastSteps.size(), procedure);
    }

    /** Shows only the commands that a person runs, and those whose effect a person must have seen. */
    public String stepsOfApply(List<String> lastSteps) {
        if (steps.isEmpty() && lastSteps.isEmpty()) {
            return "";
        }
        StringBuilder out =
                new StringBuilder(report.isApplicable() ? "Steps:\n" : TextReport.heading(report.isApplicable()));
        for (int i = 0; i < steps.size(); i++) {
            ReportStep step = steps.get(i);
            boolean isManual = report.isApplicable() && step.isManual();
            out.append(title(i, (isManual ? "By hand: " : "") + step.titleInApply()));
            if (hasDetails || isManual) {
                out.append(commands(step.commands()));
            } else {
                step.destructiveCommands()
                        .forEach(command -> out.append(COMMAND).append(command).append('\n'));
            }
        }
        for (int i = 0; i < lastSteps.size(); i++) {
            out.append(title(steps.size() + i, lastSteps.get(i)));
        }
        return Printable.text(out.toString());
    }

    static String title(int index, String title) {
        return Wrapping.lines((index + 1) + ". ", 3, title);
    }

    /** No command runs after one that fails. */
    static String commands(List<String> commands) {
        return commands.isEmpty() ? "" : COMMAND + String.join(" &&\n" + COMMAND, commands) + "\n";
    }

    private String text(int count, String procedure) {
        List<String> sections = new ArrayList<>(List.of(
                SummaryText.of(report, hasDetails),
                Wrapping.lines("", 0, report.headline().text(count)),
                risks(),
                procedure));
        if (hasDetails) {
            sections.add("Details:\n" + TextReport.objects(report));
            sections.add(SummaryText.others(report));
        }
        sections.add(TextReport.skippedFiles(report));
        sections.add(totals() + (hasDetails ? "\n" + report.summary() + "\n" : " For more, add --details.\n"));
        sections.removeIf(String::isEmpty);
        return Printable.text(String.join("\n", sections));
    }

    /** The risks and the warnings, then what cannot be undone. */
    private String risks() {
        List<Risk> risks = new ArrayList<>(report.risks());
        risks.addAll(report.warnings());
        StringBuilder out = new StringBuilder();
        Set<Rule> explained = new HashSet<>();
        risks.stream()
                .limit(ShortList.MAX_ITEMS)
                .forEach(
                        risk -> out.append(risk(risk, explained.add(risk.entry().rule()))));
        if (risks.size() > ShortList.MAX_ITEMS) {
            out.append("  and ").append(risks.size() - ShortList.MAX_ITEMS).append(" more\n");
        }
        report.losses().forEach(line -> out.append(Wrapping.lines("  ", 4, line)));
        // The headline of a routine change says that it has no risks.
        return out.length() == 0 ? "" : (report.headline().isRoutine() ? "Impact:\n" : "Risks:\n") + out;
    }

    /** @param isExplained whether it is the first of its rule; the others are shorter */
    private static String risk(Risk risk, boolean isExplained) {
        ReportEntry entry = risk.entry();
        ReportEntry.Place place = entry.place();
        String label =
                Character.toUpperCase(risk.label().charAt(0)) + risk.label().substring(1);
        StringBuilder out = new StringBuilder(Wrapping.lines(
                "  ", 4, label + ": " + place.object() + " [" + entry.rule().id() + "]"));
        List<String> lines = entry.what().lines().toList();
        int shown = Math.min(lines.size(), isExplained || risk.isDrift() ? MOST_LINES_OF_RISK : 1);
        for (int i = 0; i < shown; i++) {
            boolean hasPath = i == 0 && !place.path().isEmpty() && !place.isPodTemplate();
            out.append(Wrapping.lines("    ", 6, (hasPath ? place.path() + ": " : "") + lines.get(i)));
        }
        if (lines.size() > shown) {
            out.append("    and ")
                    .append(Counts.of(lines.size() - shown, "more line"))
                    .append('\n');
        }
        if (isExplained) {
            out.append(Wrapping.lines("    why: ", 6, risk.why()));
        }
        if (!risk.fix().isEmpty()) {
            out.append(Wrapping.lines("    fix: ", 6, risk.fix()));
        }
        return out.toString();
    }

    /** {@code Plan: 5 to add, 0 to change, 0 to remove.} */
    private String totals() {
        StringJoiner totals = new StringJoiner(", ", "Plan: ", ".");
        for (StackLine.Verb verb : StackLine.Verb.values()) {
            long count = report.stacks().stream()
                    .filter(stack -> stack.verb() == verb)
                    .count();
            if (count > 0 || verb != StackLine.Verb.STOP) {
                totals.add(count + " to " + verb.name().toLowerCase(Locale.ROOT));
            }
        }
        return totals.toString();
    }
}
