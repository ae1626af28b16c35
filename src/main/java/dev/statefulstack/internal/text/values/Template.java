package dev.statefulstack.internal.text.values;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A template for a generated file, with <code>@{name}</code> placeholders. This syntax has no meaning to Kubernetes, shells, Helm or
 * Flux.
 *
 * <p>A placeholder without a value, or a value without a placeholder, is a bug and throws.
 */
public final class Template {
    private static final Map<String, Template> LOADED = new ConcurrentHashMap<>();

    /** The texts of the loaded templates that have no placeholders. */
    private static final Set<String> FIXED = ConcurrentHashMap.newKeySet();

    private final String file;
    private final String text;

    private Template(String file, String text) {
        this.file = file;
        this.text = text;
    }

    /** Loads {@code templates/<file>} of the source tree. */
    public static Template load(String file) {
        return LOADED.computeIfAbsent(file, Template::read);
    }

    private static Template read(String file) {
        String text = Texts.of(file);
        if (!text.contains("@{")) {
            FIXED.add(text);
        }
        return of(file, text);
    }

    static Template of(String file, String text) {
        return new Template(file, text);
    }

    /** Whether the string is the unchanged text of a template without placeholders, which cannot depend on the user. */
    public static boolean isFixed(String text) {
        return FIXED.contains(text);
    }

    /** Fills in the placeholders. The arguments alternate between name and value. */
    public String fill(String... marksAndValues) {
        if (marksAndValues.length == 0 && isFixed(text)) {
            // All stacks share one instance, which keeps its hash code.
            return text;
        }
        Set<String> unused = new LinkedHashSet<>();
        for (int i = 0; i < marksAndValues.length; i += 2) {
            unused.add(marksAndValues[i]);
        }
        StringBuilder filled = new StringBuilder();
        int from = 0;
        for (int open = text.indexOf("@{"); open >= 0; open = text.indexOf("@{", from)) {
            int close = text.indexOf('}', open);
            if (close < 0) {
                throw new IllegalStateException("template " + file + " has an unterminated placeholder");
            }
            String mark = text.substring(open + 2, close);
            filled.append(text, from, open).append(value(mark, marksAndValues));
            unused.remove(mark);
            from = close + 1;
        }
        if (!unused.isEmpty()) {
            throw new IllegalStateException("template " + file + " has no placeholders " + unused);
        }
        return filled.append(text, from, text.length()).toString();
    }

    private String value(String mark, String... marksAndValues) {
        for (int i = 0; i < marksAndValues.length; i += 2) {
            if (marksAndValues[i].equals(mark)) {
                return marksAndValues[i + 1];
            }
        }
        throw new IllegalStateException("template " + file + " needs a value for the placeholder " + mark);
    }
}
