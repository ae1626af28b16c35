package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import org.jspecify.annotations.Nullable;

/** Checks the node settings in a stack's options. */
public final class ElasticsearchConfigValidator extends ChecksBase {
    private static final Rule COMPUTED = Rule.fatal(
            "es-config-computed", "it must match names, ports and counts elsewhere in the manifests", "statefulstack");
    private static final Rule CONFIG_KEY = Rule.fatal(
            "es-config-key-illegal",
            "the image treats an environment variable as a setting only if its name is in lower case and contains a dot",
            "elastic/elasticsearch common/cli/EnvironmentAwareCommand.java");
    private static final Rule CONFIG_VALUE = Rule.fatal(
            "es-config-value-illegal",
            "the server parses each variable as a line of YAML, and does not start if one is invalid",
            "elastic/elasticsearch InternalSettingsPreparer.loadOverrides; tried on 8.19.10");
    private static final Rule SECURE_SETTING = Rule.fatal(
            "es-secure-setting-illegal",
            "the keystore rejects the name, and the pod does not start",
            "elastic/elasticsearch KeyStoreWrapper.validateSettingName");
    private static final Rule CLUSTER_NAME = Rule.fatal(
            "es-cluster-name-illegal",
            "a cluster name must be a string without ':', which separates cluster and index in cross-cluster search",
            "elastic/elasticsearch ClusterName");

    /** Null if unknown. */
    private final @Nullable Version version;

    ElasticsearchConfigValidator(Settings settings, Report report) {
        super(settings, report);
        ElasticsearchDistribution image = ElasticsearchModeler.image(settings);
        version = image == null ? null : image.version();
    }

    void run() {
        clusterName();
        config();
        secureSettings();
    }

    private void clusterName() {
        Setting<String> setting = settings.options().setting(ElasticsearchOptions.CLUSTER_NAME);
        String name = setting == null ? settings.name() : setting.value();
        if (name != null) {
            String misreading = ElasticsearchConfig.misreading(name);
            if (ElasticsearchConfig.isYamlNull(name) || name.indexOf(':') >= 0) {
                add(
                        CLUSTER_NAME,
                        setting,
                        "'" + name + "' is not a valid cluster name",
                        "call .clusterName(\"search\")");
            } else if (misreading != null) {
                add(CLUSTER_NAME, setting, "'" + name + "': " + misreading, "use letters, digits and dashes");
            }
        }
    }

    private void config() {
        for (Setting<KeyValue> setting : settings.options().given(ElasticsearchOptions.CONFIG)) {
            KeyValue line = setting.get();
            if (ElasticsearchConfig.isExpressible(line.key())) {
                setting(setting, line.key(), line.key(), line.value(), ElasticsearchConfig.insteadOf(line.key()));
            } else {
                add(
                        CONFIG_KEY,
                        setting,
                        "'" + line.key() + "' cannot be passed as an environment variable",
                        "use lower-case letters, digits, dashes and underscores, with a dot between them, such as"
                                + " indices.memory.index_buffer_size");
            }
        }
        for (Setting<Env> setting : settings.envSettings()) {
            Env env = setting.get();
            String key = ElasticsearchConfig.key(env.name());
            String value = env.source() instanceof Env.Text text ? text.text() : null;
            setting(setting, env.name(), key, value, ElasticsearchConfig.insteadOfVariable(env.name()));
        }
    }

    /**
     * Checks one setting.
     *
     * @param key null if the variable is not a setting
     * @param value null if unknown
     */
    private void setting(
            Setting<?> setting, String name, @Nullable String key, @Nullable String value, @Nullable String instead) {
        if (instead != null) {
            add(COMPUTED, setting, name + " is computed", instead);
        }
        if (key == null) {
            return;
        }
        if (key.startsWith("xpack.security.authc.anonymous.")) {
            refuseInSecureStack(setting, "admits clients without a password");
        } else if (key.startsWith("transport.profiles.")) {
            refuseInSecureStack(setting, "changes the ports and certificates of the nodes");
        } else if (key.matches("xpack\\.security\\.authc\\.(reserved_realm|realms\\.native\\.[^.]+)\\.enabled")
                && !"true".equals(value)) {
            refuseInSecureStack(setting, "disables its administrator or its logins");
        }
        Violation zen = ElasticsearchRules.checkNotZen(key, name);
        Violation misplaced = zen == null ? ElasticsearchRules.checkNotOfIndex(key, name) : zen;
        if (misplaced != null) {
            add(setting, misplaced);
        } else if (instead == null) {
            add(setting, ElasticsearchConfig.known().remark(key, name, version));
            add(setting, ElasticsearchConfig.type(key, name, value, version));
            add(setting, ElasticsearchConfig.known().secret(key, name, value, secureSetting(key)));
        }
        if (value != null) {
            String misreading = ElasticsearchConfig.misreading(value);
            Violation lock = ElasticsearchRules.checkNoMemoryLock(key, name, value);
            Violation invalid = lock == null ? ElasticsearchRules.checkNotNull(name, value) : lock;
            if (lock != null && Topology.isSingleNode(settings)) {
                reportNoEffect(
                        setting,
                        "the container cannot lock memory; a single node only logs the failure",
                        "remove the call");
            } else if (invalid != null) {
                add(setting, invalid);
            } else if (misreading != null) {
                add(
                        CONFIG_VALUE,
                        setting,
                        (Redactor.isSecret(key, value) ? "the value" : "'" + value + "'") + ": " + misreading,
                        "put the value in single quotes, such as \"'*'\", and double each single quote in it");
            }
        }
    }

    private void secureSettings() {
        for (Setting<ElasticsearchOptions.SecureSetting> setting :
                settings.options().given(ElasticsearchOptions.SECURE_SETTING)) {
            String name = setting.get().name();
            Env.SecretKey value = setting.get().value();
            keyOfObject(setting, value.secret(), value.key());
            if (name.equals(ElasticsearchConfig.BOOTSTRAP_PASSWORD)) {
                add(COMPUTED, setting, name + " is computed", "call .adminPassword(secret, key)");
            } else if (!ElasticsearchConfig.isKeystoreName(name)) {
                add(
                        SECURE_SETTING,
                        setting,
                        "'" + name + "' is not a valid name for a secure setting",
                        "write a name such as s3.client.default.secret_key");
            } else {
                add(setting, ElasticsearchConfig.known().remark(name, name, version));
            }
        }
    }

    /** The call that puts the value into the server's keystore. */
    private static String secureSetting(String key) {
        String word = key.substring(key.lastIndexOf('.') + 1);
        return "call .secureSetting(\"" + key + "\", \"my-secret\", \"" + word + "\")";
    }
}
