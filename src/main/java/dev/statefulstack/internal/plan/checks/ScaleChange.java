package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.ScaleContract;
import dev.statefulstack.internal.plan.StackSystems;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.plan.steps.RemovedVolumes;
import java.util.List;

/** A change in a StatefulSet's number of replicas. */
public final class ScaleChange {
    private static final Rule UP = Rule.info(
            "sts-more-members",
            "scaling happens before the rolling restart: new members start with the new template while the others"
                    + " still have the old one",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_control.go updateStatefulSet");
    private static final Rule DOWN = Rule.warning(
            "sts-fewer-members",
            "Kubernetes stops the members with the highest ordinals, and does not tell the system to move data or"
                    + " votes first",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_control.go processCondemned");
    private static final Rule VOTERS = Rule.warning(
            "sts-voters-changed",
            "the configuration lists all members, so scaling changes it: during the rolling restart, some members"
                    + " have the old list and some the new one",
            "statefulstack");
    private static final Rule EVEN = Rule.warning(
            "sts-even-voters",
            "an even number of voters tolerates no more failures than one voter fewer, and a network partition can"
                    + " split it into equal halves",
            "statefulstack");

    private ScaleChange() {}

    public static void check(ChangedObject subject, StatefulSetPair set, List<SystemComparison> systems) {
        List<Difference> differences = subject.below("spec", "replicas");
        if (differences.isEmpty() || set.before().replicas() == set.after().replicas()) {
            return;
        }
        Difference difference = differences.getFirst();
        if (set.stops() || set.starts()) {
            StopAndStart change = new StopAndStart(set, subject.versions());

            report(
                    subject,
                    difference,
                    set,
                    set.stops() ? change.stop(StackSystems.storesData(set.before(), systems)) : change.start());
            return;
        }
        boolean known = false;
        for (SystemComparison system : systems) {
            if (system.owns(set.after())) {
                known = true;
                ScaleContract contract = system.owns(set.before()) ? system.scaling(set, subject.versions()) : null;
                if (contract != null) {
                    report(subject, difference, set, contract);
                    return;
                }
            }
        }
        boolean vote = VoterList.isOf(set.before(), subject.versions().before())
                || VoterList.isOf(set.after(), subject.versions().after());
        boolean joins = !known && !set.addedPods().isEmpty() && UnknownSystem.keepsData(set.after());
        report(subject, difference, set, vote ? voters(set) : joins ? UnknownSystem.joining(set) : contract(set));
        int now = set.after().replicas();
        if (vote && now % 2 == 0) {
            subject.add(
                    Effect.AT_RISK,
                    EVEN,
                    difference,
                    now + " voters tolerate " + Counts.of((now - 1) / 2, "failure") + ", the same as " + (now - 1),
                    "use " + (now - 1) + " or " + (now + 1));
        }
    }

    private static void report(
            ChangedObject subject, Difference difference, StatefulSetPair set, ScaleContract contract) {
        Fix fix = contract.fix();
        // Members that join and leave by themselves are a plain change.
        if (!fix.before().isEmpty() || !fix.after().isEmpty()) {
            fix.partOf(
                    set.after().replicas() > set.before().replicas()
                            ? ProcedureKind.SCALE_UP
                            : ProcedureKind.SCALE_DOWN);
        }
        String text = difference.values() + "; " + pods(set);
        subject.add(
                contract.effect(),
                contract.rule(),
                difference,
                contract.what().isEmpty() ? text : text + "\n" + contract.what(),
                set.isClaimDeleted() && !set.removedPods().isEmpty()
                        ? contract.fix().deletingData()
                        : contract.fix());
    }

    private static String pods(StatefulSetPair set) {
        boolean parallel = set.after().isParallel();
        if (set.after().replicas() > set.before().replicas()) {
            List<String> added = set.addedPods();
            return shown(added)
                    + (added.size() == 1
                            ? " starts"
                            : parallel
                                    ? " start at once"
                                    : " start one at a time, each when the previous one is ready");
        }
        List<String> removed = set.removedPods();
        return shown(removed)
                + (removed.size() == 1 ? " stops" : parallel ? " stop at once" : " stop one at a time")
                + (set.isClaimDeleted()
                        ? "; the volumes are deleted too"
                        : set.before().hasPersistentVolumes() ? "; the volumes stay" : "");
    }

    public static String shown(List<String> pods) {
        return pods.size() <= 4 ? String.join(", ", pods) : pods.getFirst() + " ... " + pods.getLast();
    }

    /** For a system without scaling rules. */
    private static ScaleContract contract(StatefulSetPair set) {
        Workload before = set.before();
        Workload after = set.after();
        if (after.replicas() > before.replicas()) {
            return new ScaleContract(Effect.IN_PLACE, UP, "", Fix.steps().then(Actions.rolled(after)));
        }
        Fix fix = Fix.steps()
                .before(
                        "drain-members:" + set.after().name(),
                        "Move data and votes off " + shown(set.removedPods()) + ", with the system's own tools.",
                        List.of());
        return new ScaleContract(Effect.AT_RISK, DOWN, majority(before, after), RemovedVolumes.manually(fix, set));
    }

    private static ScaleContract voters(StatefulSetPair set) {
        String first = set.after().replicas() > set.before().replicas()
                ? "Add the new members to the cluster's membership, one at a time."
                : "Remove " + shown(set.removedPods()) + " from the cluster's membership, one at a time.";
        return new ScaleContract(
                Effect.AT_RISK,
                VOTERS,
                majority(set.before(), set.after()),
                Fix.of("change the number of members first, and everything else when all have joined")
                        .before("change-membership:" + set.after().name(), first, List.of())
                        .then(Actions.rolled(set.after())));
    }

    private static String majority(Workload before, Workload after) {
        String kept = after.replicas() < before.replicas() && after.replicas() < before.replicas() / 2 + 1
                ? "; a quorum of " + before.replicas() + " needs more than " + after.replicas()
                        + ", so the cluster stops immediately"
                : "";
        return "if members vote: tolerated failures " + (before.replicas() - 1) / 2 + " -> "
                + (after.replicas() - 1) / 2 + kept;
    }
}
