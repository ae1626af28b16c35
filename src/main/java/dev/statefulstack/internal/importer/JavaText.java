package dev.statefulstack.internal.importer;

import dev.statefulstack.internal.findings.Printable;

/** Quotes strings from manifests as Java literals and comments. No content can escape its literal or comment. */
final class JavaText {
    static final int WIDTH = 120;

    private JavaText() {}

    static String literal(String text) {
        return '"' + escaped(text).replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }

    /** Returns an indented text block. A single long line is wrapped after spaces and commas. */
    static String block(String text, String indent) {
        if (text.chars().anyMatch(c -> c > ' ' && Character.isWhitespace(c))) {
            // The compiler would strip these from line ends.
            return literal(text);
        }
        String body = escaped(text).replace(" \n", "\\s\n");
        body = body.contains("\"\"\"") ? body.replace("\"", "\\\"") : body;
        if (text.indexOf('\n') < 0) {
            body = body.replaceAll("(.{40,90}[ ,])(?=.{20})", "$1\\\\\n");
            if (body.indexOf('\n') < 0) {
                return literal(text);
            }
        }
        StringBuilder out = new StringBuilder("\"\"\"\n");
        for (String line : (text.endsWith("\n") ? body : body + "\\").lines().toList()) {
            out.append(line.isEmpty() ? "" : indent).append(line).append('\n');
        }
        return out.append(indent).append("\"\"\"").toString();
    }

    /** @param first the comment's prefix, such as {@code // - } */
    static String comment(String first, String text) {
        StringBuilder out = new StringBuilder(first);
        int length = first.length();
        for (String word : escaped(text).strip().split("\\s+", -1)) {
            if (length > first.length() && length + word.length() >= WIDTH) {
                out.append("\n//").append(" ".repeat(first.length() - 2));
                length = first.length();
            }
            out.append(length > first.length() ? " " : "").append(word);
            length += word.length() + 1;
        }
        return out.append('\n').toString();
    }

    /**
     * Keeps line feeds. Doubles all backslashes, also in comments, where the compiler would read a Unicode escape of a line
     * feed as the end of the comment.
     */
    private static String escaped(String text) {
        return Printable.text(text.replace("\\", "\\\\").replace("\t", "\\t").replace("\r", "\\r"));
    }
}
