package dev.statefulstack.sweep;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Converts between objects and the text that kubectl reads and prints. Both directions are cached, because runs repeat them. */
final class Wire {
    private static final int CAPACITY = 3000;
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final Map<String, List<ObjectNode>> PARSED = new ConcurrentHashMap<>();

    /** By the key in the {@link Store}. */
    private static final Map<String, Printed> PRINTED = new ConcurrentHashMap<>();

    private record Printed(ObjectNode object, String json) {}

    private Wire() {}

    static List<ObjectNode> parse(String yaml) {
        if (PARSED.size() > CAPACITY) {
            PARSED.clear();
        }
        List<ObjectNode> objects = new ArrayList<>();
        for (int start = 0, end; start < yaml.length(); start = end) {
            int separator = yaml.indexOf("\n---\n", start);
            end = separator < 0 ? yaml.length() : separator + 1;
            PARSED.computeIfAbsent(
                            yaml.substring(start, end),
                            document -> YAML.readerFor(ObjectNode.class)
                                    .<ObjectNode>readValues(document)
                                    .readAll())
                    .forEach(object -> objects.add(object.deepCopy()));
        }
        return objects;
    }

    /** Returns the output of {@code kubectl get --ignore-not-found -o yaml}. */
    static String list(List<ObjectNode> objects) {
        return objects.isEmpty()
                ? ""
                : objects.stream()
                        .map(Wire::json)
                        .collect(Collectors.joining(
                                "\n- ",
                                "apiVersion: v1\nitems:\n- ",
                                "\nkind: List\nmetadata:\n  resourceVersion: \"\"\n"));
    }

    private static String json(ObjectNode object) {
        return PRINTED.compute(
                        Store.key(object),
                        (key, last) -> last != null && last.object().equals(object)
                                ? last
                                : new Printed(object.deepCopy(), object.toString()))
                .json();
    }
}
