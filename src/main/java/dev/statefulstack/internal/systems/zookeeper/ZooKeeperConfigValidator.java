package dev.statefulstack.internal.systems.zookeeper;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.JvmOptions;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.settings.ServerSettings;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;

/** Validates {@code config} and {@code jvmOption}. */
public final class ZooKeeperConfigValidator extends ChecksBase {

    private static final Rule COMPUTED = Rule.fatal(
            "zookeeper-config-computed",
            "it must match the ports, volumes and probes in the manifests",
            "statefulstack");

    private static final Rule ILLEGAL = Rule.fatal(
            "zookeeper-config-illegal", "the server would not get the setting as it is written", "statefulstack");

    private static final String TOPOLOGY = "server\\..*|data(Log)?Dir|(secureC|c)lientPort(Address)?|standaloneEnabled"
            + "|reconfigEnabled|dynamicConfigFile|peerType|metricsProvider\\.http(Host|Port)";

    private static final String SECURITY = "skipACL|(client\\.)?portUnification|ssl\\.(quorum\\.)?clientAuth";

    /** The server turns most settings into system properties with this prefix. */
    private static final String PREFIX = "zookeeper.";

    /** Loads the list only for a stack that has settings. */
    private static final class Known {
        static final ServerSettings SETTINGS = new ServerSettings("ZooKeeper", Severity.WARNING, "zookeeper");
    }

    public ZooKeeperConfigValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        for (Setting<KeyValue> call : settings.options().given(ZooKeeperConfig.OPTION)) {
            checkConfig(call, call.get().key(), call.get().value());
        }
        JvmOptions.check(settings, report, "call .env(\"ZK_SERVER_HEAP\", megabytes)");
        for (Setting<String> call : settings.options().given(JvmOptions.OPTION)) {
            if (call.get().startsWith("-D" + PREFIX)) {
                String[] property = call.get().substring(2 + PREFIX.length()).split("=", 2);
                checkConflicts(call, property[0], property.length == 2 ? property[1] : "");
            }
        }
    }

    private void checkConfig(Setting<?> call, String key, String value) {
        if (!key.matches("\\w[\\w.-]*")) {
            add(ILLEGAL, call, "the key is not the name of a setting", "use a name of zoo.cfg, such as snapCount");
        } else if (key.startsWith(PREFIX)) {
            add(ILLEGAL, call, "ZooKeeper adds the prefix itself", "use the key " + key.substring(PREFIX.length()));
        } else if (key.matches("jute\\.maxbuffer|readonlymode\\.enabled|znode\\.container\\..*")) {
            add(ILLEGAL, call, key + " is only a system property", "call .jvmOption(\"-D" + key + "=" + value + "\")");
        } else if (!value.matches("(?!\\p{Z})\\P{C}+(?<!\\p{Z})")) {
            add(
                    ILLEGAL,
                    call,
                    "the value is empty, begins or ends with whitespace, or has a control character",
                    "write it on one line, without surrounding whitespace");
        } else if (key.matches(".*[pP]assword") && !value.contains("$(")) {
            add(
                    SettingRules.SECRET,
                    call,
                    "the value of " + key + " is a secret",
                    "call .envFromSecret(\"NAME\", secret, key), and use the value \"$(NAME)\"");
        } else {
            checkConflicts(call, key, value);
            Version version = settings.imageVersion();
            add(call, Known.SETTINGS.remark(key, key, version));
            add(call, Known.SETTINGS.value(key, key, value, version));
        }
    }

    private void checkConflicts(Setting<?> call, String key, String value) {
        if (key.matches(TOPOLOGY)
                || new ZooKeeperConfig(settings)
                        .computedLines().stream().anyMatch(line -> line.startsWith(key + "="))) {
            add(
                    COMPUTED,
                    call,
                    key + " is computed",
                    "remove the call; the stack derives it from .replicas, .tls, .secure and .monitoring");
        } else if (key.equals(ZooKeeperConfig.COMMANDS)
                && !value.equals("*")
                && !List.of(value.split(",", -1)).containsAll(ZooKeeperConfig.NEEDED_COMMANDS)) {
            add(
                    COMPUTED,
                    call,
                    "the list lacks a command that probes, health checks or backups send",
                    "include " + String.join(",", ZooKeeperConfig.NEEDED_COMMANDS));
        } else if (key.matches(SECURITY)) {
            refuseInSecureStack(call, "changes how connections are encrypted, authenticated or authorized");
        } else if (key.equals(ZooKeeperConfig.ADMIN_SERVER) && !value.equals("false")) {
            refuseInSecureStack(call, "opens a port without TLS and authentication");
        }
    }
}
