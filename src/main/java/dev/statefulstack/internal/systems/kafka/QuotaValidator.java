package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Validates the quotas of users and client ids. */
public final class QuotaValidator extends ChecksBase {
    private static final Rule ILLEGAL =
            Rule.fatal("kafka-quota-illegal", "Kafka refuses the quota", "Apache Kafka documentation: setting quotas");
    private static final Rule USER = Rule.warning(
            "kafka-quota-user-unknown",
            "Kafka accepts a quota for any name, and then limits nobody",
            "Apache Kafka documentation: setting quotas");

    private static final List<String> KEYS =
            List.of("producer_byte_rate", "consumer_byte_rate", "request_percentage", "controller_mutation_rate");
    private static final Pattern NAME = Pattern.compile("\\*|[A-Za-z0-9_][A-Za-z0-9._-]{0,248}");

    /** Kafka stores a quota as a double, which holds larger whole numbers only approximately. */
    private static final long HIGHEST = 1L << 53;

    QuotaValidator(Settings settings, Report report) {
        super(settings, report);
    }

    void run() {
        Set<String> users = new TreeSet<>(Passwords.users(settings).keySet());
        users.addAll(CertificateLogins.users(settings).keySet());
        for (Setting<KafkaOptions.Quota> setting : settings.options().given(KafkaOptions.QUOTA)) {
            KafkaOptions.Quota quota = setting.get();
            if (!NAME.matcher(quota.name()).matches()) {
                add(
                        ILLEGAL,
                        setting,
                        "'" + quota.name() + "' is not a valid name",
                        "use letters, digits, dots, dashes and underscores, or \"*\" for the default");
            } else if (quota.type().equals(KafkaOptions.Quota.USERS)) {
                user(setting, quota.name(), users);
            }
            if (!KEYS.contains(quota.key())) {
                add(
                        ILLEGAL,
                        setting,
                        "there is no quota '" + quota.key() + "'",
                        "use one of " + String.join(", ", KEYS));
            }
            Long value = Quantities.parseBytes(quota.value());
            if (value == null || value > HIGHEST) {
                add(
                        ILLEGAL,
                        setting,
                        "'" + quota.value() + "' is not a positive, whole number up to 8Pi",
                        "write a number such as \"50\", or a quantity such as \"10Mi\"");
            }
        }
    }

    private void user(Setting<?> setting, String name, Set<String> users) {
        if (name.equals(KafkaOptions.Quota.DEFAULT) || users.contains(name)) {
            return;
        }
        if (!KafkaState.authenticates(settings)) {
            add(USER, setting, "the stack has no users", "call .secure(), or limit a client id with .clientQuota");
            return;
        }
        String meant = Nearest.to(name, users);
        add(
                USER,
                setting,
                "the user '" + name + "' is not declared",
                meant.isEmpty() ? "declare it with .login(\"" + name + "\")" : "did you mean \"" + meant + "\"?");
    }
}
