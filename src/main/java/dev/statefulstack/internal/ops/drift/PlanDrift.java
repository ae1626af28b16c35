package dev.statefulstack.internal.ops.drift;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.report.ChangeReport;
import dev.statefulstack.internal.plan.report.JsonReport;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the drift of the environments of {@code plan --live}, and adds it to each output format. */
public final class PlanDrift {
    /** The plan may take 60,000 of the 65,536 characters of a pull request comment. */
    private static final int COMMENT_LENGTH = 5000;

    private final List<Object> differences = new ArrayList<>();
    private final StringBuilder markdown = new StringBuilder();
    private boolean fails;

    /** Compares one environment, and returns the text that follows its plan. */
    public String add(String environment, Cluster cluster, Snapshot manifests, Change change) {
        Drift drift = Drift.read(cluster.kube(), manifests.documents());
        fails |= drift.hasErrorsDespite(change);
        for (Map<String, @Nullable Object> each : drift.json()) {
            each.put("environment", environment);
            // JSON and Markdown are printed after the last environment, whose context may be another.
            each.put("fix", KubectlText.inContext(cluster.context(), String.valueOf(each.get("fix"))));
            differences.add(each);
        }
        String text = KubectlText.inContext(cluster.context(), drift.text());
        if (text.isEmpty()) {
            return "";
        }
        String heading =
                "\nDrift in " + (environment.isEmpty() ? "the cluster" : environment) + ", before this plan:\n";
        // No name can end an indented code block.
        markdown.append(heading).append('\n').append(text.indent(4));
        return heading + text;
    }

    /** Whether a server has less than is declared, and no plan changes those declarations. */
    public boolean fails() {
        return fails;
    }

    /** Returns the whole JSON report. */
    public String json(Map<String, ChangeReport> reports) {
        return Json.write(Json.object("environments", JsonReport.each(reports), "drift", differences));
    }

    /** Returns the end of the pull request comment. */
    public String markdown() {
        return markdown.length() <= COMMENT_LENGTH
                ? markdown.toString()
                : markdown.substring(0, markdown.lastIndexOf("\n", COMMENT_LENGTH))
                        + "\n\nFor the rest, run `plan --live`.\n";
    }
}
