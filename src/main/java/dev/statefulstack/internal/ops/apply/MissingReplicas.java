package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.StackSystems;
import dev.statefulstack.change.SystemComparison;
import dev.statefulstack.check.Printable;
import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.health.Administration;
import dev.statefulstack.internal.model.health.Fact;
import dev.statefulstack.internal.model.health.HealthCheck;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.Premises;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.Session;
import dev.statefulstack.internal.ops.engine.SessionConsole;
import dev.statefulstack.internal.ops.engine.User;
import dev.statefulstack.internal.ops.live.Answers;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.live.StackName;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Ends an {@code apply} by restoring the replicas that servers do not restore by themselves. No manifest shows that they are missing, so
 * it asks one member of each such stack. It only adds copies, and deletes those on members that have left.
 */
record MissingReplicas(Session session, List<Document> manifests, List<SystemComparison> systems, PrintStream out) {
    /** Is a part of an apply that changes no manifest, and so has no approval yet. */
    void restoreIfApproved(User user) {
        List<LiveStack> stacks = find();
        if (stacks.isEmpty()) {
            return;
        }
        List<Premises> premises = stacks.stream()
                .map(stack -> new RunningStack(session.kube, stack).premises())
                .toList();
        out.flush();
        if (!user.approves()) {
            throw StoppedException.paused("nothing was changed. To add the replicas, answer yes or add --yes");
        }
        session.locked(stacks.stream().map(StackName::of).toList(), () -> {
            premises.forEach(Premises::check);
            StoppedException.within(
                    "stopped: ", "\nRun the same command to continue.", () -> stacks.forEach(this::restore));
        });
    }

    /** Follows the steps of an approved plan. */
    void restore() {
        StoppedException.within("the manifests are applied, but ", "\nRun the same command to continue.", () -> {
            for (LiveStack stack : find()) {
                session.hold(List.of(StackName.of(stack)));
                restore(stack);
            }
        });
    }

    private void restore(LiveStack stack) {
        session.log.heading("adding the missing replicas of " + stack);
        Action action =
                Objects.requireNonNull(system(stack).rebalance(stack.sets(), List.of(), Collections.emptyMap()));
        SessionConsole.run(session, action, (Operation.Routine) action.operation());
    }

    /** Prints what is missing, and returns the stacks. It skips one with an unready member, which cannot take a replica. */
    private List<LiveStack> find() {
        Map<String, Administration> known = StackSystems.among(systems);
        List<LiveStack> declared = LiveStacks.in(manifests, known).stream()
                .filter(stack -> stack.administration() != null && !stack.isStopped() && question(stack) != null)
                .toList();
        List<LiveStack> found = new ArrayList<>();
        for (LiveStack manifest : session.options.skipsHealthChecks() ? List.<LiveStack>of() : declared) {
            LiveStack stack = new RunningStack(session.kube, manifest).now();
            if (stack.isStopped() || !stack.members().stream().allMatch(LiveStack.Member::isReady)) {
                continue;
            }
            LiveStack.Member member = stack.members().getFirst();
            HealthCheck question = Objects.requireNonNull(question(manifest));
            Answers.Answer answer = new Answers(session.kube, Kube.QUICK).to(new Answers.Query(member, question));
            if (!answer.isGiven()) {
                out.println(Printable.line(
                        "warning: it is unknown whether " + stack + " has all its replicas: " + answer.failure()));
                continue;
            }
            List<Fact> facts = question.facts().apply(answer.text());
            facts.forEach(fact -> out.println(Printable.line(stack + ": " + fact.what() + ". apply adds them.")));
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

    private static Administration system(LiveStack stack) {
        return Objects.requireNonNull(stack.administration());
    }
}
