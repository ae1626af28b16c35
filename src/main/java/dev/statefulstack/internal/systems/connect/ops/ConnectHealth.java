package dev.statefulstack.internal.systems.connect.ops;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.systems.connect.ConnectModeler;
import dev.statefulstack.internal.systems.connect.Connector;
import dev.statefulstack.internal.systems.connect.KafkaConnect;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Asks a worker's REST API. */
public final class ConnectHealth {
    private static final String SILENT = "the REST API does not answer";

    static final HealthCheck WORKER = new HealthCheck(
            ConnectModeler.CONTAINER,
            get("/health"),
            "\"status\"|" + SILENT,
            answer -> answer.contains("\"healthy\"")
                    ? ""
                    : answer.contains(SILENT)
                            ? SILENT + "; the log shows whether the worker waits for Kafka"
                            : "it has not joined the workers' group, or has lost Kafka");

    /** A failed connector does not degrade the stack, because its fix may need a rolling update. */
    static final HealthCheck CONNECTORS = HealthCheck.of(
            ConnectModeler.CONTAINER, get("/connectors?expand=status"), "(?m)^\\{|" + SILENT, ConnectHealth::facts);

    /** The Job restarts only the connectors that it has created. */
    public static final HealthCheck DECLARED = HealthCheck.of(
            ConnectModeler.CONTAINER,
            get("/connectors?expand=status&expand=info"),
            "(?m)^\\{(?!\"error_code\")",
            ConnectHealth::failures);

    private ConnectHealth() {}

    private static List<Fact> failures(String answer) {
        MapNode all = connectors(answer);
        return all == null
                ? List.of(Fact.problem("the state of the connectors is unknown"))
                : all.entries().stream()
                        .filter(each -> !Nodes.text(each.value(), "info", "config", Connector.KIND)
                                        .isEmpty()
                                && states(each).contains("FAILED"))
                        .map(each -> Fact.problem("the connector " + each.key().text() + " has failed"))
                        .toList();
    }

    private static List<String> states(MapNode.Entry connector) {
        List<String> states = new ArrayList<>(List.of(Nodes.text(connector.value(), "status", "connector", "state")));
        Nodes.maps(connector.value(), "status", "tasks").forEach(task -> states.add(Nodes.text(task, "state")));
        return states;
    }

    private static List<String> get(String path) {
        return List.of("bash", ConnectModeler.API, "GET", path);
    }

    /** Stack traces can quote secrets, so they stay in the pod. */
    private static List<Fact> facts(String answer) {
        MapNode all = connectors(answer);
        if (all == null) {
            return answer.contains(SILENT)
                    ? List.of()
                    : List.of(Fact.problem("the state of the connectors is unknown"));
        }
        List<Fact> facts = new ArrayList<>();
        for (MapNode.Entry entry : all.entries()) {
            String name = entry.key().text();
            List<String> states = states(entry);
            String[] next = get("/connectors/" + name + "/status").toArray(String[]::new);
            if (states.contains("FAILED")) {
                facts.add(Fact.problem("the connector " + name + " has failed")
                        .aboutCluster()
                        .why(
                                "it moves no data. apply restarts a declared connector and reports the cause, and so does the CronJob every 10 minutes")
                        .next(next));
            } else if (states.contains("UNASSIGNED")) {
                facts.add(Fact.problem("the connector " + name + " waits for a worker")
                        .aboutCluster()
                        .why("the others take over the tasks of a worker a minute after it has left")
                        .next(next));
            }
        }
        return facts;
    }

    static List<Role> role(String answer, String pod) {
        MapNode all = connectors(answer);
        if (all == null) {
            return List.of();
        }
        int tasks = all.entries().stream()
                .flatMap(entry -> Nodes.maps(entry.value(), "status", "tasks").stream())
                .filter(task -> Nodes.text(task, "state").equals("RUNNING")
                        && Nodes.text(task, "worker_id").startsWith(pod + "."))
                .toList()
                .size();
        return List.of(Role.other("runs " + Counts.of(tasks, "task")));
    }

    private static @Nullable MapNode connectors(String answer) {
        return answer.lines()
                .filter(line -> line.startsWith("{") && !line.startsWith("{\"error_code\""))
                .findFirst()
                .map(KafkaConnect::json)
                .orElse(null);
    }
}
