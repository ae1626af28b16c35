package dev.statefulstack.nodes;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Collects the {@link Usage} from each state of each pod, and from samples of their cgroups. It knows containers by their IDs, so it
 * keeps the restarts and OOM kills of a pod that was replaced.
 */
final class ContainerLedger {
    /** cgroup v1 shows no limit as a number near 2^63. */
    private static final long NO_LIMIT = 1L << 60;

    private record Running(String pod, String name, Path cgroup) {}

    private final @Nullable Path cgroups;
    private final Map<String, Running> running = new HashMap<>();
    private final Set<String> ended = new HashSet<>();
    private final Map<String, Long> killsById = new HashMap<>();
    private final List<String> restarts = new ArrayList<>();
    private final List<String> oomKills = new ArrayList<>();
    private final Map<String, Usage.Peak> peaks = new HashMap<>();
    private double load;

    /** @param cgroups the root of the nodes' memory cgroups; null if the nodes are not on this machine */
    ContainerLedger(@Nullable Path cgroups) {
        this.cgroups = cgroups;
    }

    synchronized void see(JsonNode pod) {
        String podName = pod.at("/metadata/name").asString();
        // A Job retries by design, and a terminating pod's containers are meant to exit.
        boolean mustRun = pod.at("/spec/restartPolicy").asString("").equals("Always")
                && !pod.path("metadata").has("deletionTimestamp");
        for (String list : List.of("initContainerStatuses", "containerStatuses")) {
            for (JsonNode container : pod.path("status").path(list)) {
                String name = container.path("name").asString();
                for (JsonNode end : List.of(container.at("/lastState/terminated"), container.at("/state/terminated"))) {
                    boolean hasCompleted =
                            list.startsWith("init") && end.path("exitCode").asInt(0) == 0;
                    if (end.has("containerID") && ended.add(id(end)) && mustRun && !hasCompleted) {
                        restarts.add(podName + "/" + name);
                    }
                    if (end.path("reason").asString("").equals("OOMKilled")) {
                        countKills(id(end), podName + "/" + name, 1);
                    }
                }
                if (cgroups != null && container.path("state").has("running")) {
                    running.put(
                            id(container),
                            new Running(podName, name, cgroup(cgroups, pod).resolve(id(container))));
                }
            }
        }
    }

    private static String id(JsonNode status) {
        return status.path("containerID").asString("").replaceFirst(".*//", "");
    }

    private static Path cgroup(Path root, JsonNode pod) {
        String qos =
                pod.at("/status/qosClass").asString("").toLowerCase(Locale.ROOT).replace("guaranteed", "");
        return root.resolve(Path.of(
                pod.at("/spec/nodeName").asString(),
                "kubepods",
                qos,
                "pod" + pod.at("/metadata/uid").asString()));
    }

    private void countKills(String id, String container, long total) {
        for (long known = killsById.getOrDefault(id, 0L); known < total; known++) {
            oomKills.add(container);
        }
        killsById.merge(id, total, Math::max);
    }

    synchronized void sample() {
        load = Math.max(load, ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
        running.entrySet().removeIf(each -> !sample(each.getKey(), each.getValue()));
    }

    /** Returns false if the container is gone. */
    private boolean sample(String id, Running container) {
        Path cgroup = container.cgroup();
        boolean isV1 = Files.exists(cgroup.resolve("memory.oom_control"));
        try {
            // In cgroup v1, the kernel may kill only a child, such as Valkey's fork, and the pod's status shows
            // nothing.
            countKills(
                    id,
                    container.pod() + "/" + container.name(),
                    sum(cgroup.resolve(isV1 ? "memory.oom_control" : "memory.events"), "oom_kill"));
            String limit = Files.readString(cgroup.resolve(isV1 ? "memory.limit_in_bytes" : "memory.max"))
                    .strip();
            if (!limit.equals("max") && Long.parseLong(limit) < NO_LIMIT) {
                // The cgroup's own peak includes the page cache, which fills any limit.
                long used = sum(cgroup.resolve("memory.stat"), isV1 ? "rss" : "anon", "shmem");
                peaks.merge(container.name(), new Usage.Peak(used, Long.parseLong(limit)), Usage.Peak::higher);
            }
            return true;
        } catch (IOException gone) {
            return false;
        }
    }

    private static long sum(Path file, String... keys) throws IOException {
        return Files.readAllLines(file).stream()
                .map(line -> line.split(" ", 2))
                .filter(pair -> List.of(keys).contains(pair[0]))
                .mapToLong(pair -> Long.parseLong(pair[1]))
                .sum();
    }

    synchronized boolean hasOomKill() {
        return !oomKills.isEmpty();
    }

    /** Returns the usage since the last call. */
    synchronized Usage take() {
        sample();
        Usage usage = new Usage(List.copyOf(restarts), List.copyOf(oomKills), Map.copyOf(peaks), load);
        restarts.clear();
        oomKills.clear();
        peaks.clear();
        load = 0;
        return usage;
    }
}
