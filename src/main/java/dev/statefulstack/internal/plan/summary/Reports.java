package dev.statefulstack.internal.plan.summary;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.plan.checks.CommonRules;
import dev.statefulstack.internal.plan.checks.TemplateChange;
import dev.statefulstack.internal.plan.report.ChangeReport;
import dev.statefulstack.internal.plan.report.JsonReport;
import dev.statefulstack.internal.plan.report.ReportEntry;
import dev.statefulstack.internal.plan.report.ReportStep;
import dev.statefulstack.internal.plan.report.Risk;
import dev.statefulstack.internal.plan.steps.RequiredSecrets;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Builds what the reports show about a change, and decides which verdicts and commands they put first. */
public final class Reports {
    private Reports() {}

    public static ChangeReport of(Change change) {
        List<ReportEntry> entries = new ArrayList<>();
        List<Risk> risks = new ArrayList<>();
        List<Risk> warnings = new ArrayList<>();
        for (Verdict verdict : change.verdicts()) {
            ReportEntry entry = entry(verdict);
            entries.add(entry);
            if (!entry.allowed().isEmpty()) {
                continue;
            }
            if (Effect.FAILING.contains(verdict.effect())) {
                risks.add(risk(verdict, entry, verdict.label()));
            } else if (verdict.isFinding()) {
                warnings.add(risk(verdict, entry, verdict.effect() == Effect.EDITED ? verdict.label() : "warning"));
            }
        }
        List<Step> steps = change.steps();
        Overview overview = new Overview(change, steps);
        Summary summary = change.userChange();
        return new ChangeReport(
                summary.stacks(),
                summary.newImages(),
                overview.headline(),
                overview.impact(),
                overview.losses(),
                risks,
                warnings,
                steps(steps),
                entries,
                change.skippedFiles(),
                change.summary());
    }

    /** Returns the report of each change, with the same keys in the same order. */
    public static Map<String, ChangeReport> ofEach(Map<String, Change> changes) {
        Map<String, ChangeReport> reports = new LinkedHashMap<>();
        changes.forEach((name, change) -> reports.put(name, of(change)));
        return reports;
    }

    /** Returns what {@link Change#jsonOfAll} does, given the reports and the verdicts of all changes. */
    public static String jsonOfAll(Map<String, ChangeReport> reports, List<Verdict> verdicts) {
        return Json.write(
                reports.size() == 1
                        ? JsonReport.of(reports.values().iterator().next())
                        : JsonReport.ofAll(EffectLabels.summary(verdicts), reports));
    }

    /** Returns what {@link Change#json(Map)} does, given the reports. */
    public static String jsonOfEach(Map<String, ChangeReport> reports) {
        return Json.write(Json.object("environments", JsonReport.each(reports)));
    }

    private static ReportEntry entry(Verdict verdict) {
        Spot spot = verdict.spot();
        Effect effect = verdict.effect();
        boolean isPodTemplate = spot.path().equals(TemplateChange.PATH);
        return new ReportEntry(
                new ReportEntry.Place(
                        spot.object().document(), spot.path(), isPodTemplate, spot.before(), spot.after()),
                new ReportEntry.Outcome(
                        effect.id(),
                        effect.toString(),
                        EffectLabels.of(verdict),
                        effect == Effect.ROLLS,
                        verdict.pods()),
                verdict.rule(),
                CommonRules.isPlain(verdict.rule()),
                verdict.what(),
                verdict.remedy().fix(),
                verdict.allowed());
    }

    private static Risk risk(Verdict verdict, ReportEntry entry, String label) {
        // The fix of a verdict that blocks the change is one of the steps.
        String fix = verdict.blocksApply() ? "" : entry.fix();
        return new Risk(entry, label, verdict.why(), fix, verdict.effect() == Effect.EDITED);
    }

    public static List<ReportStep> steps(List<Step> steps) {
        return steps.stream().map(Reports::step).toList();
    }

    private static ReportStep step(Step step) {
        List<String> destructive = step.actions().stream()
                .filter(action -> destroys(action) && !makesRoom(action, step))
                .map(step::command)
                .filter(command -> !command.isEmpty())
                .toList();
        return new ReportStep(
                step.title(),
                RequiredSecrets.titleInApply(step),
                step.commands(),
                destructive,
                step.actions().stream().anyMatch(Action::isManual),
                RequiredSecrets.isCheck(step));
    }

    private static boolean destroys(Action action) {
        return (action.impact().compareTo(Action.Impact.ENDS_ROLLBACK) >= 0
                        && !(action.kind() instanceof ActionKind.RunJob))
                || action.kind() instanceof Write.Deletion;
    }

    /** Whether the action deletes an earlier run of a Job that the step creates, such as a backup. */
    private static boolean makesRoom(Action action, Step step) {
        Document job = action.target();
        return job != null
                && job.kind().equals("Job")
                && step.actions().stream()
                        .anyMatch(other -> other.kind() instanceof Write.CreateJob create
                                && create.name().equals(job.name()));
    }
}
