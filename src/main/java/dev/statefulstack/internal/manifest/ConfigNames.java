package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** ConfigMaps that are named by their content: {@code shop-config-0123456789} has the base name {@code shop-config}. */
public final class ConfigNames {
    private static final int DIGITS = 10;
    private static final List<String> REFERENCES = PodReferences.fields("ConfigMap");

    /** Scripts take the stack's settings from a file {@code settings.sh}. Logging configurations are fixed, like programs. */
    private static final Pattern PROGRAM =
            Pattern.compile(".*(?<!settings)\\.(sh|py|java|sql|erl|escript)|.*log4j2?\\.\\w+");

    private ConfigNames() {}

    /** Returns whether a key in a ConfigMap of a built-in system holds one of the library's programs. */
    public static boolean isProgram(String key) {
        return PROGRAM.matcher(key).matches();
    }

    /** Returns the name with the start of a hexadecimal checksum behind it. */
    public static String withHash(String baseName, String checksum) {
        return baseName + "-" + checksum.substring(0, DIGITS);
    }

    /** The base name for a reference, which has no annotation to tell it. Other names stay as they are. */
    public static String withoutHash(String name) {
        int dash = name.length() - DIGITS - 1;
        if (dash < 1 || name.charAt(dash) != '-') {
            return name;
        }
        for (int i = dash + 1; i < name.length(); i++) {
            if (!HexFormat.isHexDigit(name.charAt(i))) {
                return name;
            }
        }
        return name.substring(0, dash);
    }

    public static boolean hasHash(Document document) {
        return document.kind().equals("ConfigMap") && !annotation(document).isEmpty();
    }

    /** The name that all versions of the object have in common. */
    public static String baseName(Document document) {
        return hasHash(document) ? annotation(document) : document.name();
    }

    private static String annotation(Document document) {
        return Nodes.text(document.root(), "metadata", "annotations", Labels.BASE_NAME);
    }

    /** Returns the ConfigMaps of a volume, which may be projected. A stack's data comes before its programs. */
    public static List<String> ofVolume(@Nullable Node volume) {
        Set<String> names = new LinkedHashSet<>();
        if (volume != null) {
            collect(volume, names);
        }
        return List.copyOf(names);
    }

    /** Returns whether it is a ConfigMap with only the library's programs. */
    public static boolean hasPrograms(Document document) {
        return Nodes.text(document.root(), "metadata", "labels", Labels.CONTENT).equals(Labels.PROGRAMS);
    }

    /** The ConfigMaps that the pods below the node refer to, optional ones too. */
    public static Set<String> in(Node node) {
        Set<String> names = new TreeSet<>();
        collect(node, names);
        return names;
    }

    private static void collect(Node node, Set<String> names) {
        if (node instanceof ListNode list) {
            for (Node item : list.items()) {
                collect(item, names);
            }
        } else if (node instanceof MapNode map) {
            for (MapNode.Entry entry : map.entries()) {
                if (REFERENCES.contains(entry.key().text())) {
                    names.add(Nodes.text(entry.value(), "name"));
                } else {
                    collect(entry.value(), names);
                }
            }
        }
    }

    /**
     * The same tree, whose references to these ConfigMaps have their current names.
     *
     * @param names by base name
     */
    public static Node renamed(Node node, Map<String, String> names) {
        if (node instanceof ListNode list) {
            List<Node> items = new ArrayList<>(list.items().size());
            for (Node item : list.items()) {
                items.add(renamed(item, names));
            }
            return new ListNode(items, list.position());
        }
        if (!(node instanceof MapNode map)) {
            return node;
        }
        List<MapNode.Entry> entries = new ArrayList<>(map.entries().size());
        for (MapNode.Entry entry : map.entries()) {
            entries.add(new MapNode.Entry(
                    entry.key(),
                    REFERENCES.contains(entry.key().text()) && entry.value() instanceof MapNode reference
                            ? reference(reference, names)
                            : renamed(entry.value(), names)));
        }
        return new MapNode(entries, map.position());
    }

    private static MapNode reference(MapNode reference, Map<String, String> names) {
        String name = names.get(withoutHash(Nodes.text(reference, "name")));
        if (name == null) {
            return reference;
        }
        List<MapNode.Entry> entries = new ArrayList<>();
        for (MapNode.Entry entry : reference.entries()) {
            entries.add(entry.key().text().equals("name") ? new MapNode.Entry("name", ScalarNode.string(name)) : entry);
        }
        return new MapNode(entries, reference.position());
    }
}
