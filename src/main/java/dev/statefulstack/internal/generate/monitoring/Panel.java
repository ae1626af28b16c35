package dev.statefulstack.internal.generate.monitoring;

/**
 * A graph on a Grafana dashboard.
 *
 * @param legend the legend format of each series, such as <code>{{pod}}</code>
 * @param query PromQL, with {@link Signals#OWN} among the label matchers
 */
public record Panel(String title, Unit unit, String legend, String query) {
    /** A unit, with its Grafana ID. */
    public enum Unit {
        NUMBER("short"),
        PER_SECOND("ops"),
        BYTES("bytes"),
        BYTES_PER_SECOND("Bps"),
        SECONDS("s"),
        MILLISECONDS("ms"),
        RATIO("percentunit");

        final String id;

        Unit(String id) {
            this.id = id;
        }
    }

    /** Creates a panel with one series per value of the label. */
    public static Panel by(String label, String title, Unit unit, String query) {
        return new Panel(title, unit, "{{" + label + "}}", "sum by (" + label + ") (" + query + ")");
    }

    /** Creates a panel with one series per pod. */
    public static Panel ofPods(String title, Unit unit, String query) {
        return by("pod", title, unit, query);
    }

    /** Returns the PromQL for a counter's per-second rate. */
    public static String rate(String counter) {
        return "rate(" + counter + "[$__rate_interval])";
    }
}
