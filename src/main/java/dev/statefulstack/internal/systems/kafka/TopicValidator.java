package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.GrantTargets;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.GrantKind;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.OptionValues;
import dev.statefulstack.plan.OwnedTopic;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Validates topics, their settings, the grants that name them, and the image of their Job. */
public final class TopicValidator extends ChecksBase {
    private static final Rule ILLEGAL = Rule.fatal(
            "kafka-topic-illegal",
            "Kafka refuses to create the topic",
            "apache/kafka org.apache.kafka.common.internals.Topic; ReplicationControlManager");
    private static final Rule CONFIG = Rule.fatal(
            "kafka-topic-config-illegal",
            "Kafka refuses the setting, and does not create a topic that has it",
            "apache/kafka org.apache.kafka.storage.internals.log.LogConfig");
    private static final Rule CONFIG_UNKNOWN = Rule.warning(
            "kafka-topic-config-unknown",
            "Kafka does not create a topic with a setting that it does not know",
            "apache/kafka org.apache.kafka.storage.internals.log.LogConfig");
    private static final Rule NO_SPARE = Rule.warning(
            "kafka-topic-without-spare-replica",
            "while one broker restarts, producers with acks=all cannot write to its partitions",
            "Apache Kafka documentation: min.insync.replicas");
    private static final Rule GRANT = Rule.warning(
            "kafka-grant-topic-unknown",
            "Kafka accepts an ACL for any name, so a misspelt one shows only when the application is denied access",
            "Apache Kafka documentation: authorization and ACLs");

    /** Kafka also allows a leading dash, which its tools take for an option, and a leading dot. */
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]{0,248}");

    private static final Pattern VALUE = Pattern.compile("[A-Za-z0-9.,:*+_-]+");

    private static final List<String> INTERNAL = List.of(
            KafkaState.LEDGER,
            "__consumer_offsets",
            "__transaction_state",
            "__share_group_state",
            "__cluster_metadata");

    /** A controller refuses a request that needs more metadata records. */
    private static final int MAX_PARTITIONS = 10_000;

    private final @Nullable KafkaDistribution image;
    private final Declarations declared;

    TopicValidator(Settings settings, Report report, @Nullable KafkaDistribution image) {
        super(settings, report);
        this.image = image;
        this.declared = Declarations.of(settings);
    }

    void run() {
        Setting<String> jdk = settings.options().setting(KafkaOptions.JDK_IMAGE);
        if (jdk != null && jdk.value() != null) {
            image(jdk, jdk.get());
        }
        Map<String, String> byMetricName = new HashMap<>();
        for (Setting<KafkaOptions.Topic> setting : TopicOwners.topics(settings.options())) {
            String name = setting.get().name();
            name(setting, name, byMetricName.putIfAbsent(name.replace('.', '_'), name));
            size(setting, Objects.requireNonNull(declared.topics().get(name)));
        }
        for (Setting<KafkaOptions.TopicConfig> setting : TopicOwners.configs(settings.options())) {
            config(setting, setting.get());
        }
        new RetentionValidator(settings, report).run(declared);
        TopicOwners owners = new TopicOwners(settings, report);
        owners.checkTopics();
        Set<String> logins = new HashSet<>();
        settings.security().logins().forEach(login -> logins.add(login.name()));
        for (Setting<Login> setting : settings.loginSettings()) {
            for (Grant grant : setting.get().grants()) {
                if (grant.isOfGroup()
                        || grant.isOfTransactions()
                        || grant instanceof OwnedTopic
                        || !NAME.matcher(grant.name()).matches()) {
                    continue;
                }
                if (grant.isPrefix()) {
                    checkPrefix(setting, grant, logins, owners);
                } else if (grant.name().equals(KafkaState.LEDGER)) {
                    add(ILLEGAL, setting, "the topic '" + grant.name() + "' is reserved", "remove " + grant);
                }
            }
        }
    }

    private void name(Setting<?> setting, String name, @Nullable String similar) {
        if (!NAME.matcher(name).matches()) {
            add(
                    ILLEGAL,
                    setting,
                    "'" + name + "' is not a valid topic name",
                    "use up to 249 letters, digits, dots, dashes and underscores, and start with no dot or dash");
        } else if (INTERNAL.contains(name)) {
            add(ILLEGAL, setting, "the name '" + name + "' is reserved", "use a name without leading underscores");
        } else if (similar != null) {
            add(
                    ILLEGAL,
                    setting,
                    "'" + name + "' collides with '" + similar + "': Kafka's metrics turn dots into underscores",
                    "rename one of them");
        }
    }

    private void size(Setting<?> setting, KafkaOptions.Topic topic) {
        if (topic.partitions() < 1 || topic.partitions() >= MAX_PARTITIONS) {
            add(
                    ILLEGAL,
                    setting,
                    "the topic has " + Counts.of(topic.partitions(), "partition"),
                    "use a number from 1 to " + (MAX_PARTITIONS - 1));
        }
        KafkaReplication defaults = KafkaReplication.of(settings);
        int brokers = defaults.brokers();
        int factor = topic.factor() == null ? defaults.factor() : topic.factor();
        String given = declared.config(topic.name()).getOrDefault(TopicKeys.MIN_IN_SYNC, "");
        int inSync = Names.isDecimal(given, 9) ? Integer.parseInt(given) : defaults.minInSync();
        if (topic.factor() != null && (factor < 1 || factor > brokers)) {
            add(
                    ILLEGAL,
                    setting,
                    "the replication factor is " + factor + ", and the stack has " + Counts.of(brokers, "broker"),
                    "use a factor from 1 to " + brokers + ", or omit it for the default");
        } else if (inSync >= factor && (brokers >= 3 || inSync > factor)) {
            add(
                    NO_SPARE,
                    setting,
                    "the replication factor is " + factor + ", and " + TopicKeys.MIN_IN_SYNC + " is " + inSync,
                    "use a replication factor above " + TopicKeys.MIN_IN_SYNC + ", such as 3 and 2");
        }
    }

    private void config(Setting<?> setting, KafkaOptions.TopicConfig line) {
        String key = line.key();
        String synonym = TopicKeys.synonym(key);
        String value = TopicKeys.canonical(key, line.value());
        if (!declared.topics().containsKey(line.topic())) {
            String meant = Nearest.to(line.topic(), declared.topics().keySet());
            add(
                    CONFIG,
                    setting,
                    "the topic '" + line.topic() + "' is not declared",
                    meant.isEmpty() ? declaration(line.topic()) : "did you mean \"" + meant + "\"?");
        } else if (synonym == null) {
            String meant = TopicKeys.meant(key);
            add(
                    key.matches("[a-z][a-z0-9._-]*") ? CONFIG_UNKNOWN : CONFIG,
                    setting,
                    "topics have no setting '" + key + "'",
                    meant.isEmpty()
                            ? "check the name in Kafka's list of topic configs"
                            : "did you mean " + meant + "?");
        }
        if (!VALUE.matcher(value).matches()) {
            add(
                    CONFIG,
                    setting,
                    value.isEmpty() ? "the value is empty" : "'" + line.value() + "' is no value of a topic setting",
                    "write a number, a word or a comma-separated list; remove the call to keep the brokers' default");
        } else if (synonym != null && !synonym.isEmpty()) {
            add(setting, KnownKeys.name(synonym, key, image));
            add(setting, KnownKeys.type(synonym, key, value, image));
        }
    }

    private void checkPrefix(Setting<Login> setting, Grant grant, Set<String> logins, TopicOwners owners) {
        String prefix = grant.name();
        if (INTERNAL.stream().anyMatch(topic -> topic.startsWith(prefix))) {
            add(ILLEGAL, setting, grant + " covers a reserved topic", "use a longer prefix");
        } else if (OptionValues.kind(grant) == GrantKind.OWN_PREFIX) {
            owners.checkPrefix(setting, grant);
        } else if (!isMirrorTarget(settings)
                && declared.topics().keySet().stream().noneMatch(topic -> topic.startsWith(prefix))
                && logins.stream().noneMatch(login -> login.startsWith(prefix) || prefix.startsWith(login + "."))) {
            add(
                    GRANT,
                    setting,
                    grant + " covers no declared topic, and none of a login",
                    "correct the prefix, or declare a topic that starts with it");
        }
    }

    /** The owner of a topic may create it, and so may a mirror. */
    public static GrantTargets grantTargets(Settings settings, Set<String> logins) {
        return new GrantTargets(
                GRANT,
                "topic",
                Declarations.of(settings).topics().keySet(),
                ".topic(\"%s\", partitions)",
                name -> logins.contains(name.split("\\.", -1)[0]) || isMirrorTarget(settings));
    }

    /** A mirror creates its topics with the source's settings, which a bare declaration would prevent. */
    private static boolean isMirrorTarget(Settings settings) {
        return settings.options().values(MirrorAccess.OPTION).stream().anyMatch(MirrorAccess::isTarget);
    }

    private static String declaration(String topic) {
        return "declare it with .topic(\"" + topic + "\", partitions)";
    }
}
