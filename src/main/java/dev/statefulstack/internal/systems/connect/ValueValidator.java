package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.redact.Span;
import dev.statefulstack.plan.Env;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Validates the secrets and references in the values of the workers and their connectors. */
public final class ValueValidator extends ChecksBase {
    private static final Rule VARIABLE = Rule.error(
            "connector-variable-unknown", "Connect would use the reference itself as the value", "statefulstack");
    private static final Rule UNRESOLVED = Rule.warning(
            "connector-reference-unresolved",
            "Connect resolves only ${provider:key} of the providers in config.providers, and uses any other reference as the value",
            "apache/kafka org.apache.kafka.common.config.ConfigTransformer");

    private static final Pattern PROVIDED = Pattern.compile("\\$\\{(\\w[\\w.-]*):([^}]*)}");

    /** Plugins have placeholders of their own, such as <code>${topic}</code>. Those are not in upper case. */
    private static final Pattern PLAIN =
            Pattern.compile("\\$(?:\\{([A-Z_][A-Z0-9_]*)}|\\(([A-Z_][A-Z0-9_]*)\\))|^\\$([A-Z_][A-Z0-9_]+)$");

    /** Other names that end in "key" are those of records' keys. */
    private static final Pattern SECRET = Pattern.compile(
            "(?i).*((secret[._]?access|account|shared[._]?access|sas|app|license|subscription)[._]?key|auth[._]user[._]info|[._]secret|credentials[._]json)");

    private static final String FROM_SECRET =
            "call .envFromSecret(\"NAME\", secret, key), and write ${env:NAME} in the value";

    private final Set<String> variables = new TreeSet<>(List.of(Env.POD_NAME));
    private final List<String> providers;

    ValueValidator(Settings settings, Report report) {
        super(settings, report);
        new Connections(settings).env().forEach(variable -> variables.add(variable.name()));
        settings.envSettings().forEach(call -> variables.add(call.get().name()));
        providers =
                Connector.items(settings.options().sorted(ConnectOptions.CONFIG).getOrDefault("config.providers", ""));
    }

    void check(Setting<?> call, String key, String value) {
        if (Redactor.isCredential(key, value)
                || Redactor.secrets(key, value).stream().anyMatch(Span::isCertain)) {
            add(SettingRules.SECRET, call, key + " contains a secret", FROM_SECRET);
        } else if (SECRET.matcher(key).matches()
                && !value.isBlank()
                && !value.contains("${")
                && !value.contains("$(")) {
            add(SettingRules.SECRET.as(Severity.WARNING), call, key + " contains a secret", FROM_SECRET);
        }
        PROVIDED.matcher(value).results().forEach(each -> checkProvider(call, key, each.group(1), each.group(2)));
        PLAIN.matcher(value).results().forEach(each -> {
            String name = each.group().replaceAll("[${}()]", "");
            add(
                    UNRESOLVED,
                    call,
                    key + " has " + each.group() + ", which Connect does not resolve",
                    variables.contains(name) ? "write " + WorkerConfig.reference(name) : FROM_SECRET);
        });
    }

    private void checkProvider(Setting<?> call, String key, String provider, String name) {
        if (provider.equals("env") && !variables.contains(name)) {
            String meant = Nearest.to(name, variables);
            add(
                    VARIABLE,
                    call,
                    key + " refers to " + name + ", which the workers do not have",
                    meant.isEmpty()
                            ? "call .envFromSecret(\"" + name + "\", secret, key)"
                            : "did you mean " + meant + "?");
        } else if (!provider.equals("env") && !providers.contains(provider)) {
            add(
                    UNRESOLVED,
                    call,
                    key + " refers to the provider " + provider + ", which the workers do not have",
                    FROM_SECRET + ". Or add the provider with .config(\"config.providers\", ...)");
        }
    }
}
