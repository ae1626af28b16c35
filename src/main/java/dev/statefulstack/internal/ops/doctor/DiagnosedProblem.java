package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.text.redact.Excerpt;

/**
 * One problem of a StatefulSet or a pod.
 *
 * @param pod empty if it concerns the whole StatefulSet
 * @param what the problem, with its values and Kubernetes' own message if there is one
 * @param why why it matters; empty if that is obvious
 * @param next a command that shows more or fixes it; empty if there is none
 * @param recover a title line and indented shell lines that rebuild the cluster; empty if there are none
 */
record DiagnosedProblem(Kind kind, String pod, String what, String why, String next, String recover) {
    /** Ordered from root cause to symptom. */
    enum Kind {
        /** A volume is full. */
        VOLUME_FULL,
        /** Most members are empty. */
        DATA_LOST,
        /** A fault that does not depend on other pods. */
        CAUSE,
        /** A server reports an error that has a single known cause. */
        KNOWN_ERROR,
        /** A server exits, perhaps because its peers are down. */
        CRASHING,
        /** A server is running but not ready, perhaps because it waits for its peers. */
        NOT_READY,
        /** Only a consequence of pods that are not ready. */
        CONSEQUENCE,
        /** A problem that does not affect readiness. */
        UNRELATED
    }

    /** Probes print whole pages. */
    private static final int MAX_LENGTH = 400;

    DiagnosedProblem {
        what = line(what);
    }

    DiagnosedProblem(Kind kind, String pod, String what, String why, String next) {
        this(kind, pod, what, why, next, "");
    }

    /** Redacts a message and shortens it to one line. */
    static String line(String text) {
        return Excerpt.of(text, MAX_LENGTH);
    }

    boolean canFollowFrom(DiagnosedProblem other) {
        return switch (kind) {
            case VOLUME_FULL, DATA_LOST, CAUSE, UNRELATED -> false;
            case KNOWN_ERROR -> other.kind == Kind.VOLUME_FULL || other.kind == Kind.DATA_LOST;
            case CRASHING, NOT_READY, CONSEQUENCE -> kind.compareTo(other.kind) > 0;
        };
    }
}
