package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;
import java.util.Map;

/** Evaluates label selectors, including matchExpressions. */
final class Selectors {
    private Selectors() {}

    /** Returns the requirement of {@code spec.selector} that the labels fail, or an empty string if it matches them. */
    static String unmet(Document document, Map<String, String> labels) {
        for (MapNode wanted : Nodes.maps(document.root(), "spec", "selector", "matchExpressions")) {
            String key = Nodes.text(wanted, "key");
            String operator = Nodes.text(wanted, "operator");
            List<String> values =
                    Nodes.items(wanted, "values").stream().map(Nodes::text).toList();
            String label = labels.get(key);
            boolean listed = label != null && values.contains(label);
            boolean holds = switch (operator) {
                case "In" -> listed;
                case "NotIn" -> !listed;
                case "Exists" -> label != null;
                case "DoesNotExist" -> label == null;
                default -> true;
            };
            if (!holds) {
                return key + " " + operator + (values.isEmpty() ? "" : " " + values);
            }
        }
        Map<String, String> required = Nodes.strings(document.root(), "spec", "selector", "matchLabels");
        return labels.entrySet().containsAll(required.entrySet()) ? "" : required.toString();
    }
}
