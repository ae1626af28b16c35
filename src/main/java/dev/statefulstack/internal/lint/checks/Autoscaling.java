package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.StoppedWorkloads;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.Node;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks the workloads that a HorizontalPodAutoscaler or a KEDA ScaledObject scales. */
public final class Autoscaling implements ManifestCheck {
    private static final String SCALER = "HorizontalPodAutoscaler";

    public static final Rule TWO_OWNERS = Rule.warning(
                    "replicas-with-autoscaler",
                    "each apply resets the replica count to the manifest's value, and the autoscaler then changes it again",
                    "Kubernetes documentation: horizontal pod autoscaling, migrating to it")
            .fixInJava(
                    "call .autoscaled() on an application. For a pooler or proxy, call .edit(Deployment.class, name, d -> d.getSpec().setReplicas(null))."
                            + " For a StatefulSet, remove the autoscaler, and use .replicas(n)");

    private static final Rule REMOVES_MEMBERS = Rule.warning(
            "autoscaler-removes-members",
            "an autoscaler only stops pods: their data is not moved, and the cluster keeps counting them as failed members",
            "grafana/loki issue 17822");

    /** The names of StatefulSets of read replicas, which hold only copies. */
    private static final Pattern COPIES = Pattern.compile("-(replicas?|slaves?|read|secondary)$");

    @Override
    public void check(Inventory all) {
        Map<String, List<Document>> scalers = new HashMap<>();
        for (List<Document> documents : List.of(all.documents(), all.customResources())) {
            for (Document document : documents) {
                if (document.kind().equals(SCALER) || document.kind().equals("ScaledObject")) {
                    Groups.add(scalers, target(document), document);
                }
            }
        }
        for (Workload workload : scalers.isEmpty() ? List.<Workload>of() : all.workloads()) {
            for (Document scaler : scalers.getOrDefault(key(workload), List.of())) {
                if ((scaler.kind().equals(SCALER)
                                || (workload.isDeployment()
                                        && workload.document().isGenerated()))
                        && Nodes.find(
                                        StoppedWorkloads.started(workload.document())
                                                .root(),
                                        "spec",
                                        "replicas")
                                != null) {
                    workload.report(
                            TWO_OWNERS,
                            "spec.replicas",
                            "the " + scaler.kind() + " " + scaler.name() + " also sets the replica count",
                            "remove spec.replicas");
                }
                if (!workload.claimTemplates().isEmpty() && scalesDown(scaler)) {
                    members(workload, scaler, all);
                }
            }
        }
    }

    /** An unknown server may leave its cluster when it stops, so the finding is then an info. */
    private static void members(Workload set, Document scaler, Inventory all) {
        boolean isKnown = ServerPods.isKnown(set.mainContainer(), all.facts());
        if ((isKnown || namesItsPeers(set, all)) && !COPIES.matcher(set.name()).find()) {
            scaler.report(
                    isKnown ? REMOVES_MEMBERS : REMOVES_MEMBERS.as(Severity.INFO),
                    "spec.scaleTargetRef",
                    "the autoscaler removes members of " + set.name() + ", which have data on PVCs",
                    "scale it manually, with the steps of statefulstack plan, or set behavior.scaleDown.selectPolicy: Disabled");
        }
    }

    private static boolean namesItsPeers(Workload set, Inventory all) {
        return !set.serviceName().isEmpty() && SeparateData.texts(set, all).contains(set.serviceName());
    }

    private static boolean scalesDown(Document scaler) {
        Node spec = scaler.root().get("spec");
        return scaler.kind().equals(SCALER)
                ? scalesDown(spec, Nodes.text(spec, "minReplicas"), Nodes.text(spec, "maxReplicas"))
                : scalesDown(
                        Nodes.find(spec, "advanced", "horizontalPodAutoscalerConfig"),
                        Nodes.text(spec, "minReplicaCount"),
                        Nodes.text(spec, "maxReplicaCount"));
    }

    private static boolean scalesDown(@Nullable Node settings, String min, String max) {
        return (min.isEmpty() || !min.equals(max))
                && !Nodes.text(settings, "behavior", "scaleDown", "selectPolicy")
                        .equals("Disabled");
    }

    /** Whether an autoscaler controls the replica count, so that the manifest does not show it. */
    static boolean isScaled(Workload workload, Inventory all) {
        for (Document document : all.documents()) {
            if (document.kind().equals(SCALER) && target(document).equals(key(workload))) {
                return true;
            }
        }
        return false;
    }

    private static String target(Document scaler) {
        Node reference = Nodes.find(scaler.root(), "spec", "scaleTargetRef");
        // KEDA has a default.
        String kind = Nodes.text(reference, "kind");
        return (kind.isEmpty() && !scaler.kind().equals(SCALER) ? "Deployment" : kind) + " " + scaler.namespace() + "/"
                + Nodes.text(reference, "name");
    }

    private static String key(Workload workload) {
        return workload.document().kind() + " " + workload.namespace() + "/" + workload.name();
    }
}
