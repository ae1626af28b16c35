package dev.statefulstack.monitoring;

import dev.statefulstack.plan.Exporter;
import java.util.List;

/**
 * What only a system knows about watching it. Ready members, disks, budgets and certificates are the same for all.
 *
 * @param title of the system; the names of its alerts begin with it
 * @param ports of members, by name, that have metrics although their role is another
 * @param beforeTls what a client says before its handshake, as {@code query_response} of the blackbox exporter; empty for nothing
 */
public record Signals(
        String title,
        List<Alert> alerts,
        List<Panel> panels,
        List<Exporter> exporters,
        List<String> ports,
        String beforeTls) {
    /** In a query, the labels that select the metrics of this stack. */
    public static final String OWN = "$own";

    /** Of servers that nothing is known about. */
    public static final Signals NONE = new Signals("Stack", List.of(), List.of());

    /** Of servers whose ports for metrics are in the plan. */
    public Signals(String title, List<Alert> alerts, List<Panel> panels) {
        this(title, alerts, panels, List.of(), List.of(), "");
    }
}
