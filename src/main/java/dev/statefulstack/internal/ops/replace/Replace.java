package dev.statefulstack.internal.ops.replace;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.MemberVolumes;
import dev.statefulstack.internal.ops.engine.Premises;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.runner.ClusterProcedure;
import dev.statefulstack.internal.ops.runner.PlannedSteps;
import dev.statefulstack.internal.ops.runner.ProcedureRunner;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/**
 * {@code replace}: runs one {@link Replacement}, until the member has caught up on its new volumes.
 *
 * @param onlyFinishes whether it ends an interrupted replacement, and begins no new one
 */
public record Replace(RunningStack stack, String pod, boolean onlyFinishes) implements ClusterProcedure {
    @Override
    public Optional<PlannedSteps> plan(ProcedureRunner runner) {
        ProcedureFlags options = runner.options();
        PrintStream out = runner.out();
        LiveStack found = stack.found();
        LiveStack.Member member = found.member(pod).orElseThrow();
        Premises premises = stack.premises();
        boolean continues = stack.record().replacedPod().equals(pod);
        if (continues) {
            out.println("An earlier replacement stopped. This one continues it."
                    + (onlyFinishes
                            ? ""
                            : " If " + pod
                                    + " has caught up meanwhile, it is replaced again; --finish prevents that."));
        } else if (onlyFinishes) {
            runner.preview("No replacement of " + pod + " is unfinished, so nothing changes.");
            return Optional.empty();
        } else if (member.isReady() && !options.isRepair()) {
            // A broken member may be what blocks a rollout, or another operation.
            stack.check(found, OperationRecord.Section.REPLACE, options);
        }
        runner.preview("Replacement in " + found + ": if the other members have its data, delete " + pod + " and "
                + String.join(", ", member.set().claimsOf(pod)) + ".");
        List<Document> claims = MemberVolumes.claims(stack.kube(), member.set(), pod);
        // The PVCs of a replacement that has begun change by themselves.
        if (!continues) {
            premises.objects(claims, () -> MemberVolumes.claims(stack.kube(), member.set(), pod), claim -> false);
        }
        MemberVolumes.resizes(claims, member.set(), pod).forEach(out::println);
        out.println("It copies the data to a new volume. The old PV stays until it has caught up.");
        if (member.isReady()) {
            out.print(stack.primaryLosses(premises, pod::equals));
        }
        if (!options.deletesData()) {
            throw StoppedException.paused(
                    "nothing was changed, because this deletes data. To run it, add --delete-data");
        }
        Action action = Actions.of(member.set(), new ActionKind.ReplaceMember(member.set(), pod));
        return Optional.of(new PlannedSteps("replace the member", List.of(stack.name()), this::run)
                .assuming(premises)
                .preflight(List.of(action), found)
                .advising(session -> advice(session.records.of(stack.name())))
                .finishing(session -> session.log.heading("replaced " + pod)));
    }

    private void run(ClusterSession session) {
        new Replacement(session, stack, pod).run(onlyFinishes);
    }

    private String advice(OperationRecord record) {
        return ProcedureRunner.RUN_AGAIN
                + (record.replacedPod().equals(pod) ? " If its new volume is broken too, add --repair." : "")
                + adviceOnApply(record);
    }

    /** A scale-down may have taken a member out of its cluster, and no replacement passes its health checks until that pod is gone. */
    private static String adviceOnApply(OperationRecord record) {
        return record.isCommitted()
                ? "\nIf the unfinished apply keeps another member down, first " + record.fix() + "."
                : "";
    }

    @Override
    public void checkArguments(ProcedureFlags options) {
        LiveStack found = stack.found();
        Workload set = found.member(pod).orElseThrow().set();
        StackOps system = found.ops();
        if (system == null) {
            throw new UnusableInputException(
                    found
                            + " is a custom stack, so it is unknown whether other members have the data\n  fix: follow the server's own documentation");
        }
        if (options.skipsHealthChecks()) {
            throw new UnusableInputException(
                    "--skip-health-checks: only the servers know who has the data\n  fix: get the permission create on pods/exec, and remove the flag");
        }
        if (!List.of(ReplacementSteps.DATA_LOST).containsAll(options.acceptedRisks())) {
            throw new UnusableInputException("--accept-risk: replace has only one risk\n  fix: write --accept-risk "
                    + ReplacementSteps.DATA_LOST);
        }
        if (set.claimTemplates().isEmpty()) {
            throw RunningStack.refusal(
                    set.document() + " has no PVCs",
                    "for new pods, run " + KubectlText.statefulstack(found.namespace(), "restart", found.name()));
        }
        ReplacementSteps.ReplacementObstacle obstacle =
                system.replacementSteps().obstacle(set, found.sets());
        if (obstacle != null) {
            throw RunningStack.refusal(
                    obstacle.reason(),
                    "first " + obstacle.fix() + ". Or restore a backup into a new stack with .restoredFrom");
        }
    }
}
