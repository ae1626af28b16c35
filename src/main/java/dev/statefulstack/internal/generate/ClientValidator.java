package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import java.util.Set;

/** Validates how a stack uses another stack's client view. */
public final class ClientValidator extends ChecksBase {
    private static final Rule ELSEWHERE = Rule.error(
            "secret-in-other-namespace",
            "pods can read Secrets only in their own namespace, and do not start if one is missing",
            "Kubernetes API reference, EnvVarSource and SecretVolumeSource");

    private static final Rule ADDRESS_ONLY = Rule.info(
            "client-address-only",
            "the server closes the connection if a client uses the wrong protocol or does not authenticate",
            "statefulstack");

    private static final Rule OTHER_DOMAIN = Rule.warning(
            "client-of-other-domain",
            "cluster DNS resolves Services only in its own cluster domain, so the client cannot resolve the address",
            "Kubernetes documentation: DNS for Services and Pods");

    public ClientValidator(Settings settings, Report report) {
        super(settings, report);
    }

    /** Reports a reference to another stack's Secret in a different namespace. */
    public void secret(Setting<?> setting, Env.SecretKey key) {
        String own = settings.options().find(CommonOptions.NAMESPACE);
        if (key.namespace() != null && !key.namespace().equals(own)) {
            Object first = setting.argument(0);
            String copy = "\"" + key.secret() + "\", \"" + key.key() + "\")";
            add(
                    ELSEWHERE,
                    setting,
                    "the Secret '" + key.secret() + "' is in the namespace '" + key.namespace()
                            + "', and the pods are in '" + own + "'",
                    "use the client view of a stack with .namespace(\"" + own + "\"), or copy the key '"
                            + key.key() + "' to a Secret in '" + own
                            + "' with External Secrets or kubectl, and reference the copy: "
                            + (setting.value() instanceof Env
                                    ? ".envFromSecret(\"" + first + "\", " + copy
                                    : ".secretFile(\"" + first + "\", Env.SecretKey.of(" + copy + ")"));
        }
    }

    /** Reports a client that has the server's address, but not its protocol or credentials. */
    public void address(Setting<?> setting, ClientView view) {
        String own = settings.options().find(CommonOptions.CLUSTER_DOMAIN);
        if (!view.clusterDomain().equals(own)) {
            add(
                    OTHER_DOMAIN,
                    setting,
                    view + " ends in " + view.clusterDomain() + ", but this stack's cluster domain is " + own,
                    "call .clusterDomain(...) with the same domain on both stacks, before .clientView()");
        }
        ClientNeeds needs = view.needs();
        if (needs.text().isEmpty()) {
            return;
        }
        for (Setting<?> other : settings.options().everything()) {
            if (passesConnectionDetails(other, view)) {
                return;
            }
        }
        add(
                ADDRESS_ONLY,
                setting,
                "clients of " + view + " need " + needs.text() + ", and this stack has only the address",
                needs.secrets().isEmpty()
                        ? "reference the Secret that contains the password: .envFromSecret(name, secret, key)"
                        : "also pass these values of clientView(): .protocol()" + (needs.ca() == null ? "" : ", .ca()")
                                + (needs.users() == null || needs.users().isEmpty()
                                        ? ""
                                        : needs.hasCertificates() ? ", .certificate(user)" : ", .password(user)"));
    }

    private boolean passesConnectionDetails(Setting<?> setting, ClientView view) {
        for (Object argument : setting.arguments()) {
            if (argument instanceof String text && view.needs().isNamedIn(text)) {
                return true;
            }
        }
        if (setting.value() instanceof Env variable) {
            return variable.source() instanceof Env.SecretKey key && isOf(view, key.secret());
        }
        return setting.value() instanceof Storage.Files files && isOf(view, files.object());
    }

    /** Any name matches if the Secret is a copy in another namespace, or if the server's options name no Secret. */
    private boolean isOf(ClientView view, String secret) {
        Set<String> secrets = view.needs().secrets();
        return secrets.isEmpty()
                || secrets.contains(secret)
                || !view.namespace().equals(settings.options().find(CommonOptions.NAMESPACE));
    }
}
