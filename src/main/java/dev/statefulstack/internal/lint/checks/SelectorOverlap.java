package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.PodIndex;
import dev.statefulstack.internal.manifest.Workload;
import java.util.List;

final class SelectorOverlap implements ManifestCheck {
    private static final Rule OVERLAP = Rule.error(
                    "sts-selector-overlap",
                    "Services, PodDisruptionBudgets and controllers of one workload would also select the pods of the other",
                    "kubernetes/kubernetes pkg/controller/statefulset/stateful_set.go getPodsForStatefulSet")
            .fixInJava("give the stacks different names, or put them into different namespaces");

    @Override
    public void check(Inventory all) {
        List<Workload> workloads = all.workloads();
        if (workloads.size() < 2) {
            return;
        }
        PodIndex pods = all.pods();
        for (Workload workload : workloads) {
            if (!workload.hasSelectorExpressions() && !workload.isWithoutSelector()) {
                check(workload, pods);
            }
        }
    }

    private static void check(Workload workload, PodIndex pods) {
        for (Workload other : pods.selectedBy(workload.namespace(), workload.selector())) {
            // Another rule reports duplicate objects.
            if (!other.document().toString().equals(workload.document().toString())
                    && !isTask(other)
                    && !isVariant(workload, other)
                    && !isTogether(workload, other)) {
                workload.report(
                        // Only an info for third-party manifests: each controller manages just the pods that it owns.
                        workload.document().isFromFile() ? OVERLAP.as(Severity.INFO) : OVERLAP,
                        "spec.selector",
                        workload.selector() + " selects the pods of " + other.document() + " too",
                        "give each workload's pods a distinct label, and add it to the selector");
            }
        }
    }

    /** StatefulSets that share a headless Service form one system, and each adopts only pods that are named after it. */
    private static boolean isTogether(Workload workload, Workload other) {
        String service = workload.serviceName();
        return !service.isEmpty() && service.equals(other.serviceName());
    }

    /** If two files define the same name, such as a Deployment and a StatefulSet, only one of them is applied. */
    private static boolean isVariant(Workload workload, Workload other) {
        return other.document().isFromFile()
                && other.name().equals(workload.name())
                && !other.document()
                        .root()
                        .position()
                        .file()
                        .equals(workload.document().root().position().file());
    }

    /** Pods of third-party Jobs often have the release's labels, and a Pod may belong to the workload. */
    private static boolean isTask(Workload other) {
        return other.document().isFromFile() && other.isWithoutSelector();
    }
}
