package dev.statefulstack.internal.ops.live;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Asks a stack's primary what it would lose by moving to another member. */
public final class PrimaryLosses {
    private PrimaryLosses() {}

    /** Returns the warnings about the stacks whose members a change restarts. */
    public static String warnings(Kube kube, Change change, Documents manifests, Map<String, StackOps> systems) {
        List<Document> rolling = change.verdicts().stream()
                .filter(verdict -> verdict.effect() == Effect.ROLLS
                        || verdict.procedure().equals(Optional.of(ProcedureKind.VOLUME_MOVE)))
                .map(verdict -> verdict.spot().object().after())
                .filter(Objects::nonNull)
                .distinct()
                .toList();
        List<LiveStack> stacks = LiveStacks.in(rolling, systems).stream()
                .filter(stack -> stack.ops() != null
                        && stack.ops().mayLoseWithPrimary(stack.sets().getFirst(), manifests))
                .toList();
        try {
            return LiveStacks.withPods(kube, stacks).stream()
                    .map(stack -> warnings(kube, stack))
                    .collect(Collectors.joining());
        } catch (UnusableInputException e) {
            return stacks.stream()
                    .map(stack -> unknown(stack, "its pods cannot be read"))
                    .collect(Collectors.joining());
        }
    }

    /** Returns whole lines; empty if nothing would be lost. */
    public static String warnings(Kube kube, LiveStack stack) {
        return warnings(kube, stack, pod -> true);
    }

    /** The same if the primary is among the pods that stop. */
    public static String warnings(Kube kube, LiveStack stack, Predicate<String> stops) {
        HealthCheck question = question(stack);
        if (question == null) {
            return "";
        }
        Answers answers = new Answers(kube, Kube.QUICK);
        Optional<LiveStack.Member> primary = Roles.of(stack, answers).leader().flatMap(stack::member);
        if (primary.isEmpty()) {
            return unknown(stack, "no member answers as the primary");
        }
        if (!stops.test(primary.get().name())) {
            return "";
        }
        Answers.Answer answer = answers.to(new Answers.Query(primary.get(), question));
        return answer.isGiven()
                ? question.facts().apply(answer.text()).stream()
                        .map(fact -> Printable.line("warning: " + stack + ": " + fact.what()) + "\n  fix: "
                                + fact.advice().text() + "\n")
                        .collect(Collectors.joining())
                : unknown(stack, answer.failure());
    }

    private static String unknown(LiveStack stack, String reason) {
        return Printable.line("note: the replication slots of " + stack + " are unknown, because " + reason) + "\n";
    }

    private static @Nullable HealthCheck question(LiveStack stack) {
        StackOps system = stack.ops();
        return system == null || stack.members().size() < 2
                ? null
                : system.lostWithPrimary(stack.sets().getFirst());
    }
}
