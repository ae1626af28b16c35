package dev.statefulstack.doctor;

import dev.statefulstack.redact.Redactor;

/**
 * One problem of a StatefulSet or a pod.
 *
 * @param pod empty if it concerns the whole StatefulSet
 * @param what the problem, with its values and Kubernetes' own message if there is one
 * @param why why it matters; empty if that is obvious
 * @param next a command that shows more or fixes it; empty if there is none
 * @param recover a title line and indented shell lines that rebuild the cluster; empty if there are none
 */
record Reason(Kind kind, String pod, String what, String why, String next, String recover) {
    /** Ordered from root cause to symptom. */
    enum Kind {
        /** A volume is full. */
        FULL,
        /** Most members are empty. */
        LOST,
        /** A fault that does not depend on other pods. */
        CAUSE,
        /** A server reports an error that has a single known cause. */
        KNOWN,
        /** A server exits, perhaps because its peers are down. */
        ENDS,
        /** A server is running but not ready, perhaps because it waits for its peers. */
        WAITS,
        /** Only a consequence of pods that are not ready. */
        FOLLOWS,
        /** A problem that does not affect readiness. */
        BESIDES
    }

    /** Probes print whole pages. */
    private static final int LONGEST = 400;

    Reason {
        what = line(what);
    }

    Reason(Kind kind, String pod, String what, String why, String next) {
        this(kind, pod, what, why, next, "");
    }

    /** Redacts a message and shortens it to one line. */
    static String line(String text) {
        String line = Redactor.text(text).strip().replaceAll("\\s+", " ");
        return line.length() > LONGEST ? line.substring(0, LONGEST) + "..." : line;
    }

    boolean canFollowFrom(Reason other) {
        return switch (kind) {
            case FULL, LOST, CAUSE, BESIDES -> false;
            case KNOWN -> other.kind == Kind.FULL || other.kind == Kind.LOST;
            case ENDS, WAITS, FOLLOWS -> kind.compareTo(other.kind) > 0;
        };
    }
}
