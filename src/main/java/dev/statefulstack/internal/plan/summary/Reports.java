package dev.statefulstack.internal.plan.summary;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Kustomized;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.plan.checks.CommonRules;
import dev.statefulstack.internal.plan.checks.TemplateChange;
import dev.statefulstack.internal.plan.report.ChangeReport;
import dev.statefulstack.internal.plan.report.EnvironmentReports;
import dev.statefulstack.internal.plan.report.JsonReport;
import dev.statefulstack.internal.plan.report.MergePart;
import dev.statefulstack.internal.plan.report.ReportEntry;
import dev.statefulstack.internal.plan.report.ReportStep;
import dev.statefulstack.internal.plan.report.Risk;
import dev.statefulstack.internal.plan.report.SharedMerge;
import dev.statefulstack.internal.plan.steps.MergeSteps;
import dev.statefulstack.internal.plan.steps.RequiredSecrets;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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
        Stepless parts = new Stepless(risks, warnings, entries, target(change));
        MergePart merge = steps.stream().anyMatch(MergeSteps::isShared)
                ? new MergePart(
                        change.applier().tool().toString(),
                        steps.getFirst().key().equals(MergeSteps.PAUSE)
                                ? steps.getFirst().commands()
                                : List.of(),
                        MergeSteps.noteOnPause(change.applier().tool()),
                        report(change, parts, new Overview(change, steps, true), aroundMerge(steps), null))
                : null;
        return report(change, parts, new Overview(change, steps, false), steps(steps), merge);
    }

    /** The parts of a report that do not depend on its steps. */
    private record Stepless(
            List<Risk> risks, List<Risk> warnings, List<ReportEntry> entries, ChangeReport.Target target) {}

    private static ChangeReport report(
            Change change, Stepless parts, Overview overview, List<ReportStep> steps, @Nullable MergePart merge) {
        Summary summary = change.userChange();
        return new ChangeReport(
                summary.stacks(),
                summary.newImages(),
                overview.headline(),
                overview.impact(),
                overview.losses(),
                parts.risks(),
                parts.warnings(),
                steps,
                parts.entries(),
                change.skippedFiles(),
                change.summary(),
                parts.target(),
                merge);
    }

    private static List<ReportStep> aroundMerge(List<Step> steps) {
        List<ReportStep> own = new ArrayList<>();
        ReportStep.Stage stage = ReportStep.Stage.BEFORE_MERGE;
        for (Step step : steps) {
            if (step.key().equals(MergeSteps.MERGE)) {
                stage = ReportStep.Stage.AFTER_MERGE;
            } else if (!MergeSteps.isShared(step)) {
                own.add(step(step, stage));
            }
        }
        return own;
    }

    private static ChangeReport.Target target(Change change) {
        List<String> folders = change.manifests().stream()
                .map(document -> {
                    Kustomized kustomized = document.kustomized();
                    return kustomized == null ? document.root().position().file() : kustomized.folder() + "/";
                })
                .toList();
        String common = ChangeReport.Target.commonFolder(folders);
        return new ChangeReport.Target(change.context(), common.substring(0, Math.max(0, common.length() - 1)));
    }

    /** Returns the report of each change, with the same keys in the same order. */
    public static EnvironmentReports ofEach(Map<String, Change> changes) {
        Map<String, ChangeReport> reports = new LinkedHashMap<>();
        changes.forEach((name, change) -> reports.put(name, of(change)));
        return EnvironmentReports.of(reports, SharedMerge.Directory.UNKNOWN);
    }

    /** Returns what {@link Change#jsonOfAll} does, given the reports and the verdicts of all changes. */
    public static String jsonOfAll(EnvironmentReports all, List<Verdict> verdicts) {
        return Json.write(
                all.reports().size() == 1
                        ? JsonReport.of(all.reports().values().iterator().next())
                        : JsonReport.ofAll(EffectLabels.summary(verdicts), all));
    }

    /** Returns what {@link Change#json(Map)} does, given the reports. */
    public static String jsonOfEach(EnvironmentReports all) {
        return Json.write(JsonReport.ofEach(all));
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
        return steps.stream().map(step -> step(step, ReportStep.Stage.ANY)).toList();
    }

    private static ReportStep step(Step step, ReportStep.Stage stage) {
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
                RequiredSecrets.isCheck(step),
                stage);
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
