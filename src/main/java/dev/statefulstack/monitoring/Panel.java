package dev.statefulstack.monitoring;

/**
 * A graph of a dashboard.
 *
 * @param legend of each line, such as <code>{{pod}}</code>
 * @param query of Prometheus, with {@link Signals#OWN} among the labels
 */
public record Panel(String title, Unit unit, String legend, String query) {
    /** With Grafana's word for each. */
    public enum Unit {
        NUMBER("short"),
        PER_SECOND("ops"),
        BYTES("bytes"),
        BYTES_PER_SECOND("Bps"),
        SECONDS("s"),
        MILLISECONDS("ms"),
        SHARE("percentunit");

        final String id;

        Unit(String id) {
            this.id = id;
        }
    }

    /** A line for each value of the label. */
    public static Panel by(String label, String title, Unit unit, String query) {
        return new Panel(title, unit, "{{" + label + "}}", "sum by (" + label + ") (" + query + ")");
    }

    /** A line for each pod. */
    public static Panel ofPods(String title, Unit unit, String query) {
        return by("pod", title, unit, query);
    }

    /** How fast a counter grows. */
    public static String rate(String counter) {
        return "rate(" + counter + "[$__rate_interval])";
    }
}
