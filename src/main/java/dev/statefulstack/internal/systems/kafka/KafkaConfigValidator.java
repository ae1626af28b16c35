package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import java.util.List;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates {@code server.properties} settings, whether set by {@code .config} or as environment variables. */
public final class KafkaConfigValidator extends ChecksBase {
    private static final Rule COMPUTED = Rule.fatal(
            "kafka-config-computed",
            "it must match names, ports and replica counts elsewhere in the manifests",
            "Kafka's own checks in kafka.server.KafkaConfig");
    private static final Rule DYNAMIC_QUORUM = Rule.fatal(
            "kafka-dynamic-quorum",
            "the images' entrypoint formats storage without the flags that a dynamic KRaft quorum needs, and exits"
                    + " with an error, even if the storage is already formatted",
            "kafka.docker.KafkaDockerWrapper and kafka-storage format, tested on 3.9, 4.0 and 4.4");
    private static final Rule CONFIG_KEY = Rule.fatal(
            "kafka-config-key-illegal",
            "settings reach the server as environment variables, whose names the image converts to lower case and"
                    + " splits at underscores",
            "kafka.docker.KafkaDockerWrapper");
    private static final Rule CONFIG_VALUE = Rule.fatal(
            "kafka-config-value-illegal",
            "the image writes each setting as one key=value line, and for many keys an empty value stops the server",
            "kafka.docker.KafkaDockerWrapper; tested on Kafka 3.7 to 4.4");
    private static final Rule ESCAPES = Rule.warning(
            "kafka-value-escapes",
            "server.properties has its own escapes, which .config adds and .env does not",
            "kafka.docker.KafkaDockerWrapper; java.util.Properties");
    private static final Rule REFUSED = Rule.fatal(
            "kafka-variable-refused",
            "the image's entrypoint exits before it starts the server",
            "confluentinc/kafka-images kafka/include/etc/confluent/docker/configure");
    private static final Rule LISTENER_CONFIG = Rule.error(
            "kafka-listener-config-unread",
            "Kafka silently ignores the setting, so the listener looks secured but is not",
            "Apache Kafka documentation: listener.name.{listenerName}.{configName}; KIP-103");

    private static final Rule SUPER_USERS = Rule.error(
            "kafka-super-users-missing",
            "the authorizer also denies requests between Kafka nodes, so the controllers never elect a leader",
            "tested on Kafka 4.4.0");

    /** What would replace or weaken the authorization of a secure stack. */
    private static final Pattern OF_AUTHORIZATION = Pattern.compile(
            "authorizer\\.class\\.name|allow\\.everyone\\.if\\.no\\.acl\\.found"
                    + "|(listener\\.name\\.(members|quorum)\\.)?(ssl\\.principal\\.mapping\\.rules|principal\\.builder\\.class)");

    private final @Nullable KafkaDistribution image;
    private final List<Listener> listeners;

    KafkaConfigValidator(Settings settings, Report report, @Nullable KafkaDistribution image) {
        super(settings, report);
        this.image = image;
        this.listeners = Listener.all(settings);
    }

    void run() {
        if (KafkaSecurityMode.of(settings).managesAcls()) {
            authorization();
        } else {
            superUsers();
        }
        for (Setting<KeyValue> setting : settings.options().given(KafkaOptions.CONFIG)) {
            config(setting, setting.get());
            checkNotEscaped(setting, setting.get().value());
        }
        for (Setting<Env> setting : settings.envSettings()) {
            variable(setting, setting.get().name());
            String key = Kafka.setting(setting.get().name());
            if (key != null) {
                String text = setting.get().source() instanceof Env.Text value ? value.text() : null;
                checkKnownSetting(setting, key, setting.get().name(), text);
                checkEscaped(setting, key, text);
            }
        }
    }

    private void authorization() {
        String why = "changes how it authorizes requests";
        for (Setting<KeyValue> setting : settings.options().given(KafkaOptions.CONFIG)) {
            if (OF_AUTHORIZATION.matcher(setting.get().key()).matches()) {
                refuseInSecureStack(setting, why);
            }
        }
        for (Setting<Env> setting : settings.envSettings()) {
            String key = Kafka.setting(setting.get().name());
            if (ConfigKey.SUPER_USERS.name().equals(key)) {
                computed(setting, setting.get().name(), "add super users with .config(\"super.users\", users)");
            } else if (key != null && OF_AUTHORIZATION.matcher(key).matches()) {
                refuseInSecureStack(setting, why);
            }
        }
    }

    private void superUsers() {
        Setting<?> authorizer = null;
        for (Setting<KeyValue> setting : settings.options().given(KafkaOptions.CONFIG)) {
            String key = setting.get().key();
            if (key.equals(ConfigKey.SUPER_USERS.name())) {
                return;
            }
            authorizer = key.equals(ConfigKey.AUTHORIZER.name()) ? setting : authorizer;
        }
        for (Setting<Env> setting : settings.envSettings()) {
            if (setting.get().name().equals(ConfigKey.SUPER_USERS.variable())) {
                return;
            }
        }
        if (authorizer != null) {
            add(
                    SUPER_USERS,
                    authorizer,
                    "ACLs are enabled, but brokers and controllers are not super users",
                    "call .secure() instead; or call .memberPasswords(secret), and"
                            + " .config(\"super.users\", \"User:inter_broker_user;User:controller_user\")");
        }
    }

    private void variable(Setting<Env> setting, String name) {
        if (name.startsWith(KafkaConfig.PREFIX) && isDynamicQuorum(KafkaConfig.key(name))) {
            dynamicQuorum(setting, name);
        } else if (image != null && image.contract().refused().contains(name)) {
            refused(setting, name);
        } else if (!name.equals(KafkaConfig.PERFORMANCE_OPTIONS)
                || image == null
                || image.contract().performanceOptions() != null) {
            computed(setting, name, KafkaConfig.fixForComputedVariable(name));
            if (name.startsWith(KafkaConfig.PREFIX)) {
                checkComputedByListener(setting, KafkaConfig.key(name), name);
                checkIgnoredByListener(setting, KafkaConfig.key(name), name);
            }
        }
    }

    private void config(Setting<KeyValue> setting, KeyValue line) {
        if (isDynamicQuorum(line.key())) {
            dynamicQuorum(setting, line.key());
        } else if (!KafkaConfig.isExpressible(line.key())) {
            add(
                    CONFIG_KEY,
                    setting,
                    "the key '" + line.key() + "' cannot be expressed as an environment variable",
                    "use lower-case letters, digits, dots, dashes and underscores, such as log.retention.hours");
        } else if (image != null && image.contract().refused().contains(KafkaConfig.variable(line.key()))) {
            refused(setting, line.key());
        } else {
            computed(setting, line.key(), KafkaConfig.fixForComputedKey(line.key()));
            checkComputedByListener(setting, line.key(), line.key());
            checkIgnoredByListener(setting, line.key(), line.key());
            singleLetters(setting, line.key());
            if (KafkaConfig.fixForComputedKey(line.key()) == null) {
                checkKnownSetting(setting, line.key(), line.key(), line.value());
            }
        }
        if (line.value().isBlank()
                || line.value().indexOf('\n') >= 0
                || line.value().indexOf('\r') >= 0) {
            add(
                    CONFIG_VALUE,
                    setting,
                    line.value().isBlank() ? "the value is empty" : "the value has more than one line",
                    line.value().isBlank() ? "remove the call to keep Kafka's default" : "write it on one line");
        }
    }

    private void checkEscaped(Setting<Env> setting, String key, @Nullable String value) {
        if (value != null && !value.replaceAll("\\\\(\\\\|u\\p{XDigit}{4})", "").matches("[\\p{ASCII}&&[^\\\\]]*")) {
            add(
                    ESCAPES,
                    setting,
                    "Kafka drops a single backslash, and misreads letters outside ASCII",
                    "call .config(\"" + key + "\", value) instead");
        }
    }

    /** A value from a properties file, or one that was escaped by hand, has only pairs of backslashes. */
    private void checkNotEscaped(Setting<KeyValue> setting, String value) {
        if (value.contains("\\\\") && !value.replace("\\\\", "").contains("\\")) {
            add(
                    ESCAPES,
                    setting,
                    "every backslash is doubled, and Kafka gets both",
                    "write each backslash once, which is \"\\\\\" in Java. If Kafka needs both, call .allow(\""
                            + ESCAPES.id() + "\", reason)");
        }
    }

    private void checkKnownSetting(Setting<?> setting, String key, String written, @Nullable String value) {
        add(setting, KnownKeys.name(key, written, image));
        add(setting, KnownKeys.type(key, written, value, image));
        boolean isOfTls = key.contains("ssl.key") && listeners.stream().anyMatch(Listener::isEncrypted);
        add(
                setting,
                KnownKeys.value(
                        key,
                        written,
                        value,
                        isOfTls
                                ? "remove it: the private keys of .tls(secret) have no password"
                                : KnownKeys.fromSecret(key)));
    }

    private void refused(Setting<?> setting, String name) {
        add(
                REFUSED,
                setting,
                name + " is no longer a setting",
                "remove the call; listeners are computed from .clientPort(n) and the pods' DNS names");
    }

    private void singleLetters(Setting<?> setting, String key) {
        Version kafka = image == null ? null : image.kafka();
        if (image != null && kafka != null && image.breaksSingleLetters(kafka) && KafkaConfig.hasSingleLetter(key)) {
            add(
                    CONFIG_KEY,
                    setting,
                    "'" + key + "' has a single-letter segment",
                    "use at least two letters in each segment, such as a listener name");
        }
    }

    /** Whether the key enables a dynamic quorum, which stores its voters in the metadata log. */
    private static boolean isDynamicQuorum(String key) {
        return key.equals("controller.quorum.bootstrap.servers") || key.equals("controller.quorum.auto.join.enable");
    }

    private void dynamicQuorum(Setting<?> setting, String name) {
        add(
                DYNAMIC_QUORUM,
                setting,
                name + " is for a dynamic quorum",
                "remove it: the stack uses a static KRaft quorum and computes its voters");
    }

    /** Reports a key that the stack already sets for a listener. */
    private void checkComputedByListener(Setting<?> setting, String key, String name) {
        for (Listener listener : listeners) {
            if (listener.config().containsKey(key)) {
                computed(setting, name, "it is computed from the options of the listener " + listener.name());
                return;
            }
        }
    }

    /** Reports a setting for a listener that does not exist, or for TLS or SASL on a listener without it. */
    private void checkIgnoredByListener(Setting<?> setting, String key, String name) {
        if (!key.startsWith(Listener.CONFIG)) {
            return;
        }
        String rest = key.substring(Listener.CONFIG.length());
        StringJoiner names = new StringJoiner(", ");
        for (Listener listener : listeners) {
            String prefix = Listener.lowerCase(listener.name()) + ".";
            if (rest.startsWith(prefix)) {
                String part = rest.substring(prefix.length());
                if ((part.startsWith("ssl.") && !listener.isEncrypted())
                        || (part.contains("sasl.") && !listener.usesSasl())) {
                    add(
                            LISTENER_CONFIG,
                            setting,
                            name + " has no effect: the listener " + listener.name() + " uses " + listener.protocol(),
                            listener.securityFix());
                }
                return;
            }
            names.add(listener.name());
        }
        add(
                LISTENER_CONFIG,
                setting,
                name + " has no effect: there is no such listener; the listeners are " + names,
                "check the listener name");
    }

    private void computed(Setting<?> setting, String name, @Nullable String instead) {
        if (instead != null) {
            add(COMPUTED, setting, name + " is computed", instead);
        }
    }
}
