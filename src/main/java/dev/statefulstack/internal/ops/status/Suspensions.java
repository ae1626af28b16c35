package dev.statefulstack.internal.ops.status;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.gitops.SuspensionRecord;
import dev.statefulstack.internal.ops.live.LiveStack;
import java.util.Collection;
import java.util.List;

/**
 * The Applications and Kustomizations that a command has suspended for the stacks of a namespace, and not resumed.
 *
 * @param problem why they are unknown; empty if they were read
 */
public record Suspensions(List<SuspensionRecord> records, String problem) {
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

    /** Returns a diagnosis of each for {@code doctor}, and adds to {@code unseen} if they cannot be read. */
    public static List<String> diagnose(Kube kube, String namespace, List<String> unseen) {
        Suspensions found = read(kube, namespace);
        found.addProblemTo(unseen);
        return found.records.stream()
                .map(
                        each -> Printable.line(each.reconciler() + " is suspended, because " + each.command() + " of "
                                        + String.join(", ", each.stacks()) + " has not finished")
                                + "\n  why: it applies no commit meanwhile, also not for its other objects"
                                + "\n  fix: unless that command is still running, run it again. It resumes the tool when Git has the same manifests")
                .toList();
    }

    private void addProblemTo(Collection<String> unseen) {
        if (!problem.isEmpty()) {
            unseen.add("whether Argo CD or Flux is suspended: " + problem);
        }
    }

    void check(LiveStack stack, StatusFindings findings) {
        addProblemTo(findings.unseen);
        records.stream()
                .filter(each -> stack.main().stream()
                        .anyMatch(workload ->
                                each.stacks().contains(workload.document().stackId())))
                .forEach(each -> findings.problems.add(
                        each.reconciler() + " is suspended until " + each.command() + " finishes"));
    }
}
