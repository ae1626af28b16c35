package dev.statefulstack.internal.text.values;

import java.util.LinkedHashSet;
import java.util.Set;

/**
 * A template for a generated file, with <code>@{name}</code> placeholders. This syntax has no meaning to Kubernetes, shells, Helm or
 * Flux.
 *
 * <p>A placeholder without a value, or a value without a placeholder, is a bug and throws.
 */
public final class Template {
    private final String file;
    private final String text;

    private Template(String file, String text) {
        this.file = file;
        this.text = text;
    }

    /** Loads {@code templates/<file>} of the source tree. */
    public static Template load(String file) {
        return of(file, Texts.of(file));
    }

    static Template of(String file, String text) {
        return new Template(file, text);
    }

    /** Fills in the placeholders. The arguments alternate between name and value. */
    public String fill(String... marksAndValues) {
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
