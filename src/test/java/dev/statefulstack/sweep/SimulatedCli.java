package dev.statefulstack.sweep;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.apply.Apply;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.engine.CommandUser;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.rebalance.Rebalance;
import dev.statefulstack.internal.ops.replace.Replace;
import dev.statefulstack.internal.ops.rollout.RollingRestart;
import dev.statefulstack.internal.ops.rotate.Rotate;
import dev.statefulstack.internal.ops.runner.ProcedureRunner;
import dev.statefulstack.internal.ops.status.Status;
import dev.statefulstack.internal.ops.switchover.Switchover;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.sequence.Command;
import dev.statefulstack.sequence.Declaration;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Runs a command line as the CLI does, but with the simulated servers' health and role checks. */
record SimulatedCli(Cluster cluster, Instant now, PrintStream out) implements CommandUser {

    /** Returns the exit code, or throws as the command does. */
    int run(Command command, List<Declaration> script) {
        ProcedureFlags options = new ProcedureFlags(
                Procedure.YES.timeout(),
                command.has("--delete-data"),
                command.has("--end-rollback"),
                command.values("--done"),
                command.values("--accept-risk"),
                command.has("--repair"),
                false,
                false,
                Console.DEFAULT_THROTTLE);
        ProcedureRunner runner = Procedure.runner(cluster, options, this, out);
        switch (command.verb()) {
            case "apply" -> runner.run(new Apply(ParsedManifests.of(script), Procedure.SYSTEMS, false));
            case "secrets" ->
                runner.run(
                        new Rotate(ParsedManifests.of(script), Procedure.SYSTEMS, command.target()).procedure(false));
            case "restart" -> runner.run(new RollingRestart(running(command)));
            case "switchover" -> runner.run(new Switchover(running(command), ""));
            case "rebalance" -> runner.run(new Rebalance(running(command), command.values("--without"), Map.of()));
            case "replace" -> {
                LiveStack stack = LiveStacks.ownerOf(List.of(stack(command)), command.target());
                runner.run(new Replace(
                        new RunningStack(cluster.kube(), stack), command.target(), command.has("--finish")));
            }
            case "status" -> {
                return status();
            }
            default -> throw new AssertionError("statefulstack " + command + " is not simulated");
        }
        return 0;
    }

    private int status() {
        List<LiveStack> stacks = Status.stacks(cluster.kube(), Store.NAMESPACE, Leaders.SYSTEMS);
        if (stacks.isEmpty()) {
            throw new UnusableInputException("there is no stack in " + Store.NAMESPACE);
        }
        Status status = Status.read(
                cluster.kube(),
                stacks,
                List.of(),
                new Status.Knowledge(Servers.DIAGNOSTICS, Systems.changes()),
                Kube.QUICK,
                now);
        out.print(status.text(false, ""));
        return status.isWell() ? 0 : 1;
    }

    private RunningStack running(Command command) {
        return new RunningStack(cluster.kube(), stack(command));
    }

    private LiveStack stack(Command command) {
        return LiveStacks.named(
                command.stack(), LiveStacks.read(cluster.kube(), Store.NAMESPACE, Leaders.SYSTEMS), Store.NAMESPACE);
    }

    @Override
    public boolean approves() {
        return true;
    }

    @Override
    public void diagnose(String namespace) {}
}
