package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.engine.LiveState;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.TargetManifests;
import dev.statefulstack.internal.ops.live.OperationRecords;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.plan.steps.StepGroup;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.plan.KubernetesVersion;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The plan between two versions, as {@code apply} sees it. */
record Plans(Change change, TargetManifests target, NumberedStepGroup group) {
    static final Duration TIMEOUT = Duration.ofMinutes(5);
    static final ProcedureFlags YES = new ProcedureFlags(
            TIMEOUT, false, false, List.of(), List.of(), false, false, false, Console.DEFAULT_THROTTLE);

    static Plans between(String old, String now) {
        KubernetesVersion version = Objects.requireNonNull(KubernetesVersion.parse(KubernetesVersion.DEFAULT));
        TargetManifests target = new TargetManifests(Snapshot.ofText("new.yaml", now));
        Change change = Systems.change(Snapshot.ofText("old.yaml", old), target.manifests(), version, version);
        StepGroup stepGroup = StepGroup.whole(change);
        return new Plans(
                change,
                target,
                new NumberedStepGroup(stepGroup, target.owners().of(stepGroup.objects()), target.digest(), 0));
    }

    /** Returns the only plan of a run in a cluster with these objects. */
    ApplyPlan proposal(Snapshot live) {
        LiveState survey = new LiveState(target, List.of(), live, new OperationRecords(Map.of(), List.of()));
        return new ApplyPlan(
                survey,
                new EarlierRuns(Map.of(), Map.of(), List.of()),
                live.documents(),
                target.documents(),
                change,
                List.of(group),
                Map.of(),
                Map.of(),
                false);
    }

    /** The first step that prints these words. */
    int step(String words) {
        for (int step = 0; step < group.steps().size(); step++) {
            if (group.steps().get(step).commands().stream().anyMatch(command -> command.contains(words))) {
                return step;
            }
        }
        throw new AssertionError("no step has " + words + ":\n" + change.procedure());
    }
}
