package dev.statefulstack.internal.ops.switchover;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter.Poll;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.health.Promotion;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.Answers;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.Roles;
import dev.statefulstack.internal.ops.runner.ClusterProcedure;
import dev.statefulstack.internal.ops.runner.PlannedSteps;
import dev.statefulstack.internal.ops.runner.ProcedureRunner;
import dev.statefulstack.internal.plan.action.Action;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Replaces an unavailable primary at the user's risk.
 *
 * <ol>
 *   <li>Most of the members that watch the primary and answer must report it as unavailable. The primary itself is not asked: kubectl
 *       may reach one that is cut off from its replicas.
 *   <li>After the approval, they must report the same under the stack's lock.
 *   <li>One of them promotes a replica, and the members' roles confirm it.
 * </ol>
 *
 * <p>The stack is unhealthy by definition, and an unfinished operation may be waiting for this, so neither is a reason to refuse.
 */
record ForcedPromotion(RunningStack stack) implements ClusterProcedure {
    /** A call to a Kubernetes node without power hangs until it times out. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private record Outage(String primary, Action promotion) {}

    /** Whether the stack waits for its primary, instead of failing over by itself. */
    boolean isPossible() {
        return stack.found().members().stream().anyMatch(member -> promotion(member) != null);
    }

    private @Nullable Promotion promotion(LiveStack.Member member) {
        StackOps system = stack.found().ops();
        return system == null ? null : system.promotion(member.asStarted(), member.name());
    }

    @Override
    public void checkArguments(ProcedureFlags options) {
        LiveStack found = stack.found();
        if (!options.acceptedRisks().stream().allMatch(Promotion.RISK::equals)) {
            throw new UnusableInputException(
                    "--accept-risk: switchover has only one risk\n  fix: write --accept-risk " + Promotion.RISK);
        }
        RunningStack.checkNotStopped(found);
        if (!isPossible()) {
            throw new UnusableInputException("--accept-risk: " + found
                    + " has no replica that waits for a promotion by hand\n  fix: remove --accept-risk");
        }
    }

    @Override
    public Optional<PlannedSteps> plan(ProcedureRunner runner) {
        LiveStack found = stack.found();
        Outage outage = outage(found).orElse(null);
        if (outage == null) {
            runner.preview("The primary of " + found + " is available, so nothing changes.");
            return Optional.empty();
        }
        String primary = outage.primary();
        runner.preview("Promotion in " + found + ": a replica replaces the unavailable " + primary + ".");
        runner.preview(
                "Acknowledged writes that the replica lacks are lost: " + primary + " discards them when it returns.");
        runner.preview(outage.promotion());
        return Optional.of(
                new PlannedSteps("promote a replica", List.of(stack.name()), session -> promote(session, primary))
                        .advising(_ -> "\nstatefulstack status shows the primary."));
    }

    private void promote(ClusterSession session, String primary) {
        session.run(outage(stack.now())
                .filter(outage -> outage.primary().equals(primary))
                .orElseThrow(() ->
                        StoppedException.failed(primary + " is back or has been replaced, so nothing was changed"))
                .promotion());
        List<String> leaders = new ArrayList<>();
        session.waiter.until(session.options.timeout(), List.of(stack.found().namespace()), () -> {
            leaders.addAll(Roles.ask(stack.kube(), stack.now(), PATIENCE).leaders());
            leaders.remove(primary);
            return leaders.isEmpty() ? Poll.pending("no other member is the primary yet") : Poll.DONE;
        });
        session.log.heading("promoted " + String.join(", ", leaders));
    }

    /** Empty if the primary is available. */
    private Optional<Outage> outage(LiveStack now) {
        Map<Answers.Query, Promotion> witnesses = new LinkedHashMap<>();
        for (LiveStack.Member member : now.members()) {
            Promotion promotion = member.isRunning() ? promotion(member) : null;
            if (promotion != null) {
                witnesses.put(new Answers.Query(member, promotion.question()), promotion);
            }
        }
        Answers answers = new Answers(stack.kube(), PATIENCE);
        answers.fetch(List.copyOf(witnesses.keySet()));
        witnesses.keySet().removeIf(query -> !answers.to(query).isGiven());
        if (witnesses.isEmpty()) {
            throw RunningStack.refusal(
                    "no member that watches the primary of " + now + " answers",
                    "run statefulstack doctor --ask-servers -n " + now.namespace());
        }
        List<Outage> reports = new ArrayList<>();
        witnesses.forEach((query, promotion) -> promotion
                .unavailable()
                .apply(answers.to(query).text())
                .ifPresent(pod -> reports.add(new Outage(pod, promotion.action().apply(pod)))));
        return reports.stream()
                .filter(report -> witnesses.size()
                        < 2
                                * reports.stream()
                                        .filter(other -> other.primary().equals(report.primary()))
                                        .count())
                .findFirst();
    }
}
