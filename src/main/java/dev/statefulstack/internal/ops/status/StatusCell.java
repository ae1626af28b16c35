package dev.statefulstack.internal.ops.status;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One cell of the status. A system may have no such value, and a read may fail; neither is zero.
 *
 * @param known null unless it was read
 */
record StatusCell<T>(@Nullable T known, boolean isUnknown) {
    static final String UNKNOWN = "unknown";

    static <T> StatusCell<T> of(T value) {
        return new StatusCell<>(value, false);
    }

    static <T> StatusCell<T> none() {
        return new StatusCell<>(null, false);
    }

    static <T> StatusCell<T> unknown() {
        return new StatusCell<>(null, true);
    }

    static <T> StatusCell<T> orUnknown(Optional<T> value) {
        return value.map(StatusCell::of).orElseGet(StatusCell::unknown);
    }

    /** The largest value. It is unknown if any is, because that one may be larger. */
    static <T extends Comparable<T>> StatusCell<T> max(List<StatusCell<T>> values) {
        if (values.stream().anyMatch(StatusCell::isUnknown)) {
            return unknown();
        }
        return values.stream()
                .flatMap(value -> Stream.ofNullable(value.known()))
                .max(Comparator.naturalOrder())
                .map(StatusCell::of)
                .orElseGet(StatusCell::none);
    }

    String text(Function<T, String> format) {
        return known != null ? format.apply(known) : isUnknown ? UNKNOWN : "-";
    }

    @Nullable
    Object json(Function<T, Object> format) {
        return known != null ? format.apply(known) : isUnknown ? UNKNOWN : null;
    }
}
