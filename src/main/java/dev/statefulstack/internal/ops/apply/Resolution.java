package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.action.Action;
import java.util.List;

/**
 * What a run does about a stack's unfinished {@code apply}.
 *
 * @param storedTarget the operation's, with the manifests that it continues with
 * @param isScript whether those are the manifests that the run was given
 * @param undo the actions that take the stack back, if it is abandoned
 * @param objects the stack's objects after those
 */
record Resolution(
        Kind kind,
        UnfinishedApply operation,
        StoredTarget storedTarget,
        boolean isScript,
        List<Action> undo,
        List<Document> objects) {
    enum Kind {
        CONTINUE,
        /** The run first applies a plain change, and then continues. */
        CORRECT,
        /** The run cleans up, and plans from what the cluster has then. */
        ABANDON
    }

    boolean isProcedure() {
        return operation.progress().is(StackProgress.Mark.PROCEDURE);
    }

    /** Whether it has yet to apply manifests, and these differ from those that it began with. */
    boolean rewritesTemplate() {
        return kind == Kind.CONTINUE
                && !operation.progress().is(StackProgress.Mark.APPLIED)
                && !operation.storedTarget().has(storedTarget.manifests());
    }
}
