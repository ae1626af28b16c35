package dev.statefulstack.nodes;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What happened to the containers and the machine during a stage. Containers are named {@code pod/container}, once for each event.
 *
 * @param peaks by the container's name; the pod that came closest to its limit counts
 * @param load the highest load average of one minute
 */
record Usage(List<String> restarts, List<String> oomKills, Map<String, Peak> peaks, double load) {
    /** Above this, a runnable thread waits longer than it runs. */
    private static final int THREADS_PER_CORE = 2;

    /** Memory that the kernel cannot reclaim, and its limit, in bytes. */
    record Peak(long used, long limit) {
        Peak higher(Peak other) {
            return (double) other.used / other.limit > (double) used / limit ? other : this;
        }
    }

    boolean isOverloaded() {
        return load > THREADS_PER_CORE * Runtime.getRuntime().availableProcessors();
    }

    String memory() {
        return peaks.isEmpty()
                ? "-"
                : new TreeMap<>(peaks)
                        .entrySet().stream()
                                .map(peak ->
                                        peak.getKey() + " " + (peak.getValue().used() >> 20) + "/"
                                                + (peak.getValue().limit() >> 20) + " MiB")
                                .collect(Collectors.joining(", "));
    }
}
