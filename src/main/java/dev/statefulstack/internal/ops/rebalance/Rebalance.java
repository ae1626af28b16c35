package dev.statefulstack.internal.ops.rebalance;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.engine.DriftCheck;
import dev.statefulstack.internal.ops.engine.Premises;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.SessionConsole;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.runner.ClusterProcedure;
import dev.statefulstack.internal.ops.runner.PlannedSteps;
import dev.statefulstack.internal.ops.runner.ProcedureRunner;
import dev.statefulstack.internal.plan.action.Action;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** {@code rebalance}: runs the system's own procedure, until all data is in its place. */
public record Rebalance(RunningStack running, List<String> leaving, Map<String, Integer> factors)
        implements ClusterProcedure {
    @Override
    public Optional<PlannedSteps> plan(ProcedureRunner runner) {
        LiveStack stack = running.found();
        Action action = action();
        Premises premises = running.premises();
        RunningStack.checkRecord(running.record(), Section.REBALANCE, runner.options());
        runner.preview("Rebalance of " + stack + ": "
                + (factors.isEmpty()
                        ? "spread the replicas over the members"
                        : "set the replication factors " + factors)
                + (leaving.isEmpty() ? "." : ", without " + String.join(", ", leaving) + "."));
        return Optional.of(new PlannedSteps(
                        "rebalance", List.of(running.name()), session -> SessionConsole.run(session, action))
                .assuming(premises)
                .preflight(List.of(action), stack)
                .advising(_ -> ProcedureRunner.RUN_AGAIN)
                .finishing(session -> {
                    if (!factors.isEmpty()) {
                        new DriftCheck(runner.cluster(), stack.documents(), runner.out()).show(session);
                    }
                    session.log.heading("rebalanced");
                }));
    }

    @Override
    public void checkArguments(ProcedureFlags options) {
        action();
    }

    private Action action() {
        LiveStack stack = running.found();
        RunningStack.checkNotStopped(stack);
        StackOps system = stack.ops();
        List<String> pods = stack.members().stream()
                .filter(member -> system == null || system.servesClients(member.set()))
                .map(LiveStack.Member::name)
                .toList();
        if (!leaving.isEmpty() && (!pods.containsAll(leaving) || leaving.containsAll(pods))) {
            throw new UnusableInputException("--without: " + stack + " cannot do without " + String.join(", ", leaving)
                    + "\n  fix: name some of " + String.join(", ", pods));
        }
        Action action = system == null ? null : system.rebalance(stack.sets(), leaving, factors);
        if (action == null) {
            throw new UnusableInputException(
                    stack
                            + " has no replicas that rebalance can move\n  fix: name a Kafka stack or, without --factor, a RabbitMQ stack of 3.13 or later. In other systems, apply moves the data when you change .replicas");
        }
        return action;
    }
}
