package dev.statefulstack.internal.ops.engine;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Turns the health reports of one wait into statuses, of which only a new one counts as progress. A lag differs in each report, so the status
 * follows it only to a new minimum.
 */
public final class LagProgress {
    /** A number that is not the ordinal of a pod. */
    private static final Pattern AMOUNT = Pattern.compile("(?<![-\\w])\\d[\\d.,]*( ?[kKMGT]?i?B)?");

    private final Map<String, String> statuses = new HashMap<>();
    private long least = Long.MAX_VALUE;
    private boolean hasShrunk;

    public String status(ServerHealth.HealthReport report) {
        // An error may have a time or an address in it.
        String kind = report.isAnswered() ? AMOUNT.matcher(report.problem()).replaceAll("") : "no answer";
        hasShrunk = report.lag() > 0 && report.lag() < least;
        if (hasShrunk) {
            statuses.put(
                    kind,
                    report.problem()
                            + (least == Long.MAX_VALUE
                                    ? ""
                                    : "; the lag has shrunk from " + least + " to " + report.lag()));
            least = report.lag();
        }
        return statuses.computeIfAbsent(kind, first -> report.problem());
    }

    /** Whether the last report had a new minimum. */
    boolean hasShrunk() {
        return hasShrunk;
    }
}
