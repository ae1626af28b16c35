package dev.statefulstack.internal.generate.monitoring;

import dev.statefulstack.internal.model.Exporter;
import dev.statefulstack.internal.model.Monitor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The system-specific part of monitoring. Alerts on readiness, disks, PodDisruptionBudgets and certificates are shared by all systems.
 *
 * @param title the system's display name, which is also the prefix of its alert names
 * @param ports the names of member ports that serve metrics but have another role
 * @param startTls the STARTTLS exchange, as the blackbox exporter's {@code query_response}; empty for none
 * @param tls that of the {@code ports}; null for HTTP
 */
public record Signals(
        String title,
        List<Alert> alerts,
        List<Panel> panels,
        List<Exporter> exporters,
        List<String> ports,
        String startTls,
        Monitor.@Nullable Tls tls) {
    /** The placeholder in a query for the label matchers that select this stack's metrics. */
    public static final String OWN = "$own";

    /** For stacks without system-specific signals. */
    public static final Signals NONE = new Signals("Stack", List.of(), List.of());

    /** For a system that serves its metrics without TLS. */
    public Signals(
            String title,
            List<Alert> alerts,
            List<Panel> panels,
            List<Exporter> exporters,
            List<String> ports,
            String startTls) {
        this(title, alerts, panels, exporters, ports, startTls, null);
    }

    /** Returns a copy with more alerts. */
    public Signals with(List<Alert> more) {
        List<Alert> all = new ArrayList<>(alerts);
        all.addAll(more);
        return new Signals(title, all, panels, exporters, ports, startTls, tls);
    }

    /** For a system whose plan already has metrics ports. */
    public Signals(String title, List<Alert> alerts, List<Panel> panels) {
        this(title, alerts, panels, List.of(), List.of(), "");
    }
}
