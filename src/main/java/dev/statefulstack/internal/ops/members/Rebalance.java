package dev.statefulstack.internal.ops.members;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.check.Printable;
import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.health.Administration;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.DriftCheck;
import dev.statefulstack.internal.ops.engine.Options;
import dev.statefulstack.internal.ops.engine.Premises;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.Session;
import dev.statefulstack.internal.ops.engine.SessionConsole;
import dev.statefulstack.internal.ops.engine.User;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.preflight.Preflight;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;

/** {@code rebalance}: asks, takes the stack's lock, and runs the system's procedure. */
@Internal
public record Rebalance(LiveStack stack, List<String> leaving, Map<String, Integer> factors) {
    /**
     * Returns when all data is in its place.
     *
     * @throws StoppedException otherwise
     */
    public void run(Cluster cluster, Options options, User user, PrintStream out) {
        Action action = action();
        out.println(cluster.contextLine());
        RunningStack running = new RunningStack(cluster.kube(), stack);
        Premises premises = running.premises();
        RunningStack.checkRecord(running.record(), OperationRecord.Section.REBALANCE, options);
        out.println(Printable.line("Rebalance of " + stack + ": "
                + (factors.isEmpty()
                        ? "spread the replicas over the members"
                        : "set the replication factors " + factors)
                + (leaving.isEmpty() ? "." : ", without " + String.join(", ", leaving) + ".")));
        out.flush();
        if (!user.approves()) {
            throw StoppedException.paused("nothing was changed. To rebalance, answer yes or add --yes");
        }
        Session session = new Session(cluster, List.of(), options, user, out);
        session.locked(List.of(running.name()), () -> {
            premises.check();
            Preflight.check(session, List.of(action), stack);
            StoppedException.within(
                    "stopped: ",
                    "\nRun the same command to continue.",
                    () -> SessionConsole.run(session, action, (Operation.Routine) action.operation()));
            if (!factors.isEmpty()) {
                new DriftCheck(
                                cluster,
                                stack.sets().stream().map(Workload::document).toList(),
                                out)
                        .show(session);
            }
            session.log.heading("rebalanced");
        });
    }

    private Action action() {
        if (stack.isStopped()) {
            throw RunningStack.refusal(stack + " is stopped", "remove .stopped(), and run statefulstack apply");
        }
        Administration system = stack.administration();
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
