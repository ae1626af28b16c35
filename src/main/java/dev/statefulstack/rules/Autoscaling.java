package dev.statefulstack.rules;

import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Document;
import dev.statefulstack.manifest.Inventory;
import dev.statefulstack.manifest.ManifestCheck;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.manifest.Workload;
import java.util.List;

/** Checks for replica counts that conflict with a HorizontalPodAutoscaler. */
final class Autoscaling implements ManifestCheck {
    private static final String SCALER = "HorizontalPodAutoscaler";

    private static final Rule TWO_OWNERS = Rule.warning(
            "replicas-with-autoscaler",
            "each apply resets the replica count to the manifest's value, and the autoscaler then changes it again",
            "Kubernetes documentation: horizontal pod autoscaling, migrating to it");

    @Override
    public void check(Inventory all) {
        for (Document document : all.documents()) {
            for (Workload workload : document.kind().equals(SCALER) ? all.workloads() : List.<Workload>of()) {
                if (owns(document, workload) && Nodes.find(workload.document().root(), "spec", "replicas") != null) {
                    workload.report(
                            TWO_OWNERS,
                            "spec.replicas",
                            "the " + document.kind() + " " + document.name() + " also sets the replica count",
                            "remove spec.replicas");
                }
            }
        }
    }

    /** Whether an autoscaler controls the replica count, so that the manifest does not show it. */
    static boolean isScaled(Workload workload, Inventory all) {
        for (Document document : all.documents()) {
            if (document.kind().equals(SCALER) && owns(document, workload)) {
                return true;
            }
        }
        return false;
    }

    private static boolean owns(Document scaler, Workload workload) {
        return workload.namespace().equals(scaler.namespace())
                && workload.name().equals(Nodes.text(scaler.root(), "spec", "scaleTargetRef", "name"))
                && workload.document().kind().equals(Nodes.text(scaler.root(), "spec", "scaleTargetRef", "kind"));
    }
}
