package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.StoppedWorkloads;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.Relocation;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.plan.steps.Recreation;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Quantities;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Another StorageClass or smaller volumes. A PVC can change neither, so each member is rebuilt from the others. */
public final class StorageChange {
    private static final String SOURCE =
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go ValidatePersistentVolumeClaimUpdate";

    private static final Rule MOVED = Rule.warning(
            "storage-moved",
            "a PVC cannot change its class or shrink, so each member copies its data from the others to a new volume",
            SOURCE);

    private static final Rule STAYS = Rule.warning(
            "storage-not-moved",
            "a PVC cannot change its class or shrink, so the data stays on the old volumes",
            SOURCE);

    private StorageChange() {}

    /** Whether the steps give the members new PVCs, so that the old ones need not grow. */
    public static boolean moves(StatefulSetPair set, Versions versions) {
        return isWanted(set, versions) && obstacle(set, versions) == null;
    }

    /** A takeover is meant to keep the chart's volumes. */
    private static boolean isWanted(StatefulSetPair set, Versions versions) {
        Map<String, MapNode> old = Recreation.claims(set.before());
        return Recreation.claims(set.after()).entrySet().stream()
                        .anyMatch(claim -> needsNewVolume(old.get(claim.getKey()), claim.getValue()))
                && versions.ops(set.before()) != null
                && versions.ops(set.after()) != null;
    }

    private static boolean needsNewVolume(@Nullable MapNode old, MapNode now) {
        if (old == null) {
            return false;
        }
        BigDecimal was = Quantities.parse(Claims.size(old));
        BigDecimal is = Quantities.parse(Claims.size(now));
        return was != null
                && is != null
                && (is.compareTo(was) < 0 || !Claims.storageClass(old).equals(Claims.storageClass(now)));
    }

    /** Judges a stopped stack as if it ran. {@link StopAndStart} then refuses the move, and names the order. */
    private static ReplacementSteps.@Nullable ReplacementObstacle obstacle(StatefulSetPair set, Versions versions) {
        Workload after = set.startedAfter();
        if (after.replicas() == 0) {
            return new ReplacementSteps.ReplacementObstacle(
                    "a stopped stack cannot copy its data", "start the stack", true);
        }
        List<Workload> sets = Workload.statefulSetsIn(
                        versions.after().ofStack(after.document().stackId()).stream()
                                .map(StoppedWorkloads::started)
                                .toList())
                .stream()
                .filter(other -> versions.ops(other) != null)
                .toList();
        return Objects.requireNonNull(versions.ops(after)).replacementSteps().obstacle(after, sets);
    }

    public static void check(ChangedObject subject, StatefulSetPair set, List<SystemComparison> systems) {
        if (!isWanted(set, subject.versions())) {
            return;
        }
        Workload after = set.after();
        Spot spot = set.pair().spot("spec", "volumeClaimTemplates");
        ReplacementSteps.ReplacementObstacle obstacle = obstacle(set, subject.versions());
        if (obstacle != null) {
            Relocation relocation = systems.stream()
                    .filter(system -> system.owns(after))
                    .map(system -> system.relocation(set.before()))
                    .findFirst()
                    .orElse(Relocation.UNKNOWN);
            subject.add(
                    Effect.AT_RISK,
                    STAYS,
                    spot,
                    "the data cannot move, because " + obstacle.reason(),
                    "first " + obstacle.fix() + ". Or add a stack with a new name and the new storage, "
                            + relocation.copy() + ", and then remove this one");
            return;
        }
        List<String> pods = set.keptMembers();
        List<String> claims =
                pods.stream().flatMap(pod -> after.claimsOf(pod).stream()).toList();
        subject.add(
                Effect.AT_RISK,
                MOVED,
                spot,
                Counts.of(pods.size(), "member moves", "members move") + " to new volumes, one at a time",
                Fix.steps()
                        .partOf(ProcedureKind.VOLUME_MOVE)
                        .needingPodsAfter()
                        .first(
                                "check-volumes",
                                "Check that the StorageClass exists, that the data fits, and that it is replicated.",
                                List.of(Actions.of(after, new ActionKind.CheckVolumes(after))))
                        .after(
                                ActionKind.MoveVolumes.key(after),
                                "One at a time, delete " + ScaleChange.shown(claims)
                                        + ", and rebuild each member from the others.",
                                List.of(Actions.of(after, new ActionKind.MoveVolumes(after, pods)))));
    }
}
