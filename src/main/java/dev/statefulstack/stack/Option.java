package dev.statefulstack.stack;

import dev.statefulstack.annotation.Internal;
import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The key of a stack option, named after the method that sets it.
 *
 * @param <T> type of the value
 */
@Internal
public final class Option<T> {
    private final String method;
    private final @Nullable Option<T> other;

    private final @Nullable Items<T> items;

    /**
     * The named items in a value, such as users.
     *
     * @param noun their plural, for findings
     */
    record Items<T>(String noun, Function<T, Collection<String>> names) {}

    private Option(String method, @Nullable Option<T> other, @Nullable Items<T> items) {
        this.items = items;
        this.method = method;
        this.other = other;
    }

    public static <T> Option<T> of(String method) {
        return new Option<>(method, null, null);
    }

    /**
     * Creates an option whose value contains named items, such as users. If a later call replaces the value and omits some of them, the
     * stack gets a warning that lists them. An {@linkplain #called alias} that undoes it, such as {@code withoutPlain}, drops them
     * without a warning.
     *
     * @param noun the items' plural
     * @param names returns the items' names. They are printed, so they must not contain secrets
     */
    public static <T> Option<T> holding(String method, String noun, Function<T, Collection<String>> names) {
        return new Option<>(method, null, new Items<>(noun, names));
    }

    /**
     * Creates an option whose method has a shorter overload. If that replaces a call with the argument, the stack gets a warning.
     *
     * @param given describes the optional argument of a value, such as {@code the StorageClass}; null if the value has none
     */
    public static <T> Option<T> withOptionalArgument(String method, Function<T, @Nullable String> given) {
        return holding(
                method,
                "arguments",
                value -> Stream.ofNullable(given.apply(value)).toList());
    }

    /** Returns an alias of this option for another method, whose name findings then quote. */
    public Option<T> called(String method) {
        return new Option<>(method, this, method.startsWith("without") ? null : items);
    }

    String method() {
        return method;
    }

    /** Null for a plain value. */
    @Nullable
    Items<T> items() {
        return items;
    }

    /** Returns the option that settings are stored under, resolving an alias. */
    Option<T> key() {
        return other == null ? this : other;
    }
}
