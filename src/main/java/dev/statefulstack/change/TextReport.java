package dev.statefulstack.change;

import dev.statefulstack.check.Counts;
import dev.statefulstack.check.Printable;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.analysis.input.SkippedFile;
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
final class TextReport {
    /** Repositories may have hundreds of other files. */
    private static final int MAX_SKIPPED_FILES = 10;

    private final Set<Rule> explained = new HashSet<>();

    /** The first object that was printed with each list of pod template changes. */
    private final Map<String, String> templateChanges = new HashMap<>();

    private TextReport() {}

    static String of(Change change) {
        List<String> sections = new ArrayList<>();
        if (!change.verdicts().isEmpty()) {
            sections.add(SummaryText.of(change.userChange(), true));
            sections.add(overview(change));
        }
        sections.add(procedure(change));
        if (!change.verdicts().isEmpty()) {
            sections.add("Details:\n" + objects(change));
        }
        sections.add(skippedFiles(change));
        sections.add(change.summary() + "\n");
        sections.removeIf(String::isEmpty);
        return Printable.text(String.join("\n", sections));
    }

    private static String overview(Change change) {
        List<String> lines = new ArrayList<>();
        List<Verdict> risks = change.of(Effect.FAILING);
        for (Verdict risk : risks.subList(0, Math.min(Overview.MAX_ITEMS, risks.size()))) {
            String effect = risk.effect().toString();
            String path = risk.spot().path();
            lines.add(Character.toUpperCase(effect.charAt(0)) + effect.substring(1) + ": "
                    + risk.spot().object().document() + (path.isEmpty() ? "" : ", " + path) + ": "
                    + risk.what().lines().findFirst().orElse("") + " [" + risk.id() + "]");
        }
        if (risks.size() > Overview.MAX_ITEMS) {
            lines.add("... and " + (risks.size() - Overview.MAX_ITEMS) + " more in the details");
        }
        Overview overview = new Overview(change);
        lines.addAll(overview.impact());
        StringBuilder out = new StringBuilder(overview.headline()).append('\n');
        lines.forEach(line -> out.append("  ").append(Printable.line(line)).append('\n'));
        return out.toString();
    }

    /** The files that were not compared, those that changed first. */
    static String skippedFiles(Change change) {
        StringBuilder out = new StringBuilder();
        List<SkippedFile.Compared> files = new ArrayList<>(change.skippedFiles());
        files.sort(Comparator.comparing(skipped -> !skipped.affectsCluster()));
        for (SkippedFile.Compared compared : files.subList(0, Math.min(MAX_SKIPPED_FILES, files.size()))) {
            SkippedFile skipped = compared.skipped();
            out.append("  ")
                    .append(Printable.line(place(skipped.position())))
                    .append(compared.affectsCluster() ? " (changed)" : "");
            out.append(": ").append(Printable.line(skipped.what())).append('\n');
        }
        int more = files.size() - MAX_SKIPPED_FILES;
        out.append(more > 0 ? "  and " + more + " more\n" : "");
        return out.length() == 0 ? "" : "Not compared:\n" + out;
    }

    /** The verdicts by object, worst first. Objects whose only verdict is the same are listed together. */
    static String objects(Change change) {
        // Verdicts come worst first, so objects do as well.
        Map<String, List<Verdict>> objects = new LinkedHashMap<>();
        for (Verdict verdict : change.verdicts()) {
            objects.computeIfAbsent(verdict.spot().object().document().toString(), object -> new ArrayList<>())
                    .add(verdict);
        }
        Map<List<Object>, List<List<Verdict>>> groups = new LinkedHashMap<>();
        objects.forEach((object, verdicts) -> {
            Verdict first = verdicts.get(0);
            List<Object> key = verdicts.size() == 1 && first.spot().path().isEmpty()
                    ? List.of(
                            label(first),
                            first.rule(),
                            first.what(),
                            first.allowed(),
                            first.remedy().fix())
                    : List.of(object);
            groups.computeIfAbsent(key, unused -> new ArrayList<>()).add(verdicts);
        });
        TextReport report = new TextReport();
        StringBuilder out = new StringBuilder();
        for (List<List<Verdict>> group : groups.values()) {
            out.append(out.length() == 0 ? "" : "\n");
            boolean isOne = group.size() == 1;
            for (List<Verdict> verdicts : group) {
                Spot spot = verdicts.get(0).spot();
                out.append(Printable.line(spot.object().title())).append(isOne ? "" : places(spot));
                out.append('\n');
            }
            for (Verdict verdict : group.get(0)) {
                out.append(report.verdict(verdict, isOne ? places(verdict.spot()) : ""));
            }
        }
        return out.toString();
    }

    /** The commands of a step are joined with {@code &&}, so that none runs after one that fails. */
    static String procedure(Change change) {
        if (change.steps().isEmpty()) {
            return "";
        }
        StringBuilder out = new StringBuilder(heading(change));
        int number = 0;
        for (Step step : change.steps()) {
            out.append(++number).append(". ").append(step.title()).append('\n');
            int left = step.commands().size();
            for (String command : step.commands()) {
                out.append("     ").append(command).append(--left > 0 ? " &&\n" : "\n");
            }
        }
        return out.toString();
    }

    static String heading(Change change) {
        return change.isApplicable() ? "What to do:\n" : "Do not apply this change. What to do instead:\n";
    }

    private String verdict(Verdict verdict, String places) {
        StringBuilder out = new StringBuilder();
        boolean plain = CommonRules.isPlain(verdict.rule());
        out.append("  ").append(label(verdict));
        out.append(plain ? "" : "  " + verdict.id());
        String path = verdict.spot().path();
        out.append(path.isEmpty() ? "" : "  " + path).append(places);
        out.append('\n');
        lines(what(verdict), out);
        if (!verdict.allowed().isEmpty()) {
            out.append("    allowed: ").append(verdict.allowed()).append('\n');
        }
        if (!plain && explained.add(verdict.rule())) {
            out.append("    why: ").append(verdict.rule().why()).append('\n');
        }
        if (!verdict.remedy().fix().isEmpty()) {
            out.append("    fix: ").append(verdict.remedy().fix()).append('\n');
        }
        return out.toString();
    }

    /** A rollout lists the changed fields, then a line about its pods. Racks and zones often have the same fields. */
    private String what(Verdict verdict) {
        String what = verdict.what();
        int last = what.lastIndexOf('\n');
        boolean isRollout =
                verdict.effect() == Effect.ROLLS && verdict.spot().path().equals(TemplateChange.PATH);
        if (!isRollout || last == what.indexOf('\n')) {
            return what;
        }
        String first = templateChanges.putIfAbsent(
                what.substring(0, last), verdict.spot().object().document().toString());
        return first == null ? what : "the changes listed for " + Printable.line(first) + what.substring(last);
    }

    private static void lines(String what, StringBuilder out) {
        for (String line : what.split("\n", -1)) {
            out.append("    ").append(line).append('\n');
        }
    }

    private static String label(Verdict verdict) {
        if (verdict.isDeletion()) {
            return "delete";
        }
        return verdict.effect() == Effect.ROLLS
                ? rolls(verdict.pods())
                : verdict.effect().toString();
    }

    private static String rolls(int pods) {
        return pods == 0 ? "rolls" : "rolls " + Counts.of(pods, "pod");
    }

    /** The source positions in both versions. */
    private static String places(Spot spot) {
        String before = place(spot.before());
        String after = place(spot.after());
        if (before.isEmpty() && after.isEmpty()) {
            return "";
        }
        String both = before.isEmpty() ? after : after.isEmpty() ? "was " + before : before + " -> " + after;
        return "  (" + both + ")";
    }

    private static String place(Position position) {
        return position.equals(Position.NONE) ? "" : position.file() + ":" + position.line();
    }

    static String summary(List<Verdict> all) {
        Reruns reruns = new Reruns(all);
        List<Verdict> verdicts = all.stream()
                .filter(verdict -> !reruns.supersedes(verdict) && !reruns.isRerun(verdict))
                .toList();
        List<String> parts = new ArrayList<>();
        int allowed = 0;
        for (Effect effect : Effect.values()) {
            int count = 0;
            int pods = 0;
            long deletions = verdicts.stream()
                    .filter(verdict -> verdict.effect() == effect && verdict.isDeletion())
                    .count();
            if (deletions > 0) {
                parts.add(deletions + " to delete");
            }
            for (Verdict verdict : verdicts) {
                // A new object counts once, also if a second verdict orders it.
                if (verdict.effect() == effect
                        && !verdict.isDeletion()
                        && (effect != Effect.CREATED || verdict.rule().equals(CommonRules.CREATED))) {
                    count++;
                    pods += verdict.pods();
                }
            }
            if (count > 0) {
                parts.add(count + " " + (effect == Effect.ROLLS ? rolls(pods) : effect.toString()));
            }
        }
        for (Verdict verdict : verdicts) {
            if (Effect.FAILING.contains(verdict.effect()) && !verdict.allowed().isEmpty()) {
                allowed++;
            }
        }
        long jobs = all.stream().filter(reruns::isRerun).count();
        if (jobs > 0) {
            parts.add(Counts.of(jobs, "rerun"));
        }
        if (parts.isEmpty()) {
            return "nothing changes";
        }
        return String.join(", ", parts) + (allowed > 0 ? " (" + allowed + " allowed)" : "");
    }
}
