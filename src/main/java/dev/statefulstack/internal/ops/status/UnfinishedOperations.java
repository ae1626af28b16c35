package dev.statefulstack.internal.ops.status;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.OperationRecords;
import dev.statefulstack.internal.ops.live.StackName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The unfinished operations of a namespace, for the commands that only report them.
 *
 * @param problem why they are unknown; empty if they were read
 */
public record UnfinishedOperations(List<OperationRecord> unfinished, String problem) {
    public static final UnfinishedOperations NONE = new UnfinishedOperations(List.of(), "");

    /** Reads them. The stacks tell to which one a workload in an older CLI's journal belongs. */
    public static UnfinishedOperations read(Kube kube, String namespace, List<LiveStack> stacks) {
        try {
            List<Workload> sets =
                    stacks.stream().flatMap(stack -> stack.sets().stream()).toList();
            return new UnfinishedOperations(
                    OperationRecords.read(kube, List.of(namespace)).unfinished(namespace, sets), "");
        } catch (UnusableInputException e) {
            return new UnfinishedOperations(List.of(), String.valueOf(e.getMessage()));
        }
    }

    /**
     * Reads those of the stacks in some manifests.
     *
     * @throws UnusableInputException if they are unknown
     */
    public static List<OperationRecord> ofManifests(Kube kube, List<Document> manifests) {
        Map<StackName, List<Workload>> stacks = new TreeMap<>();
        Workload.statefulSetsIn(manifests).forEach(set -> Groups.add(stacks, StackName.of(set), set));
        OperationRecords records = OperationRecords.read(
                kube,
                stacks.keySet().stream().map(StackName::namespace).distinct().toList());
        return stacks.entrySet().stream()
                .map(stack -> records.of(stack.getKey(), stack.getValue()))
                .filter(record -> record.operation().isPresent())
                .toList();
    }

    /** Returns the lines for {@code doctor}, which redacts them. */
    public String report() {
        return unfinished.stream().map(OperationRecord::report).collect(Collectors.joining());
    }

    void check(LiveStack stack, StatusFindings findings) {
        if (!problem.isEmpty()) {
            findings.unseen.add("whether an operation is unfinished: " + problem);
        }
        unfinished.stream()
                .filter(record -> record.stack().name().equals(stack.name()))
                .forEach(record -> findings.problems.add(record.problem() + "; fix: " + record.fix()));
    }
}
