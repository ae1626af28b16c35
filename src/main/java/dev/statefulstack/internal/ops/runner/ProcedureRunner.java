package dev.statefulstack.internal.ops.runner;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.CommandUser;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.ops.preflight.Preflight;
import dev.statefulstack.internal.plan.action.Action;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Runs the procedure of every command that changes a stack:
 *
 * <ol>
 *   <li>Preview: the procedure reads the cluster, and prints its plan.
 *   <li>Ask the user.
 *   <li>Lock the stacks, and stop if what the plan has read has changed.
 *   <li>Run the preflight checks.
 *   <li>Suspend Argo CD and Flux.
 *   <li>Run the steps. They save their progress in the operation records, so the same command continues after an interruption.
 *   <li>Resume Argo CD and Flux when Git has the manifests, delete the records, and unlock.
 * </ol>
 *
 * <p>After a failure, the records and the suspensions stay, and the runner prints a diagnosis.
 */
public record ProcedureRunner(
        Cluster cluster, List<SystemOps> operations, ProcedureFlags options, CommandUser user, PrintStream out) {
    /** The usual advice after a failure. */
    public static final String RUN_AGAIN = "\nRun the same command to continue.";

    /**
     * Returns when the procedure has finished, or has nothing to do.
     *
     * @throws StoppedException if it is refused, pauses or fails
     */
    public void run(ClusterProcedure procedure) {
        procedure.checkArguments(options);
        out.println(cluster.contextLine());
        runPart(procedure);
    }

    /** Runs a procedure for another one, which has no steps of its own. */
    public void runPart(ClusterProcedure procedure) {
        PlannedSteps plan = procedure.plan(this).orElse(null);
        if (plan == null) {
            return;
        }
        plan.suspension.ifPresent(tools -> out.print(tools.text(plan.changesObjects)));
        if (!isApproved()) {
            plan.declined.run();
            return;
        }
        ClusterSession session = new ClusterSession(cluster, operations, options, user, out);
        plan.preparation.accept(session);
        session.locked(plan.stacks, () -> {
            plan.premises.check();
            advised(session, plan.advice.filter(_ -> plan.advisesOnChecks), () -> {
                plan.recheck.run();
                Preflight.check(session, plan.actions, plan.before, plan.after);
            });
            advised(session, plan.advice, () -> {
                Runnable steps = () -> plan.steps.accept(session);
                plan.suspension.ifPresentOrElse(tools -> tools.around(session, plan.changesObjects, steps), steps);
                // Last, so that a run that only has to resume Argo CD or Flux does not begin the procedure again.
                plan.recordDeletion.accept(session);
            });
            plan.completion.accept(session);
        });
    }

    /** Prints a line of the preview. */
    public void preview(String line) {
        out.println(Printable.line(line));
    }

    /** Prints an action's command in the preview. */
    public void preview(Action action) {
        preview("  " + RunningStack.line(cluster.context(), action));
    }

    /** Asks again, for steps that a running procedure has planned since, and throws unless they may run. */
    public void confirm(String purpose) {
        if (!isApproved()) {
            throw unapproved(purpose);
        }
    }

    private boolean isApproved() {
        out.flush();
        return user.approves();
    }

    static StoppedException unapproved(String purpose) {
        return StoppedException.paused("nothing was changed. To " + purpose + ", answer yes or add --yes");
    }

    private static void advised(
            ClusterSession session, Optional<Function<ClusterSession, String>> advice, Runnable work) {
        advice.ifPresentOrElse(lines -> StoppedException.within("stopped: ", () -> lines.apply(session), work), work);
    }
}
