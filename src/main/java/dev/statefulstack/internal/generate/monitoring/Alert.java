package dev.statefulstack.internal.generate.monitoring;

/**
 * A Prometheus alerting rule.
 *
 * @param name the alert name without the system's prefix
 * @param minutes how long the query must return a result before the alert fires
 * @param query PromQL, with {@link Signals#OWN} among the label matchers
 * @param summary the summary: what is wrong, in one sentence
 * @param description the description: the consequence, and what to do
 * @param isNormalInUpdates whether the alert is suppressed during rolling updates
 */
public record Alert(
        String name,
        String severity,
        int minutes,
        String query,
        String summary,
        String description,
        boolean isNormalInUpdates) {
    /** Clients are affected now. */
    public static Alert critical(String name, int minutes, String query, String means, String next) {
        return new Alert(name, "critical", minutes, query, means, next, false);
    }

    /** Clients will be affected. */
    public static Alert warning(String name, int minutes, String query, String means, String next) {
        return new Alert(name, "warning", minutes, query, means, next, false);
    }

    /** Returns a copy that is suppressed while a ready member cannot be scraped: it may be the leader that seems to be missing. */
    public Alert exceptIfScrapeFails() {
        String unread =
                "up{$own,service=~\".*-headless\"} == 0 and on (namespace, pod) kube_pod_status_ready{condition=\"true\"} == 1";
        return new Alert(
                name,
                severity,
                minutes,
                query + "\nunless on () (" + unread + ")",
                summary,
                description,
                isNormalInUpdates);
    }

    /** Returns a copy that is suppressed during rolling updates, which can outlast any fixed {@code for} duration. */
    public Alert exceptInUpdates() {
        return new Alert(name, severity, minutes, query, summary, description, true);
    }
}
