package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.kafka.DeclaredTopic;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The Job's input, which {@code plan} also reads. Its lines are sorted, so the order of calls does not change it:
 *
 * <pre>
 * default-factor 3
 * min-in-sync 2 computed
 * authorizer
 * certificate billing _certificate.billing.1
 * topic orders 12 3
 * config orders retention.ms 86400000
 * quota users mailer consumer_byte_rate 1048576
 * grant mailer READ orders
 * acl mailer PREFIXED READ GROUP legacy-
 * </pre>
 */
public final class Declarations {
    public static final String FILE = "declared";

    private final Map<String, KafkaOptions.Topic> topics = new TreeMap<>();
    private final Map<String, Map<String, String>> configs = new TreeMap<>();
    private final Map<String, KafkaOptions.Quota> quotas = new TreeMap<>();
    private final Map<String, String> certificates = new TreeMap<>();
    private final List<String> grants = new ArrayList<>();

    private String defaultFactor = "default";
    private String minInSync = "";
    private boolean setsMinInSync;
    private boolean hasAuthorizer;

    private Declarations() {}

    static Declarations of(Settings settings) {
        Options options = settings.options();
        Declarations all = new Declarations();
        KafkaReplication defaults = KafkaReplication.of(settings);
        all.defaultFactor = Integer.toString(defaults.factor());
        all.minInSync = Integer.toString(defaults.minInSync());
        all.setsMinInSync = KafkaReplication.isCustom(settings);
        all.hasAuthorizer = KafkaState.hasAuthorizer(settings);
        all.addTopics(options);
        KafkaDistribution image = all.configs.isEmpty() ? null : KafkaModeler.image(settings);
        Version version = image == null ? null : image.kafka();
        if (version != null) {
            all.configs.values().forEach(new RecordLimits(settings, version)::addTo);
        }
        for (KafkaOptions.Quota quota : options.values(KafkaOptions.QUOTA)) {
            String value = String.valueOf(Quantities.parseBytes(quota.value()));
            all.addQuota(new KafkaOptions.Quota(quota.type(), quota.name(), quota.key(), value));
        }
        for (Login login : CertificateLogins.of(settings)) {
            all.certificates.put(login.name(), CertificateLogins.principal(login));
        }
        if (LagExporter.hasUser(settings)) {
            all.grants.add("exporter " + Security.MONITORING_USER);
        }
        if (KafkaState.authenticates(settings) && KafkaState.hasAuthorizer(settings)) {
            for (Login login : settings.security().logins()) {
                Acl.of(login).forEach(acl -> all.grants.add(acl.line(login.name())));
            }
            MirrorAccess.in(settings).stream()
                    .flatMap(each -> each.lines().stream())
                    .distinct()
                    .sorted()
                    .forEach(all.grants::add);
        }
        return all;
    }

    private void addTopics(Options options) {
        boolean isSmall = options.find(KafkaOptions.SMALL_TOPICS) != null;
        for (Setting<KafkaOptions.Topic> call : TopicOwners.topics(options)) {
            KafkaOptions.Topic topic = call.get();
            topics.put(topic.name(), isSmall ? new KafkaOptions.Topic(topic.name(), topic.partitions(), null) : topic);
        }
        for (Setting<KafkaOptions.TopicConfig> call : TopicOwners.configs(options)) {
            KafkaOptions.TopicConfig line = call.get();
            if (!isSmall || !TopicKeys.dependsOnSize(line.key())) {
                addConfig(line.topic(), line.key(), TopicKeys.canonical(line.key(), line.value()));
            }
        }
    }

    /** Returns the topics without the settings that the stack computes. The options may be invalid. */
    public static List<DeclaredTopic> topicsOf(Settings settings) {
        Declarations all = new Declarations();
        all.addTopics(settings.options());
        int usual = KafkaReplication.of(settings).factor();
        return all.topics.values().stream()
                .map(topic -> new DeclaredTopic(
                        topic.name(),
                        topic.partitions(),
                        Objects.requireNonNullElse(topic.factor(), usual),
                        all.config(topic.name())))
                .toList();
    }

    /** Reads what {@code plan} compares, and skips lines that it does not understand. */
    public static Declarations parse(String text) {
        Declarations all = new Declarations();
        for (String line : text.lines().map(String::strip).toList()) {
            String[] words = line.split("\\s+", -1);
            if (line.matches("topic\\s+\\S+(\\s+\\d{1,9}){1,2}")) {
                Integer factor = words.length > 3 ? Integer.valueOf(words[3]) : null;
                all.topics.put(words[1], new KafkaOptions.Topic(words[1], Integer.parseInt(words[2]), factor));
            } else if (words[0].equals("certificate") && words.length == 3) {
                all.certificates.put(words[1], words[2]);
            } else if (line.matches("default-factor \\d{1,9}")) {
                all.defaultFactor = words[1];
            } else if (line.matches("min-in-sync \\d{1,9} custom")) {
                all.minInSync = words[1];
                all.setsMinInSync = true;
            } else if (words[0].equals("config") && words.length == 4) {
                all.addConfig(words[1], words[2], words[3]);
            } else if (words[0].equals("quota") && words.length == 5) {
                all.addQuota(new KafkaOptions.Quota(words[1], words[2], words[3], words[4]));
            }
        }
        return all;
    }

    private void addConfig(String topic, String key, String value) {
        configs.computeIfAbsent(topic, first -> new TreeMap<>()).put(key, value);
    }

    private void addQuota(KafkaOptions.Quota quota) {
        quotas.put(quota.type() + " " + quota.name() + " " + quota.key(), quota);
    }

    /** Returns the default replication factor, or the word {@code default} if the text has none. */
    public String defaultFactor() {
        return defaultFactor;
    }

    /** Returns the {@code min.insync.replicas} that the Job sets for the whole Kafka cluster; empty for none. */
    public String customMinInSync() {
        return setsMinInSync ? minInSync : "";
    }

    /** By name. */
    public Map<String, KafkaOptions.Topic> topics() {
        return topics;
    }

    public Map<String, String> config(String topic) {
        return configs.getOrDefault(topic, Collections.emptyMap());
    }

    public Collection<KafkaOptions.Quota> quotas() {
        return quotas.values();
    }

    /** Returns the principal of each login that has a certificate. */
    public Map<String, String> certificates() {
        return certificates;
    }

    String text() {
        StringBuilder text = new StringBuilder("default-factor " + defaultFactor + "\n");
        text.append("min-in-sync " + minInSync + (setsMinInSync ? " custom\n" : " computed\n"));
        text.append(hasAuthorizer ? "authorizer\n" : "");
        certificates.forEach((login, principal) -> text.append("certificate " + login + " " + principal + "\n"));
        topics.forEach((name, topic) -> {
            text.append("topic " + name + " " + topic.partitions())
                    .append(topic.factor() == null ? "\n" : " " + topic.factor() + "\n");
            config(name).forEach((key, value) -> text.append("config " + name + " " + key + " " + value + "\n"));
        });
        quotas.forEach((entity, quota) -> text.append("quota " + entity + " " + quota.value() + "\n"));
        grants.forEach(grant -> text.append(grant + "\n"));
        return text.toString();
    }
}
