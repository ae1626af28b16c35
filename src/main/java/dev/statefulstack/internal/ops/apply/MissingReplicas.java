package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.Premises;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.SessionConsole;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.Answers;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.runner.ClusterProcedure;
import dev.statefulstack.internal.ops.runner.PlannedSteps;
import dev.statefulstack.internal.ops.runner.ProcedureRunner;
import dev.statefulstack.internal.plan.StackSystems;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.action.Action;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Ends an {@code apply} by restoring the replicas that servers do not restore by themselves. No manifest shows that they are missing, so
 * it asks one member of each such stack. It only adds copies, and deletes those on members that have left.
 */
record MissingReplicas(List<Document> manifests, List<SystemComparison> systems) implements ClusterProcedure {
    /** Is a part of an apply that changes no manifest, and so has no approval yet. */
    @Override
    public Optional<PlannedSteps> plan(ProcedureRunner runner) {
        List<LiveStack> stacks = find(runner);
        if (stacks.isEmpty()) {
            return Optional.empty();
        }
        List<Premises> premises = stacks.stream()
                .map(stack -> new RunningStack(runner.cluster().kube(), stack).premises())
                .toList();
        return Optional.of(new PlannedSteps(
                        "add the replicas",
                        stacks.stream().map(StackName::of).toList(),
                        session -> stacks.forEach(stack -> rebalance(session, stack)))
                .rechecking(() -> premises.forEach(Premises::check))
                .advising(_ -> ProcedureRunner.RUN_AGAIN));
    }

    /** Follows the steps of an approved plan. */
    void restore(ProcedureRunner runner, ClusterSession session) {
        StoppedException.within("the manifests are applied, but ", ProcedureRunner.RUN_AGAIN, () -> {
            for (LiveStack stack : find(runner)) {
                session.hold(List.of(StackName.of(stack)));
                rebalance(session, stack);
            }
        });
    }

    private static void rebalance(ClusterSession session, LiveStack stack) {
        session.log.heading("adding the missing replicas of " + stack);
        Action action =
                Objects.requireNonNull(system(stack).rebalance(stack.sets(), List.of(), Collections.emptyMap()));
        SessionConsole.run(session, action);
    }

    /** Prints what is missing, and returns the stacks. It skips one with an unready member, which cannot take a replica. */
    private List<LiveStack> find(ProcedureRunner runner) {
        Kube kube = runner.cluster().kube();
        Map<String, StackOps> known = StackSystems.among(systems);
        List<LiveStack> declared = LiveStacks.in(manifests, known).stream()
                .filter(stack -> stack.ops() != null && !stack.isStopped() && question(stack) != null)
                .toList();
        List<LiveStack> found = new ArrayList<>();
        for (LiveStack manifest : runner.options().skipsHealthChecks() ? List.<LiveStack>of() : declared) {
            LiveStack stack = new RunningStack(kube, manifest).now();
            if (stack.isStopped() || !stack.members().stream().allMatch(LiveStack.Member::isReady)) {
                continue;
            }
            LiveStack.Member member = stack.members().getFirst();
            HealthCheck question = Objects.requireNonNull(question(manifest));
            Answers.Answer answer = new Answers(kube, Kube.QUICK).to(new Answers.Query(member, question));
            if (!answer.isGiven()) {
                runner.preview(
                        "warning: it is unknown whether " + stack + " has all its replicas: " + answer.failure());
                continue;
            }
            List<Fact> facts = question.facts().apply(answer.text());
            facts.forEach(fact -> runner.preview(stack + ": " + fact.what() + ". apply adds them."));
            if (!facts.isEmpty()) {
                found.add(stack);
            }
        }
        return found;
    }

    private static @Nullable HealthCheck question(LiveStack stack) {
        Workload set = stack.sets().getFirst();
        return system(stack).missingReplicas(set);
    }

    private static StackOps system(LiveStack stack) {
        return Objects.requireNonNull(stack.ops());
    }
}
