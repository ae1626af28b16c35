package dev.statefulstack.internal.compose;

import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Keeps the values of Secrets out of {@code compose.yaml}: it refers to them, and Compose reads them from {@code .env}. */
final class Interpolation {
    /** Around a name, while a string is still being built. No variable or argument can contain this character. */
    private static final String MARK = "\0";

    private final Map<String, String> names = new HashMap<>();
    private final Map<String, String> values = new TreeMap<>();

    /** Returns what stands for a Secret's key until {@link #escape}. */
    String placeholder(String key, String value) {
        String name = names.computeIfAbsent(key, _ -> {
            String free = "SECRET_" + key.replaceAll("\\W", "_").toUpperCase(Locale.ROOT);
            while (values.containsKey(free)) {
                free += "_";
            }
            return free;
        });
        values.put(name, value);
        return MARK + name + MARK;
    }

    /** Returns the tree as Compose must read it: with each dollar sign doubled, and with references for the placeholders. */
    static Node escape(Node tree) {
        return tree.withScalars(scalar -> scalar.kind() == ScalarNode.Kind.STRING
                ? ScalarNode.string(scalar.text().replace("$", "$$").replaceAll(MARK + "(\\w+)" + MARK, "\\${$1}"))
                : scalar);
    }

    /** Source: compose-spec/compose-go dotenv/parser.go. */
    String file() {
        StringBuilder text = new StringBuilder();
        values.forEach((name, value) -> text.append(name)
                .append("=\"")
                .append(value.replaceAll("[\\\\\"$]", "\\\\$0")
                        .replace("\n", "\\n")
                        .replace("\r", "\\r"))
                .append("\"\n"));
        return text.toString();
    }
}
