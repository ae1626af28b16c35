package dev.statefulstack.internal.findings;

import java.util.Collection;

/** A number with the singular or plural that it takes. */
public final class Counts {
    private Counts() {}

    /** For a noun with a regular plural: {@code 1 broker}, {@code 3 brokers}. */
    public static String of(long count, String noun) {
        return of(count, noun, noun + "s");
    }

    /** For an irregular plural, or a noun with its verb: {@code 1 broker holds}, {@code 3 brokers hold}. */
    public static String of(long count, String singular, String plural) {
        return count + " " + (count == 1 ? singular : plural);
    }

    /** Returns the first items, and how many more there are: {@code a, b and 3 more}. */
    public static String first(int most, Collection<String> items) {
        return String.join(", ", items.stream().limit(most).toList())
                + (items.size() > most ? " and " + (items.size() - most) + " more" : "");
    }

    /** Returns a size in a unit that is small enough to show progress. */
    public static String bytes(long bytes) {
        return bytes < (10L << 20) ? (bytes >> 10) + " KiB" : (bytes >> 20) + " MiB";
    }
}
