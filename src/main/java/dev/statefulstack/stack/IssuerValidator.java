package dev.statefulstack.stack;

import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.stack.StackModel;
import dev.statefulstack.plan.Issuer;

/** Validates the cert-manager issuer of a stack. */
final class IssuerValidator extends ChecksBase {
    private static final Rule WITHOUT_TLS = Rule.error(
            "issuer-without-tls", "an issuer alone does not enable TLS, so traffic stays unencrypted", "statefulstack");

    private IssuerValidator(Settings settings, Report report) {
        super(settings, report);
    }

    static void check(Settings settings, StackModel model, Report report) {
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
