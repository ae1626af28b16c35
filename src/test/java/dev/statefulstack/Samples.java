package dev.statefulstack;

import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/** Selects how many cases a sampling test tries: few in {@code mvn verify}, and many in CI or with {@code -Dsamples=large}. */
public final class Samples {

    private Samples() {}

    public static int size(int small, int large) {
        return "large".equals(System.getProperty("samples")) ? large : small;
    }

    /** Returns all cases, or every tenth for a small sample. */
    public static <T> List<T> of(Collection<T> cases) {
        List<T> all = List.copyOf(cases);
        int step = size(10, 1);
        return IntStream.iterate(0, i -> i < all.size(), i -> i + step)
                .mapToObj(all::get)
                .toList();
    }
}
