package dev.statefulstack.internal.ops.runner;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter.Poll;
import dev.statefulstack.internal.ops.engine.CommandUser;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.plan.action.Action;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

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
 *
 * <p>If one merge reaches several environments, each of these phases runs in all of them before the next begins. So no tool syncs until
 * the last environment has had its steps, and the user is asked once to approve, and once to merge.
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
        List<ProcedureRun> runs = new ArrayList<>();
        plan(new EnvironmentProcedure("", this, procedure, () -> {}), runs);
        runIfApproved(runs, this::isApproved);
    }

    /**
     * Runs the procedures of several environments, in their order, around one merge.
     *
     * @param user approves all plans at once
     * @throws StoppedException if one is refused, pauses or fails. No step of a later environment has run then
     */
    public static void runTogether(List<EnvironmentProcedure> environments, CommandUser user) {
        environments.forEach(
                each -> each.procedure().checkArguments(each.runner().options()));
        List<ProcedureRun> runs = new ArrayList<>();
        for (EnvironmentProcedure each : environments) {
            ProcedureRunner runner = each.runner().withStepsOf(each.procedure(), environments);
            each.onTurn().run();
            runner.preview("== " + each.name());
            runner.out.println(runner.cluster.contextLine());
            StoppedException.inEnvironment(
                    each.name(),
                    () -> plan(new EnvironmentProcedure(each.name(), runner, each.procedure(), each.onTurn()), runs));
            runner.out.println();
            runner.out.flush();
        }
        checkSeparate(runs);
        runIfApproved(runs, user::approves);
    }

    /** Leaves out the ids of {@code --done} that belong to another environment. One that belongs to none is still refused. */
    private ProcedureRunner withStepsOf(ClusterProcedure procedure, List<EnvironmentProcedure> all) {
        List<String> done = options.done().stream()
                .filter(id -> procedure.mayHaveStep(id)
                        || all.stream().noneMatch(other -> other.procedure().mayHaveStep(id)))
                .toList();
        return new ProcedureRunner(cluster, operations, options.withDone(done), user, out);
    }

    private static void plan(EnvironmentProcedure environment, List<ProcedureRun> runs) {
        ProcedureRunner runner = environment.runner();
        environment.procedure().plan(runner).ifPresent(plan -> {
            plan.suspension.ifPresent(tools -> runner.out.print(tools.text(plan.changesObjects)));
            runs.add(new ProcedureRun(environment, plan));
        });
    }

    /** Two environments would wait for each other's lock, or take each other's suspension for a stranger's. */
    private static void checkSeparate(List<ProcedureRun> runs) {
        Map<List<Object>, String> owners = new HashMap<>();
        for (ProcedureRun run : runs) {
            run.claims().forEach((claim, fix) -> {
                String other = owners.put(List.of(run.context(), claim), run.name());
                if (other != null) {
                    throw StoppedException.failed("nothing was changed, because " + other + " and " + run.name()
                            + " both have " + claim + ", in one cluster\n  fix: " + fix);
                }
            });
        }
    }

    private static void runIfApproved(List<ProcedureRun> runs, BooleanSupplier approval) {
        if (runs.isEmpty()) {
            return;
        }
        if (approval.getAsBoolean()) {
            lockAndRun(runs, 0);
        } else {
            runs.forEach(ProcedureRun::decline);
        }
    }

    private static void lockAndRun(List<ProcedureRun> runs, int locked) {
        if (locked < runs.size()) {
            runs.get(locked).locked(() -> lockAndRun(runs, locked + 1));
            return;
        }
        List<ProcedureRun> reconciled =
                runs.stream().filter(ProcedureRun::hasTools).toList();
        reconciled.forEach(ProcedureRun::suspend);
        for (int i = 0; i < runs.size(); i++) {
            ProcedureRun run = runs.get(i);
            Runnable steps = () -> {
                run.runSteps();
                if (!run.hasTools()) {
                    run.finish();
                }
            };
            if (runs.size() == 1) {
                steps.run();
            } else {
                StoppedException.within("", remaining(runs.subList(i + 1, runs.size()), !reconciled.isEmpty()), steps);
            }
        }
        awaitMerge(reconciled.stream().filter(ProcedureRun::needsMerge).toList());
        reconciled.forEach(ProcedureRun::resume);
        reconciled.forEach(ProcedureRun::finish);
    }

    private static String remaining(List<ProcedureRun> later, boolean hasMerge) {
        String names = Counts.first(5, later.stream().map(ProcedureRun::name).toList());
        return (later.isEmpty() ? "" : "\nThis run has not begun the steps of " + names + ".")
                + (hasMerge ? "\nMerge only when the command asks for it." : "");
    }

    /** All are compared in each poll, because the merge may also change one whose tool had its manifests before. */
    private static void awaitMerge(List<ProcedureRun> runs) {
        Supplier<Poll> comparison = () -> runs.stream()
                .map(ProcedureRun::compareWithGit)
                .filter(poll -> !poll.isDone())
                .findFirst()
                .orElse(Poll.DONE);
        if (comparison.get().isDone()) {
            return;
        }
        runs.forEach(ProcedureRun::checkSuspended);
        ProcedureRun last = runs.getLast();
        try {
            last.awaitForAll(
                    "Merge the change now. "
                            + (runs.size() == 1 ? "The cluster has it" : "All " + runs.size() + " environments have it")
                            + ", and Git does not.",
                    comparison);
        } catch (StoppedException timeout) {
            runs.forEach(ProcedureRun::checkSuspended);
            last.pause(
                    "paused, because Git does not have these manifests: " + timeout.getMessage()
                            + "\n  fix: merge them, and run the same command. If other changes were merged too, pull those first");
        }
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
}
