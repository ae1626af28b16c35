package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.plan.report.CommentPart.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The report of {@code plan} as a pull request comment: the procedure of a shared merge, then each distinct plan. A plan has the summary,
 * the overview and the risks, then the steps and the details, both collapsed. {@link CommentBudget} decides which of these parts fit.
 */
public final class MarkdownReport {
    /** CI jobs find their previous comment by this line. */
    private static final String MARK = "<!-- statefulstack plan -->\n";

    /**
     * GitHub rejects comments of more than 65536 characters; this leaves room for a line from CI, and for Maven's properties in
     * place of flags. Source: its GraphQL schema, AddCommentInput.
     */
    private static final int MAX_LENGTH = 60_000;

    /** One value must not take the room of all risks. The details have all of it. */
    private static final int LONGEST_SENTENCE = 2000;

    private static final String MORE = "The rest is left out.\n";

    private MarkdownReport() {}

    /**
     * Returns the comment.
     *
     * @param drift the lines about servers that differ from their declarations, by heading
     */
    public static String of(EnvironmentReports all, Map<String, String> drift) {
        Map<String, ChangeReport> changed = new LinkedHashMap<>();
        List<String> same = new ArrayList<>();
        all.reports().forEach((name, report) -> {
            if (report.hasChanges()) {
                changed.put(name, report);
            } else {
                same.add(name.isEmpty() ? "the manifests" : name);
            }
        });
        List<CommentPart> parts = new ArrayList<>();
        SharedMerge merge = all.merge();
        List<CommentPart> plans = plans(changed);
        if (plans.size() > 1) {
            parts.add(CommentPart.of(Kind.FIXED, verdictOfAll(changed)));
        }
        if (merge != null) {
            parts.add(procedure(merge));
        }
        parts.addAll(plans);
        if (!same.isEmpty()) {
            parts.add(CommentPart.of(Kind.VERDICT, "Nothing changes in " + text(String.join(", ", same)) + ".\n"));
        }
        drift.forEach((heading, lines) -> parts.add(drift(heading, lines)));
        return CommentBudget.print(CommentPart.frame(MARK, parts, "", ""), MAX_LENGTH);
    }

    /** Counts environments, so it holds whatever else is left out. */
    private static String verdictOfAll(Map<String, ChangeReport> changed) {
        List<String> refused = new ArrayList<>();
        List<String> risky = new ArrayList<>();
        List<String> incomplete = new ArrayList<>();
        changed.forEach((name, report) -> {
            if (!report.isApplicable()) {
                refused.add(name);
            } else if (!report.risks().isEmpty()) {
                risky.add(name);
            }
            if (report.isIncomplete()) {
                incomplete.add(name);
            }
        });
        return "**"
                + text(changed.size() + " environments change."
                        + sentence("Do not merge this: it must not be applied in", refused)
                        + sentence("Review the risks in", risky)
                        + sentence("The plan is incomplete for", incomplete))
                + "**\n\n";
    }

    private static String sentence(String start, List<String> names) {
        return names.isEmpty() ? "" : " " + start + " " + names(names) + ".";
    }

    private static String names(List<String> names) {
        return ShortList.of(names.stream().map(SharedMerge::shown).toList());
    }

    private static CommentPart procedure(SharedMerge merge) {
        List<CommentPart> parts = new ArrayList<>();
        if (!merge.apply().isEmpty()) {
            parts.add(CommentPart.of(
                    Kind.VERDICT, SharedMerge.APPLY + "\n\n```sh\n" + merge.apply() + "\n```\n\nOr by hand:\n\n"));
        }
        for (int i = 0; i < merge.steps().size(); i++) {
            SharedMerge.SharedStep step = merge.steps().get(i);
            parts.add(step(Kind.PROCEDURE, "", i + 1, step.title(), Kind.SUMMARY, step.commands()));
        }
        return CommentPart.frame("### " + merge.heading() + "\n\n", parts, "", "");
    }

    private static List<CommentPart> plans(Map<String, ChangeReport> changed) {
        Map<String, CommentPart> bodies = new LinkedHashMap<>();
        Map<String, String> texts = new LinkedHashMap<>();
        changed.forEach((name, report) -> {
            CommentPart body = CommentPart.frame("", body(report), "", "");
            StringBuilder text = new StringBuilder();
            body.appendTo(text);
            bodies.put(name, body);
            texts.put(name, text.append(report.summary()).toString());
        });
        List<CommentPart> plans = new ArrayList<>();
        for (AlikePlans alike : AlikePlans.of(texts, changed)) {
            List<String> names = alike.names();
            List<CommentPart> parts = new ArrayList<>();
            if (names.size() > ShortList.MAX_ITEMS) {
                parts.add(CommentPart.of(Kind.SUMMARY, "The same in " + text(String.join(", ", names)) + ".\n\n"));
            }
            alike.legend().forEach(line -> parts.add(CommentPart.of(Kind.SUMMARY, text(line) + "\n\n")));
            AtomicInteger offset = new AtomicInteger();
            parts.addAll(Objects.requireNonNull(bodies.get(names.getFirst()))
                    .map(text -> alike.withPlaceholders(offset.get(), offset.addAndGet(text.length())))
                    .parts());
            ChangeReport first = Objects.requireNonNull(changed.get(names.getFirst()));
            String name = changed.size() == 1 && names.getFirst().isEmpty() ? "plan" : text(names(names));
            plans.add(new CommentPart(
                    Kind.VERDICT, "### " + name + ": " + text(first.summary()) + "\n\n", parts, "", ""));
        }
        return plans;
    }

    private static List<CommentPart> body(ChangeReport report) {
        List<CommentPart> parts = new ArrayList<>();
        String summary = SummaryText.of(report, true);
        if (!summary.isEmpty()) {
            parts.add(fence("", "diff", Kind.SUMMARY, summary, "\n"));
        }
        parts.add(CommentPart.of(
                Kind.FIXED, "**" + report.headline().text(report.steps().size()) + "**\n\n"));
        if (!report.impact().isEmpty()) {
            parts.add(list("", Kind.SUMMARY, report.impact()));
        }
        if (!report.risks().isEmpty()) {
            parts.add(risks(report));
        }
        if (!report.steps().isEmpty()) {
            parts.add(steps(report));
        }
        if (!report.entries().isEmpty()) {
            parts.add(foldedText("Everything that changes", SummaryText.others(report) + TextReport.objects(report)));
        }
        String skipped = TextReport.skippedFiles(report);
        if (report.isIncomplete()) {
            // Changed files that were not compared are never collapsed.
            parts.add(fence("**These files were not compared:**\n\n", "text", Kind.RISK, skipped, "\n"));
        } else if (!skipped.isEmpty()) {
            parts.add(foldedText("Not compared", skipped));
        }
        return parts;
    }

    private static CommentPart risks(ChangeReport report) {
        List<CommentPart> rows = new ArrayList<>();
        Set<Rule> explained = new HashSet<>();
        for (Risk risk : report.risks()) {
            ReportEntry entry = risk.entry();
            String why = explained.add(entry.rule())
                    ? risk.why()
                    : "see " + entry.rule().id() + " above";
            Kind first = report.isApplicable() ? Kind.RISK : Kind.REJECTION;
            rows.add(CommentPart.of(
                    rows.size() < ShortList.MAX_ITEMS ? first : Kind.FURTHER_RISK,
                    "| **" + risk.label() + "** | "
                            + text(entry.place().object().title()) + "<br>" + text(entry.what()) + " ["
                            + entry.rule().id() + "] | " + text(why) + " |\n"));
        }
        return CommentPart.frame("| | what | why |\n|---|---|---|\n", rows, "\n" + MORE, "\n");
    }

    private static CommentPart steps(ChangeReport report) {
        List<ReportStep> steps = report.steps();
        if (!report.isApplicable()) {
            return list(
                    "**Do not merge this.** What to do instead:\n\n",
                    Kind.REJECTION,
                    steps.stream().map(ReportStep::title).toList());
        }
        ReportStep first = steps.getFirst();
        if (steps.size() == 1 && first.commands().isEmpty() && first.stage() == ReportStep.Stage.ANY) {
            return CommentPart.of(Kind.STEP, text(first.title()) + "\n\n");
        }
        List<CommentPart> parts = new ArrayList<>();
        ReportStep.Stage stage = ReportStep.Stage.ANY;
        for (ReportStep step : steps) {
            String heading = step.stage() == stage ? "" : step.stage().heading + ":\n\n";
            stage = step.stage();
            parts.add(step(Kind.STEP, heading, parts.size() + 1, step.title(), Kind.COMMANDS, step.commands()));
        }
        return CommentPart.frame(
                folded("What to do: " + Counts.of(steps.size(), "step")),
                parts,
                "**The other steps are left out. Print the whole plan before you start.**\n",
                "\n</details>\n\n");
    }

    /** A step has all its commands or none, because they are pasted together. */
    private static CommentPart step(
            Kind kind, String heading, int number, String title, Kind kindOfCommands, List<String> commands) {
        String marker = number + ". ";
        String indent = " ".repeat(marker.length());
        String fence = ("```sh\n" + String.join(" &&\n", commands) + "\n```").indent(indent.length()) + "\n";
        return new CommentPart(
                kind,
                heading + marker + text(title) + "\n\n",
                commands.isEmpty() ? List.of() : List.of(CommentPart.of(kindOfCommands, fence)),
                indent + "Its commands are left out.\n\n",
                "");
    }

    private static CommentPart list(String start, Kind kind, List<String> items) {
        return CommentPart.frame(
                start,
                items.stream()
                        .map(item -> CommentPart.of(kind, "- " + text(item) + "\n"))
                        .toList(),
                "- " + MORE,
                "\n");
    }

    /** Drift can fail the plan, so its first lines count as risks. */
    private static CommentPart drift(String heading, String text) {
        List<CommentPart> lines = new ArrayList<>();
        for (String line : fenced(text).lines().toList()) {
            lines.add(
                    CommentPart.of(lines.size() < ShortList.MAX_ITEMS ? Kind.FURTHER_RISK : Kind.DETAIL, line + "\n"));
        }
        return CommentPart.frame("\n" + text(heading) + "\n\n```text\n", lines, MORE, "```\n");
    }

    private static CommentPart foldedText(String title, String text) {
        return fence(folded(title), "text", Kind.DETAIL, text, "\n</details>\n\n");
    }

    private static CommentPart fence(String start, String language, Kind kind, String text, String end) {
        return CommentPart.frame(
                start + "```" + language + "\n",
                fenced(text)
                        .lines()
                        .map(line -> CommentPart.of(kind, line + "\n"))
                        .toList(),
                MORE,
                "```\n" + end);
    }

    private static String folded(String title) {
        return "<details><summary>" + title + "</summary>\n\n";
    }

    /** Escapes all markup, because names and values come from manifests. */
    private static String text(String text) {
        StringBuilder safe = new StringBuilder();
        for (char c : text.strip().toCharArray()) {
            if (safe.length() >= LONGEST_SENTENCE && !Character.isLowSurrogate(c)) {
                return safe + " ...";
            } else if (c == '\n') {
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
