package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.internal.text.yaml.StrictJson;
import dev.statefulstack.internal.text.yaml.YamlDocument;
import dev.statefulstack.internal.text.yaml.YamlReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads and writes JSON in a ConfigMap. */
public final class EmbeddedJson {
    private EmbeddedJson() {}

    /** Returns null unless the text is a JSON object. */
    public static @Nullable MapNode object(String file, String text) {
        List<YamlDocument> read = YamlReader.read(file, text).documents();
        return read.isEmpty() ? null : read.getFirst().root();
    }

    /** Returns the node as JSON in one line. */
    public static String line(Node node) {
        if (node instanceof MapNode map) {
            return map.entries().stream()
                    .map(entry -> Json.write(entry.key().text()).strip() + ":" + line(entry.value()))
                    .collect(Collectors.joining(",", "{", "}"));
        }
        if (node instanceof ListNode list) {
            return list.items().stream().map(EmbeddedJson::line).collect(Collectors.joining(",", "[", "]"));
        }
        ScalarNode scalar = (ScalarNode) node;
        return scalar.kind() == ScalarNode.Kind.STRING
                ? Json.write(scalar.text()).strip()
                : scalar.text();
    }

    /** Returns what {@link #object} has dropped from the text: it reads only the first of several objects, and one value for each key. */
    public static Optional<String> loss(String text, MapNode object) {
        StrictJson.Scan scan = StrictJson.scan(text);
        if (!scan.problem().isEmpty()) {
            return Optional.of("it is not one JSON object: " + scan.problem());
        }
        List<String> repeated = new ArrayList<>(scan.keys());
        keptKeys(object).forEach(repeated::remove);
        return keptKeys(object).count() < scan.keys().size()
                ? Optional.of("an object has the key '" + repeated.getFirst() + "' twice")
                : Optional.empty();
    }

    private static Stream<String> keptKeys(Node node) {
        return switch (node) {
            case MapNode map ->
                Stream.concat(
                        map.entries().stream().map(entry -> entry.key().text()).distinct(),
                        map.entries().stream().flatMap(entry -> keptKeys(entry.value())));
            case ListNode list -> list.items().stream().flatMap(EmbeddedJson::keptKeys);
            default -> Stream.empty();
        };
    }
}
