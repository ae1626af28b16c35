package dev.statefulstack.internal.generate.options;

import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The key of a stack option, named after the method that sets it.
 *
 * @param <T> type of the value
 */
public final class Option<T> {
    private final String method;
    private final @Nullable Option<T> other;

    private final @Nullable Items<T> items;

    private final Order order;
    private final @Nullable Function<Setting<T>, List<String>> recording;

    /**
     * The named items in a value, such as users.
     *
     * @param noun their plural, for findings
     */
    public record Items<T>(String noun, Function<T, Collection<String>> names) {}

    /** How the order of an option's calls affects the stack. */
    public enum Order {
        IRRELEVANT,
        MATTERS,
        /** A call overrides an earlier one that differs only in its last argument. */
        LAST_WINS
    }

    private Option(String method, @Nullable Option<T> other, @Nullable Items<T> items) {
        this(method, other, items, Order.IRRELEVANT, null);
    }

    private Option(
            String method,
            @Nullable Option<T> other,
            @Nullable Items<T> items,
            Order order,
            @Nullable Function<Setting<T>, List<String>> recording) {
        this.order = order;
        this.recording = recording;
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

    /** Creates an option whose calls are not recorded in sorted order. */
    public static <T> Option<T> of(String method, Order order) {
        return new Option<>(method, null, null, order, null);
    }

    /** Returns a new option whose calls are recorded as these {@link CallText} lines, and not by their arguments. */
    public Option<T> recordedAs(Function<Setting<T>, List<String>> lines) {
        return new Option<>(method, other, items, order, lines);
    }

    /** Returns an alias of this option for another method, whose name findings then quote. */
    public Option<T> called(String method) {
        return new Option<>(method, this, method.startsWith("without") ? null : items);
    }

    public String method() {
        return method;
    }

    public Order order() {
        return order;
    }

    public @Nullable Function<Setting<T>, List<String>> recording() {
        return recording;
    }

    /** Null for a plain value. */
    public @Nullable Items<T> items() {
        return items;
    }

    /** Returns the option that settings are stored under, resolving an alias. */
    public Option<T> key() {
        return other == null ? this : other;
    }
}
