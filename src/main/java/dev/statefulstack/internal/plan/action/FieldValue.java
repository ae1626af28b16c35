package dev.statefulstack.internal.plan.action;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The value that a patch gives one field.
 *
 * @param path keys, and indexes into lists
 * @param value a string or an integer; null removes the field
 */
public record FieldValue(List<String> path, @Nullable Object value) {
    public FieldValue {
        path = List.copyOf(path);
    }

    public static FieldValue of(@Nullable Object value, String... path) {
        return new FieldValue(List.of(path), value);
    }

    /** Whether the object has the value. The API server stores a quantity in its canonical form, such as 1Ti for 1024Gi. */
    boolean isIn(Document object) {
        Node node = object.root();
        for (String key : path) {
            node = node instanceof ListNode list
                    ? list.items().stream()
                            .skip(Integer.parseInt(key))
                            .findFirst()
                            .orElse(null)
                    : Nodes.find(node, key);
        }
        if (value == null) {
            return node == null;
        }
        return node instanceof ScalarNode live
                && (live.text().equals(value.toString()) || Quantities.isEqual(live.text(), value.toString()));
    }

    /** Returns a strategic merge patch. No path may lead through a list. */
    static String mergePatch(List<FieldValue> fields) {
        if (fields.getFirst().path.isEmpty()) {
            return json(fields.getFirst().value);
        }
        Map<String, List<FieldValue>> children = new LinkedHashMap<>();
        for (FieldValue field : fields) {
            children.computeIfAbsent(field.path.getFirst(), key -> new ArrayList<>())
                    .add(new FieldValue(field.path.subList(1, field.path.size()), field.value));
        }
        StringJoiner patch = new StringJoiner(",", "{", "}");
        children.forEach((key, below) -> patch.add(json(key) + ":" + mergePatch(below)));
        return patch.toString();
    }

    /** Returns a JSON patch that replaces existing fields. */
    static String jsonPatch(List<FieldValue> fields) {
        return fields.stream()
                .map(field -> "{\"op\":\"replace\",\"path\":" + json(field.pointer()) + ",\"value\":"
                        + json(field.value) + "}")
                .collect(Collectors.joining(",", "[", "]"));
    }

    private String pointer() {
        return path.stream()
                .map(key -> "/" + key.replace("~", "~0").replace("/", "~1"))
                .collect(Collectors.joining());
    }

    private static String json(@Nullable Object value) {
        return value == null ? "null" : Json.write(value).strip();
    }
}
