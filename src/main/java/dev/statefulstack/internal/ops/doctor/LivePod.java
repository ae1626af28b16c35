package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A pod with its status. */
record LivePod(Document document) {
    static final String NAME_LABEL = "statefulset.kubernetes.io/pod-name";

    private static final Pattern TIME = Pattern.compile("([0-9]{4})-([0-9]{2})-([0-9]{2})T([0-9]{2}):([0-9]{2})");
    private static final Pattern SECOND = Pattern.compile("T\\d\\d:\\d\\d:(\\d\\d)[.\\d]*(?:([+-]\\d\\d):(\\d\\d))?");

    /** Seconds until a container without a probe counts as ready. */
    private static final int KUBELETS_DELAY = 2;

    /** In seconds. */
    private static final int STEADILY_READY = 60;

    private static final int STEADILY_RUNNING = 300;

    String name() {
        return document.name();
    }

    Map<String, String> labels() {
        return Nodes.strings(document.root(), "metadata", "labels");
    }

    /** Whether the selector of a Service selects it. */
    boolean hasLabels(Map<String, String> selector) {
        return !selector.isEmpty() && labels().entrySet().containsAll(selector.entrySet());
    }

    String spec(String field) {
        return Nodes.text(document.root(), "spec", field);
    }

    String status(String field) {
        return Nodes.text(document.root(), "status", field);
    }

    /** One address per IP family; a Service may use either. */
    List<String> addresses() {
        List<String> addresses = new ArrayList<>(List.of(status("podIP")));
        Nodes.maps(document.root(), "status", "podIPs").forEach(each -> addresses.add(Nodes.text(each, "ip")));
        return addresses;
    }

    /** The StatefulSet revision that the pod was created from. */
    String revision() {
        return Workload.revisionOf(document);
    }

    boolean isReady() {
        return Nodes.text(condition("Ready"), "status").equals("True");
    }

    boolean isBeingDeleted() {
        return !Nodes.text(document.root(), "metadata", "deletionTimestamp").isEmpty();
    }

    /** Whether all containers are running, so that {@code kubectl exec} works. */
    boolean isRunning() {
        for (MapNode container : Nodes.maps(document.root(), "status", "containerStatuses")) {
            if (Nodes.find(container, "state", "running") == null) {
                return false;
            }
        }
        return status("phase").equals("Running") && !isBeingDeleted();
    }

    /** Whether its network and volumes are set up. Kubernetes 1.28 and older lack the condition. */
    boolean isSandboxReady() {
        String status = Nodes.text(condition("PodReadyToStartContainers"), "status");
        return status.isEmpty()
                ? containers().stream()
                        .anyMatch(each -> !Nodes.text(each, "state", "waiting", "reason")
                                .matches("ContainerCreating|PodInitializing"))
                : status.equals("True");
    }

    /** The Deployment that it belongs to, by the name of its ReplicaSet; empty for other pods. */
    String deployment() {
        String hash = "-" + labels().getOrDefault("pod-template-hash", " ");
        for (MapNode owner : Nodes.maps(document.root(), "metadata", "ownerReferences")) {
            String name = Nodes.text(owner, "name");
            if (Nodes.text(owner, "kind").equals("ReplicaSet") && name.endsWith(hash)) {
                return name.substring(0, name.length() - hash.length());
            }
        }
        return "";
    }

    /** The minute since which it has been running but not ready; 0 if unknown. */
    long notReadySince() {
        long since = minute(Nodes.text(condition("Ready"), "lastTransitionTime"));
        for (MapNode status : Nodes.maps(document.root(), "status", "containerStatuses")) {
            since = Math.max(since, minute(Nodes.text(status, "state", "running", "startedAt")));
        }
        return since;
    }

    /** Converts a timestamp such as {@code 2026-12-21T10:00:00Z} to a count of minutes; 0 for any other string. */
    static long minute(String time) {
        Matcher parts = TIME.matcher(time);
        if (!parts.lookingAt()) {
            return 0;
        }
        // Years begin in March, so that a leap day is the last day of its year.
        long months = 12 * Long.parseLong(parts.group(1)) + Long.parseLong(parts.group(2)) - 3;
        long year = months / 12;
        long days = 365 * year + year / 4 - year / 100 + year / 400 + (153 * (months % 12) + 2) / 5;
        return ((days + Long.parseLong(parts.group(3))) * 24 + Long.parseLong(parts.group(4))) * 60
                + Long.parseLong(parts.group(5));
    }

    /**
     * Whether the cause of the container's last exit is gone: the container has been ready for a while, has run much longer than
     * last time, or became ready later in this run than it exited in the last one.
     */
    boolean hasRecovered(MapNode container, long now) {
        long started = second(Nodes.text(container, "state", "running", "startedAt"));
        long lasted = seconds(
                Nodes.text(container, "lastState", "terminated", "startedAt"),
                Nodes.text(container, "lastState", "terminated", "finishedAt"));
        long untilReady = seconds(
                Nodes.text(container, "state", "running", "startedAt"),
                Nodes.text(condition("Ready"), "lastTransitionTime"));
        if (started == 0) {
            return false;
        }
        return isReady()
                ? now - Math.max(started, readinessChanged()) >= STEADILY_READY
                        || (lasted >= 0 && untilReady > lasted + KUBELETS_DELAY)
                : now - started >= STEADILY_RUNNING && now - started > Math.min(2 * lasted, 2 * STEADILY_RUNNING);
    }

    /** The seconds between two timestamps; negative if one is unknown. */
    private static long seconds(String from, String to) {
        return second(from) > 0 && second(to) > 0 ? second(to) - second(from) : -1;
    }

    /** Converts a timestamp to a count of seconds, like {@link #minute}; 0 for any other string. Logs use the node's time zone. */
    static long second(String time) {
        Matcher parts = SECOND.matcher(time);
        if (!parts.find()) {
            return 0;
        }
        String hours = parts.group(2);
        long zone = hours == null ? 0 : 60 * Long.parseLong(hours) + Long.parseLong(hours.charAt(0) + parts.group(3));
        return 60 * (minute(time) - zone) + Long.parseLong(parts.group(1));
    }

    /** The second of the last transition of the Ready condition; 0 if unknown. */
    long readinessChanged() {
        return second(Nodes.text(condition("Ready"), "lastTransitionTime"));
    }

    /** How a container exited last; empty if it never did. */
    static MapNode lastExit(MapNode status) {
        String state = Nodes.find(status, "state", "terminated") == null ? "lastState" : "state";
        return Nodes.find(status, state, "terminated") instanceof MapNode exit ? exit : new MapNode(List.of());
    }

    /** Whether it is an init container that has done its work. */
    boolean hasCompleted(MapNode status) {
        return Nodes.text(status, "state", "terminated", "reason").equals("Completed")
                && Nodes.maps(document.root(), "status", "initContainerStatuses")
                        .contains(status);
    }

    /** The volumes of a container or an init container. */
    List<MountedVolume> mounts(String container) {
        Map<String, String> claims = new HashMap<>();
        for (MapNode volume : Nodes.maps(document.root(), "spec", "volumes")) {
            claims.put(Nodes.text(volume, "name"), Nodes.text(volume, "persistentVolumeClaim", "claimName"));
        }
        List<MountedVolume> mounts = new ArrayList<>();
        for (MapNode mount : Nodes.maps(containerSpec(container), "volumeMounts")) {
            String path = Nodes.text(mount, "mountPath").replaceFirst("(?<=.)/$", "");
            if (!path.isEmpty() && !Nodes.text(mount, "readOnly").equals("true")) {
                mounts.add(new MountedVolume(path, claims.getOrDefault(Nodes.text(mount, "name"), "")));
            }
        }
        return mounts;
    }

    List<MountedVolume> claimMounts(String container) {
        return mounts(container).stream()
                .filter(mount -> !mount.claim().isEmpty())
                .toList();
    }

    /** Empty if the pod has no container of this name. */
    MapNode containerSpec(String name) {
        for (String list : List.of("containers", "initContainers")) {
            for (MapNode container : Nodes.maps(document.root(), "spec", list)) {
                if (Nodes.text(container, "name").equals(name)) {
                    return container;
                }
            }
        }
        return new MapNode(List.of());
    }

    boolean hasStarted() {
        return Nodes.maps(document.root(), "status", "containerStatuses").stream()
                .allMatch(each -> Nodes.text(each, "started").equals("true"));
    }

    /** How long the startup probe of a starting container allows, but a start of over 30 minutes is worth a look. 0 for a pod that has started. */
    long secondsToStart() {
        long longest = 0;
        for (MapNode status : Nodes.maps(document.root(), "status", "containerStatuses")) {
            if (!Nodes.text(status, "started").equals("false") || Nodes.integer(status, 0, "restartCount") > 0) {
                continue;
            }
            for (MapNode container : Nodes.maps(document.root(), "spec", "containers")) {
                if (Nodes.text(container, "name").equals(Nodes.text(status, "name"))
                        && Nodes.find(container, "startupProbe") != null) {
                    long tries = Nodes.integer(container, 3, "startupProbe", "failureThreshold");
                    long seconds = tries * Nodes.integer(container, 10, "startupProbe", "periodSeconds")
                            + Nodes.integer(container, 0, "startupProbe", "initialDelaySeconds");
                    longest = Math.max(longest, seconds);
                }
            }
        }
        return Math.min(longest, Duration.ofMinutes(30).toSeconds());
    }

    MapNode condition(String type) {
        for (MapNode condition : Nodes.maps(document.root(), "status", "conditions")) {
            if (Nodes.text(condition, "type").equals(type)) {
                return condition;
            }
        }
        return new MapNode(List.of());
    }

    /** The container statuses, init containers first. */
    List<MapNode> containers() {
        List<MapNode> containers = new ArrayList<>(Nodes.maps(document.root(), "status", "initContainerStatuses"));
        containers.addAll(Nodes.maps(document.root(), "status", "containerStatuses"));
        return containers;
    }

    /** The names of the PVCs that it mounts. */
    List<String> claims() {
        List<String> claims = new ArrayList<>();
        for (MapNode volume : Nodes.maps(document.root(), "spec", "volumes")) {
            String claim = Nodes.text(volume, "persistentVolumeClaim", "claimName");
            if (!claim.isEmpty()) {
                claims.add(claim);
            }
        }
        return claims;
    }
}
