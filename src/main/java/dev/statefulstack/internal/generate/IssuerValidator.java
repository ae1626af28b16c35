package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.plan.Issuer;

/** Validates the cert-manager issuer of a stack. */
public final class IssuerValidator extends ChecksBase {
    private static final Rule WITHOUT_TLS = Rule.error(
            "issuer-without-tls", "an issuer alone does not enable TLS, so traffic stays unencrypted", "statefulstack");

    private IssuerValidator(Settings settings, Report report) {
        super(settings, report);
    }

    public static void check(Settings settings, StackModel model, Report report) {
        Setting<Issuer> issuer = settings.options().setting(CommonOptions.ISSUER);
        if (issuer != null) {
            new IssuerValidator(settings, report).run(issuer, model);
        }
    }

    private void run(Setting<Issuer> issuer, StackModel model) {
        objectName(issuer, issuer.get().name());
        if (model.parts().certificates().isEmpty()) {
            add(
                    WITHOUT_TLS,
                    issuer,
                    "the stack does not use TLS",
                    "also call .tls(\"" + settings.name() + "-tls\"), or remove .certificateFrom");
        }
    }
}
