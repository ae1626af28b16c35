package dev.statefulstack.internal.text.values;

import java.util.ArrayList;
import java.util.List;

/** Joins lists. */
public final class Lists {
    private Lists() {}

    /** Returns a new list with the items of all, in their order. */
    @SafeVarargs
    public static <T> List<T> concat(List<? extends T>... lists) {
        List<T> all = new ArrayList<>();
        for (List<? extends T> list : lists) {
            all.addAll(list);
        }
        return all;
    }
}
