package dev.statefulstack.internal.manifest.diagram;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes boxes and arrows in Mermaid syntax. Source: mermaid-js/mermaid docs/syntax/flowchart.md. */
final class Graph {
    private static final int LONGEST = 80;

    /** Characters that could end a quoted label or be read as markup. */
    private static final String SPECIAL = "\"#<>&`\\";

    /** By part and group; ungrouped boxes have the empty group name. */
    private final Map<String, Map<String, List<String>>> parts = new LinkedHashMap<>();

    private Map<String, List<String>> boxes = new LinkedHashMap<>();
    private final Map<Object, String> ids = new HashMap<>();
    private int count;

    private record Arrow(String from, String to) {}

    private final Map<Arrow, Set<String>> arrows = new LinkedHashMap<>();

    /** Begins a part that has no box in common with the others. Without a name, there is no frame around it. */
    void part(String name) {
        boxes = parts.computeIfAbsent(name, part -> new LinkedHashMap<>());
        ids.clear();
    }

    /**
     * Adds a box, unless there is one for {@code what}.
     *
     * @param what the thing that the box is for
     * @param group the name of the enclosing subgraph, or an empty string
     * @param shape the brackets around the text
     * @return the id of the box
     */
    String box(Object what, String group, Shape shape, List<String> lines) {
        String known = ids.get(what);
        if (known != null) {
            return known;
        }
        String id = "n" + ++count;
        ids.put(what, id);
        List<String> shown = new ArrayList<>();
        for (String line : lines) {
            shown.add(escaped(line));
        }
        boxes.computeIfAbsent(group, name -> new ArrayList<>())
                .add(id + shape.open + '"' + String.join("<br>", shown) + '"' + shape.close);
        return id;
    }

    /** Adds an arrow. The labels of duplicate arrows are joined. */
    void arrow(String from, String to, String text) {
        Set<String> texts = arrows.computeIfAbsent(new Arrow(from, to), arrow -> new LinkedHashSet<>());
        if (!text.isEmpty()) {
            texts.add(escaped(text));
        }
    }

    enum Shape {
        BOX("[", "]"),
        ROUND("([", "])"),
        DISK("[(", ")]");

        private final String open;
        private final String close;

        Shape(String open, String close) {
            this.open = open;
            this.close = close;
        }
    }

    /** Non-ASCII characters become entity codes, so the output is the same in every encoding. */
    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints().limit(LONGEST).forEach(c -> {
            if (c >= ' ' && c < 127 && SPECIAL.indexOf(c) < 0) {
                escaped.append((char) c);
            } else {
                escaped.append(isVisible(c) ? "#" + c + ";" : "?");
            }
        });
        return escaped.append(text.codePointCount(0, text.length()) > LONGEST ? "..." : "")
                .toString();
    }

    private static boolean isVisible(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            default -> true;
        };
    }

    /** The text, with a line feed at its end. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("flowchart LR\n");
        int groups = 0;
        for (Map.Entry<String, Map<String, List<String>>> part : parts.entrySet()) {
            boolean isFramed = !part.getKey().isEmpty();
            String indentation = isFramed ? "    " : "  ";
            if (isFramed) {
                text.append("  subgraph g" + ++groups + "[\"" + escaped(part.getKey()) + "\"]\n");
            }
            for (Map.Entry<String, List<String>> group : part.getValue().entrySet()) {
                boolean named = !group.getKey().isEmpty();
                if (named) {
                    text.append(indentation + "subgraph g" + ++groups + "[\"" + escaped(group.getKey()) + "\"]\n");
                }
                for (String box : group.getValue()) {
                    text.append(indentation)
                            .append(named ? "  " : "")
                            .append(box)
                            .append('\n');
                }
                text.append(named ? indentation + "end\n" : "");
            }
            text.append(isFramed ? "  end\n" : "");
        }
        for (Map.Entry<Arrow, Set<String>> arrow : arrows.entrySet()) {
            String label = String.join(", ", arrow.getValue());
            text.append("  " + arrow.getKey().from() + " -->" + (label.isEmpty() ? "" : "|\"" + label + "\"|") + " "
                    + arrow.getKey().to() + "\n");
        }
        return text.toString();
    }
}
