package dev.statefulstack.change;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Pruning;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Wait;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.MergeSteps;
import java.util.ArrayList;
import java.util.List;

/**
 * The tool that applies the manifests.
 *
 * @param prunes whether it deletes objects that were removed from them
 */
public record Applier(Tool tool, boolean prunes) {
    public enum Tool {
        KUBECTL("kubectl", "", ""),
        ARGOCD("Argo CD", switchOfArgoCd("false"), switchOfArgoCd("null")),
        FLUX("Flux", "flux suspend kustomization KUSTOMIZATION", "flux resume kustomization KUSTOMIZATION");

        private final String title;
        private final String pause;
        private final String resume;

        Tool(String title, String pause, String goOn) {
            this.title = title;
            this.pause = pause;
            this.resume = goOn;
        }

        /** Returns the command for the field that {@code apply} sets too. It keeps the options of the sync policy. */
        private static String switchOfArgoCd(String value) {
            return "kubectl -n argocd patch application APPLICATION --type=merge -p '{\"spec\":{\"syncPolicy\":{\"automated\":{\"enabled\":"
                    + value + "}}}}'";
        }

        @Override
        public String toString() {
            return title;
        }
    }

    static final Rule PRUNED = Rule.warning(
            "change-object-pruned",
            "a tool that prunes deletes the objects that it applied earlier and no longer finds in the manifests",
            "Argo CD documentation: automatic pruning; Flux documentation: Kustomization, prune");

    /** Whether the tool avoids the problem by itself. */
    boolean prevents(Verdict verdict) {
        return verdict.remedy().preventedBy() == tool;
    }

    /** Adapts a verdict to the tool, which may need a different fix, or prune what kubectl leaves behind. */
    Verdict adapt(Verdict verdict) {
        String fix = verdict.remedy().fixWith(tool);
        if (!fix.isEmpty()) {
            Fix plannedFix = Fix.of(fix).sequential(verdict.remedy().sequential());
            return new Verdict(verdict.effect(), verdict.rule(), verdict.spot(), verdict.what(), plannedFix, 0);
        }
        Document document = verdict.spot().object().document();
        // What a kept ConfigMap no longer declares is in the servers, where no tool prunes.
        if (!prunes
                || verdict.effect() != Effect.LEFT_BEHIND
                || verdict.spot().object().isKept()
                || isExempt(document)) {
            return verdict;
        }
        // Without a step that deletes it, something still needs it.
        boolean isNeeded = !verdict.remedy().hasSteps() || document.kind().matches("StatefulSet|Service");
        return new Verdict(
                isNeeded ? Effect.AT_RISK : Effect.IN_PLACE,
                PRUNED,
                verdict.spot(),
                "it was removed from the manifests, so " + tool + " deletes it",
                isNeeded
                        ? Fix.of("keep it in the manifests or exclude it from pruning. If you want it deleted, accept"
                                + " the risk with --fail-on")
                        : Fix.steps(),
                0);
    }

    private boolean isExempt(Document document) {
        return tool == Tool.FLUX ? Pruning.isExemptInFlux(document) : Pruning.isExemptInArgoCd(document);
    }

    /** Adapts the steps to a GitOps tool, which applies the manifests itself and may undo manual changes. */
    List<Step> adapt(List<Step> steps) {
        if (tool == Tool.KUBECTL || steps.isEmpty()) {
            return steps;
        }
        List<Step> all = new ArrayList<>();
        if (needsNoPause(steps)) {
            for (Step step : steps) {
                all.add(
                        applies(step)
                                ? new Step(
                                        MergeSteps.MERGE,
                                        "Merge the change: " + tool + " applies the manifests.",
                                        List.of())
                                : step);
            }
            return all;
        }
        all.add(new Step(
                MergeSteps.PAUSE,
                "Pause " + tool + ": it would apply everything at once, or undo some of these steps."
                        + " statefulstack apply does this for you, and runs the steps."
                        + MergeSteps.noteOnPause(tool),
                List.of(Actions.manual(tool.pause))));
        all.add(new Step(MergeSteps.MERGE, "Merge the change, and check out the merged branch.", List.of()));
        all.addAll(steps);
        all.add(new Step("resume-gitops", "Resume " + tool + ".", List.of(Actions.manual(tool.resume))));
        return all;
    }

    private static boolean applies(Step step) {
        return step.actions().stream()
                .anyMatch(action -> action.kind() instanceof ActionKind.ApplyManifests apply
                        && !apply.source().isEmpty());
    }

    /** Whether the manifests are applied at once, and the other steps change nothing that is in them. */
    static boolean needsNoPause(List<Step> steps) {
        boolean isApplied = false;
        for (Step step : steps) {
            boolean applies = applies(step);
            boolean followsManifests = isApplied;
            if ((isApplied && applies)
                    || !step.actions().stream().allMatch(action -> isHarmless(action.kind(), followsManifests))) {
                return false;
            }
            isApplied |= applies;
        }
        return isApplied;
    }

    /** Whether the operation can run while the tool reconciles. */
    private static boolean isHarmless(ActionKind operation, boolean followsManifests) {
        return switch (operation) {
            // Objects that are deleted afterwards are no longer in the manifests, and Jobs from CronJobs never were.
            case Write.Delete _, Write.CreateJob _ -> followsManifests;
            // With a comma it extends a list of options that the manifests set.
            case Write.Annotate annotate ->
                annotate.annotations().values().stream().noneMatch(value -> value.contains(","));
            case ActionKind.ManualCommand text -> text.line().isEmpty();
            case ActionKind.ApplyManifests _,
                    ActionKind.InPod _,
                    ActionKind.SystemProcedure _,
                    ActionKind.CheckSecrets _,
                    ActionKind.Sleep _,
                    Wait _ -> true;
            default -> false;
        };
    }
}
