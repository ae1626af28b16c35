package dev.statefulstack.sweep;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** What the volumes of a simulated cluster hold: which major version has written each, and which are lost. */
final class Disks {
    private static final Pattern MAJOR = Pattern.compile(":[a-z]*([0-9]+)[^:]*$");

    /** Each start of a server on data that it cannot read. */
    final List<String> wrongStarts = new ArrayList<>();

    private final Store store;

    /** By the UID of the PVC. */
    private final Map<String, Integer> majors = new HashMap<>();

    private final Set<String> lost = new HashSet<>();
    private final Set<String> crashing = new HashSet<>();

    Disks(Store store) {
        this.store = store;
        for (JsonNode claim : store.all("persistentvolumeclaim")) {
            JsonNode set = store.objects.get(
                    "statefulset/" + Volumes.pod(Store.name(claim)).replaceFirst("-[0-9]+$", ""));
            if (set != null) {
                majors.put(Store.text(claim, "/metadata/uid"), major(set.at("/spec/template")));
            }
        }
    }

    /** Returns the UID of a pod's PVC; empty if it has none. */
    String of(String pod) {
        JsonNode claim = store.objects.get("persistentvolumeclaim/data-" + pod);
        return claim == null ? "" : Store.text(claim, "/metadata/uid");
    }

    void lose(String pod) {
        lost.add(of(pod));
    }

    boolean isUsableBy(String pod) {
        return !crashing.contains(pod) && (lost.isEmpty() || !lost.contains(of(pod)));
    }

    /** A server converts older data when it starts, except for PostgreSQL. */
    void started(JsonNode pod) {
        String name = Store.name(pod);
        int server = major(pod);
        int data = majors.getOrDefault(of(name), server);
        crashing.remove(name);
        if (data > server || (data < server && image(pod).contains(":pg"))) {
            crashing.add(name);
            wrongStarts.add(name + " starts version " + server + " on data of version " + data);
        } else if (!of(name).isEmpty() && isUsableBy(name)) {
            majors.put(of(name), server);
        }
    }

    /** The last Job of a PostgreSQL upgrade replaces the first member's data. */
    void completed(JsonNode job) {
        if (Store.name(job).endsWith("-pg-start")) {
            majors.put(of(Store.name(job).replace("-pg-start", "-0")), major(job.at("/spec/template")));
        }
    }

    private static String image(JsonNode pod) {
        return Store.text(pod, "/spec/containers/0/image");
    }

    private static int major(JsonNode pod) {
        Matcher tag = MAJOR.matcher(image(pod));
        return tag.find() ? Integer.parseInt(tag.group(1)) : 0;
    }
}
