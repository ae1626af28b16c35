package dev.statefulstack.check;

import dev.statefulstack.annotation.Internal;

/** A number with the singular or plural that it takes. */
@Internal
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
}
