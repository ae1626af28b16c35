package dev.statefulstack.internal.ops.drift;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.report.EnvironmentReports;
import dev.statefulstack.internal.plan.report.JsonReport;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Collects the drift of the environments of {@code plan --live}, and adds it to each output format. */
public final class PlanDrift {
    private final List<Object> differences = new ArrayList<>();
    private final Map<String, String> texts = new LinkedHashMap<>();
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
        String heading = "Drift in " + (environment.isEmpty() ? "the cluster" : environment) + ", before this plan:";
        texts.put(heading, text);
        return "\n" + heading + "\n" + text;
    }

    /** Whether a server has less than is declared, and no plan changes those declarations. */
    public boolean fails() {
        return fails;
    }

    /** Returns the whole JSON report. */
    public String json(EnvironmentReports reports) {
        Map<String, @Nullable Object> report = JsonReport.ofEach(reports);
        report.put("drift", differences);
        return Json.write(report);
    }

    /** Returns the lines about each environment that has drift, by their heading. */
    public Map<String, String> texts() {
        return Collections.unmodifiableMap(texts);
    }
}
