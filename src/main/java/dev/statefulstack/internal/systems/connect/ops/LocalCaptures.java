package dev.statefulstack.internal.systems.connect.ops;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodEdits;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.systems.connect.Capture;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.tree.Trees;
import dev.statefulstack.internal.text.values.Template;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts captures in Compose. A captured table appears only when the application migrates, which is after {@code up}, and no CronJob
 * repeats the Job there. So the Job becomes a service that is ready as soon as it only waits for a table, or has finished.
 */
final class LocalCaptures {
    /** Matches a message of Tables.java. */
    private static final String MISSING = "the table .* does not exist";

    private LocalCaptures() {}

    static List<Document> in(List<Document> stack) {
        boolean captures = stack.stream()
                .flatMap(each -> Nodes.strings(each.root(), "data").entrySet().stream())
                .anyMatch(file ->
                        file.getKey().endsWith(".json") && file.getValue().contains("\"" + Capture.KIND + "\""));
        return stack.stream()
                .map(each -> captures && each.kind().equals("Job") ? asService(new Workload(each)) : each)
                .toList();
    }

    private static Document asService(Workload job) {
        String script = Template.load("connect/await-tables.sh").fill("missing", MISSING);
        MapNode probe = Trees.map(
                "exec",
                Trees.map("command", List.of("sh", "-c", "test -e /tmp/done || grep -qs '" + MISSING + "' /tmp/log")));
        Workload repeated = PodEdits.withMainContainer(job, container -> {
            List<Object> command = new ArrayList<>(List.of("sh", "-c", EnvReferences.escape(script), "await-tables"));
            command.addAll(Nodes.items(container, "command"));
            return container.with("command", Trees.of(command)).withEntry("readinessProbe", probe);
        });
        Document object = PodEdits.withField(repeated, "terminationGracePeriodSeconds", ScalarNode.integer(0))
                .document();
        return object.withRoot(object.root()
                .with("kind", ScalarNode.string("Deployment"))
                .withAt(ScalarNode.string(job.document().stack() + "-" + DesiredState.JOB), "metadata", "name"));
    }
}
