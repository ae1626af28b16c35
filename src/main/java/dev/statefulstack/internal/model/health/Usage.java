package dev.statefulstack.internal.model.health;

import dev.statefulstack.annotation.Internal;
import java.util.Locale;

/**
 * How much a member uses of a resource at whose limit it refuses work.
 *
 * @param option the call that raises the limit; empty if the member is meant to be full, as a cache is
 */
@Internal
public record Usage(Resource resource, long used, long limit, String option) {

    /** Memory and quota count bytes. */
    public enum Resource {
        MEMORY,
        QUOTA,
        CONNECTIONS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public double share() {
        return (double) used / (double) limit;
    }

    /** Whether the user should act before the server refuses work. */
    public boolean isNearLimit() {
        return !option.isEmpty() && share() >= 0.8;
    }

    /** Returns a string such as {@code memory 50% (300Mi of 600Mi)}. */
    public String text() {
        return resource + " " + Math.round(100 * share()) + "% (" + amount(used) + " of " + amount(limit) + ")";
    }

    private String amount(long number) {
        return resource == Resource.CONNECTIONS ? Long.toString(number) : (number >> 20) + "Mi";
    }
}
