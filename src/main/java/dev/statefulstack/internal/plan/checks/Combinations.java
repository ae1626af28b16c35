package dev.statefulstack.internal.plan.checks;

import static dev.statefulstack.internal.plan.steps.ProcedureKind.BACKUP_LOCATION;
import static dev.statefulstack.internal.plan.steps.ProcedureKind.RECREATION;
import static dev.statefulstack.internal.plan.steps.ProcedureKind.REPLICATION_FACTOR;
import static dev.statefulstack.internal.plan.steps.ProcedureKind.SCALE_DOWN;
import static dev.statefulstack.internal.plan.steps.ProcedureKind.SCALE_UP;
import static dev.statefulstack.internal.plan.steps.ProcedureKind.SECURE_PHASE;
import static dev.statefulstack.internal.plan.steps.ProcedureKind.STOP;
import static dev.statefulstack.internal.plan.steps.ProcedureKind.UPGRADE;
import static dev.statefulstack.internal.plan.steps.ProcedureKind.VOLUME_MOVE;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.plan.Exclusion;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Allows one procedure for each stack in a change. A second one is refused, unless the pair is listed here and neither has an
 * {@link Exclusion} of the other. {@code CombinationsTest} holds the order of the steps for each listed pair.
 */
public final class Combinations {
    public static final Rule SECOND = Rule.error(
            "change-second-procedure",
            "each procedure's steps assume that no other one changes the stack meanwhile",
            "statefulstack");

    private Combinations() {}

    /** Returns the later constants that may accompany a procedure. */
    static List<ProcedureKind> partners(ProcedureKind kind) {
        return switch (kind) {
            case START -> List.of(RECREATION, REPLICATION_FACTOR, BACKUP_LOCATION, UPGRADE, SECURE_PHASE, STOP);
            case RECREATION ->
                List.of(
                        SCALE_UP,
                        VOLUME_MOVE,
                        REPLICATION_FACTOR,
                        SCALE_DOWN,
                        BACKUP_LOCATION,
                        UPGRADE,
                        SECURE_PHASE,
                        STOP);
            case SCALE_UP ->
                List.of(VOLUME_MOVE, REPLICATION_FACTOR, SCALE_DOWN, BACKUP_LOCATION, UPGRADE, SECURE_PHASE);
            case VOLUME_MOVE -> List.of(REPLICATION_FACTOR, SCALE_DOWN, BACKUP_LOCATION, UPGRADE, SECURE_PHASE);
            case REPLICATION_FACTOR -> List.of(SCALE_DOWN, UPGRADE, SECURE_PHASE);
            case SCALE_DOWN -> List.of(BACKUP_LOCATION, UPGRADE, SECURE_PHASE);
            case BACKUP_LOCATION -> List.of(UPGRADE, SECURE_PHASE);
            case UPGRADE -> List.of(SECURE_PHASE, STOP);
            case SECURE_PHASE -> List.of(STOP);
            case STOP -> List.of();
        };
    }

    /** Reads the other verdicts, so it runs last. */
    public static void check(Verdicts verdicts) {
        verdicts.all().stream().map(Verdict::stackId).distinct().forEach(stack -> check(verdicts.of(stack), verdicts));
    }

    private static void check(List<Verdict> ofStack, Verdicts verdicts) {
        List<Verdict> procedures = ofStack.stream()
                .filter(verdict -> verdict.procedure().isPresent())
                .sorted(Comparator.comparing(Combinations::kind)
                        .thenComparing(
                                verdict -> verdict.spot().object().document().key()))
                .toList();
        // StopAndStart names the step that needs running pods, which says more.
        boolean isReported = ofStack.stream().anyMatch(verdict -> verdict.id().equals(StopAndStart.NEEDS_PODS.id()));
        Set<List<ProcedureKind>> refused = new HashSet<>();
        for (Verdict first : procedures) {
            for (Verdict second : procedures) {
                if (kind(first).compareTo(kind(second)) < 0) {
                    Optional<Exclusion> exclusion = declared(first, second)
                            .or(() -> declared(second, first))
                            .or(() -> isReported ? Optional.empty() : unlisted(first, second));
                    if (exclusion.isPresent() && refused.add(List.of(kind(first), kind(second)))) {
                        refuse(first, second, exclusion.get(), verdicts);
                    }
                }
            }
        }
    }

    private static Optional<Exclusion> declared(Verdict verdict, Verdict other) {
        return verdict.remedy().exclusions().stream()
                .filter(each -> each.other() == kind(other))
                .findFirst();
    }

    /** The list is for generated stacks. A Helm release can have several unrelated systems under one instance label. */
    private static Optional<Exclusion> unlisted(Verdict first, Verdict second) {
        return partners(kind(first)).contains(kind(second))
                        || !first.spot().object().document().isGenerated()
                ? Optional.empty()
                : Optional.of(new Exclusion(kind(second), "their steps have no safe order"));
    }

    private static void refuse(Verdict first, Verdict second, Exclusion exclusion, Verdicts verdicts) {
        String earlier = kind(first).title();
        String later = kind(second).title();
        verdicts.add(
                Effect.AT_RISK,
                exclusion.rule(),
                first.spot(),
                earlier + " and " + later + " are in one change, but " + exclusion.why(),
                "make two changes: commit and apply " + earlier + " first, and then " + later);
    }

    private static ProcedureKind kind(Verdict verdict) {
        return verdict.procedure().orElseThrow();
    }
}
