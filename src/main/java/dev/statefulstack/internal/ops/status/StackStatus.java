package dev.statefulstack.internal.ops.status;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.drift.Drift;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.ops.live.LiveStack;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What {@code status} has found out about one stack.
 *
 * @param leader the pod, or {@link #NO_LEADER}
 * @param backup the last success, or {@link #NEVER}; so is the restore test
 * @param certificate when the first of its certificates expires
 * @param problems what is wrong
 * @param unseen what could not be read
 */
record StackStatus(
        LiveStack stack,
        boolean isAbsent,
        StatusCell<String> leader,
        List<MemberStatus> members,
        StatusCell<Instant> backup,
        StatusCell<Instant> restoreTest,
        StatusCell<Instant> certificate,
        List<String> problems,
        List<String> serverWarnings,
        List<String> unseen,
        Drift drift,
        Consumers consumers,
        ReplicaDifferences scale) {
    static final String NO_LEADER = "none";
    static final Instant NEVER = Instant.EPOCH;

    /** The disk is the used percentage of the member's fullest volume. */
    record MemberStatus(
            LiveStack.Member member,
            StatusCell<String> role,
            StatusCell<Long> lag,
            StatusCell<Integer> disk,
            List<Usage> usage) {}

    /** Returns the status of a stack without workloads, with the problems that explain that, if there are any. */
    static StackStatus absent(LiveStack declared, List<String> problems) {
        return new StackStatus(
                declared,
                true,
                StatusCell.none(),
                List.of(),
                StatusCell.none(),
                StatusCell.none(),
                StatusCell.none(),
                problems.isEmpty() ? List.of("it is in the manifests, but not in the cluster") : problems,
                List.of(),
                List.of(),
                Drift.NONE,
                Consumers.NONE,
                ReplicaDifferences.NOT_COMPARED);
    }

    StackStatus with(Consumers read) {
        return new StackStatus(
                stack,
                isAbsent,
                leader,
                members,
                backup,
                restoreTest,
                certificate,
                problems,
                serverWarnings,
                unseen,
                drift,
                read,
                scale);
    }

    StackStatus with(ReplicaDifferences compared) {
        return new StackStatus(
                stack,
                isAbsent,
                leader,
                members,
                backup,
                restoreTest,
                certificate,
                problems,
                serverWarnings,
                unseen,
                drift,
                consumers,
                compared);
    }

    /** Returns the problems, after the differences from the manifests that may explain them. */
    List<String> allProblems() {
        return Stream.concat(scale.problems().stream(), problems.stream()).toList();
    }

    /** Returns risks that do not make the stack unhealthy. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>(scale.warnings());
        warnings.addAll(serverWarnings);
        warnings.addAll(SharedNodes.warnings(stack));
        usage().stream().filter(Usage::isNearLimit).forEach(usage -> warnings.add(usage.warning()));
        return warnings;
    }

    /** Returns the usage of the fullest member, for each resource. */
    List<Usage> usage() {
        return Usage.fullest(
                members.stream().flatMap(member -> member.usage().stream()).toList());
    }

    boolean isWell() {
        return needsNoDiagnosis() && !drift.hasErrors() && scale.problems().isEmpty();
    }

    /** Drift and a wrong scale come with their own fixes. */
    boolean needsNoDiagnosis() {
        return problems.isEmpty() && unseen.isEmpty();
    }

    String state() {
        if (isAbsent) {
            return "absent";
        }
        if (!isWell()) {
            return allProblems().isEmpty() && !drift.hasErrors() ? StatusCell.UNKNOWN : "unhealthy";
        }
        return stack.isStopped() ? "stopped" : "healthy";
    }

    int wanted() {
        return stack.main().stream().mapToInt(Workload::replicas).sum();
    }

    long ready() {
        if (isAbsent || !stack.sets().isEmpty()) {
            return members.stream().filter(each -> each.member().isReady()).count();
        }
        return stack.others().stream()
                .mapToInt(workload -> new WorkloadStatus(workload.document()).ready())
                .sum();
    }

    /** The version in the StatefulSets' labels, without the rest of the image tag. There are two during an upgrade. */
    StatusCell<String> version() {
        String all = stack.main().stream()
                .map(set -> Nodes.text(set.document().root(), "metadata", "labels", Labels.VERSION))
                .filter(label -> !label.isEmpty())
                .map(label -> stack.ops() == null ? label : label.replaceFirst("^[a-z]*(\\d[\\d.]*).*", "$1"))
                .distinct()
                .collect(Collectors.joining(","));
        return all.isEmpty() ? StatusCell.none() : StatusCell.of(all);
    }

    StatusCell<Long> lag() {
        return StatusCell.max(members.stream().map(MemberStatus::lag).toList());
    }

    String lagUnit() {
        return stack.ops() == null ? "" : stack.ops().lagUnit();
    }

    StatusCell<Integer> disk() {
        return StatusCell.max(members.stream().map(MemberStatus::disk).toList());
    }
}
