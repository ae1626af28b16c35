package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Evaluates the selectors of NetworkPolicies, including their expressions. An empty selector selects everything. */
public final class LabelSelectors {
    /** The API server puts each namespace's name into this label. Its other labels are unknown. */
    private static final String NAMESPACE_NAME = "kubernetes.io/metadata.name";

    private LabelSelectors() {}

    public static boolean maySelect(Node selector, String namespace) {
        return Nodes.strings(selector, "matchLabels")
                        .getOrDefault(NAMESPACE_NAME, namespace)
                        .equals(namespace)
                && Nodes.maps(selector, "matchExpressions").stream()
                        .allMatch(term -> !Nodes.text(term, "key").equals(NAMESPACE_NAME) || holds(term, namespace));
    }

    public static boolean selectsAny(@Nullable Node selector, List<Map<String, String>> pods) {
        Map<String, String> wanted = Nodes.strings(selector, "matchLabels");
        List<MapNode> terms = Nodes.maps(selector, "matchExpressions");
        return pods.stream()
                .anyMatch(labels -> labels.entrySet().containsAll(wanted.entrySet())
                        && terms.stream().allMatch(term -> holds(term, labels.get(Nodes.text(term, "key")))));
    }

    /** @param value of the term's label; null where there is no such label */
    private static boolean holds(MapNode term, @Nullable String value) {
        boolean isListed = Nodes.items(term, "values").stream().map(Nodes::text).anyMatch(each -> each.equals(value));
        return switch (Nodes.text(term, "operator")) {
            case "In" -> isListed;
            case "NotIn" -> !isListed;
            case "Exists" -> value != null;
            case "DoesNotExist" -> value == null;
            default -> true;
        };
    }

    /** Returns a selector for generated objects. It also has the values that an overlay has given to the label of these ones. */
    public static String ofGenerated(List<Document> objects) {
        Set<String> managers = new TreeSet<>(List.of(Labels.MANAGER));
        objects.stream().filter(Document::isGenerated).forEach(each -> managers.add(each.label(Labels.MANAGED_BY)));
        // The objects are those of a chart, and Helm overwrites the label when it installs them.
        if (objects.stream().anyMatch(each -> each.isGenerated() && Pruning.isExemptInHelm(each))) {
            managers.add("Helm");
        }
        return Labels.MANAGED_BY
                + (managers.size() == 1 ? "=" + Labels.MANAGER : " in (" + String.join(",", managers) + ")");
    }
}
