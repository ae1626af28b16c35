package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.values.TextScan;
import java.util.List;

/** Hides the comments of embedded files and scripts from the rules, because comments are not configuration. */
public final class Comments {
    /** In these formats, a comment may also follow a value. In a properties file, it would be a part of the value. */
    private static final List<String> WITH_TRAILING = List.of("yaml", "yml", "toml", "sh", "bash");

    private static final TextScan<String> BLANKED = new TextScan<>(Comments::scan);

    private Comments() {}

    /**
     * Returns the text with spaces in place of its comments, so that all indexes stay valid.
     *
     * @param name the ConfigMap key or variable name; may be empty
     */
    public static String blanked(String name, String text) {
        return BLANKED.of(name, text);
    }

    private static String scan(String name, String text) {
        String extension = name.indexOf('.') < 0 ? "" : name.substring(name.lastIndexOf('.') + 1);
        String marker = marker(extension);
        boolean hasTrailing = WITH_TRAILING.contains(extension);
        if (extension.equals("xml")) {
            return blankedXml(text);
        }
        if (text.indexOf('\n') < 0 && !hasTrailing && marker.equals("#")) {
            // A single value, which may start with any character.
            return text;
        }
        StringBuilder result = new StringBuilder(text);
        for (int start = 0, end; start < text.length(); start = end + 1) {
            end = start;
            while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
                end++;
            }
            while (start < end && " \t\uFEFF".indexOf(text.charAt(start)) >= 0) {
                start++;
            }
            if (text.startsWith("#", start) || text.startsWith(marker, start)) {
                blank(result, start, end);
            } else if (hasTrailing) {
                blank(result, trailing(text, start, end), end);
            }
        }
        return result.toString();
    }

    /** Returns what starts a comment line in this format, besides {@code #}. */
    private static String marker(String extension) {
        return switch (extension) {
            case "properties" -> "!";
            case "ini", "cnf" -> ";";
            case "config" -> "%";
            case "sql", "lua" -> "--";
            case "js", "hcl", "conf", "alloy" -> "//";
            default -> "#";
        };
    }

    /** Returns where a comment starts after whitespace and outside quotes, or the end of the line. */
    private static int trailing(String text, int start, int end) {
        char quote = 0;
        for (int i = start; i < end; i++) {
            char c = text.charAt(i);
            if (c == '\\' && quote != '\'') {
                i++;
            } else if (quote != 0) {
                quote = c == quote ? 0 : quote;
            } else if (c == '"' || c == '\'') {
                quote = c;
            } else if (c == '#' && Character.isWhitespace(text.charAt(i - 1))) {
                return i;
            }
        }
        return end;
    }

    private static String blankedXml(String text) {
        StringBuilder result = new StringBuilder(text);
        for (int start = text.indexOf("<!--"), end; start >= 0; start = text.indexOf("<!--", end)) {
            end = text.indexOf("-->", start);
            end = end < 0 ? text.length() : end + "-->".length();
            blank(result, start, end);
        }
        return result.toString();
    }

    private static void blank(StringBuilder text, int start, int end) {
        for (int i = start; i < end; i++) {
            text.setCharAt(i, ' ');
        }
    }
}
