package dev.statefulstack.internal.systems.postgresql;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Splits a line of {@code pg_hba.conf} as PostgreSQL does: into fields, each with comma-separated values. */
final class HbaLine {
    /**
     * A value of a field.
     *
     * @param isQuoted whether it begins with a quote, which makes a keyword a name
     */
    record Token(String text, boolean isQuoted) {
        boolean is(String keyword) {
            return !isQuoted && text.equals(keyword);
        }
    }

    private HbaLine() {}

    /** Null if the string has several lines, or ends with a line continuation. */
    static @Nullable List<List<Token>> fields(String line) {
        String stripped = line.strip();
        if (stripped.endsWith("\\") || stripped.chars().anyMatch(c -> c == '\n' || c == '\r' || c == 0)) {
            return null;
        }
        List<List<Token>> fields = new ArrayList<>();
        boolean continuesField = false;
        int at = 0;
        while (at < stripped.length() && stripped.charAt(at) != '#') {
            if (" \t,".indexOf(stripped.charAt(at)) >= 0) {
                at++;
                continue;
            }
            int start = at;
            boolean inQuotes = false;
            while (at < stripped.length() && (inQuotes || " \t,#".indexOf(stripped.charAt(at)) < 0)) {
                inQuotes ^= stripped.charAt(at) == '"';
                at++;
            }
            if (!continuesField) {
                fields.add(new ArrayList<>());
            }
            String text = stripped.substring(start, at);
            fields.getLast().add(new Token(text.replace("\"", ""), text.startsWith("\"")));
            continuesField = stripped.startsWith(",", at);
        }
        return fields;
    }
}
