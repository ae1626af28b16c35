package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.ops.health.Fact;

/**
 * A fact, and where it comes from.
 *
 * @param witness the pod that answered or logged
 * @param line the log line; empty for a command's output
 * @param command the command that shows the evidence again
 */
record Observation(Fact fact, String witness, String container, String line, String command) {
    /** The pod that it is about; empty for the whole cluster. */
    String pod() {
        return fact.pod().isEmpty() ? witness : fact.pod().equals(Fact.CLUSTER) ? "" : fact.pod();
    }

    /** The fact with the log line that proves it. */
    String text() {
        return line.isEmpty()
                ? fact.what()
                : fact.what() + (fact.what().isEmpty() ? "" : "; ") + "its log says: " + line;
    }
}
