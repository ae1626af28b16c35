package dev.statefulstack.internal.text.values;

import java.util.function.BiFunction;

/**
 * A scan of a string that runs once for each distinct long string. Stacks and environments repeat the same scripts and files, and
 * several passes check each manifest. Instances are thread-safe, and their memory is bounded.
 *
 * @param <T> the result, which all callers share
 */
public final class TextScan<T> {
    /** A shorter string is scanned about as fast as it is looked up. */
    static final int SHORTEST = 200;

    /** Not a record: linking a record's {@code hashCode} slows down every start. */
    private static final class Key {
        private final String name;
        private final String text;

        Key(String name, String text) {
            this.name = name;
            this.text = text;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Key key && name.equals(key.name) && text.equals(key.text);
        }

        @Override
        public int hashCode() {
            return 31 * name.hashCode() + text.hashCode();
        }
    }

    private final BiFunction<String, String, T> scan;
    private final Memo<Key, T> results;

    /** Wraps a pure function of a name and a string. */
    public TextScan(BiFunction<String, String, T> scan) {
        this.scan = scan;
        results = new Memo<>(key -> scan.apply(key.name, key.text), (key, _) -> key.text.length());
    }

    /**
     * Returns the result for a string.
     *
     * @param name its ConfigMap key or variable name; empty if the scan ignores it
     */
    public T of(String name, String text) {
        return text.length() < SHORTEST ? scan.apply(name, text) : results.of(new Key(name, text));
    }
}
