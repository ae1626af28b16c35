package dev.statefulstack.internal.text.values;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.ToIntBiFunction;

/**
 * Remembers the results of a pure function, for inputs that repeat in every stack and environment. It is thread-safe, and starts
 * again when it is full, so a long-lived JVM keeps a bounded amount.
 */
public final class Memo<K, V> {
    /** Several times the distinct text of a large environment. */
    static final int MAX_CHARACTERS = 4 << 20;

    /** What an entry costs apart from its text. */
    private static final int OVERHEAD = 100;

    private final Map<K, V> results = new ConcurrentHashMap<>();
    private final AtomicLong characters = new AtomicLong();
    private final Function<K, V> function;
    private final ToIntBiFunction<K, V> size;

    /**
     * Creates an empty memo.
     *
     * @param size the characters that an input and its result keep in memory
     */
    public Memo(Function<K, V> function, ToIntBiFunction<K, V> size) {
        this.function = function;
        this.size = size;
    }

    /** Returns the function's result. The input must be immutable. */
    public V of(K input) {
        V result = results.get(input);
        if (result == null) {
            result = function.apply(input);
            if (characters.addAndGet(size.applyAsInt(input, result) + (long) OVERHEAD) > MAX_CHARACTERS) {
                results.clear();
                characters.set(0);
            } else {
                results.put(input, result);
            }
        }
        return result;
    }
}
