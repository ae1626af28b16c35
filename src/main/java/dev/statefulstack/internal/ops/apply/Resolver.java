package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.apply.Comparer.StackPlan;
import dev.statefulstack.internal.ops.apply.Resolution.Kind;
import dev.statefulstack.internal.ops.apply.StackProgress.Mark;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Wait;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides what new manifests mean for a stack's unfinished {@code apply}. It compares three versions: the baseline, the operation's
 * target, and the script.
 *
 * <ul>
 *   <li>The script is the target: the operation continues.
 *   <li>The script differs from it by a plain change: the operation continues with that correction.
 *   <li>The script adds another procedure: the operation finishes first.
 *   <li>The script reverts the procedure, or gives it another target: the operation is abandoned. After its point of no return, it
 *       finishes first if the script can follow it, and otherwise the script is refused.
 * </ul>
 */
final class Resolver {
    private final Comparer comparer;
    private final UnfinishedApply operation;
    private final StoredTarget storedTarget;
    private final StackProgress progress;
    private final List<Document> live;
    private final ProcedureFlags options;
    private final StackPlan plan;
    private final StepPosition position;
    private final PartialChanges footprint;

    Resolver(Comparer comparer, UnfinishedApply operation, List<Document> live, ProcedureFlags options) {
        this.comparer = comparer;
        this.operation = operation;
        this.live = live;
        this.options = options;
        storedTarget = operation.storedTarget();
        progress = operation.progress();
        plan = comparer.plan(operation.stack(), storedTarget);
        position = plan.stackActions().position(progress);
        footprint = new PartialChanges(storedTarget, plan.stackActions(), position, live);
    }

    /**
     * Returns the decision, or throws the refusal.
     *
     * @param given the stack's manifests in the script
     * @param mayCorrectFirst whether a rollout may come before the remaining steps
     */
    Resolution resolve(List<Document> given, boolean isWhole, boolean mayCorrectFirst) {
        List<Document> script = isWhole ? given : Corrections.over(storedTarget.manifests(), given);
        boolean isSame = storedTarget.has(script);
        if (progress.is(Mark.ABANDONED) || (!isSame && !owesSteps() && !progress.is(Mark.PROCEDURE))) {
            return abandon();
        }
        boolean isLost = progress.is(Mark.COMMITTED)
                && !progress.is(Mark.APPLIED)
                && !plan.stackActions().knows(progress);
        if (!footprint.foreignChange().isEmpty() || !plan.change().isApplicable() || isLost) {
            return afterForeignChange();
        }
        if (isSame) {
            return continueWith(
                    isWhole == storedTarget.isWhole() ? script : storedTarget.manifests(), script, mayCorrectFirst);
        }
        if (UnfinishedApply.mayDrop(options)) {
            return abandon();
        }
        StackPlan wanted = comparer.plan(operation.stack(), storedTarget.with(script));
        StackPlan next = from(storedTarget.manifests(), script);
        Set<ProcedureKind> reverted = plan.procedures();
        reverted.removeIf(
                kind -> !wanted.change().isApplicable() || wanted.procedures().contains(kind));
        // A script that stops the stack plans no move, but still wants its volumes unless it changes them again.
        if (Collections.disjoint(next.procedures(), List.of(ProcedureKind.VOLUME_MOVE, ProcedureKind.RECREATION))) {
            reverted.remove(ProcedureKind.VOLUME_MOVE);
        }
        if (reverted.contains(ProcedureKind.UPGRADE) || !next.change().isApplicable()) {
            if (progress.is(Mark.COMMITTED)) {
                throw contradiction(next.change());
            }
            return abandon();
        }
        if (reverted.isEmpty() && !owesSteps()) {
            return new Resolution(Kind.ABANDON, operation, storedTarget, false, List.of(), live);
        }
        Set<ProcedureKind> following = next.procedures();
        if (addsReplicas(script)) {
            following.add(ProcedureKind.SCALE_UP);
        } else if (reverted.isEmpty() && isPlain(next)) {
            return correct(script, wanted, mayCorrectFirst);
        }
        return mustFinish(reverted, following) ? correctContainers(script, false) : abandon();
    }

    /** Whether the script adds replicas. That is no correction: the record keeps its target, so it would look like a foreign change. */
    private boolean addsReplicas(List<Document> script) {
        return Workload.statefulSetsIn(script).stream()
                .anyMatch(set -> AppliedManifest.find(storedTarget.manifests(), set.document())
                        .filter(target ->
                                new Workload(target).replicas() > 0 && new Workload(target).replicas() < set.replicas())
                        .isPresent());
    }

    /** Whether a new plan would miss something. It finds manifests that are not applied, and waits for rollouts. */
    private boolean owesSteps() {
        boolean hasWork =
                plan.stackActions().remaining(position).stream().anyMatch(action -> !(action.kind() instanceof Wait));
        return progress.is(Mark.APPLIED) ? hasWork : progress.is(Mark.PROCEDURE);
    }

    private boolean mustFinish(Set<ProcedureKind> reverted, Set<ProcedureKind> next) {
        Set<ProcedureKind> own = plan.procedures();
        if (progress.is(Mark.COMMITTED)) {
            return true;
        }
        if (own.isEmpty() || reverted.containsAll(own)) {
            return false;
        }
        if (!progress.is(Mark.APPLIED)) {
            return reverted.isEmpty() && Collections.disjoint(own, next) && !(scales(own) && scales(next));
        }
        // Only another move, upgrade or backup location makes the remaining steps of the first one unnecessary.
        own.removeAll(reverted);
        return scales(own) || own.contains(ProcedureKind.REPLICATION_FACTOR) || !next.containsAll(own);
    }

    private static boolean scales(Set<ProcedureKind> kinds) {
        return kinds.contains(ProcedureKind.SCALE_UP) || kinds.contains(ProcedureKind.SCALE_DOWN);
    }

    private Resolution correct(List<Document> script, StackPlan wanted, boolean mayCorrectFirst) {
        boolean isApplied = progress.is(Mark.APPLIED);
        // Other images have passed neither the rehearsal nor the checks before the first step.
        if (!progress.is(Mark.COMMITTED)
                && !footprint.hasAppliedAny()
                && Corrections.changeImages(storedTarget.manifests(), script)) {
            return abandon();
        }
        if (wanted.change().isApplicable()
                && (isApplied
                        ? mayCorrectFirst || from(live, script).change().steps().isEmpty()
                        : wanted.stackActions().knows(progress))) {
            return continueWith(script, script, mayCorrectFirst);
        }
        return correctContainers(script, mayCorrectFirst);
    }

    /** Continues with the script's images and higher limits, which the operation may need to finish. The rest follows it. */
    private Resolution correctContainers(List<Document> script, boolean mayCorrectFirst) {
        List<Document> corrected = Corrections.ofContainers(storedTarget.manifests(), script);
        StackPlan steps = comparer.plan(operation.stack(), storedTarget.with(corrected));
        boolean fits = !progress.is(Mark.APPLIED)
                && isPlain(from(storedTarget.manifests(), corrected))
                && steps.change().isApplicable()
                && steps.procedures().equals(plan.procedures())
                && steps.stackActions().knows(progress);
        return continueWith(fits ? corrected : storedTarget.manifests(), script, mayCorrectFirst);
    }

    private Resolution continueWith(List<Document> manifests, List<Document> script, boolean mayCorrectFirst) {
        StoredTarget continued = storedTarget.with(manifests);
        Kind kind = Kind.CONTINUE;
        if (progress.is(Mark.APPLIED) && mayCorrectFirst) {
            StackPlan rollout = from(live, script);
            boolean isCorrection = rollout.stackActions().group().applied().stream()
                    .anyMatch(each -> !each.kind().equals("Job") || !storedTarget.has(script));
            kind = isCorrection && isPlain(rollout) ? Kind.CORRECT : Kind.CONTINUE;
        }
        return new Resolution(kind, operation, continued, continued.has(script), List.of(), live);
    }

    private StackPlan from(List<Document> objects, List<Document> manifests) {
        return comparer.plan(
                operation.stack(),
                new StoredTarget(objects, manifests, Collections.emptySet(), storedTarget.isWhole(), false));
    }

    /** Whether a change needs no procedure and no flag. A new patch release may have a backup as its only step. */
    private boolean isPlain(StackPlan change) {
        return change.change().isApplicable()
                && change.procedures().stream().allMatch(kind -> kind == ProcedureKind.UPGRADE)
                && change.stackActions().remaining(StepPosition.START).stream().noneMatch(Action::isPointOfNoReturn)
                && ApplyPlan.risks(change.change().of(List.of(Effect.AT_RISK)), options)
                        .isEmpty();
    }

    /** A new plan starts from evidence. Only the data of an upgrade that has begun is not what the cluster's manifests say. */
    private Resolution afterForeignChange() {
        boolean isUpgrade = plan.procedures().contains(ProcedureKind.UPGRADE)
                || !plan.change().isApplicable();
        if (!progress.is(Mark.COMMITTED) || !isUpgrade || UnfinishedApply.mayDrop(options)) {
            return abandon();
        }
        String change = footprint.foreignChange();
        if (change.isEmpty()) {
            throw UnfinishedApply.refusal(
                    committed() + ", and this version plans other steps for it",
                    "finish it with the statefulstack that began it");
        }
        String commands = footprint.redo().stream()
                .map(action -> "\n    " + RunningStack.line(comparer.context(), action))
                .collect(Collectors.joining());
        throw UnfinishedApply.refusal(
                committed() + ", and " + change,
                "if a member has run on its old data meanwhile, save what clients wrote there. Then undo that change, and run the same command"
                        + commands);
    }

    private StoppedException contradiction(Change next) {
        String why = next.of(Effect.FAILING).stream()
                .findFirst()
                .flatMap(verdict -> verdict.what().lines().findFirst())
                .orElse("they revert it");
        return UnfinishedApply.refusal(
                committed() + ", and these manifests contradict it: " + why,
                "run statefulstack apply"
                        + ApplyRecordWriter.flags(plan.stackActions().remaining(position)).stream()
                                .map(" "::concat)
                                .collect(Collectors.joining())
                        + " with the manifests that began it: " + ApplyRecordWriter.describe(storedTarget.manifests()));
    }

    private String committed() {
        return "an unfinished apply of " + operation.stack() + " is past its point of no return";
    }

    private Resolution abandon() {
        boolean undoes =
                progress.is(Mark.PROCEDURE) && !progress.is(Mark.COMMITTED) && !UnfinishedApply.mayDrop(options);
        return new Resolution(
                Kind.ABANDON,
                operation,
                storedTarget,
                false,
                undoes ? footprint.undo() : List.of(),
                undoes ? footprint.afterUndo() : live);
    }
}
