package dev.statefulstack.internal.ops.health;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * How much a member uses of a resource at whose limit it refuses work.
 *
 * @param limit {@link #NO_LIMIT} if the server has none, and 0 if it is unknown
 * @param option the call that raises the limit; empty if the member is meant to be full, as a cache is
 */
public record Usage(Resource resource, long used, long limit, String option) {

    public static final long NO_LIMIT = -1;
    public static final String MORE_MEMORY = ".memory(size)";

    /** All but the connections count bytes. */
    public enum Resource {
        MEMORY,
        HEAP,
        DATA,
        QUOTA,
        /** The memory of a primary and its fork while a replica copies it. */
        RESYNC,

        CONNECTIONS;

        public String amount(long number) {
            return this == CONNECTIONS ? Long.toString(number) : (number >> 20) + "Mi";
        }

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    public double share() {
        return (double) used / (double) Math.max(1, limit);
    }

    /** Whether the user should act before the server refuses work. */
    public boolean isNearLimit() {
        return limit > 0 && !option.isEmpty() && share() >= (resource == Resource.RESYNC ? 0.9 : 0.8);
    }

    /** Whether the restart of another member can get this one OOM-killed. */
    public boolean lacksRoom() {
        return resource == Resource.RESYNC && isNearLimit();
    }

    /** Returns the usage of the fullest member, for each resource. */
    public static List<Usage> fullest(List<Usage> ofMembers) {
        Map<Resource, Usage> fullest = new EnumMap<>(Resource.class);
        ofMembers.forEach(usage ->
                fullest.merge(usage.resource, usage, (one, other) -> one.share() >= other.share() ? one : other));
        return List.copyOf(fullest.values());
    }

    /** Returns the line for a usage that {@link #isNearLimit}. */
    public String warning() {
        return "it is nearly full: " + text() + ". Raise the limit with " + option;
    }

    /** Returns a string such as {@code memory 50% (300Mi of 600Mi)}. */
    public String text() {
        String name = resource == Resource.RESYNC ? "memory in a resync" : resource.toString();
        return limit == NO_LIMIT
                ? name + " " + resource.amount(used)
                : name + " " + Math.round(100 * share()) + "% (" + resource.amount(used) + " of "
                        + resource.amount(limit) + ")";
    }
}
