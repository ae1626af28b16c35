package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.findings.Rule;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** The report of {@code plan} as a pull request comment: the summary and the overview, then the steps and the details, both collapsed. */
public final class MarkdownReport {
    /** CI jobs find their previous comment by this line. */
    private static final String MARK = "<!-- statefulstack plan -->\n";

    /** GitHub rejects comments of more than 65536 characters. Source: its GraphQL schema, AddCommentInput. */
    private static final int MAX_LENGTH = 60_000;

    private MarkdownReport() {}

    /** Returns the comment for the reports, which are keyed by environment. A single one may have an empty name. */
    public static String of(Map<String, ChangeReport> reports) {
        StringBuilder out = new StringBuilder(MARK);
        StringJoiner same = new StringJoiner(", ");
        reports.forEach((environment, report) -> {
            if (report.entries().isEmpty() && !report.isIncomplete()) {
                same.add(environment.isEmpty() ? "the manifests" : text(environment));
                return;
            }
            out.append("### ").append(environment.isEmpty() ? "plan" : text(environment));
            out.append(": ").append(text(report.summary())).append("\n\n");
            summary(report, out);
            overview(report, out);
            risks(report, out);
            procedure(report, out);
            String details = "```text\n" + fenced(SummaryText.others(report) + TextReport.objects(report)) + "```\n";
            boolean fits = out.length() + details.length() < MAX_LENGTH;
            if (!report.entries().isEmpty()) {
                folded("Everything that changes", fits ? details : "It is too long for a comment: run `plan`.\n", out);
            }
            skippedFiles(report, out);
        });
        if (same.length() > 0) {
            out.append("Nothing changes in ").append(same).append(".\n");
        }
        return Printable.text(out.toString());
    }

    private static void summary(ChangeReport report, StringBuilder out) {
        String lines = SummaryText.of(report, false);
        // The risks and the steps need room too.
        int room = Math.max(0, MAX_LENGTH - out.length()) / 4;
        if (lines.length() > room) {
            lines = lines.substring(0, lines.lastIndexOf('\n', room) + 1)
                    + "The rest is too long for a comment: run plan.\n";
        }
        out.append(lines.isEmpty() ? "" : "```diff\n" + fenced(lines) + "```\n\n");
    }

    private static void overview(ChangeReport report, StringBuilder out) {
        out.append("**").append(report.headline().text(report.steps().size())).append("**\n\n");
        List<String> impact = report.impact();
        impact.forEach(line -> out.append("- ").append(text(line)).append('\n'));
        out.append(impact.isEmpty() ? "" : "\n");
    }

    private static void risks(ChangeReport report, StringBuilder out) {
        List<Risk> risks = report.risks();
        if (risks.isEmpty()) {
            return;
        }
        out.append("| | what | why |\n|---|---|---|\n");
        Set<Rule> explained = new HashSet<>();
        for (Risk risk : risks.subList(0, Math.min(ShortList.MAX_ITEMS, risks.size()))) {
            ReportEntry entry = risk.entry();
            String why = explained.add(entry.rule())
                    ? risk.why()
                    : "see " + entry.rule().id() + " above";
            out.append("| **").append(risk.label()).append("** | ");
            out.append(text(entry.place().object().title())).append("<br>");
            out.append(text(entry.what()))
                    .append(" [")
                    .append(entry.rule().id())
                    .append("] | ");
            out.append(text(why)).append(" |\n");
        }
        int more = risks.size() - ShortList.MAX_ITEMS;
        out.append(more > 0 ? "\n" + Counts.of(more, "more is", "more are") + " in the details.\n\n" : "\n");
    }

    private static void procedure(ChangeReport report, StringBuilder out) {
        if (!report.isApplicable()) {
            out.append("**Do not merge this.** What to do instead:\n\n");
            report.steps()
                    .forEach(step -> out.append("- ").append(text(step.title())).append('\n'));
            out.append('\n');
        } else if (report.steps().size() == 1
                && report.steps().getFirst().commands().isEmpty()) {
            out.append(text(report.steps().getFirst().title())).append("\n\n");
        } else if (!report.steps().isEmpty()) {
            StringBuilder steps = new StringBuilder();
            int number = 0;
            for (ReportStep step : report.steps()) {
                steps.append(++number).append(". ").append(text(step.title())).append("\n\n");
                if (!step.commands().isEmpty()) {
                    steps.append("   ```sh\n   ")
                            .append(String.join(" &&\n   ", step.commands()))
                            .append("\n   ```\n\n");
                }
            }
            folded("What to do: " + Counts.of(number, "step"), steps.toString(), out);
        }
    }

    /** Changed files that were not compared are never collapsed. */
    private static void skippedFiles(ChangeReport report, StringBuilder out) {
        String skipped = TextReport.skippedFiles(report);
        if (report.isIncomplete()) {
            out.append("**These files were not compared:**\n\n```text\n")
                    .append(fenced(skipped))
                    .append("```\n\n");
        } else if (!skipped.isEmpty()) {
            folded("Not compared", "```text\n" + fenced(skipped) + "```\n", out);
        }
    }

    private static void folded(String title, String body, StringBuilder out) {
        out.append("<details><summary>")
                .append(title)
                .append("</summary>\n\n")
                .append(body)
                .append("\n</details>\n\n");
    }

    /** Escapes all markup, because names and values come from manifests. */
    private static String text(String text) {
        StringBuilder safe = new StringBuilder();
        for (char c : text.strip().toCharArray()) {
            if (c == '\n') {
                safe.append("<br>");
            } else if ("\\`*_{}[]<>()#+!|~@&".indexOf(c) >= 0) {
                safe.append("&#").append((int) c).append(';');
            } else {
                safe.append(c);
            }
        }
        return safe.toString();
    }

    /** Keeps a string from closing its code fence. */
    private static String fenced(String text) {
        return text.replace("```", "'''");
    }
}
