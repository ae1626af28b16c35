package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.lint.settings.ServerSettings;
import org.jspecify.annotations.Nullable;

/** Validates {@code server.properties} keys and values against Kafka's known settings. Loaded on first use. */
public final class KnownKeys {
    private static final ServerSettings ALL = new ServerSettings("Kafka", Severity.WARNING, "kafka", "more-kafka");

    /** The prefix of keys that can follow a SASL mechanism's name. */
    private static final String SASL = "sasl.";

    /** Can also follow a mechanism's name. Source: Apache Kafka documentation, connections.max.reauth.ms. */
    private static final String REAUTHENTICATION = "connections.max.reauth.ms";

    private KnownKeys() {}

    /**
     * The problem with a setting's name; null if Kafka has that setting.
     *
     * @param written the key or variable name as the user wrote it
     */
    public static @Nullable Violation name(String key, String written, @Nullable KafkaDistribution image) {
        String own = withoutListenerPrefix(key);
        String listener = key.substring(0, key.length() - own.length());
        Violation remark = ALL.remark(own, written, image == null ? null : image.kafka());
        if (remark == null || remark.meant().isEmpty()) {
            return remark;
        }
        String meant = listener + remark.meant();
        return remark.meaning(written.equals(key) ? meant : KafkaConfig.variable(meant));
    }

    /**
     * The problem with a secret written as plain text; null if the value is not a secret.
     *
     * @param value null if it comes from a Secret or another reference
     */
    public static @Nullable Violation value(String key, String written, @Nullable String value, String instead) {
        String own = withoutListenerPrefix(key);
        boolean isHarmless = own.equals("sasl.jaas.config") && value != null && !holdsPassword(value);
        return isHarmless ? null : ALL.secret(own, written, value, instead);
    }

    /**
     * The problem with a value's type; null if Kafka may accept the value.
     *
     * @param value null if it comes from a Secret or another reference
     */
    public static @Nullable Violation type(
            String key, String written, @Nullable String value, @Nullable KafkaDistribution image) {
        if (value == null || value.isBlank() || value.strip().lines().count() > 1) {
            return null;
        }
        String own = withoutListenerPrefix(key);
        Violation remark = ALL.value(own, written, value.strip(), image == null ? null : image.kafka());
        // Only a server that has the listener parses its settings.
        return remark == null || own.equals(key) ? remark : remark.as(Severity.WARNING);
    }

    /** The call that takes the value of a setting from a Secret. */
    static String fromSecret(String key) {
        return "call .envFromSecret(\"" + KafkaConfig.variable(key) + "\", \"my-secret\", \"my-key\")";
    }

    /** Whether a JAAS configuration contains a password or another secret. */
    private static boolean holdsPassword(String modules) {
        return modules.contains("assword") || modules.contains("user_") || modules.contains("ecret");
    }

    /** The key without its listener and SASL mechanism prefixes. Source: KIP-103, KIP-86. */
    private static String withoutListenerPrefix(String key) {
        if (!key.startsWith(Listener.CONFIG)) {
            return key;
        }
        String own = key.substring(key.indexOf('.', Listener.CONFIG.length()) + 1);
        int mechanism = Math.max(own.indexOf("." + SASL), own.indexOf("." + REAUTHENTICATION));
        return mechanism < 0 ? own : own.substring(mechanism + 1);
    }
}
