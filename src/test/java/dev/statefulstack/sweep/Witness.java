package dev.statefulstack.sweep;

import static dev.statefulstack.sweep.Store.name;
import static dev.statefulstack.sweep.Store.text;

import dev.statefulstack.internal.manifest.TrackingMarks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Watches what commands do to a simulated cluster, and describes its state so that two runs can be compared. */
final class Witness {
    static final String SWITCHOVER = "the leader has moved by command";

    /** The time that a command appends to a Job's name. The ConfigMap NAME-backup-programs has a suffix of the same length. */
    static final String JOB_TIME = "(?!programs)[0-9a-z]{8}";

    /** What commands keep for themselves: the lock, the journal, and Jobs with their own names. */
    private static final Pattern OWN =
            Pattern.compile(".*/statefulstack-(operation|apply|restart|replace|rebalance|suspended).*|.*-backup-"
                    + JOB_TIME + "|job/.*-(rotation|pg-(check|upgrade|start)|test-" + JOB_TIME + ")");

    /** The keys of the objects that commands have deleted, apart from their own. */
    final Set<String> deleted = new TreeSet<>();

    /** The pods that commands have deleted or evicted, in order. */
    final List<String> stopped = new ArrayList<>();

    /** Each disruption of a ready member while another was unavailable. */
    final List<String> unsafe = new ArrayList<>();

    /** For each step that cannot be undone, the commands and backups that preceded it. */
    private final Map<String, String> preparations = new TreeMap<>();

    private final Store store;
    private final Servers servers;
    private final Map<String, JsonNode> firstSecrets = new TreeMap<>();
    private final Map<String, String> firstPods = new TreeMap<>();

    /** StatefulSets that are deleted while their pods run. */
    private final Map<String, ObjectNode> orphaned = new TreeMap<>();

    /** New members whose pods do not exist yet. One {@code kubectl apply} may add them, and restart another StatefulSet. */
    private final Set<String> joining = new TreeSet<>();

    Witness(Store store, Servers servers) {
        this.store = store;
        this.servers = servers;
        store.all("secret")
                .forEach(secret ->
                        firstSecrets.put(name(secret), secret.path("data").deepCopy()));
        store.all("pod").forEach(pod -> firstPods.put(name(pod), text(pod, "/metadata/uid")));
    }

    void writes(ObjectNode stored, ObjectNode now) {
        if (text(now, "/kind").equals("StatefulSet") && Reconciled.isRunning(store)) {
            unsafe.add("a GitOps tool would revert " + Store.key(now));
        }
        ObjectNode old = stored == null ? orphaned.remove(Store.key(now)) : stored;
        if (Volumes.policy(now).equals("Delete")
                && !new Volumes(store).isInUse(now)
                && !isAvailable(Volumes.pod(text(now, "/spec/claimRef/name")))) {
            unsafe.add("releasing " + name(now) + " before its member has caught up");
        }
        // A full stop is approved, and has no quorum to keep.
        if (old == null
                || !text(now, "/kind").equals("StatefulSet")
                || Controllers.pods(now).isEmpty()) {
            return;
        }
        List<String> leaving = new ArrayList<>(Controllers.pods(old));
        leaving.removeAll(Controllers.pods(now));
        joining.removeIf(pod -> store.objects.containsKey("pod/" + pod));
        boolean rolls = !old.at("/spec/template").equals(now.at("/spec/template"))
                || (text(old, "/spec/updateStrategy/type").equals("OnDelete")
                        && Controllers.pods(now).stream()
                                .map(pod -> store.objects.get("pod/" + pod))
                                .anyMatch(pod ->
                                        pod != null && !Controllers.hasRevision(pod, Controllers.revision(now))));
        if (!leaving.isEmpty()
                || !text(old, "/spec/template/spec/containers/0/image")
                        .equals(text(now, "/spec/template/spec/containers/0/image"))) {
            preparations.putIfAbsent("before the change of " + Store.key(now), servers.done + " " + servers.brokers);
        }
        if (rolls && !text(now, "/spec/updateStrategy/type").equals("OnDelete")) {
            // A rollout begins at the highest ordinal, and reaches a ready pod only when those above it are ready
            // again.
            List<String> pods = Controllers.pods(old);
            List<String> ignored = new ArrayList<>(leaving);
            ignored.addAll(joining);
            for (int i = pods.size() - 1;
                    i >= 0 && !Controllers.isReady(store.objects.get("pod/" + pods.get(i)));
                    i--) {
                ignored.add(pods.get(i));
            }
            disrupts(old, pods, ignored, "the new template of " + name(now));
        } else {
            disrupts(old, leaving, leaving, "scaling down " + name(now));
        }
        Controllers.pods(now).stream()
                .filter(pod -> !Controllers.pods(old).contains(pod))
                .forEach(joining::add);
    }

    void deletes(ObjectNode object, boolean keepsPods) {
        String key = Store.key(object);
        if (!OWN.matcher(key).matches() && !key.startsWith("job/statefulstack-probe-")) {
            deleted.add(key);
        }
        if (key.startsWith("statefulset/") && keepsPods) {
            orphaned.put(key, object);
        } else if (key.startsWith("pod/")) {
            stops(object);
        } else if (key.startsWith("persistentvolumeclaim/")) {
            preparations.putIfAbsent("before the deletion of " + key, servers.done.toString());
            String owner = Volumes.pod(name(object));
            if (members(object).contains(owner) && !new Volumes(store).isRetained(object)) {
                unsafe.add("deleting " + key + " of a member, with its PersistentVolume");
            }
            if (!members(object).stream().allMatch(pod -> pod.equals(owner) || isAvailable(pod))) {
                unsafe.add("deleting " + key + " while a member is unavailable");
            }
        }
    }

    void stops(ObjectNode pod) {
        stopped.add(name(pod));
        disrupts(pod, List.of(name(pod)), List.of(name(pod)), "deleting " + Store.key(pod));
        servers.leaders.deleted(name(pod), Controllers.isReady(pod));
    }

    void runs(ObjectNode pod, String command) {
        String leaving = Servers.disrupted(name(pod), command);
        if (leaving != null && !servers.leaders.staysIn(command)) {
            disrupts(
                    pod,
                    List.of(name(pod)),
                    members(pod).stream()
                            .filter(each -> each.equals(leaving) || new Volumes(store).blocks(each))
                            .toList(),
                    command);
        }
    }

    private void disrupts(ObjectNode ofStack, List<String> victims, List<String> ignored, String what) {
        List<String> unavailable = members(ofStack).stream()
                .filter(pod -> !ignored.contains(pod) && !servers.membership.hasLeft(pod) && !isAvailable(pod))
                .toList();
        if (victims.stream().anyMatch(this::isAvailable) && !unavailable.isEmpty()) {
            unsafe.add(what + " while " + unavailable + " is unavailable");
        }
    }

    private List<String> members(ObjectNode ofStack) {
        return Stream.of(store.all("statefulset"), orphaned.values(), List.of(ofStack))
                .flatMap(Collection::stream)
                .filter(set -> text(set, "/kind").equals("StatefulSet")
                        && Store.stack(set).equals(Store.stack(ofStack)))
                .flatMap(set -> Controllers.pods(set).stream())
                .distinct()
                .toList();
    }

    private boolean isAvailable(String pod) {
        // Only readiness counts between the change of the administrator's password and the last restart.
        ObjectNode object = store.objects.get("pod/" + pod);
        return Controllers.isReady(object)
                && !(servers.cutOff.contains(pod)
                        && members(object).stream()
                                .filter(each -> store.objects.containsKey("pod/" + each))
                                .allMatch(servers::canLogIn));
    }

    /** Returns everything that a user has asked for or relies on, without times, versions and random values. */
    Map<String, String> state() {
        Map<String, String> state = new TreeMap<>(preparations);
        state.put("commands", servers.done.toString());
        state.put("partitions", servers.brokers.toString());
        // A second switchover or restart moves it again.
        state.put(SWITCHOVER, String.valueOf(servers.leaders.moves.contains("by command")));
        state.put(
                "password",
                String.valueOf(store.all("pod").stream()
                        .anyMatch(pod -> servers.secretsOf(pod).containsValue(servers.password))));
        store.objects.forEach((key, object) -> {
            // A Lease that a killed run leaves expires, and a finished Job from a CronJob is history.
            boolean isJournal =
                    key.matches(".*/statefulstack-(operation|apply|restart|replace|rebalance|suspended)-.*");
            boolean isHistory = key.startsWith("job/statefulstack-probe-")
                    || (key.startsWith("job/") && object.path("metadata").has("ownerReferences"));
            if (isJournal || !(OWN.matcher(key).matches() || isHistory)) {
                state.put(key, describe(object));
            }
        });
        return state;
    }

    private String describe(ObjectNode object) {
        String name = name(object);
        return switch (text(object, "/kind")) {
            case "Secret" ->
                object.path("data").properties().stream()
                                .map(entry -> entry.getKey()
                                        + (firstSecrets.containsKey(name)
                                                        && firstSecrets
                                                                .get(name)
                                                                .path(entry.getKey())
                                                                .equals(entry.getValue())
                                                ? ""
                                                : " (new)"))
                                .sorted()
                                .toList()
                        + " " + object.at("/metadata/annotations").propertyNames();
            case "Pod" ->
                "ready: " + (Controllers.isReady(object) || servers.down.contains(name))
                        + ", restarted: " + !text(object, "/metadata/uid").equals(firstPods.get(name))
                        + ", started with current Secrets: "
                        + servers.secretsOf(object).equals(servers.loaded.get(name))
                        + ", spec " + object.path("spec").hashCode();
            case "Job" -> "running: " + Controllers.isRunning(object);
            case "PersistentVolumeClaim" ->
                text(object, "/status/capacity/storage") + object.path("spec") + object.at("/metadata/finalizers");
            case "PersistentVolume" -> Volumes.policy(object);
            default ->
                "replicas " + text(object, "/spec/replicas") + " " + text(object, "/spec/updateStrategy/type")
                        + ", manifest " + manifest(object).hashCode();
        };
    }

    /** It does not matter whether an unchanged object keeps its tracking marks, because the next sync adds them. */
    private static ObjectNode manifest(ObjectNode object) {
        ObjectNode manifest = (ObjectNode) Store.JSON.readTree(
                object.at("/metadata/annotations").path(Store.LAST_APPLIED).asString("{}"));
        manifest.withObject("/metadata/labels")
                .remove(List.of(TrackingMarks.ARGO_LABEL, TrackingMarks.FLUX_NAME, TrackingMarks.FLUX_NAMESPACE));
        return manifest;
    }
}
