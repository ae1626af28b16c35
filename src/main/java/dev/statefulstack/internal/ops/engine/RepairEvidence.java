package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.RolloutHold;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Looks for evidence that a new pod template repairs an unhealthy StatefulSet. An empty string means none. */
final class RepairEvidence {
    private static final Pattern OUT_OF_MEMORY = Pattern.compile("OOMKilled|OutOfMemoryError");
    private static final Pattern OUT_OF_SPACE = Pattern.compile("(?i)no space left|enospc|space exceeded");

    private final SetPods members;
    private final Workload live;
    private final Workload next;

    RepairEvidence(SetPods members, Workload next) {
        this.members = members;
        this.next = next;
        live = members.set();
    }

    /** Returns evidence that explains every unavailable pod, or any trouble of the servers if all pods are ready. */
    String evidence() {
        String update = status("updateRevision");
        if (!update.equals(status("currentRevision"))
                && members.explainsAll(pod -> Workload.revisionOf(pod).equals(update))
                && (RolloutHold.isOn(live.document()) || !hasPassedReadyPod(update))) {
            return "it replaces the template of an unfinished rollout";
        }
        return evidenceOfMemory();
    }

    String evidenceOfMemory() {
        if (raisesMemory() && hasEnded(OUT_OF_MEMORY)) {
            return "it raises the memory limit of a container that ran out of memory";
        }
        return "";
    }

    /** Whether a ready pod above an unready one has the revision. Kubernetes would restart it first, while the other is down. */
    private boolean hasPassedReadyPod(String update) {
        List<String> unavailable = members.unavailable();
        return !unavailable.isEmpty()
                && members.pods().stream()
                        .anyMatch(pod -> Workload.revisionOf(pod).equals(update)
                                && !unavailable.contains(pod.name())
                                && members.names().indexOf(pod.name())
                                        < members.names().indexOf(unavailable.getLast()));
    }

    /** @param reportsFullVolume asks the servers */
    String evidenceOfFullVolume(BooleanSupplier reportsFullVolume) {
        return raisesStorage() && (hasEnded(OUT_OF_SPACE) || reportsFullVolume.getAsBoolean())
                ? "it enlarges a volume that was full"
                : "";
    }

    private String status(String field) {
        return Nodes.text(live.document().root(), "status", field);
    }

    private boolean hasEnded(Pattern cause) {
        Predicate<Document> hasCause = pod -> Nodes.maps(pod.root(), "status", "containerStatuses").stream()
                .flatMap(container ->
                        Stream.of("state", "lastState").map(state -> Nodes.find(container, state, "terminated")))
                .anyMatch(end -> cause.matcher(Nodes.text(end, "reason") + " " + Nodes.text(end, "message"))
                        .find());
        return members.pods().stream().anyMatch(hasCause) && members.explainsAll(hasCause);
    }

    /** Whether the images stay, and a memory limit is higher. */
    private boolean raisesMemory() {
        boolean raises = false;
        for (MapNode container : next.containers()) {
            MapNode old = Nodes.named(live.containers(), Nodes.text(container, "name"));
            if (old == null || !Nodes.text(old, "image").equals(Nodes.text(container, "image"))) {
                return false;
            }
            raises |= isRaised(old, container, "resources", "limits", "memory");
        }
        return raises;
    }

    /** Whether a volume grows. A server's quota may follow its size, so the pods restart too. */
    private boolean raisesStorage() {
        return live.claimTemplates().stream()
                .anyMatch(old -> next.claimTemplates().stream()
                        .filter(claim ->
                                Nodes.text(claim, "metadata", "name").equals(Nodes.text(old, "metadata", "name")))
                        .anyMatch(claim -> isRaised(old, claim, "spec", "resources", "requests", "storage")));
    }

    private static boolean isRaised(MapNode old, MapNode now, String... path) {
        return Quantities.isMore(Nodes.text(now, path), Nodes.text(old, path));
    }
}
