package dev.statefulstack.internal.ops.runner;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.GitOpsSuspension;
import dev.statefulstack.internal.ops.engine.Premises;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.plan.action.Action;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** The steps of a procedure, and what the {@link ProcedureRunner} needs to know to run them. The methods are in its order. */
public final class PlannedSteps {
    final Collection<StackName> stacks;
    final Consumer<ClusterSession> steps;
    Runnable declined;
    Consumer<ClusterSession> preparation = _ -> {};
    Premises premises = new Premises();
    Runnable recheck = () -> {};
    List<Action> actions = List.of();
    List<Document> before = List.of();
    List<Document> after = List.of();
    Optional<GitOpsSuspension> suspension = Optional.empty();
    boolean changesObjects;
    Optional<Function<ClusterSession, String>> advice = Optional.empty();
    boolean advisesOnChecks;
    Consumer<ClusterSession> recordDeletion = _ -> {};
    Consumer<ClusterSession> completion = _ -> {};

    /**
     * Creates steps that run under the locks of these stacks.
     *
     * @param purpose completes "To ..., answer yes"
     */
    public PlannedSteps(String purpose, Collection<StackName> stacks, Consumer<ClusterSession> steps) {
        this.stacks = stacks;
        this.steps = steps;
        declined = () -> {
            throw ProcedureRunner.unapproved(purpose);
        };
    }

    /** Sets what happens without an approval, in place of a pause. */
    public PlannedSteps ifDeclined(Runnable instead) {
        declined = instead;
        return this;
    }

    /** Sets what the locks need, such as their namespaces. */
    public PlannedSteps beforeLocking(Consumer<ClusterSession> work) {
        preparation = work;
        return this;
    }

    /** Sets what the preview has read, which must be unchanged under the locks. */
    public PlannedSteps assuming(Premises read) {
        premises = read;
        return this;
    }

    /** Sets a check of the plan that runs again under the locks. */
    public PlannedSteps rechecking(Runnable check) {
        recheck = check;
        return this;
    }

    /** Sets the remaining actions for the preflight checks, with the manifests before and after them. */
    public PlannedSteps preflight(List<Action> remaining, List<Document> former, List<Document> next) {
        actions = remaining;
        before = former;
        after = next;
        return this;
    }

    /** The same for a procedure that changes no manifest. */
    public PlannedSteps preflight(List<Action> remaining, LiveStack stack) {
        return preflight(remaining, stack.documents(), stack.documents());
    }

    /** Sets the GitOps tools to suspend. If the steps change no object, the runner only resumes what an earlier run has suspended. */
    public PlannedSteps suspending(GitOpsSuspension tools, boolean stepsChangeObjects) {
        suspension = Optional.of(tools);
        changesObjects = stepsChangeObjects;
        return this;
    }

    /** Sets the lines that follow a failure of the steps. Steps without advice explain their own failures. */
    public PlannedSteps advising(Function<ClusterSession, String> lines) {
        advice = Optional.of(lines);
        return this;
    }

    /** Adds the advice to a failure of the recheck or the preflight checks too. */
    public PlannedSteps advisingOnChecks() {
        advisesOnChecks = true;
        return this;
    }

    /** Names the section in which the steps record their progress, which the runner deletes at the end. */
    public PlannedSteps recordedIn(Section section, Collection<StackName> owners) {
        recordDeletion = session -> session.records.clear(owners, section);
        return this;
    }

    /** Sets what follows the steps, while the stacks are still locked. */
    public PlannedSteps finishing(Consumer<ClusterSession> work) {
        completion = work;
        return this;
    }
}
