package dev.statefulstack.internal.text.yaml;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.List;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;

/**
 * The text of a tree for checksums that clusters store, such as that in a Job's name. It must never change, because a
 * renamed Job runs again. So it does not depend on how SnakeYAML spells tabs, trailing spaces and escapes.
 */
public final class ChecksumText {
    private final StringBuilder out = new StringBuilder();

    private ChecksumText() {}

    public static String of(MapNode root) {
        ChecksumText text = new ChecksumText();
        text.node(root, "", true);
        return text.out.toString();
    }

    @SuppressWarnings("IfChainToSwitch") // linking a pattern switch would slow down every start
    private void node(Node node, String indent, boolean last) {
        if (node instanceof ScalarNode scalar) {
            scalar(scalar.text(), Scalars.styleOfValue(scalar, last), indent);
            out.append('\n');
        } else if (node instanceof MapNode map) {
            List<MapNode.Entry> entries = map.entries();
            out.append(entries.isEmpty() ? "{}\n" : "");
            for (int i = 0; i < entries.size(); i++) {
                out.append(i == 0 ? "" : indent);
                entry(entries.get(i), indent, last && i == entries.size() - 1);
            }
        } else if (node instanceof ListNode list) {
            List<Node> items = list.items();
            out.append(items.isEmpty() ? "[]\n" : "");
            for (int i = 0; i < items.size(); i++) {
                out.append(i == 0 ? "" : indent).append("- ");
                node(items.get(i), indent + "  ", last && i == items.size() - 1);
            }
        }
    }

    private void entry(MapNode.Entry entry, String indent, boolean last) {
        boolean isLong = entry.key().text().length() > YamlWriter.LONGEST_SIMPLE_KEY;
        out.append(isLong ? "? " : "");
        scalar(entry.key().text(), Scalars.styleOfKey(entry.key()), indent);
        out.append(isLong ? "\n" + indent : "").append(':');
        boolean hasItems =
                entry.value() instanceof ListNode list && !list.items().isEmpty();
        boolean hasEntries =
                entry.value() instanceof MapNode map && !map.entries().isEmpty();
        String below = hasItems ? indent : indent + "  ";
        out.append(hasItems || hasEntries ? "\n" + below : " ");
        node(entry.value(), below, last);
    }

    private void scalar(String text, ScalarStyle style, String indent) {
        switch (style) {
            case LITERAL -> {
                String first = text.replaceFirst("^\n+", "");
                out.append(first.startsWith(" ") || first.startsWith("\t") ? "|2" : "|");
                out.append(text.endsWith("\n") ? "" : "-").append(text.endsWith("\n\n") ? "+" : "");
                for (String line : text.lines().toList()) {
                    out.append('\n').append(line.isEmpty() ? "" : indent).append(line);
                }
            }
            case DOUBLE_QUOTED -> {
                out.append('"');
                for (int i = 0; i < text.length(); i++) {
                    char c = text.charAt(i);
                    int letter = "\"\\\n\t\r\b\f".indexOf(c);
                    if (letter >= 0) {
                        out.append('\\').append("\"\\ntrbf".charAt(letter));
                    } else if (Scalars.isEscapedInQuotes(c)) {
                        out.append(Scalars.unicodeEscape(c));
                    } else {
                        out.append(c);
                    }
                }
                out.append('"');
            }
            default -> out.append(text);
        }
    }
}
