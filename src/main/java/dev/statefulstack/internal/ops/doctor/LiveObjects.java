package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A snapshot of live objects with their status and events. They are indexed once, so no lookup scans them all. */
final class LiveObjects {
    private static final Pattern ORDINAL = Pattern.compile("-\\d+$");

    /** In seconds. */
    private static final int GRACE = 120;

    private final List<Document> all;
    private final List<String> unreadable;
    private final List<FatalMessage> fatalMessages;
    private final long now;
    private final Map<String, List<Document>> byKind = new HashMap<>();
    private final Map<List<String>, Document> byName = new HashMap<>();
    private final Map<List<String>, List<MapNode>> eventsByObject = new HashMap<>();
    private final Map<List<String>, List<SliceEndpoint>> endpointsByServiceAndPod = new HashMap<>();
    private final Set<List<String>> servicesWithReadyEndpoint = new HashSet<>();
    private final Map<List<String>, List<LivePod>> podsBySet = new HashMap<>();
    private final Map<List<String>, LivePod> readyPodBySet = new HashMap<>();
    private final Map<List<String>, List<LivePod>> activePodsByClaim = new HashMap<>();
    private final Map<String, List<Document>> setsByStack = new HashMap<>();
    private final Map<String, Pattern> reasonPatterns = new HashMap<>();

    /**
     * Indexes the objects.
     *
     * @param unseen the resources that could not be read, as kubectl names them: {@code services}
     * @param endings the known fatal log messages
     * @param readAt the second in which they were read; 0 if unknown
     */
    LiveObjects(List<Document> all, List<String> unseen, List<FatalMessage> endings, long readAt) {
        this.all = all;
        this.unreadable = unseen;
        this.fatalMessages = endings;
        for (Document each : all) {
            Groups.add(byKind, each.kind(), each);
            byName.putIfAbsent(List.of(each.kind(), each.namespace(), each.name()), each);
        }
        all("StatefulSet").forEach(set -> Groups.add(setsByStack, set.stackId(), set));
        all("Event").forEach(this::indexEvent);
        all("EndpointSlice").forEach(this::indexEndpoints);
        pods().forEach(this::indexPod);
        now = readAt > 0 ? readAt : newestTimestamp();
    }

    private long newestTimestamp() {
        long newest = 0;
        for (Document event : all("Event")) {
            newest = Math.max(newest, second(event.root()));
        }
        for (LivePod pod : pods()) {
            newest = Math.max(newest, pod.readinessChanged());
        }
        return newest;
    }

    private static long second(MapNode event) {
        return Math.max(
                LivePod.second(Nodes.text(event, "series", "lastObservedTime")),
                Math.max(
                        LivePod.second(Nodes.text(event, "lastTimestamp")),
                        LivePod.second(Nodes.text(event, "eventTime"))));
    }

    /** The second in which the objects were read; for a file, its newest timestamp. */
    long now() {
        return now;
    }

    /** Whether the container's last exit is still relevant. */
    boolean isLastExitCurrent(LivePod pod, MapNode status) {
        if (LivePod.lastExit(status).entries().isEmpty() || pod.hasCompleted(status)) {
            return false;
        }
        return Nodes.find(status, "state", "running") == null
                || (!pod.hasRecovered(status, now)
                        && (!pod.isReady()
                                || !eventMessage(pod.document(), "BackOff").isEmpty()));
    }

    /** Whether the pod's node became unreachable, and no container has started or been probed since. */
    boolean hasLostNode(LivePod pod) {
        if (pod.isReady()) {
            return false;
        }
        if (eventMessage(pod.document(), "NodeNotReady").isEmpty()) {
            // The event expires after an hour, and the evicted pod stays.
            long deadline = LivePod.second(Nodes.text(pod.document().root(), "metadata", "deletionTimestamp"));
            return deadline > 0
                    && now - deadline > GRACE
                    && Nodes.text(pod.condition("DisruptionTarget"), "reason").equals("DeletionByTaintManager");
        }
        return lastEventSecond(pod.document(), "Started|Unhealthy|BackOff|Killing")
                <= lastEventSecond(pod.document(), "NodeNotReady");
    }

    /** Whether the newest event with these reasons dates from the pod's current period of unreadiness. */
    boolean isCurrent(LivePod pod, String reasons) {
        long second = lastEventSecond(pod.document(), reasons);
        return second == 0 || second >= pod.readinessChanged() - GRACE;
    }

    /** The second in which the oldest of a pod's PVCs was created; 0 if it has none, or they were not read. */
    long oldestClaimCreated(LivePod pod) {
        long oldest = 0;
        for (String name : pod.claims()) {
            Document claim = find("PersistentVolumeClaim", pod.document().namespace(), name);
            long second = claim == null ? 0 : LivePod.second(Nodes.text(claim.root(), "metadata", "creationTimestamp"));
            oldest = oldest == 0 ? second : Math.min(oldest, second);
        }
        return oldest;
    }

    private void indexEvent(Document event) {
        String kind = Nodes.text(event.root(), "involvedObject", "kind");
        String name = Nodes.text(event.root(), "involvedObject", "name");
        Groups.add(eventsByObject, List.of(kind, event.namespace(), name), event.root());
    }

    private void indexEndpoints(Document slice) {
        String service = Nodes.text(slice.root(), "metadata", "labels", "kubernetes.io/service-name");
        for (MapNode node : Nodes.maps(slice.root(), "endpoints")) {
            SliceEndpoint endpoint = new SliceEndpoint(node);
            Groups.add(endpointsByServiceAndPod, List.of(slice.namespace(), service, endpoint.podName()), endpoint);
            if (endpoint.isReady()) {
                servicesWithReadyEndpoint.add(List.of(slice.namespace(), service));
            }
        }
    }

    private void indexPod(LivePod pod) {
        List<String> set = setOf(pod);
        Groups.add(podsBySet, set, pod);
        if (pod.isReady()) {
            readyPodBySet.putIfAbsent(set, pod);
        }
        if (!pod.isBeingDeleted() && !List.of("Succeeded", "Failed").contains(pod.status("phase"))) {
            pod.claims()
                    .forEach(claim ->
                            Groups.add(activePodsByClaim, List.of(pod.document().namespace(), claim), pod));
        }
    }

    private static List<String> setOf(LivePod pod) {
        return List.of(pod.document().namespace(), ORDINAL.matcher(pod.name()).replaceFirst(""));
    }

    List<FatalMessage> fatalMessages() {
        return fatalMessages;
    }

    List<Workload> statefulSets() {
        return Workload.statefulSetsIn(all);
    }

    /** Returns all StatefulSets of the stack that this one belongs to. */
    List<Workload> stackOf(Workload set) {
        return Workload.statefulSetsIn(setsByStack.getOrDefault(set.document().stackId(), List.of()));
    }

    /** Whether objects of this kind were readable, so that a missing one really does not exist. */
    boolean isReadable(String kind) {
        return hasRead(kind.toLowerCase(Locale.ROOT) + "s");
    }

    boolean hasRead(String words) {
        return !unreadable.contains(words);
    }

    /** All pods, including those of other workloads. */
    List<LivePod> pods() {
        return all("Pod").stream().map(LivePod::new).toList();
    }

    /** The pods of the same StatefulSet, including this one. */
    List<LivePod> siblings(LivePod pod) {
        return podsBySet.getOrDefault(setOf(pod), List.of());
    }

    /** The StatefulSets that these pods belong to, each once. */
    List<Document> setsOf(List<LivePod> pods) {
        return pods.stream()
                .map(LiveObjects::setOf)
                .distinct()
                .map(set -> find("StatefulSet", set.get(0), set.get(1)))
                .filter(Objects::nonNull)
                .toList();
    }

    /** The first of the pods of the same StatefulSet that is ready; null if none is. */
    @Nullable
    LivePod readySibling(LivePod pod) {
        return readyPodBySet.get(setOf(pod));
    }

    /** Another pod that mounts one of this pod's PVCs, and has not terminated; null if there is none. */
    @Nullable
    LivePod sharingClaim(LivePod pod) {
        for (String claim : pod.claims()) {
            for (LivePod other :
                    activePodsByClaim.getOrDefault(List.of(pod.document().namespace(), claim), List.of())) {
                if (!other.name().equals(pod.name())) {
                    return other;
                }
            }
        }
        return null;
    }

    /** The objects of this kind in all namespaces. */
    List<Document> all(String kind) {
        return byKind.getOrDefault(kind, List.of());
    }

    @Nullable
    Document find(String kind, String namespace, String name) {
        return byName.get(List.of(kind, namespace, name));
    }

    /**
     * The message of the object's newest event with one of these reasons; empty if there is none. It may be
     * an hour old, so the caller must check that it is still true.
     */
    String eventMessage(Document about, String reasons) {
        String uid = about.uid();
        return eventMessageByName(about, reasons, its -> uid.isEmpty() || its.isEmpty() || its.equals(uid));
    }

    /** The same, including earlier objects of this name: a StatefulSet recreates a pod under the same name. */
    String eventMessageByName(Document about, String reasons) {
        return eventMessageByName(about, reasons, its -> true);
    }

    /** The second of the newest event with one of these reasons; 0 if there is none. */
    long lastEventSecond(Document about, String reasons) {
        MapNode event = event(about, reasons, its -> true);
        return event == null ? 0 : second(event);
    }

    private String eventMessageByName(Document about, String reasons, Predicate<String> uid) {
        MapNode event = event(about, reasons, uid);
        return event == null ? "" : Nodes.text(event, "message");
    }

    private @Nullable MapNode event(Document about, String reasons, Predicate<String> uid) {
        Pattern wanted = reasonPatterns.computeIfAbsent(reasons, Pattern::compile);
        return eventsByObject.getOrDefault(List.of(about.kind(), about.namespace(), about.name()), List.of()).stream()
                .filter(event -> wanted.matcher(Nodes.text(event, "reason")).matches()
                        && uid.test(Nodes.text(event, "involvedObject", "uid")))
                .max(Comparator.comparingLong(LiveObjects::second))
                .orElse(null);
    }

    /** The Service's endpoints for the pod, from all its EndpointSlices. */
    List<SliceEndpoint> endpoints(Document service, LivePod pod) {
        return endpointsByServiceAndPod
                .getOrDefault(List.of(service.namespace(), service.name(), pod.name()), List.of())
                .stream()
                .filter(endpoint -> endpoint.hasAddressOf(pod))
                .toList();
    }

    boolean hasReadyEndpoint(Document service) {
        return servicesWithReadyEndpoint.contains(List.of(service.namespace(), service.name()));
    }
}
