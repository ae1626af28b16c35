package dev.statefulstack.internal.model.resources;

import dev.statefulstack.internal.model.Exporter;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Monitor;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Builds the monitoring objects. ServiceMonitor and PrometheusRule are generic resources, because they are custom resources of the
 * Prometheus Operator. Source: prometheus-operator, monitoring.coreos.com/v1.
 */
final class Monitors {
    private final ResourceFactory factory;
    private final StackModel model;

    Monitors(ResourceFactory factory, StackModel model) {
        this.factory = factory;
        this.model = model;
    }

    void addTo(List<HasMetadata> resources, Monitor monitor) {
        for (Exporter exporter : monitor.exporters()) {
            addTo(resources, exporter);
        }
        Map<String, String> labels = monitor.labels();
        if (labels != null && !monitor.endpoints().isEmpty()) {
            resources.add(ofOperator("ServiceMonitor", labels, scrapes(monitor)));
        }
        if (labels != null && !monitor.ruleGroups().isEmpty()) {
            Map<String, Object> spec = new LinkedHashMap<>();
            spec.put("groups", new ArrayList<>(monitor.ruleGroups()));
            resources.add(ofOperator("PrometheusRule", labels, spec));
        }
    }

    private void addTo(List<HasMetadata> resources, Exporter exporter) {
        ServiceModel access = exporter.service(model.labels().stack());
        Service service = new Services(factory, model).build(access);
        service.getSpec().setSelector(factory.selector(exporter.pod()).getMatchLabels());
        resources.add(service);

        DeploymentSpec spec = new DeploymentSpec();
        spec.setReplicas(1);
        spec.setSelector(factory.selector(exporter.pod()));
        spec.setTemplate(new Pods(factory, model).template(exporter));
        Deployment deployment = new Deployment();
        deployment.setMetadata(factory.metadata(access.name(), PodRole.ALL));
        deployment.setSpec(spec);
        resources.add(deployment);

        if (model.protection().networkPolicies()) {
            resources.add(new SafeguardObjects(factory, model).networkPolicy(access.name(), exporter));
        }
    }

    private Map<String, Object> scrapes(Monitor monitor) {
        Map<String, Object> spec = new LinkedHashMap<>();
        // Otherwise the job label would be the Service name, which differs for each group of members.
        spec.put("jobLabel", Labels.STACK);
        spec.put("selector", selector());
        List<Object> endpoints = new ArrayList<>();
        for (Monitor.Endpoint wanted : monitor.endpoints()) {
            Map<String, Object> endpoint = new LinkedHashMap<>();
            endpoint.put("port", wanted.port());
            if (wanted.target() != null) {
                endpoint.put("path", Monitor.Endpoint.PROBE);
                endpoint.put("params", wanted.parameters());
            }
            Monitor.Tls tls = wanted.tls();
            if (tls != null) {
                endpoint.put("scheme", "https");
                endpoint.put("tlsConfig", tlsConfig(tls));
            }
            endpoints.add(endpoint);
        }
        spec.put("endpoints", endpoints);
        return spec;
    }

    private static Map<String, Object> tlsConfig(Monitor.Tls tls) {
        Map<String, Object> key = new LinkedHashMap<>();
        key.put("name", tls.ca().secret());
        key.put("key", tls.ca().key());
        Map<String, Object> ca = new LinkedHashMap<>();
        ca.put("secret", key);
        Map<String, Object> config = new LinkedHashMap<>();
        config.put("ca", ca);
        config.put("serverName", tls.serverName());
        return config;
    }

    /** Exactly one Service per member has these labels, so no member is scraped twice. */
    private Map<String, Object> selector() {
        Map<String, Object> labels = new LinkedHashMap<>();
        labels.put(Labels.SCRAPE, "true");
        labels.put(Labels.STACK, model.labels().stack());
        Map<String, Object> selector = new LinkedHashMap<>();
        selector.put("matchLabels", labels);
        return selector;
    }

    private GenericKubernetesResource ofOperator(String kind, Map<String, String> labels, Map<String, Object> spec) {
        GenericKubernetesResource resource = new GenericKubernetesResource();
        resource.setApiVersion("monitoring.coreos.com/v1");
        resource.setKind(kind);
        resource.setMetadata(factory.metadata(model.labels().stack(), PodRole.ALL));
        resource.getMetadata().getLabels().putAll(labels);
        resource.setAdditionalProperty("spec", spec);
        return resource;
    }
}
