package dev.statefulstack.monitoring;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.plan.Exporter;
import java.util.List;

/**
 * The system-specific part of monitoring. Alerts on readiness, disks, PodDisruptionBudgets and certificates are shared by all systems.
 *
 * @param title the system's display name, which is also the prefix of its alert names
 * @param ports the names of member ports that serve metrics but have another role
 * @param startTls the STARTTLS exchange, as the blackbox exporter's {@code query_response}; empty for none
 */
@Internal
public record Signals(
        String title,
        List<Alert> alerts,
        List<Panel> panels,
        List<Exporter> exporters,
        List<String> ports,
        String startTls) {
    /** The placeholder in a query for the label matchers that select this stack's metrics. */
    public static final String OWN = "$own";

    /** For stacks without system-specific signals. */
    public static final Signals NONE = new Signals("Stack", List.of(), List.of());

    /** For a system whose plan already has metrics ports. */
    public Signals(String title, List<Alert> alerts, List<Panel> panels) {
        this(title, alerts, panels, List.of(), List.of(), "");
    }
}
