package dev.statefulstack.internal.generate;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.text.redact.Span;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the user's call behind a field of a manifest, so that findings of rules that look at manifests name what the user
 * typed: {@code etcd: .replicas(2)  (Platform.java:42)}.
 */
public final class UserCalls {
    private static final String ENV = " env ";

    private final Settings settings;
    private final String made;

    private UserCalls(Settings settings) {
        this.settings = settings;
        made = settings.options().creationSite().toString();
    }

    /** The same findings, with the user's call where one decided the value. An object that was edited keeps the edit's line. */
    public static List<Finding> in(List<Finding> findings, Settings settings) {
        if (findings.isEmpty()) {
            return findings;
        }
        UserCalls calls = new UserCalls(settings);
        List<Finding> named = new ArrayList<>(findings.size());
        for (Finding finding : findings) {
            Setting<?> call = finding.origin().equals(calls.made) ? calls.callForField(finding.field()) : null;
            if (finding.id().equals(SettingRules.SECRET.id())
                    && finding.origin().equals(calls.made)
                    && call == null) {
                call = calls.withSecret(finding.what());
            }
            if (finding.id().startsWith("env-ref-") && finding.origin().equals(calls.made) && call == null) {
                call = calls.withReference(finding.what());
            }
            named.add(
                    call == null || !call.isExplicit()
                            ? finding
                            : call.finding(finding.rule(), settings.name(), finding.what(), finding.fix()));
        }
        return named;
    }

    private @Nullable Setting<?> callForField(String field) {
        int env = field.indexOf(ENV);
        if (env >= 0) {
            return variable(field.substring(env + ENV.length()));
        }
        if (field.equals("spec.replicas")) {
            return settings.options().setting(CommonOptions.REPLICAS);
        }
        if (field.startsWith("spec.volumeClaimTemplates")) {
            return settings.options().setting(CommonOptions.STORAGE);
        }
        return field.endsWith(" image") ? settings.options().setting(CommonOptions.IMAGE) : null;
    }

    /** The call that put the {@code $(NAME)} of this message into a computed variable. */
    private @Nullable Setting<?> withReference(String what) {
        for (Setting<?> setting : settings.options().everything()) {
            for (Object argument : setting.arguments()) {
                if (argument instanceof String text
                        && EnvReferences.in(text).stream().anyMatch(name -> what.contains("$(" + name + ")"))) {
                    return setting;
                }
            }
        }
        return null;
    }

    /** The call that put the secret of this message into a ConfigMap. */
    private @Nullable Setting<?> withSecret(String what) {
        for (Setting<?> setting : settings.options().everything()) {
            for (List<Span> secrets : setting.secrets()) {
                for (Span secret : secrets) {
                    if (secret.isCertain() && what.equals(SettingRules.secretAsText(secret))) {
                        return setting;
                    }
                }
            }
        }
        return null;
    }

    private @Nullable Setting<?> variable(String name) {
        for (Setting<?> setting : settings.envSettings()) {
            if (name.equals(setting.argument(0))) {
                return setting;
            }
        }
        return null;
    }
}
