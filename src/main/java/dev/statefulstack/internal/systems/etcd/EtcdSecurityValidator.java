package dev.statefulstack.internal.systems.etcd;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.plan.Env;

/** Reports the options of an etcd stack that contradict {@code secure()}, or that need it. */
public final class EtcdSecurityValidator extends ChecksBase {
    private static final Rule LOGGED = Rule.error(
            "etcd-secret-logged",
            "etcd logs every environment variable that begins with ETCD_, with its value",
            "etcd-io/etcd pkg/flags/flag.go verifyEnv, setFlagFromEnv");

    public EtcdSecurityValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public void run() {
        if (!EtcdSecurityMode.of(settings.security()).hasUsers()) {
            reportNoEffect(
                    settings.adminPasswordSetting(),
                    "only a secure etcd stack has authentication",
                    "call .secure(), or remove the call");
        }
        for (Setting<Env> setting : settings.envSettings()) {
            checkSetting(setting, setting.get().name());
            if (setting.get().name().startsWith("ETCD_") && setting.get().source() instanceof Env.SecretKey) {
                add(
                        LOGGED,
                        setting,
                        "the value of the Secret would be in the log",
                        "for the password of root, call .secure() and .adminPassword(secret, key). Otherwise, use another name");
            }
        }
        for (Setting<KeyValue> setting : settings.options().given(EtcdConfig.OPTION)) {
            checkSetting(setting, Etcd.variable("--" + setting.get().key()));
        }
    }

    private void checkSetting(Setting<?> setting, String variable) {
        switch (variable) {
            case "ETCD_CLIENT_CERT_AUTH", "ETCD_TRUSTED_CA_FILE" ->
                refuseInSecureStack(setting, "requires client certificates, which logins and etcdctl do not have");
            case "ETCD_LISTEN_CLIENT_HTTP_URLS" -> refuseInSecureStack(setting, "opens another client port");
            case "ETCD_ENABLE_V2" ->
                refuseInSecureStack(setting, "enables the v2 API, to which the permissions do not apply");
            case "ETCD_CONFIG_FILE" -> refuseInSecureStack(setting, "makes etcd ignore the flags for TLS");
            default -> {}
        }
    }
}
