package dev.statefulstack.golden;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Gives each line of a generated object its YAML path. It goes by indentation, because abbreviated text need not be valid YAML. */
final class Outline {
    private static final Pattern OPENS_BLOCK_SCALAR = Pattern.compile("(- |.*: )[|>][-+0-9]*");
    private static final String NAMED_ITEM = "- name: ";

    /** @param path of the line's parent, such as {@code spec.containers[kafka].env} */
    record Line(String path, String text) {}

    private record Parent(int indent, String segment, boolean isBlockScalar) {}

    private Outline() {}

    static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    static List<Line> of(List<String> lines) {
        List<Line> outline = new ArrayList<>();
        List<Parent> parents = new ArrayList<>();
        for (String line : lines) {
            String text = line.strip();
            int column = indent(line);
            boolean isItem = text.startsWith("- ");
            if (!parents.isEmpty()
                    && parents.getLast().isBlockScalar()
                    && (text.isEmpty() || column > parents.getLast().indent())) {
                outline.add(new Line(path(parents), line));
                continue;
            }
            // An item's dash is in the column of its list's key.
            int depth = isItem ? column + 1 : column;
            parents.removeIf(parent -> parent.indent() >= depth);
            outline.add(new Line(path(parents), line));
            boolean opensBlock = OPENS_BLOCK_SCALAR.matcher(text).matches();
            if (isItem) {
                String name = text.startsWith(NAMED_ITEM) ? text.substring(NAMED_ITEM.length()) : "";
                parents.add(new Parent(depth, "[" + name + "]", opensBlock));
            }
            int start = isItem ? 2 : 0;
            int colon = text.indexOf(':');
            if (colon >= start) {
                parents.add(new Parent(column + start, "." + text.substring(start, colon), opensBlock));
            }
        }
        return outline;
    }

    private static String path(List<Parent> parents) {
        String path = parents.stream().map(Parent::segment).collect(Collectors.joining());
        return path.startsWith(".") ? path.substring(1) : path;
    }
}
