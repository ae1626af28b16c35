package dev.statefulstack.internal.generate.monitoring;

import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Exporter;
import dev.statefulstack.internal.model.Monitor;
import dev.statefulstack.internal.model.PrometheusSettings;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The monitoring of one stack: its system's signals, combined with those that all stacks share. */
public final class Monitoring {
    private final StackModel model;
    private final PrometheusSettings prometheus;
    private final Signals signals;
    private final KubernetesSignals kubernetes;
    private final List<Exporter> exporters;
    private final Set<Monitor.Endpoint> endpoints = new LinkedHashSet<>();
    private final Set<String> services = new LinkedHashSet<>();
    private final List<Alert> alerts = new ArrayList<>();
    private final @Nullable CertificateProbe probe;

    /** @param hasTls tests whether a client port uses TLS */
    public Monitoring(StackModel model, PrometheusSettings watcher, Signals signals, Predicate<Port> hasTls) {
        this.model = model;
        this.prometheus = watcher;
        this.signals = signals;
        kubernetes = new KubernetesSignals(model);
        exporters = new ArrayList<>(signals.exporters());
        probe = CertificateProbe.of(model, hasTls);

        List<ServiceModel> accesses = new ArrayList<>(model.parts().services());
        exporters.forEach(
                exporter -> accesses.add(exporter.service(model.labels().stack())));
        for (ServiceModel access : accesses) {
            for (Port port : access.ports()) {
                boolean hasOtherRole = signals.ports().contains(port.name());
                if (port.role() == Port.Role.METRICS || hasOtherRole) {
                    endpoints.add(new Monitor.Endpoint(port.name(), null, hasOtherRole ? signals.tls() : null));
                    services.add(access.name());
                }
            }
        }

        if (probe != null) {
            Exporter prober = probe.exporter(signals.startTls());
            exporters.add(prober);
            endpoints.add(probe.endpoint());
            services.add(prober.service(model.labels().stack()).name());
            alerts.add(probe.alert());
        }
        alerts.addAll(0, kubernetes.alerts(services, probe != null));
        alerts.addAll(signals.alerts());
    }

    /** Returns the names of all alerts, including disabled ones. */
    public List<String> alertNames() {
        return alerts.stream().map(this::name).toList();
    }

    /** Returns whether an alert has this name, with or without the system's prefix. */
    public boolean hasAlert(String name) {
        return alerts.stream().anyMatch(alert -> hasName(alert, name));
    }

    /**
     * Returns the model with monitoring added.
     *
     * @param isStopped whether the stack has no pods, and so no alerts
     */
    public StackModel model(boolean isStopped) {
        // A system-specific option may already have added a monitor.
        Set<String> scrapers = new TreeSet<>(prometheus.namespaces());
        Map<String, String> labels = new TreeMap<>(prometheus.labels());
        boolean hasOperator = prometheus.hasOperator();
        for (Monitor earlier : model.parts().monitors()) {
            scrapers.addAll(earlier.scrapers());
            if (earlier.labels() != null) {
                labels.putAll(earlier.labels());
                hasOperator = true;
            }
        }
        Monitor monitor = new Monitor(
                List.copyOf(endpoints),
                exporters,
                List.copyOf(scrapers),
                hasOperator ? labels : null,
                ruleGroups(isStopped));

        List<ConfigData> configs = new ArrayList<>();
        for (Exporter exporter : exporters) {
            if (exporter.config() != null) {
                configs.add(exporter.config());
            }
        }
        if (!prometheus.hasOperator()) {
            configs.add(StandaloneConfig.of(model, monitor, List.copyOf(services)));
        }
        if (prometheus.hasDashboard() && !signals.panels().isEmpty()) {
            List<Panel> panels = new ArrayList<>(kubernetes.panels());
            panels.addAll(signals.panels());
            configs.add(Dashboard.of(model, signals.title(), panels, labelMatchers()));
        }
        return model.withMonitor(monitor, configs);
    }

    /** By Service, not by job: without the Prometheus Operator, each port is a job. */
    private String labelMatchers() {
        return kubernetes.select("service", List.copyOf(services));
    }

    private List<Object> ruleGroups(boolean isStopped) {
        List<Object> rules = new ArrayList<>();
        for (Alert alert : alerts) {
            if (prometheus.disabledAlerts().stream().noneMatch(name -> hasName(alert, name))) {
                rules.add(rule(alert));
            }
        }
        // The group stays, because kubectl apply would not delete a PrometheusRule that has left the manifests.
        return rules.isEmpty() ? List.of() : List.of(Json.object("name", id(), "rules", isStopped ? List.of() : rules));
    }

    private Object rule(Alert alert) {
        String namespace = model.target().namespace();
        String query = alert.query().replace(Signals.OWN, labelMatchers());
        Map<String, String> labels = new TreeMap<>();
        labels.put("namespace", namespace);
        labels.put("stack", model.labels().stack());
        labels.put("severity", alert.severity());
        // Prometheus reads each value as a template.
        prometheus
                .alertLabels()
                .forEach((name, value) -> labels.put(name, value.replaceAll("\\{\\{+", "{{ \"$0\" }}")));
        return Json.object(
                "alert",
                name(alert),
                "expr",
                alert.isNormalInUpdates() ? kubernetes.exceptInUpdates(query) : query,
                "for",
                alert.minutes() + "m",
                "labels",
                labels,
                "annotations",
                Json.object(
                        "summary",
                        id() + ": " + alert.summary(),
                        "description",
                        alert.description() + " To diagnose: statefulstack doctor -n " + namespace + " --ask-servers"));
    }

    private String id() {
        return model.target().namespace() + "/" + model.labels().stack();
    }

    private String name(Alert alert) {
        return signals.title() + alert.name();
    }

    private boolean hasName(Alert alert, String name) {
        return name.equals(alert.name()) || name.equals(name(alert));
    }
}
