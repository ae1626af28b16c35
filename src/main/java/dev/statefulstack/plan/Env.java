package dev.statefulstack.plan;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An environment variable of a container. */
public record Env(String name, Source source) {
    /** The variable that holds the pod's name. Later variables can reference it. */
    public static final String POD_NAME = "POD_NAME";

    /** The source of a variable's value. {@link Peers} and {@link ClientView} are resolved to strings in the manifest. */
    public sealed interface Source permits Text, Self, SecretKey, ConfigKey, Peers, ClientView {}

    /** A literal value. <code>$(NAME)</code> references a variable that is defined earlier. */
    public record Text(String text) implements Source {
        public Text {
            Objects.requireNonNull(text, "text");
        }
    }

    /** A property of the pod, resolved when it starts. */
    public enum Self implements Source {
        /** The pod's name, such as {@code kafka-0}. */
        NAME,
        /** The pod's ordinal in its StatefulSet. */
        ORDINAL,
        /** The pod's IP address. */
        ADDRESS,
        /** The zone of the pod's Kubernetes node. Requires Kubernetes 1.35 (KEP-4742). */
        ZONE
    }

    /**
     * A reference to a key of an existing Secret. The value never appears in a manifest.
     *
     * @param secret the Secret's name
     * @param key the key in the Secret
     * @param holds a short description of the value, for the list of requirements; null if unknown
     * @param namespace the Secret's namespace if it belongs to another stack; null for the pod's namespace
     */
    public record SecretKey(
            String secret,
            String key,
            @Nullable String holds,
            @Nullable String namespace) implements Source, SecretKeys {
        public SecretKey {
            Objects.requireNonNull(secret, "secret");
            Objects.requireNonNull(key, "key");
        }

        /** Creates a reference without a description. */
        public SecretKey(String secret, String key) {
            this(secret, key, null);
        }

        public SecretKey(String secret, String key, @Nullable String holds) {
            this(secret, key, holds, null);
        }

        /** Creates a reference with a description. Returns null if the Secret or the key is null. */
        public static @Nullable SecretKey of(@Nullable String secret, @Nullable String key, @Nullable String holds) {
            return secret == null || key == null ? null : new SecretKey(secret, key, holds);
        }

        /** Creates a reference. Returns null if the Secret or the key is null. */
        public static @Nullable SecretKey of(@Nullable String secret, @Nullable String key) {
            return of(secret, key, null);
        }

        /** Returns a copy with an explicit namespace, for use by another stack. */
        SecretKey in(String namespace) {
            return new SecretKey(secret, key, holds, namespace);
        }

        @Override
        public List<SecretKey> secretKeys() {
            return List.of(this);
        }

        /** Describes the reference for findings. */
        @Override
        public String toString() {
            return "key " + key + " of Secret " + secret;
        }
    }

    /**
     * A key of a ConfigMap.
     *
     * @param optional whether a missing key leaves the variable unset instead of blocking the pod
     */
    public record ConfigKey(String configMap, String key, boolean optional) implements Source {
        public ConfigKey {
            Objects.requireNonNull(configMap, "configMap");
            Objects.requireNonNull(key, "key");
        }
    }

    public static Env of(String name, String text) {
        return new Env(name, new Text(text));
    }

    /** Returns the variable {@link #POD_NAME}. */
    public static Env podName() {
        return new Env(POD_NAME, Self.NAME);
    }
}
