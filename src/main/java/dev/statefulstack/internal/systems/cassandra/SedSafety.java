package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.text.values.Names;
import org.jspecify.annotations.Nullable;

/**
 * Which values are safe for the image's entrypoint, which inserts them into YAML with {@code sed} and no escaping. Source:
 * docker-library/cassandra docker-entrypoint.sh, tested.
 */
public final class SedSafety {
    private static final Rule UNSAFE = Rule.error(
            "cassandra-sed-unsafe-value",
            "the image writes the value into its configuration with sed and does not escape it: the value is"
                    + " truncated, or the container exits",
            CassandraValidator.ENTRYPOINT);

    private static final String GRAMMAR =
            "use letters, digits, spaces and any of _ . , : - , beginning with a letter or digit";

    private SedSafety() {}

    /** Checks a variable of a manifest. YAML reads a trailing colon as the start of a mapping. */
    public static @Nullable Violation checkVariable(String name, String value) {
        String fix = value.endsWith(":") ? "write IPv6 addresses in full, such as 0:0:0:0:0:0:0:0" : GRAMMAR;
        return isText(value) ? null : new Violation(UNSAFE, name + " is '" + value + "'", fix);
    }

    static @Nullable Violation checkClusterName(String name) {
        return isText(name) ? null : new Violation(UNSAFE.asFatal(), "the cluster name is '" + name + "'", GRAMMAR);
    }

    static @Nullable Violation checkDataCenter(String name) {
        String fix = "use letters, digits and any of _ . - , beginning with a letter or digit";
        return isWord(name) ? null : new Violation(UNSAFE.asFatal(), "the datacenter is '" + name + "'", fix);
    }

    /** Whether the value has no characters that are special to {@code sed} or YAML. */
    static boolean isText(String text) {
        if (text.isEmpty() || !isAlphanumeric(text.charAt(0)) || text.contains(": ")) {
            return false;
        }
        return Names.containsOnly(text, " _.,:-") && !text.endsWith(" ") && !text.endsWith(":");
    }

    /** Like {@link #isText}, but without spaces and separators: for names in lists and replication settings. */
    public static boolean isWord(String text) {
        return isText(text) && text.indexOf(' ') < 0 && text.indexOf(',') < 0 && text.indexOf(':') < 0;
    }

    private static boolean isAlphanumeric(char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    }
}
