package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Applier;
import dev.statefulstack.change.Step;

/** The steps of a GitOps plan that all environments of a repository share, because there is one merge. */
public final class MergeSteps {
    public static final String PAUSE = "suspend-gitops";
    public static final String MERGE = "merge";

    private MergeSteps() {}

    public static boolean isShared(Step step) {
        return step.key().equals(PAUSE) || step.key().equals(MERGE);
    }

    /** Returns a sentence about the command that pauses the tool, after a space; empty for none. */
    public static String noteOnPause(Applier.Tool tool) {
        return tool == Applier.Tool.ARGOCD ? " The command is for automated sync in Argo CD 3.1 or later." : "";
    }
}
