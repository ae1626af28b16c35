package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.plan.input.SkippedFile;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The full text report of a change: the summary, the overview, the steps, the details by object, and a last line with the totals. */
public final class TextReport {
    /** Repositories may have hundreds of other files. */
    private static final int MAX_SKIPPED_FILES = 10;

    private final Set<Rule> explained = new HashSet<>();

    /** The first object that was printed with each list of pod template changes. */
    private final Map<String, String> templateChanges = new HashMap<>();

    private TextReport() {}

    public static String of(ChangeReport report) {
        List<String> sections = new ArrayList<>();
        if (!report.entries().isEmpty()) {
            sections.add(SummaryText.of(report, true));
            sections.add(overview(report));
        }
        sections.add(procedure(report.steps(), report.isApplicable()));
        if (!report.entries().isEmpty()) {
            sections.add("Details:\n" + objects(report));
        }
        sections.add(skippedFiles(report));
        sections.add(report.summary() + "\n");
        sections.removeIf(String::isEmpty);
        return Printable.text(String.join("\n", sections));
    }

    private static String overview(ChangeReport report) {
        List<String> lines = new ArrayList<>();
        List<Risk> risks = report.risks();
        for (Risk risk : risks.subList(0, Math.min(ShortList.MAX_ITEMS, risks.size()))) {
            ReportEntry entry = risk.entry();
            String effect = entry.outcome().name();
            String path = entry.place().path();
            lines.add(Character.toUpperCase(effect.charAt(0)) + effect.substring(1) + ": "
                    + entry.place().object() + (path.isEmpty() ? "" : ", " + path) + ": "
                    + entry.what().lines().findFirst().orElse("") + " ["
                    + entry.rule().id() + "]");
        }
        if (risks.size() > ShortList.MAX_ITEMS) {
            lines.add("... and " + (risks.size() - ShortList.MAX_ITEMS) + " more in the details");
        }
        lines.addAll(report.impact());
        StringBuilder out =
                new StringBuilder(report.headline().text(report.steps().size())).append('\n');
        lines.forEach(line -> out.append("  ").append(Printable.line(line)).append('\n'));
        return out.toString();
    }

    /** The files that were not compared, those that changed first. */
    static String skippedFiles(ChangeReport report) {
        StringBuilder out = new StringBuilder();
        List<SkippedFile.Compared> files = new ArrayList<>(report.skippedFiles());
        files.sort(Comparator.comparing(skipped -> !skipped.affectsCluster()));
        for (SkippedFile.Compared compared : files.subList(0, Math.min(MAX_SKIPPED_FILES, files.size()))) {
            SkippedFile skipped = compared.skipped();
            out.append("  ")
                    .append(Printable.line(location(skipped.position())))
                    .append(compared.affectsCluster() ? " (changed)" : "");
            out.append(": ").append(Printable.line(skipped.what())).append('\n');
        }
        int more = files.size() - MAX_SKIPPED_FILES;
        out.append(more > 0 ? "  and " + more + " more\n" : "");
        return out.length() == 0 ? "" : "Not compared:\n" + out;
    }

    /** The entries by object, worst first. Objects whose only entry is the same are listed together. */
    static String objects(ChangeReport report) {
        // Entries come worst first, so objects do as well.
        Map<String, List<ReportEntry>> objects = new LinkedHashMap<>();
        for (ReportEntry entry : report.entries()) {
            objects.computeIfAbsent(entry.place().object().toString(), object -> new ArrayList<>())
                    .add(entry);
        }
        Map<List<Object>, List<List<ReportEntry>>> groups = new LinkedHashMap<>();
        objects.forEach((object, entries) -> {
            ReportEntry first = entries.getFirst();
            List<Object> key = entries.size() == 1 && first.place().path().isEmpty()
                    ? List.of(first.outcome().label(), first.rule(), first.what(), first.allowed(), first.fix())
                    : List.of(object);
            groups.computeIfAbsent(key, _ -> new ArrayList<>()).add(entries);
        });
        TextReport printer = new TextReport();
        StringBuilder out = new StringBuilder();
        for (List<List<ReportEntry>> group : groups.values()) {
            out.append(out.length() == 0 ? "" : "\n");
            boolean isOne = group.size() == 1;
            for (List<ReportEntry> entries : group) {
                ReportEntry.Place place = entries.getFirst().place();
                out.append(Printable.line(place.object().title())).append(isOne ? "" : positions(place));
                out.append('\n');
            }
            for (ReportEntry entry : group.getFirst()) {
                out.append(printer.entry(entry, isOne ? positions(entry.place()) : ""));
            }
        }
        return out.toString();
    }

    /** The commands of a step are joined with {@code &&}, so that none runs after one that fails. */
    public static String procedure(List<ReportStep> steps, boolean isApplicable) {
        StringBuilder out = new StringBuilder();
        int number = 0;
        for (ReportStep step : steps) {
            out.append(headingAbove(number, steps, isApplicable));
            out.append(++number).append(". ").append(step.title()).append('\n');
            int left = step.commands().size();
            for (String command : step.commands()) {
                out.append("     ").append(command).append(--left > 0 ? " &&\n" : "\n");
            }
        }
        return out.toString();
    }

    /** Returns the line above a step: the first one has a heading, and so has the first one after a shared merge. */
    static String headingAbove(int index, List<ReportStep> steps, boolean isApplicable) {
        ReportStep.Stage stage = steps.get(index).stage();
        if (index > 0 && stage == steps.get(index - 1).stage()) {
            return "";
        }
        return stage == ReportStep.Stage.ANY ? heading(isApplicable) : stage.heading + ":\n";
    }

    static String heading(boolean isApplicable) {
        return isApplicable ? "What to do:\n" : "Do not apply this change. What to do instead:\n";
    }

    private String entry(ReportEntry entry, String positions) {
        StringBuilder out = new StringBuilder();
        out.append("  ").append(entry.outcome().label());
        out.append(entry.isPlain() ? "" : "  " + entry.rule().id());
        String path = entry.place().path();
        out.append(path.isEmpty() ? "" : "  " + path).append(positions);
        out.append('\n');
        lines(what(entry), out);
        if (!entry.allowed().isEmpty()) {
            out.append("    allowed: ").append(entry.allowed()).append('\n');
        }
        if (!entry.isPlain() && explained.add(entry.rule())) {
            out.append("    why: ").append(entry.rule().why()).append('\n');
        }
        if (!entry.fix().isEmpty()) {
            out.append("    fix: ").append(entry.fix()).append('\n');
        }
        return out.toString();
    }

    /** A rollout lists the changed fields, then a line about its pods. Racks and zones often have the same fields. */
    private String what(ReportEntry entry) {
        String what = entry.what();
        int last = what.lastIndexOf('\n');
        boolean isRollout = entry.outcome().isRollout() && entry.place().isPodTemplate();
        if (!isRollout || last == what.indexOf('\n')) {
            return what;
        }
        String first = templateChanges.putIfAbsent(
                what.substring(0, last), entry.place().object().toString());
        return first == null ? what : "the changes listed for " + Printable.line(first) + what.substring(last);
    }

    private static void lines(String what, StringBuilder out) {
        for (String line : what.split("\n", -1)) {
            out.append("    ").append(line).append('\n');
        }
    }

    /** The source positions in both versions. */
    private static String positions(ReportEntry.Place place) {
        String before = location(place.before());
        String after = location(place.after());
        if (before.isEmpty() && after.isEmpty()) {
            return "";
        }
        String both = before.isEmpty() ? after : after.isEmpty() ? "was " + before : before + " -> " + after;
        return "  (" + both + ")";
    }

    private static String location(Position position) {
        return position.equals(Position.NONE) ? "" : position.file() + ":" + position.line();
    }
}
