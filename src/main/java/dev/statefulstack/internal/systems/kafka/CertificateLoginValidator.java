package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Login;

/** Validates the options of {@link CertificateLogins}. */
public final class CertificateLoginValidator extends ChecksBase {
    private static final Rule ILLEGAL = Rule.fatal(
            "kafka-certificate-login-illegal",
            "the login could not authenticate with its certificate",
            "statefulstack");

    CertificateLoginValidator(Settings settings, Report report) {
        super(settings, report);
    }

    void run() {
        for (Setting<Login> setting : settings.loginSettings()) {
            Integer generation = setting.get().generation();
            if (generation != null && generation < 1) {
                add(ILLEGAL, setting, "the generation is " + generation, "count from 1");
            } else if (generation != null
                    && KafkaState.authenticates(settings)
                    && KafkaSecurityMode.of(settings).hasBasicListeners()) {
                add(
                        ILLEGAL,
                        setting,
                        "only a secure stack has certificate logins",
                        "call .secure(). In a running cluster, add this call after the last phase");
            }
        }
        Setting<Boolean> external = settings.options().setting(KafkaOptions.EXTERNAL_CERTIFICATES);
        if (settings.options().setting(KafkaOptions.EXTERNAL) == null) {
            reportNoEffect(external, "the stack has no external access", "call .external(...)");
        } else if (CertificateLogins.of(settings).isEmpty()) {
            reportNoEffect(external, "no login has a certificate", "call .secure() and .certificateLogin(name)");
        }
    }
}
