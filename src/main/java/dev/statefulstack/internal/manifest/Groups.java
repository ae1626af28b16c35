package dev.statefulstack.internal.manifest;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Adds to a multimap like {@code computeIfAbsent}, but without a lambda, whose linking slows down a cold start. */
public final class Groups {
    private Groups() {}

    public static <K, V> void add(Map<K, List<V>> groups, K key, V value) {
        List<V> group = groups.get(key);
        if (group == null) {
            group = new ArrayList<>();
            groups.put(key, group);
        }
        group.add(value);
    }

    /** Returns the first elements, and then those that only the second collection has. */
    public static <T> Set<T> union(Collection<T> first, Collection<T> second) {
        Set<T> all = new LinkedHashSet<>(first);
        all.addAll(second);
        return all;
    }
}
