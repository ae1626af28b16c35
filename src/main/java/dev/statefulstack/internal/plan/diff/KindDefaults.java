package dev.statefulstack.internal.plan.diff;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Texts;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.tree.Position;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The defaults of one kind, or of a part of it, as {@code defaults.yaml} lists them. */
public final class KindDefaults {
    private static final Map<String, KindDefaults> KINDS = read();

    /**
     * @param name of the field, with its mark
     * @param condition the field that has to have one of {@code values}; empty where there is none
     * @param value null for a map
     * @param inside what is filled into the map; empty for others
     */
    private record Default(
            String name,
            char mark,
            String condition,
            List<String> values,
            @Nullable Node value,
            KindDefaults inside) {}

    private final List<Default> defaults = new ArrayList<>();

    private KindDefaults(MapNode listed) {
        for (MapNode.Entry entry : listed.entries()) {
            String[] words = entry.key().text().split(" (?:when|is|or) ", -1);
            char last = words[0].charAt(words[0].length() - 1);
            int marked = last == '?' ? 1 : last == ']' ? 2 : 0;
            defaults.add(new Default(
                    words[0].substring(0, words[0].length() - marked),
                    marked == 0 ? ' ' : last,
                    words.length > 1 ? words[1] : "",
                    words.length > 1 ? List.of(words).subList(2, words.length) : List.of(),
                    entry.value() instanceof MapNode ? null : entry.value(),
                    new KindDefaults(entry.value() instanceof MapNode map ? map : new MapNode(List.of()))));
        }
    }

    /** Empty for a kind that is not listed. */
    static KindDefaults of(String kind) {
        return KINDS.getOrDefault(kind, new KindDefaults(new MapNode(List.of())));
    }

    MapNode fill(MapNode map) {
        if (defaults.isEmpty()) {
            return map;
        }
        Fields fields = new Fields(map);
        for (Default each : defaults) {
            if (!each.condition().isEmpty() && !each.values().contains(fields.text(each.condition()))) {
                continue;
            }
            if (each.mark() == ']') {
                fields.each(each.name(), each.inside()::fill);
            } else if (each.value() != null) {
                fields.orElse(each.name(), each.value());
            } else {
                if (each.mark() == ' ') {
                    fields.orElse(each.name(), new MapNode(List.of()));
                }
                fields.in(each.name(), each.inside()::fill);
            }
        }
        return fields.done();
    }

    /** Marks a value as a default of the API server, by giving it no source spelling. */
    static Node defaulted(Node value, Position place) {
        if (value instanceof ScalarNode scalar) {
            return new ScalarNode(scalar.kind(), scalar.text(), Position.NONE, "");
        }
        if (value instanceof ListNode list) {
            List<Node> items = new ArrayList<>();
            for (Node item : list.items()) {
                items.add(defaulted(item, place));
            }
            return new ListNode(items, place);
        }
        return new MapNode(((MapNode) value).entries(), place);
    }

    /** Whether a value, or all values of a list, are defaults of the API server. */
    public static boolean isDefaulted(@Nullable Node node) {
        if (node instanceof ListNode list) {
            return !list.items().isEmpty() && list.items().stream().allMatch(KindDefaults::isDefaulted);
        }
        return node instanceof ScalarNode scalar
                && scalar.spelling().isEmpty()
                && !scalar.text().isEmpty();
    }

    private static Map<String, KindDefaults> read() {
        Map<String, KindDefaults> kinds = new LinkedHashMap<>();
        String file = "change/defaults.yaml";
        Node root = YamlReader.read(file, Texts.of(file).getBytes(StandardCharsets.UTF_8))
                .documents()
                .getFirst()
                .root();
        for (MapNode.Entry kind : ((MapNode) root).entries()) {
            kinds.put(kind.key().text(), new KindDefaults((MapNode) kind.value()));
        }
        return kinds;
    }
}
