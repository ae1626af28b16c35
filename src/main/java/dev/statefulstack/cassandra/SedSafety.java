package dev.statefulstack.cassandra;

import dev.statefulstack.internal.text.values.Names;

/**
 * Which values are safe for the image's entrypoint, which inserts them into YAML with {@code sed} and no escaping. Source:
 * docker-library/cassandra docker-entrypoint.sh, tested.
 */
final class SedSafety {
    static final String GRAMMAR = "use letters, digits, spaces and any of _ . , : - , beginning with a letter or digit";

    private SedSafety() {}

    /** Whether the value has no characters that are special to {@code sed} or YAML. */
    static boolean isText(String text) {
        if (text.isEmpty() || !isAlphanumeric(text.charAt(0)) || text.contains(": ")) {
            return false;
        }
        return Names.containsOnly(text, " _.,:-") && !text.endsWith(" ") && !text.endsWith(":");
    }

    /** The fix for an unsafe value. YAML reads a trailing colon as the start of a mapping. */
    static String fix(String text) {
        return text.endsWith(":") ? "write IPv6 addresses in full, such as 0:0:0:0:0:0:0:0" : GRAMMAR;
    }

    /** Like {@link #isText}, but without spaces and separators: for names in lists and replication settings. */
    static boolean isWord(String text) {
        return isText(text) && text.indexOf(' ') < 0 && text.indexOf(',') < 0 && text.indexOf(':') < 0;
    }

    private static boolean isAlphanumeric(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    }
}
