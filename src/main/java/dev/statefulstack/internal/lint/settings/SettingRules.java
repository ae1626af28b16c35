package dev.statefulstack.internal.lint.settings;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.lint.checks.EnvRules;
import dev.statefulstack.internal.text.redact.Span;
import java.util.List;

/** Rules for the settings of any server. */
public final class SettingRules {
    private static final String SOURCE =
            "the servers' own lists; tried with Kafka 4.4.0, Cassandra 4.1.10 and 5.0.9, Elasticsearch 8.19.21, Redis 8.2.3,"
                    + " Valkey 9.1.2";

    /** For servers that do not start with an unknown setting, it is an error. */
    public static final Rule MISSPELT = Rule.warning(
            "setting-misspelt",
            "Kafka, Cassandra and ZooKeeper ignore an unknown setting silently, and other servers do not start with one",
            SOURCE);

    public static final Rule OTHER_VERSION = Rule.warning(
            "setting-of-another-version",
            "Kafka, Cassandra and ZooKeeper ignore the setting silently, and other servers do not start with it",
            SOURCE);

    public static final Rule UNKNOWN = Rule.info(
            "setting-unknown",
            "unless a plugin or a module reads it, it has no effect, or the server does not start",
            SOURCE);

    public static final Rule INVALID = Rule.error(
            "setting-value-invalid",
            "the server does not start with the value; for PostgreSQL, Patroni drops it, or uses the nearest one in range",
            "the types in the servers' own definitions, and in Patroni's validator");

    public static final Rule SECRET = Rule.error(
                    "setting-secret-as-text",
                    "anyone who can read the manifests or their repository can read the secret",
                    "type PASSWORD in Kafka's jars, SecureSetting in those of Elasticsearch")
            .replacing(EnvRules.PASSWORD.id());

    private SettingRules() {}

    /** Returns the message of {@link #SECRET} for a secret in a ConfigMap. */
    public static String secretAsText(Span secret) {
        return "a ConfigMap has the secret of " + secret.name() + " as plain text";
    }

    /** Whether a finding's value must stay out of logs. A setting with a misspelt name may be a password too. */
    public static boolean hidesValue(Rule rule) {
        return List.of(SECRET.id(), EnvRules.PASSWORD.id(), MISSPELT.id(), OTHER_VERSION.id(), UNKNOWN.id())
                .contains(rule.id());
    }
}
