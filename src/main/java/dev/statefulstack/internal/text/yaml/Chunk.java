package dev.statefulstack.internal.text.yaml;

import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.List;

/**
 * The text of one document, and where it begins.
 *
 * <p>kubectl splits a file at lines that begin with {@code ---} before it parses any YAML (apimachinery
 * pkg/util/yaml/decoder.go, YAMLReader), so an error in one document does not affect the others.
 *
 * @param line of the first character, counted from 1
 * @param column of the first character, counted from 0
 */
record Chunk(String file, String text, int line, int column) {
    private static final String SOURCE = "# Source:";

    /** A chunk that begins in the first column. */
    Chunk(String file, String text, int line) {
        this(file, text, line, 0);
    }

    /** The file position of a line and column within the chunk, both counted from 0. */
    Position position(int line, int column) {
        return new Position(file, this.line + line, (line == 0 ? this.column : 0) + column + 1);
    }

    Position positionOf(int index) {
        int line = 0;
        int start = 0;
        for (int feed = text.indexOf('\n'); feed >= 0 && feed < index; feed = text.indexOf('\n', start)) {
            line++;
            start = feed + 1;
        }
        return position(line, text.codePointCount(start, index));
    }

    /** The position of the first character that is neither whitespace nor comment. */
    Position contentPosition() {
        return positionOf(contentStart(0));
    }

    /** Whether there is nothing but blank lines and comments. */
    boolean isEmpty() {
        return contentStart(0) == text.length();
    }

    /** Returns the text for SnakeYAML, which lacks two things that JSON has: tabs between values, and {@code \\/}. */
    String yaml() {
        if (!isJson() || (text.indexOf('\t') < 0 && !text.contains("\\/"))) {
            return text;
        }
        StringBuilder out = new StringBuilder(text.length());
        boolean quoted = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\' && quoted && i + 1 < text.length()) {
                char escaped = text.charAt(++i);
                out.append(escaped == '/' ? "" : "\\").append(escaped);
            } else {
                quoted ^= c == '"';
                out.append(c == '\t' && !quoted ? ' ' : c);
            }
        }
        return out.toString();
    }

    /** The template that Helm names in the comments before the content; empty without one. */
    String template() {
        String comments = text.substring(0, contentStart(0));
        int source = comments.indexOf(SOURCE);
        if (source < 0) {
            return "";
        }
        int end = comments.indexOf('\n', source);
        return comments.substring(source + SOURCE.length(), end < 0 ? comments.length() : end)
                .strip();
    }

    /** Whether it begins with a directive, such as {@code %YAML 1.2}. */
    boolean isDirective() {
        return text.startsWith("%", contentStart(0));
    }

    /** Whether it is JSON to kubectl, which allows tabs between values. */
    boolean isJson() {
        return text.startsWith("{", contentStart(0));
    }

    /**
     * The documents in the chunk: several if it is a JSON stream. kubectl keeps parsing JSON if the input begins with it
     * (apimachinery pkg/util/yaml/decoder.go, YAMLOrJSONDecoder).
     */
    List<Chunk> documents() {
        List<Chunk> documents = new ArrayList<>();
        Chunk rest = this;
        int from = 0;
        int depth = 0;
        boolean quoted = false;
        for (int i = isJson() ? contentStart(0) : text.length(); i < text.length(); i++) {
            char c = text.charAt(i);
            if (quoted) {
                quoted = c != '"';
                i += c == '\\' ? 1 : 0;
            } else if (c == '"') {
                quoted = true;
            } else if (c == '{' || c == '[') {
                depth++;
            } else if ((c == '}' || c == ']') && --depth == 0) {
                int next = contentStart(i + 1);
                if (!text.startsWith("{", next)) {
                    break;
                }
                Chunk document = new Chunk(file, text.substring(from, i + 1), rest.line, rest.column);
                documents.add(document);
                Position end = document.positionOf(document.text.length());
                rest = new Chunk(file, "", end.line(), end.column() - 1);
                from = i + 1;
                i = next - 1;
            }
        }
        documents.add(new Chunk(file, text.substring(from), rest.line, rest.column));
        return documents;
    }

    /** The index of the next character that is neither whitespace nor comment. */
    private int contentStart(int from) {
        int at = from;
        while (at < text.length() && (text.charAt(at) == '#' || Character.isWhitespace(text.charAt(at)))) {
            int end = text.charAt(at) == '#' ? text.indexOf('\n', at) : at;
            at = end < 0 ? text.length() : end + 1;
        }
        return at;
    }
}
