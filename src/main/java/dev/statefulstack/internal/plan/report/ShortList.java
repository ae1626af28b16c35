package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.findings.Counts;
import java.util.Collection;

/** Limits the lists in reports and messages. */
public final class ShortList {
    /** Longer lists hide what matters. The details have every item. */
    public static final int MAX_ITEMS = 10;

    private ShortList() {}

    /** Returns the first items, and how many more there are. */
    public static String of(Collection<String> items) {
        return Counts.first(MAX_ITEMS, items);
    }
}
