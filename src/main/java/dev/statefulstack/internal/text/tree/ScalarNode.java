package dev.statefulstack.internal.text.tree;

import dev.statefulstack.tree.Position;
import java.util.Objects;

/**
 * A scalar value, kept as its YAML text.
 *
 * @param kind the type; the writer quotes a {@link Kind#STRING} that a parser could mistake for another type
 * @param text the string itself, or the JSON form of another type
 * @param spelling the original text in the file, without quotes and escapes: {@code 0644} for the number 420, {@code on} for
 *     the key {@code true}; otherwise the same as the text
 * @param indent the column at which the lines of a literal block ({@code |}) begin; 0 for all other scalars
 */
public record ScalarNode(Kind kind, String text, Position position, String spelling, int indent) implements Node {
    /** The scalar types of JSON, as Kubernetes distinguishes them. */
    public enum Kind {
        STRING,
        INTEGER,
        FLOAT,
        BOOLEAN,
        NULL
    }

    public ScalarNode {
        Objects.requireNonNull(kind);
        Objects.requireNonNull(text);
        Objects.requireNonNull(position);
        Objects.requireNonNull(spelling);
    }

    public ScalarNode(Kind kind, String text, Position position, String spelling) {
        this(kind, text, position, spelling, 0);
    }

    public ScalarNode(Kind kind, String text, Position position) {
        this(kind, text, position, text);
    }

    /** The position of a character: exact in a literal block ({@code |}), otherwise the start of the scalar. */
    public Position positionOf(int index) {
        if (indent == 0) {
            return position;
        }
        int line = position.line() + 1;
        int start = 0;
        for (int feed = text.indexOf('\n'); feed >= 0 && feed < index; feed = text.indexOf('\n', start)) {
            line++;
            start = feed + 1;
        }
        return new Position(position.file(), line, indent + text.codePointCount(start, index));
    }

    public static ScalarNode string(String text) {
        return new ScalarNode(Kind.STRING, text, Position.NONE);
    }

    public static ScalarNode integer(long value) {
        return new ScalarNode(Kind.INTEGER, Long.toString(value), Position.NONE);
    }

    public static ScalarNode bool(boolean value) {
        return new ScalarNode(Kind.BOOLEAN, Boolean.toString(value), Position.NONE);
    }

    public static ScalarNode nil() {
        return new ScalarNode(Kind.NULL, "null", Position.NONE);
    }

    // Written out in all nodes: the generated methods are slow until the JIT compiler has linked and inlined them.
    @Override
    public boolean equals(Object other) {
        return other instanceof ScalarNode scalar
                && kind == scalar.kind
                && indent == scalar.indent
                && text.equals(scalar.text)
                && spelling.equals(scalar.spelling)
                && position.equals(scalar.position);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }
}
