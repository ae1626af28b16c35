package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.doctor.DiagnosedProblem.Kind;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Quantities;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** PVCs that are smaller than requested. */
final class PvcProblems {
    private static final String FAILURES = "VolumeResizeFailed|FileSystemResizeFailed";
    private static final String EXTERNAL = "ExternalExpanding";
    private static final String PROBLEMS = FAILURES + "|" + EXTERNAL;

    /** Event reasons of the CSI resizer. Source: kubernetes-csi/external-resizer pkg/util/events.go. */
    private static final String RESIZER_EVENTS = "Resizing|VolumeResize.*|FileSystemResize.*|NodeExpansionRequired";

    private PvcProblems() {}

    static List<DiagnosedProblem> of(DiagnosedSet members) {
        List<DiagnosedProblem> reasons = new ArrayList<>();
        for (LivePod pod : members.pods()) {
            for (String name : pod.claims()) {
                Document claim = members.live()
                        .find("PersistentVolumeClaim", members.set().namespace(), name);
                if (claim != null) {
                    checkSize(members, claim, name.replace("-" + pod.name(), ""), pod, reasons);
                }
            }
        }
        return reasons;
    }

    /** @param template the name of the volumeClaimTemplate */
    private static void checkSize(
            DiagnosedSet members, Document claim, String template, LivePod pod, List<DiagnosedProblem> reasons) {
        String has = Nodes.text(claim.root(), "status", "capacity", "storage");
        String asked = Claims.size(claim.root());
        String wanted = "";
        for (MapNode each : members.set().claimTemplates()) {
            if (Nodes.text(each, "metadata", "name").equals(template)) {
                wanted = Claims.size(each);
            }
        }
        if (isLess(has, asked)) {
            reasons.add(pendingExpansion(
                    members, claim, pod, "its PVC " + template + " has " + has + ", not the requested " + asked));
        } else if (isLess(asked, wanted)) {
            reasons.add(DiagnosedSet.problem(
                    Kind.UNRELATED,
                    pod,
                    "its PVC " + template + " requests " + asked + ", but the volumeClaimTemplate requests " + wanted,
                    "Kubernetes applies volumeClaimTemplates only to new PVCs",
                    "patch",
                    "pvc",
                    claim.name(),
                    "-p",
                    "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"" + wanted + "\"}}}}"));
        }
    }

    private static DiagnosedProblem pendingExpansion(DiagnosedSet members, Document claim, LivePod pod, String what) {
        LiveObjects live = members.live();
        List<MapNode> conditions = Nodes.maps(claim.root(), "status", "conditions");
        String storageClass = Nodes.text(claim.root(), "spec", "storageClassName");
        boolean hasFailed = !live.eventMessage(claim, FAILURES).isEmpty();
        if (!hasFailed && conditions.stream().anyMatch(PvcProblems::waitsForPod)) {
            return DiagnosedSet.problem(
                    Kind.UNRELATED,
                    pod,
                    what + ": the volume is expanded, but its file system is not",
                    "some CSI drivers resize it within minutes, others only when the pod restarts. In that case, restart these"
                            + " pods one at a time",
                    "delete",
                    "pod",
                    pod.name());
        }
        // Kubernetes emits ExternalExpanding for every CSI volume; the CSI resizer's own events should follow.
        if (!hasFailed
                && conditions.isEmpty()
                && !storageClass.isEmpty()
                && !live.eventMessage(claim, EXTERNAL).isEmpty()
                && live.eventMessage(claim, RESIZER_EVENTS).isEmpty()) {
            return DiagnosedSet.problem(
                    Kind.UNRELATED,
                    pod,
                    what + ": no controller expands volumes of the StorageClass " + storageClass,
                    "its CSI driver has no csi-resizer container, or does not support expansion. Restarting the pod does not help",
                    "get",
                    "storageclass",
                    storageClass,
                    "-o",
                    "yaml");
        }
        String said = live.eventMessage(claim, PROBLEMS);
        for (MapNode condition : conditions) {
            said = said.isEmpty() ? Nodes.text(condition, "message") : said;
        }
        return DiagnosedSet.problem(
                Kind.UNRELATED, pod, what + (said.isEmpty() ? "" : ": " + said), "", "describe", "pvc", claim.name());
    }

    private static boolean waitsForPod(MapNode condition) {
        return Nodes.text(condition, "type").equals("FileSystemResizePending");
    }

    private static boolean isLess(String one, String other) {
        BigDecimal small = Quantities.parse(one);
        BigDecimal large = Quantities.parse(other);
        return small != null && large != null && small.compareTo(large) < 0;
    }
}
