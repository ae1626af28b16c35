package dev.statefulstack.internal.ops.runner;

import dev.statefulstack.internal.ops.cluster.Interruption;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter.Poll;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.GitOpsSuspension;
import dev.statefulstack.internal.ops.preflight.Preflight;
import dev.statefulstack.internal.ops.record.Lock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A planned procedure in one environment. The {@link ProcedureRunner} calls its phases, which are in their order. */
final class ProcedureRun {
    private final EnvironmentProcedure environment;
    private final PlannedSteps plan;
    private final Optional<GitOpsSuspension> tools;

    /** Set by {@link #locked}, so that its clock starts after the approval. */
    private @Nullable ClusterSession started;

    ProcedureRun(EnvironmentProcedure environment, PlannedSteps plan) {
        this.environment = environment;
        this.plan = plan;
        tools = plan.suspension.filter(suspension -> !suspension.isEmpty());
    }

    String name() {
        return environment.name();
    }

    String context() {
        return environment.runner().cluster().context();
    }

    /** Returns the stacks and the tools that no other environment in its cluster may have, each with the fix if one does. */
    Map<Object, String> claims() {
        Map<Object, String> claims = new LinkedHashMap<>();
        plan.stacks.forEach(stack -> claims.put(stack, "give each environment its own .context(...) or namespace"));
        tools.ifPresent(suspension -> suspension
                .reconcilers()
                .forEach(tool -> claims.put(tool, "apply the directory that it syncs, without a selection")));
        return claims;
    }

    void decline() {
        plan.declined.run();
    }

    private ClusterSession session() {
        return Objects.requireNonNull(started, "lock the stacks first");
    }

    /** Whether Argo CD or Flux applies its manifests, so that it ends only after the merge. */
    boolean hasTools() {
        return tools.isPresent();
    }

    /** Locks the stacks and checks the plan. The stacks stay locked until the rest has run. */
    void locked(Runnable rest) {
        ProcedureRunner runner = environment.runner();
        started = new ClusterSession(
                runner.cluster(), runner.operations(), runner.options(), runner.user(), runner.out());
        session().log.setPrefix(environment.prefix());
        phase(() -> plan.preparation.accept(session()));
        session().locked(plan.stacks, () -> {
            phase(() -> {
                plan.premises.check();
                Runnable checks = () -> {
                    plan.recheck.run();
                    Preflight.check(session(), plan.actions, plan.before, plan.after);
                };
                if (plan.advisesOnChecks) {
                    advised(checks);
                } else {
                    checks.run();
                }
            });
            tools.ifPresent(suspension -> suspension.remindIn(session()));
            rest.run();
        });
    }

    void suspend() {
        if (plan.changesObjects) {
            withTools(suspension -> suspension.suspend(session()));
        }
    }

    void runSteps() {
        if (hasTools()) {
            withTools(_ -> plan.steps.accept(session()));
        } else {
            phase(() -> advised(() -> plan.steps.accept(session())));
        }
    }

    /** Throws if somebody has resumed or synced a tool. */
    void checkSuspended() {
        withTools(GitOpsSuspension::checkSuspended);
    }

    /** Whether the tools may be resumed only when Git has the manifests. */
    boolean needsMerge() {
        return tools.filter(suspension -> plan.changesObjects || suspension.mayHold())
                .isPresent();
    }

    /** Returns what Git lacks. */
    Poll compareWithGit() {
        Poll poll = tools.orElseThrow().compare();
        return poll.isDone() || name().isEmpty() ? poll : Poll.pending("for " + name() + ", " + poll.status());
    }

    /** Prints a request for all environments, and waits with this one's clock. */
    void awaitForAll(String request, Supplier<Poll> condition) {
        environment.onTurn().run();
        session().log.setPrefix("");
        session().log.heading(request);
        try {
            session().waiter.until(session().options.timeout(), List.of(), condition);
        } finally {
            session().log.setPrefix(environment.prefix());
        }
    }

    /** Ends the run of all environments. */
    void pause(String message) {
        advised(() -> {
            throw StoppedException.paused(message);
        });
    }

    void resume() {
        withTools(suspension -> suspension.resume(session()));
    }

    void finish() {
        phase(() -> {
            // After the resumption, so that a run that only has to resume a tool does not begin the procedure again.
            advised(() -> plan.recordDeletion.accept(session()));
            plan.completion.accept(session());
        });
    }

    private void withTools(Consumer<GitOpsSuspension> work) {
        tools.ifPresent(suspension ->
                phase(() -> advised(() -> StoppedException.within("", "", () -> work.accept(suspension)))));
    }

    private void advised(Runnable work) {
        plan.advice.ifPresentOrElse(
                lines -> StoppedException.within("stopped: ", () -> lines.apply(session()), work), work);
    }

    /** The failure of one of several environments passes through the sessions of all, so it is diagnosed here, in its own cluster. */
    private void phase(Runnable work) {
        environment.onTurn().run();
        if (name().isEmpty()) {
            work.run();
            return;
        }
        try {
            StoppedException.within("", "", work);
        } catch (Lock.BusyException busy) {
            throw busy.asFailure().diagnosedIn(name());
        } catch (StoppedException stop) {
            if (!Interruption.hasBegun()) {
                stop.namespaces().forEach(session()::diagnose);
            }
            throw stop.diagnosedIn(name());
        }
    }
}
