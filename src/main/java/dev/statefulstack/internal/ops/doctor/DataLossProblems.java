package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.ops.doctor.DiagnosedProblem.Kind;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.SystemOps;
import java.util.List;
import java.util.Objects;

/** Most members have lost their data: which members still have it, and how to rebuild the cluster from them. */
final class DataLossProblems {
    private DataLossProblems() {}

    static List<DiagnosedProblem> of(DiagnosedSet members, Evidence evidence) {
        Copies copies = evidence.copies();
        if (copies.survivors().isEmpty()) {
            return hint(members, copies);
        }
        LivePod survivor = copies.survivors().getFirst();
        List<String> survivors = names(copies.survivors());
        List<String> empty = names(copies.empty());
        String note = copies.hasData(survivor) ? copies.note(survivor) : "judging by the age of its PVC";
        String what = empty.size() + " of " + members.set().replicas() + " members are empty ("
                + Diagnosis.abbreviate(empty)
                + "), and " + Diagnosis.abbreviate(survivors) + (survivors.size() == 1 ? " has" : " have") + " the data"
                + (note.isEmpty() ? "" : ": " + note);
        String keep = "keep the volume of " + Diagnosis.abbreviate(survivors) + ": no other copy of the data was seen";
        Recovery recovery = members.systems().stream()
                .map(SystemOps::recovery)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        if (recovery == null) {
            return List.of(members.problem(Kind.DATA_LOST, what, keep, "get", "pvc"));
        }
        List<String> commands = recovery.commands(new Recovery.Loss(
                members.set(),
                survivors,
                empty,
                empty.stream().filter(pod -> evidence.gate(pod) != null).toList(),
                names(members.pods().stream().filter(LivePod::isReady).toList())));
        if (commands.isEmpty()) {
            String why = keep
                    + ". No manual recovery applies now. If the empty members do not start to copy the data, run doctor again";
            return List.of(members.problem(Kind.DATA_LOST, what, why, "get", "pods", "--watch"));
        }
        StringBuilder recover = new StringBuilder("rebuild the cluster from " + survivor.name() + "\n");
        commands.forEach(command -> recover.append(command.indent(4)));
        return List.of(new DiagnosedProblem(Kind.DATA_LOST, "", what, keep, "", recover.toString()));
    }

    private static List<DiagnosedProblem> hint(DiagnosedSet members, Copies copies) {
        List<LivePod> old = copies.oldestVolumes();
        if (old.isEmpty()
                || old.stream().anyMatch(LivePod::isBeingDeleted)
                || members.pods().stream().filter(copies::hasData).count() > old.size()) {
            return List.of();
        }
        String names = Diagnosis.abbreviate(names(old));
        return List.of(members.problem(
                Kind.UNRELATED,
                "the PVCs of most members are newer than that of " + names
                        + ", which may have the only copy of the data",
                "keep the volume of " + names + " until another member is known to have the data",
                "get",
                "pvc"));
    }

    private static List<String> names(List<LivePod> pods) {
        return pods.stream().map(LivePod::name).toList();
    }
}
