package dev.statefulstack.monitoring;

/**
 * A reason to call somebody.
 *
 * @param name without that of the system
 * @param minutes for which the query must have an answer
 * @param query of Prometheus, with {@link Signals#OWN} among the labels
 * @param means what is the matter, in a sentence
 * @param next what breaks if nobody acts, and what helps
 * @param isNormalInUpdates whether it is also true while members are replaced one by one
 */
public record Alert(
        String name, String severity, int minutes, String query, String means, String next, boolean isNormalInUpdates) {
    /** Clients are affected now. */
    public static Alert critical(String name, int minutes, String query, String means, String next) {
        return new Alert(name, "critical", minutes, query, means, next, false);
    }

    /** Clients will be affected. */
    public static Alert warning(String name, int minutes, String query, String means, String next) {
        return new Alert(name, "warning", minutes, query, means, next, false);
    }

    /** The same, silent while a ready member tells Prometheus nothing: it may be the leader that seems to be missing. */
    public Alert exceptIfUnread() {
        String unread =
                "up{$own,service=~\".*-headless\"} == 0 and on (namespace, pod) kube_pod_status_ready{condition=\"true\"} == 1";
        return new Alert(
                name, severity, minutes, query + "\nunless on () (" + unread + ")", means, next, isNormalInUpdates);
    }

    /** The same, silent while the stack gets new pods: an update of many members takes longer than any fixed time. */
    public Alert exceptInUpdates() {
        return new Alert(name, severity, minutes, query, means, next, true);
    }
}
