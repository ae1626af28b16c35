package dev.statefulstack.internal.generate.monitoring;

import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.text.values.Sha256;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/** Generates a stack's Grafana dashboard. The JSON contains no <code>${...}</code>, which Flux would substitute. */
final class Dashboard {
    /** Of Grafana's 24 columns. */
    private static final int WIDTH = 8;

    private static final int HEIGHT = 8;
    private static final int IN_A_ROW = 3;

    private Dashboard() {}

    /** @param own the label matchers that select the stack's metrics */
    static ConfigData of(StackModel model, String system, List<Panel> panels, String own) {
        String stack = model.labels().stack();
        String namespace = model.target().namespace();
        // One line per panel keeps the manifest readable in pull requests.
        StringJoiner lines = new StringJoiner(",\n    ");
        for (int i = 0; i < panels.size(); i++) {
            lines.add(Json.write(panel(panels.get(i), i, own))
                    .lines()
                    .map(String::stripLeading)
                    .collect(Collectors.joining()));
        }
        String id = namespace + "/" + stack;
        String text = Template.load("monitoring/dashboard.json")
                .fill(
                        "uid",
                        HexFormat.of().formatHex(Sha256.of(id), 0, 12),
                        "title",
                        system + " " + id,
                        "panels",
                        lines.toString());
        // Grafana's sidecar writes the files of all namespaces to one directory.
        return new ConfigData(
                        stack + "-dashboard",
                        Collections.singletonMap(namespace + "." + stack + ".json", text),
                        Collections.singletonMap("grafana_dashboard", "1"))
                .inPlace();
    }

    private static Object panel(Panel panel, int index, String own) {
        return Json.object(
                "title", panel.title(),
                "targets",
                        List.of(Json.object(
                                "expr",
                                panel.query().replace(Signals.OWN, own),
                                "legendFormat",
                                panel.legend(),
                                "refId",
                                "A")),
                "id", index + 1,
                "type", "timeseries",
                "datasource", Json.object("type", "prometheus", "uid", "$datasource"),
                "gridPos",
                        Json.object(
                                "x", index % IN_A_ROW * WIDTH, "y", index / IN_A_ROW * HEIGHT, "w", WIDTH, "h", HEIGHT),
                "fieldConfig",
                        Json.object(
                                "defaults", Json.object("unit", panel.unit().id, "min", 0), "overrides", List.of()));
    }
}
