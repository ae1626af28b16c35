package dev.statefulstack.nodes;

import dev.statefulstack.kube.Field;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.ObjectMapper;

/** The HTTP API of the Prometheus in {@code monitoring/pod.yaml}. */
record PrometheusApi(Scenario scenario, String address) {
    static final String END = "kubectl -n monitoring delete pod prometheus --ignore-not-found\n";

    /** Starts the pod with the scenario's {@code prometheus.yaml}. */
    static PrometheusApi start(Scenario scenario) {
        scenario.type(END + "sed \"s|FOLDER|$PWD|\" " + resource("pod.yaml") + " | kubectl apply -f -");
        scenario.type("kubectl -n monitoring wait pod/prometheus --for=condition=Ready --timeout=10m");
        return new PrometheusApi(
                scenario, scenario.type("kubectl -n monitoring get pod prometheus -o jsonpath={.status.podIP}"));
    }

    /** Returns the quoted path of a file in {@code src/test/resources/monitoring}. */
    static String resource(String name) {
        return "'" + Path.of("src/test/resources/monitoring", name).toAbsolutePath() + "'";
    }

    List<Field> query(String query) {
        return json(get("query --data-urlencode 'query=" + query + "'"))
                .get("data", "result")
                .items();
    }

    /** Returns the values of one label in the result. */
    List<String> labels(String query, String label) {
        return query(query).stream()
                .map(each -> each.get("metric", label).text())
                .toList();
    }

    String get(String request) {
        return scenario.type(
                "curl -sS --fail-with-body --noproxy '*' -m 60 http://" + address + ":9090/api/v1/" + request);
    }

    static Field json(String text) {
        return new Field(new ObjectMapper().readValue(text, Map.class));
    }
}
