package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Document;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

/** Explains the unready pods of generated Deployments, such as applications, poolers and exporters. {@code apply} waits for those too. */
final class DeploymentProblems {
    private DeploymentProblems() {}

    /** Returns one warning for each such Deployment of these stacks, or of all if the list is empty. */
    static String in(LiveObjects live, List<String> stacks) {
        Map<String, DiagnosedProblem> worst = new TreeMap<>();
        for (LivePod pod : live.pods()) {
            Document document = pod.document();
            boolean isSelected = document.isGenerated()
                    && !pod.deployment().isEmpty()
                    && (stacks.isEmpty() || stacks.contains(document.stack()));
            DiagnosedProblem problem = isSelected && isAwaited(live, pod) ? new PodProblems(live, pod).first() : null;
            if (problem != null) {
                worst.merge(
                        document.namespace() + "/" + pod.deployment(),
                        problem,
                        BinaryOperator.minBy(Comparator.comparing(DiagnosedProblem::kind)));
            }
        }
        StringBuilder text = new StringBuilder();
        worst.forEach((name, problem) -> text.append("warning: Deployment "
                        + DiagnosedProblem.line(name + ": pod " + problem.pod()) + ": " + problem.what() + "\n")
                .append(problem.why().isEmpty() ? "" : "  why:   " + problem.why() + "\n")
                .append("  next:  " + problem.next() + "\n"));
        return text.toString();
    }

    /** Kubernetes replaces the other unready pods of a Deployment by itself. */
    private static boolean isAwaited(LiveObjects live, LivePod pod) {
        return !pod.isReady()
                && !pod.isBeingDeleted()
                && !pod.status("phase").matches("Failed|Succeeded")
                && !live.hasLostNode(pod);
    }
}
