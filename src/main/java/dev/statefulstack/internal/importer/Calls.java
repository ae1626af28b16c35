package dev.statefulstack.internal.importer;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;

/** The Java calls that define one stack, with notes on what could not be converted. */
public final class Calls {
    private static final String INDENT = " ".repeat(8);

    /** If a call does not fit on one line, longer strings become text blocks. */
    private static final int SHORT = 80;

    /** An argument that is Java code, not a string literal. */
    public record Code(String text) {}

    private final List<String> lines = new ArrayList<>();
    private final Set<String> notes = new TreeSet<>();

    private final SecretArguments secrets;

    /** @param factory the factory method of {@code StatefulStack} */
    public Calls(String factory, String name) {
        secrets = new SecretArguments(name, this);
        lines.add("emit(StatefulStack" + call(factory, name));
    }

    /** Adds a call on a new line. Arguments are strings, numbers and {@link Code}. */
    public void add(String method, Object... arguments) {
        secrets.add(method, arguments);
    }

    /** Adds a call whose arguments have no secrets. */
    void addAsIs(String method, Object... arguments) {
        lines.add(INDENT + call(method, arguments));
    }

    /** Adds a call with a string, unless the string is empty. */
    public void addText(String method, String text) {
        if (!text.isEmpty()) {
            add(method, text);
        }
    }

    /** Appends a short call to the previous line. */
    public void join(String method, Object... arguments) {
        lines.add(lines.removeLast() + call(method, arguments));
    }

    static String call(String method, Object... arguments) {
        String call = call(", ", Integer.MAX_VALUE, method, arguments);
        if (INDENT.length() + call.length() <= JavaText.WIDTH) {
            return call;
        }
        String blocks = call(", ", SHORT, method, arguments);
        return blocks.contains("\n") ? blocks : call(",\n" + INDENT + INDENT, SHORT, method, arguments);
    }

    private static String call(String separator, int longest, String method, Object... arguments) {
        StringJoiner call = new StringJoiner(separator, "." + method + "(", ")");
        for (Object argument : arguments) {
            if (argument instanceof String text) {
                boolean block = text.length() > longest
                        || (longest == SHORT && text.trim().contains("\n"));
                call.add(block ? JavaText.block(text, INDENT + INDENT) : JavaText.literal(text));
            } else {
                call.add(argument instanceof Code code ? code.text() : argument.toString());
            }
        }
        return call.toString();
    }

    /** Adds a note on something that was not converted, and what to do about it. */
    public void note(String text) {
        notes.add(text);
    }

    /** Adds a note on a part of the pod spec that no option covers. */
    public void noteUnsupported(String part) {
        note(part + ": if you need it, add it with .edit(StatefulSet.class, ...)");
    }

    @Override
    public String toString() {
        StringBuilder out = new StringBuilder(String.join("\n", lines)).append(");\n");
        out.append(notes.isEmpty() ? "" : "// Not converted:\n");
        notes.forEach(note -> out.append(JavaText.comment("// - ", note)));
        return out.toString();
    }
}
