package dev.statefulstack.internal.systems.etcd;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.settings.ServerSettings;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import org.jspecify.annotations.Nullable;

/** Validates {@code config}. */
public final class EtcdConfigValidator extends ChecksBase {

    private static final Rule COMPUTED = Rule.fatal(
            "etcd-config-computed", "it must match the names, ports and volumes in the manifests", "statefulstack");

    private static final Rule ILLEGAL =
            Rule.fatal("etcd-config-illegal", "etcd exits on a flag that it cannot parse", "statefulstack");

    private static final String TOPOLOGY = "name|(data|wal)-dir|listen-(peer|client|metrics)-urls|.*advertise-.*-urls"
            + "|initial-cluster(-token)?|discovery.*|config-file|force-new-cluster.*|proxy|version";

    private static final String TLS =
            "(peer-(client-)?)?(cert-file|key-file|auto-tls)|peer-(trusted-ca-file|client-cert-auth)"
                    + "|(experimental-)?peer-skip-client-san-verification";

    private static final String STATE_FIX =
            "remove it, because each member chooses at its start. .bootstrapped() forbids a bootstrap";

    /** Loads the list only for a stack that has settings. */
    private static final class Known {
        static final ServerSettings FLAGS = new ServerSettings("etcd", Severity.ERROR, "etcd");
    }

    public EtcdConfigValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        for (Setting<KeyValue> call : settings.options().given(EtcdConfig.OPTION)) {
            check(call, call.get().key(), call.get().value());
        }
        for (Setting<Env> call : settings.envSettings()) {
            if (call.get().name().equals(Etcd.variable(EtcdGate.STATE))) {
                add(COMPUTED, call, call.get().name() + " is computed", STATE_FIX);
            }
        }
    }

    private void check(Setting<?> call, String key, String value) {
        String instead = fixForComputed(key);
        if (!key.matches("[a-z][a-z0-9-]*")) {
            add(
                    ILLEGAL,
                    call,
                    "the key is not the name of a flag",
                    "use the name without the leading dashes, such as max-request-bytes");
        } else if (value.chars().anyMatch(Character::isISOControl)) {
            add(ILLEGAL, call, "the value has a line break or another control character", "remove that character");
        } else if (instead != null) {
            add(COMPUTED, call, key + " is computed", instead);
        } else {
            Version version = settings.imageVersion();
            Violation name = Known.FLAGS.remark("flag", key, key, version);
            if (name != null && name.rule().equals(SettingRules.UNKNOWN)) {
                // etcd has no plugins that could read it.
                add(name.rule().as(Severity.WARNING), call, name.what(), "use a flag that etcd --help lists");
            } else {
                add(call, name);
            }
            add(call, Known.FLAGS.value(key, key, value, version));
        }
    }

    private static @Nullable String fixForComputed(String key) {
        if (key.matches(TOPOLOGY)) {
            return "remove the call; the stack derives the members from its name, .namespace and .replicas";
        }
        return switch (key) {
            case "quota-backend-bytes" -> "call .quota(size)";
            case "auto-compaction-mode", "auto-compaction-retention" -> "call .history(time)";
            case "initial-cluster-state" -> STATE_FIX;
            default -> key.matches(TLS) ? "call .tls(secret) or .secure()" : null;
        };
    }
}
