package dev.statefulstack.internal.text.values;

import java.util.ArrayList;
import java.util.List;
import java.util.StringTokenizer;

/** Joins lists, and splits strings into them. */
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

    /** Returns the parts between any of the separator characters, without empty ones. */
    public static List<String> tokens(String text, String separators) {
        List<String> tokens = new ArrayList<>();
        for (StringTokenizer each = new StringTokenizer(text, separators); each.hasMoreTokens(); ) {
            tokens.add(each.nextToken());
        }
        return tokens;
    }
}
