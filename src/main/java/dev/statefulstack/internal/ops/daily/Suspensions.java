package dev.statefulstack.internal.ops.daily;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.gitops.SuspensionRecord;
import dev.statefulstack.internal.ops.live.LiveStack;
import java.util.List;

/**
 * The Applications and Kustomizations that a command has suspended for the stacks of a namespace, and not resumed.
 *
 * @param problem why they are unknown; empty if they were read
 */
record Suspensions(List<SuspensionRecord> records, String problem) {
    static Suspensions read(Kube kube, String namespace) {
        try {
            return new Suspensions(
                    SuspensionRecord.in(kube, namespace).stream()
                            .filter(each -> each.mayHold(kube))
                            .toList(),
                    "");
        } catch (UnusableInputException e) {
            return new Suspensions(List.of(), String.valueOf(e.getMessage()));
        }
    }

    void check(LiveStack stack, Findings findings) {
        if (!problem.isEmpty()) {
            findings.unseen.add("whether Argo CD or Flux is suspended: " + problem);
        }
        records.stream()
                .filter(each -> stack.main().stream()
                        .anyMatch(workload ->
                                each.stacks().contains(workload.document().stackId())))
                .forEach(each -> findings.problems.add(
                        each.reconciler() + " is suspended until " + each.command() + " finishes"));
    }
}
