package dev.statefulstack.internal.plan.summary;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.report.Headline;
import dev.statefulstack.internal.plan.report.ShortList;
import dev.statefulstack.internal.plan.report.StackLine;
import dev.statefulstack.internal.plan.steps.AddedApplications;
import dev.statefulstack.internal.plan.steps.MergeSteps;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.plan.steps.RequiredSecrets;
import dev.statefulstack.internal.plan.steps.Reruns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what the reports show after the {@link Summary}: whether a change can be applied, and what it restarts or deletes. */
final class Overview {
    private final Change change;
    private final List<Step> steps;
    private final Reruns reruns;

    /** Whether the pause and the merge are printed elsewhere, so that they have no number here. */
    private final boolean sharesMerge;

    Overview(Change change, List<Step> steps, boolean sharesMerge) {
        this.sharesMerge = sharesMerge;
        this.change = change;
        this.steps = steps;
        reruns = new Reruns(change.verdicts());
    }

    Headline headline() {
        boolean isApplicable = change.isApplicable();
        long allowed = change.verdicts().stream()
                .filter(verdict -> Effect.FAILING.contains(verdict.effect()))
                .filter(verdict -> !verdict.allowed().isEmpty())
                .count();
        return new Headline(
                isApplicable,
                change.has(List.of(Effect.REJECTED)),
                change.isIncomplete(),
                isApplicable && !steps.isEmpty() && isRoutine(),
                sharesMerge,
                change.of(Effect.FAILING).size(),
                allowed);
    }

    /** A change without failing verdicts can still need care, such as switching clients to TLS first. */
    private boolean isRoutine() {
        return downtime().isEmpty()
                && stepsWith(Action.Impact.DELETES_DATA).isEmpty()
                && stepsWith(Action.Impact.ENDS_ROLLBACK).isEmpty()
                && change.verdicts().stream()
                        .filter(verdict -> !reruns.supersedes(verdict))
                        .allMatch(verdict -> verdict.severity() == Severity.INFO
                                && !Effect.FAILING.contains(verdict.effect())
                                && verdict.remedy().before().stream().allMatch(RequiredSecrets::isCheck));
    }

    /** One line each for downtime, restarts, deletions, irreversible steps, leftover objects and drift, as far as the change has them. */
    List<String> impact() {
        List<String> lines = new ArrayList<>();
        // The steps of a change that must not be applied stop and restart nothing.
        if (change.isApplicable() && !steps.isEmpty()) {
            Collection<String> rollouts = rollouts();
            List<String> disruptive = disruptiveSteps();
            add(lines, "Downtime", downtime());
            add(lines, "Rolling restarts", rollouts.isEmpty() && disruptive.isEmpty() ? List.of("none") : rollouts);
            add(lines, "Stops, restarts or reconfigures members", disruptive);
            add(lines, "Reruns", reruns());
            lines.addAll(effectsOfOneSync());
            add(lines, "Deletes objects", deleted());
            add(lines, "Deletes data", stepsWith(Action.Impact.DELETES_DATA));
            add(lines, "No rollback after", stepsWith(Action.Impact.ENDS_ROLLBACK));
        }
        add(lines, "Left behind", objects(Effect.LEFT_BEHIND));
        add(lines, "Edited in the cluster", objects(Effect.EDITED));
        return lines;
    }

    /** The part of the {@link #impact} that the stacks' lines and the risks do not show. A stack's finished Job is no loss. */
    List<String> losses() {
        List<String> lines = new ArrayList<>();
        if (change.isApplicable() && !steps.isEmpty()) {
            Map<String, List<String>> byReason = new LinkedHashMap<>();
            for (String down : downtime()) {
                int reason = down.indexOf(" (");
                Groups.add(byReason, down.substring(reason), down.substring(0, reason));
            }
            byReason.forEach((reason, names) -> lines.add("Downtime: " + ShortList.of(names) + reason));
            add(lines, "Stops, restarts or reconfigures members", disruptiveSteps());
            lines.addAll(effectsOfOneSync());
            add(lines, "Deletes objects", deletedFromRemainingStacks());
            add(lines, "Deletes data", stepsWith(Action.Impact.DELETES_DATA));
            add(lines, "No rollback after", stepsWith(Action.Impact.ENDS_ROLLBACK));
        }
        add(lines, "Left behind", objects(Effect.LEFT_BEHIND));
        return lines;
    }

    /** What the user accepts when a GitOps tool applies everything at once: see {@link AddedApplications}. */
    private List<String> effectsOfOneSync() {
        List<String> keys = steps.stream().map(Step::key).toList();
        List<String> lines = new ArrayList<>();
        if (!keys.contains(MergeSteps.MERGE) || keys.contains(MergeSteps.PAUSE)) {
            return lines;
        }
        List<String> early = new AddedApplications(change.verdicts())
                .withNewLogins().stream().map(Overview::name).toList();
        if (!early.isEmpty()) {
            lines.add("Can start before its logins exist: " + ShortList.of(early)
                    + ". If its client does not retry, restart it once");
        }
        Set<String> targets = steps.stream()
                .flatMap(step -> step.actions().stream())
                .flatMap(action -> Stream.ofNullable(action.target()))
                .map(Document::key)
                .collect(Collectors.toSet());
        add(
                lines,
                "Superseded Jobs, which can stay",
                change.verdicts().stream()
                        .filter(reruns::supersedes)
                        .map(verdict -> verdict.spot().object().document())
                        .filter(job -> !targets.contains(job.key()))
                        .map(Reruns::baseName)
                        .toList());
        return lines;
    }

    private List<String> deletedFromRemainingStacks() {
        Set<String> removed = new LinkedHashSet<>();
        change.userChange().stacks().stream()
                .filter(stack -> stack.verb() == StackLine.Verb.REMOVE)
                .forEach(stack -> removed.add(stack.namespace() + "/" + stack.name()));
        return change.verdicts().stream()
                .filter(Verdict::isDeletion)
                .map(verdict -> verdict.spot().object().document())
                .filter(object -> !removed.contains(object.stackId()))
                .filter(object -> !(object.isGenerated() && object.kind().equals("Job")))
                .map(Document::toString)
                .toList();
    }

    /** Returns all steps that take members down; none if the manifests do all of that, which the stacks' lines show. */
    private List<String> disruptiveSteps() {
        if (stepsWith(Action.Impact.DISRUPTS).isEmpty()) {
            return List.of();
        }
        Set<String> sets = change.verdicts().stream()
                .filter(verdict -> verdict.effect() == Effect.ROLLS
                        || verdict.procedure()
                                .filter(kind -> kind == ProcedureKind.STOP || kind == ProcedureKind.SCALE_DOWN)
                                .isPresent())
                .map(verdict -> verdict.spot().object().document())
                .filter(document -> document.kind().equals("StatefulSet"))
                .map(Document::key)
                .collect(Collectors.toSet());
        return stepsWith(action -> switch (action.kind()) {
            case ActionKind.ApplyManifests apply ->
                apply.documents().stream().anyMatch(each -> sets.contains(each.key()));
            case ActionKind.MoveVolumes _ -> true;
            default -> action.has(Action.Impact.DISRUPTS);
        });
    }

    private List<String> stepsWith(Action.Impact impact) {
        return stepsWith(action -> action.has(impact));
    }

    private List<String> stepsWith(Predicate<Action> isWanted) {
        List<String> numbers = new ArrayList<>();
        int number = 0;
        for (Step step : steps) {
            if (sharesMerge && MergeSteps.isShared(step)) {
                continue;
            }
            number++;
            if (step.actions().stream().anyMatch(isWanted)) {
                numbers.add("step " + number);
            }
        }
        return numbers;
    }

    private static void add(List<String> lines, String label, Collection<String> items) {
        if (!items.isEmpty()) {
            lines.add(label + ": " + ShortList.of(items));
        }
    }

    private List<String> reruns() {
        return change.verdicts().stream()
                .filter(reruns::isRerun)
                .map(verdict -> "Job " + Reruns.baseName(verdict.spot().object().document()))
                .toList();
    }

    private List<String> deleted() {
        return change.verdicts().stream()
                .filter(verdict -> verdict.isDeletion() && !reruns.supersedes(verdict))
                .map(verdict -> verdict.spot().object().document().toString())
                .toList();
    }

    private Set<String> objects(Effect effect) {
        Set<String> objects = new LinkedHashSet<>();
        for (Verdict verdict : change.of(List.of(effect))) {
            if (verdict.isDeletion()) {
                continue;
            }
            Pair object = verdict.spot().object();
            // What a kept ConfigMap no longer declares stays in the servers.
            boolean isData = effect == Effect.LEFT_BEHIND
                    && object.isKept()
                    && object.kind().equals("ConfigMap");
            objects.add(
                    isData
                            ? "data in " + object.document().stackId()
                            : object.document().toString());
        }
        return objects;
    }

    /** The workloads that are unavailable at some point. */
    private Collection<String> downtime() {
        Map<String, String> down = new LinkedHashMap<>();
        for (Verdict verdict : change.verdicts()) {
            for (Action stop : verdict.remedy().stop()) {
                Document stopped = Objects.requireNonNull(stop.target());
                down.put(stopped.toString(), name(stopped) + " (all pods stop)");
            }
            Document document = verdict.spot().object().document();
            String reason = verdict.remedy().downtime();
            if (!reason.isEmpty()) {
                down.putIfAbsent(document.toString(), name(document) + " (" + reason + ")");
            }
        }
        return down.values();
    }

    /** The workloads whose controller replaces pods, except those that are stopped first. */
    private Collection<String> rollouts() {
        Map<String, String> rollouts = new LinkedHashMap<>();
        for (Verdict verdict : change.verdicts()) {
            Document document = verdict.spot().object().document();
            if (verdict.effect() == Effect.ROLLS) {
                String pods = verdict.pods() == 0 ? "" : " (" + Counts.of(verdict.pods(), "pod") + ")";
                rollouts.putIfAbsent(document.toString(), name(document) + pods);
            }
        }
        for (Verdict verdict : change.verdicts()) {
            verdict.remedy().stop().forEach(stop -> rollouts.remove(String.valueOf(stop.target())));
            verdict.remedy().justBefore().stream()
                    .flatMap(step -> step.actions().stream())
                    .filter(Action::beginsDowntime)
                    .forEach(stop -> rollouts.remove(String.valueOf(stop.target())));
        }
        return rollouts.values();
    }

    private static String name(Document workload) {
        return workload.namespace().isEmpty() ? workload.name() : workload.namespace() + "/" + workload.name();
    }
}
