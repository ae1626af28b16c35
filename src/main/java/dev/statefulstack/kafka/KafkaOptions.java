package dev.statefulstack.kafka;

import dev.statefulstack.internal.model.stack.NodeConstraints;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.SecretKeys;
import dev.statefulstack.stack.KeyValue;
import dev.statefulstack.stack.NamedImage;
import dev.statefulstack.stack.Option;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The options that only Kafka has. */
final class KafkaOptions {
    static final Option<KeyValue> CONFIG = Option.of("config");
    static final Option<String> HEAP = Option.of("heap");

    /** Additions to {@link KafkaEnvironment#SERVER_ARGUMENTS}. */
    static final Option<String> ARGUMENTS = Option.of("env");

    static final Option<Env.Source> CLUSTER_ID = Option.of("clusterId");
    static final Option<Env.Source> CLUSTER_ID_FROM = CLUSTER_ID.called("clusterIdFrom");
    static final Option<NamedImage<KafkaDistribution>> IMAGE = Option.of("image");
    static final Option<Integer> CLIENT_PORT = Option.of("clientPort");
    static final Option<Integer> INTERNAL_PORT = Option.of("internalPort");
    static final Option<Integer> CONTROLLER_PORT = Option.of("controllerPort");

    static final Option<Integer> CONTROLLERS = Option.of("dedicatedControllers");
    static final Option<Integer> MORE_BROKERS = Option.of("moreBrokers");
    static final Option<ExternalSettings> EXTERNAL = Option.<ExternalSettings>holding(
                    "external", "annotations", access -> access.annotations().keySet())
            .recordedAs(call -> call.get().calls());
    static final Option<Integer> EXTERNAL_PORT = Option.of("externalPort");
    static final Option<Boolean> EXTERNAL_CERTIFICATES = Option.of("externalCertificateLogins");
    static final Option<Integer> MORE_NODE_PORT = Option.of("moreBrokersNodePort");
    static final Option<Boolean> RACKS = Option.of("racksFromZones");
    // A class, because linking a lambda would load MetricsSettings for stacks that have no metrics.
    static final Option<MetricsSettings> METRICS = Option.<MetricsSettings>holding("metrics", "settings", new Function<>() {
                @Override
                public Collection<String> apply(MetricsSettings metrics) {
                    return namesOf(metrics);
                }
            })
            .recordedAs(call -> call.get().calls());
    static final Option<Size> CONTROLLER_SIZE = Option.of("controllerSize");
    static final Option<NodeConstraints> CONTROLLER_NODES = Option.of("controllerNodes");
    static final Option<String> CONTROLLER_STORAGE_CLASS = Option.of("controllerStorageClass");
    static final Option<Boolean> CONSUMER_LAG = Option.of("consumerLag");

    static final Option<ExtraListener> LISTENER = Option.withOptionalArgument(
            "listener", listener -> listener.secret() == null ? null : "the TLS Secret of " + listener.name());

    static final Option<String> INTERNAL_TLS = Option.of("internalTls");
    static final Option<Boolean> CLIENT_CERTIFICATES = Option.of("clientCertificates");

    static final Option<Scram> SCRAM = Option.holding("scram", "users", Scram::users);
    static final Option<Plain> PLAIN =
            Option.holding("plain", "users", plain -> plain.users().keySet());
    static final Option<MemberPasswords> MEMBER_PASSWORDS = Option.of("memberPasswords");

    static final Option<Integer> FACTOR = Option.of("defaultReplicationFactor");
    static final Option<Integer> MIN_IN_SYNC = Option.of("minInSyncReplicas");
    static final Option<String> JDK_IMAGE = Option.of("jdkImage");
    static final Option<Topic> TOPIC = Option.withOptionalArgument(
            "topic", topic -> topic.factor() == null ? null : "the replication factor of " + topic.name());
    static final Option<TopicConfig> TOPIC_CONFIG = Option.of("topicConfig", Option.Order.LAST_WINS);
    static final Option<Quota> QUOTA = Option.of("userQuota", Option.Order.LAST_WINS);
    static final Option<Quota> CLIENT_QUOTA = QUOTA.called("clientQuota");

    /** Set in a development environment: topics lose what needs several brokers or a large volume. */
    static final Option<Boolean> SMALL_TOPICS = Option.of("development");

    /** @param factor the replication factor; null for the cluster's default */
    record Topic(String name, int partitions, @Nullable Integer factor) {}

    record TopicConfig(String topic, String key, String value) {}

    /**
     * @param type the entity type of {@code kafka-configs}
     * @param name {@link #DEFAULT} for all entities without a quota of their own
     */
    record Quota(String type, String name, String key, String value) {
        static final String USERS = "users";
        static final String CLIENTS = "clients";
        static final String DEFAULT = "*";
    }

    /** SASL/SCRAM users. The Secret has one key per user name, with the password. */
    record Scram(String secret, List<String> users) implements SecretKeys {
        Scram {
            users = List.copyOf(users);
        }

        @Override
        public List<Env.SecretKey> secretKeys() {
            List<Env.SecretKey> keys = new ArrayList<>();
            users.forEach(user -> keys.add(password(secret, user, user)));
            return keys;
        }
    }

    /** SASL/PLAIN users, each with the Secret key of its password. No users means no SASL/PLAIN. */
    record Plain(String secret, Map<String, String> users) implements SecretKeys {
        static final Plain NONE = new Plain("", Collections.emptyMap());

        Plain {
            users = Collections.unmodifiableMap(new TreeMap<>(users));
        }

        @Override
        public List<Env.SecretKey> secretKeys() {
            List<Env.SecretKey> keys = new ArrayList<>();
            users.forEach((user, key) -> keys.add(password(secret, key, user)));
            return keys;
        }
    }

    private static List<String> namesOf(MetricsSettings metrics) {
        List<String> names = new ArrayList<>();
        metrics.scrapers().forEach(namespace -> names.add("scrapedFrom " + namespace));
        Map<String, String> labels = metrics.monitorLabels();
        if (labels != null) {
            names.add("serviceMonitor");
            labels.keySet().forEach(key -> names.add("serviceMonitor label " + key));
        }
        return names;
    }

    private static Env.SecretKey password(String secret, String key, String user) {
        return new Env.SecretKey(secret, key, "the password of the user " + user + ", in ASCII");
    }

    /** The Secret with the passwords of brokers and controllers; empty if they do not authenticate. */
    record MemberPasswords(String secret) implements SecretKeys {
        static final MemberPasswords NONE = new MemberPasswords("");

        @Override
        public List<Env.SecretKey> secretKeys() {
            return List.of(
                    new Env.SecretKey(secret, Passwords.BROKER_KEY, "the password of brokers: letters and digits"),
                    new Env.SecretKey(
                            secret, Passwords.CONTROLLER_KEY, "the password of controllers: letters and digits"));
        }
    }

    /** An additional client listener; plaintext if it has no TLS Secret. */
    record ExtraListener(String name, int port, @Nullable String secret) {}

    /** CPU, memory and storage of each dedicated controller. */
    record Size(String cpu, String memory, String storage) {}

    private KafkaOptions() {}
}
