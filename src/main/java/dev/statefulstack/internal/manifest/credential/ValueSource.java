package dev.statefulstack.internal.manifest.credential;

/**
 * Where a container gets a value from.
 *
 * @param kind {@code Secret} or {@code ConfigMap}; empty for a literal in the pod template
 * @param key empty where it may be any key of the object
 * @param literal never to be printed
 */
public record ValueSource(String kind, String name, String key, String literal) {
    public static final String SECRET = "Secret";
    public static final String CONFIG_MAP = "ConfigMap";

    public static ValueSource of(String kind, String name, String key) {
        return new ValueSource(kind, name, key, "");
    }

    static ValueSource literal(String text) {
        return new ValueSource("", "", "", text);
    }

    public boolean isLiteral() {
        return kind.isEmpty();
    }

    /** {@code Secret kafka-users, key alice}. */
    @Override
    public String toString() {
        return isLiteral() ? "a value in the pod template" : kind + " " + name + (key.isEmpty() ? "" : ", key " + key);
    }
}
