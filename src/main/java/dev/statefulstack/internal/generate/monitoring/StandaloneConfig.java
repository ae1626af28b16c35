package dev.statefulstack.internal.generate.monitoring;

import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Monitor;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Trees;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The configuration for a Prometheus without the Operator. Targets get the Operator's labels, so that the queries are the same. */
final class StandaloneConfig {
    private static final String META = "__meta_kubernetes_";

    private StandaloneConfig() {}

    static ConfigData of(StackModel model, Monitor monitor, List<String> services) {
        List<Object> jobs = new ArrayList<>();
        for (Monitor.Endpoint endpoint : monitor.endpoints()) {
            jobs.add(job(model, endpoint, services));
        }
        Map<String, String> files = new TreeMap<>();
        files.put("scrape.yaml", text("scrape_configs", jobs));
        files.put("rules.yaml", text("groups", monitor.ruleGroups()));
        return new ConfigData(model.labels().stack() + "-prometheus", files).inPlace();
    }

    private static Object job(StackModel model, Monitor.Endpoint endpoint, List<String> services) {
        String namespace = model.target().namespace();
        Map<String, @Nullable Object> job =
                Json.object("job_name", namespace + "/" + model.labels().stack() + "/" + endpoint.port());
        if (endpoint.target() != null) {
            job.put("metrics_path", Monitor.Endpoint.PROBE);
            job.put("params", endpoint.parameters());
        }
        if (endpoint.tls() != null) {
            job.put("scheme", "https");
            // This Prometheus cannot read the CA in the stack's Secret. It sends no credentials.
            job.put("tls_config", Json.object("insecure_skip_verify", true));
        }
        job.put(
                "kubernetes_sd_configs",
                List.of(Json.object("role", "endpointslice", "namespaces", Json.object("names", List.of(namespace)))));
        job.put(
                "relabel_configs",
                List.of(
                        keep("service_name", String.join("|", services)),
                        keep("endpointslice_port_name", endpoint.port()),
                        label("namespace", "namespace"),
                        label("service_name", "service"),
                        label("pod_name", "pod")));
        return job;
    }

    private static Object keep(String source, String pattern) {
        return Json.object("source_labels", List.of(META + source), "regex", pattern, "action", "keep");
    }

    private static Object label(String source, String name) {
        return Json.object("source_labels", List.of(META + source), "target_label", name);
    }

    private static String text(String key, List<Object> items) {
        return YamlWriter.write(List.of(new MapNode(List.of(new MapNode.Entry(key, Trees.of(items))))));
    }
}
