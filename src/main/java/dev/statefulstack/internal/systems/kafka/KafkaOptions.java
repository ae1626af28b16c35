package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.NamedImage;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.model.NodeConstraints;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.SecretKeys;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The options that only Kafka has. */
public final class KafkaOptions {
    public static final Option<KeyValue> CONFIG = Option.of("config");
    public static final Option<String> HEAP = Option.of("heap");

    /** Additions to {@link KafkaEnvironment#SERVER_ARGUMENTS}. */
    public static final Option<String> ARGUMENTS = Option.of("env");

    public static final Option<Env.Source> CLUSTER_ID = Option.of("clusterId");
    public static final Option<Env.Source> CLUSTER_ID_FROM = CLUSTER_ID.called("clusterIdFrom");
    public static final Option<NamedImage<KafkaDistribution>> IMAGE = Option.of("image");
    public static final Option<Integer> CLIENT_PORT = Option.of("clientPort");
    public static final Option<Integer> INTERNAL_PORT = Option.of("internalPort");
    public static final Option<Integer> CONTROLLER_PORT = Option.of("controllerPort");

    public static final Option<Integer> CONTROLLERS = Option.of("dedicatedControllers");
    public static final Option<Integer> MORE_BROKERS = Option.of("moreBrokers");
    public static final Option<ExternalSettings> EXTERNAL = Option.<ExternalSettings>holding(
                    "external", "annotations", access -> access.annotations().keySet())
            .recordedAs(call -> call.get().calls());
    public static final Option<Integer> EXTERNAL_PORT = Option.of("externalPort");
    public static final Option<Boolean> EXTERNAL_CERTIFICATES = Option.of("externalCertificateLogins");
    public static final Option<Integer> MORE_NODE_PORT = Option.of("moreBrokersNodePort");
    public static final Option<Boolean> RACKS = Option.of("racksFromZones");
    // A class, because linking a lambda would load MetricsSettings for stacks that have no metrics.
    public static final Option<MetricsSettings> METRICS = Option.<MetricsSettings>holding(
                    "metrics", "settings", new Function<>() {
                        @Override
                        public Collection<String> apply(MetricsSettings metrics) {
                            return namesOf(metrics);
                        }
                    })
            .recordedAs(call -> call.get().calls());
    public static final Option<Size> CONTROLLER_SIZE = Option.of("controllerSize");
    public static final Option<NodeConstraints> CONTROLLER_NODES = Option.of("controllerNodes");
    public static final Option<String> CONTROLLER_STORAGE_CLASS = Option.of("controllerStorageClass");
    public static final Option<Boolean> CONSUMER_LAG = Option.of("consumerLag");

    public static final Option<ExtraListener> LISTENER = Option.withOptionalArgument(
            "listener", listener -> listener.secret() == null ? null : "the TLS Secret of " + listener.name());

    public static final Option<String> INTERNAL_TLS = Option.of("internalTls");
    public static final Option<Boolean> CLIENT_CERTIFICATES = Option.of("clientCertificates");

    public static final Option<Scram> SCRAM = Option.holding("scram", "users", Scram::users);
    public static final Option<Plain> PLAIN =
            Option.holding("plain", "users", plain -> plain.users().keySet());
    public static final Option<MemberPasswords> MEMBER_PASSWORDS = Option.of("memberPasswords");

    public static final Option<Integer> FACTOR = Option.of("defaultReplicationFactor");
    public static final Option<Integer> MIN_IN_SYNC = Option.of("minInSyncReplicas");
    public static final Option<String> JDK_IMAGE = Option.of("jdkImage");
    public static final Option<Topic> TOPIC = Option.withOptionalArgument(
            "topic", topic -> topic.factor() == null ? null : "the replication factor of " + topic.name());
    public static final Option<TopicConfig> TOPIC_CONFIG = Option.of("topicConfig", Option.Order.LAST_WINS);
    public static final Option<Quota> QUOTA = Option.of("userQuota", Option.Order.LAST_WINS);
    public static final Option<Quota> CLIENT_QUOTA = QUOTA.called("clientQuota");

    /** Set in a development environment: topics lose what needs several brokers or a large volume. */
    public static final Option<Boolean> SMALL_TOPICS = Option.of("development");

    /**
     * A declared topic.
     *
     * @param factor the replication factor; null for the cluster's default
     */
    public record Topic(
            String name, int partitions, @Nullable Integer factor) {}

    public record TopicConfig(String topic, String key, String value) {}

    /**
     * One quota of a user or a client.
     *
     * @param type the entity type of {@code kafka-configs}
     * @param name {@link #DEFAULT} for all entities without a quota of their own
     */
    public record Quota(String type, String name, String key, String value) {
        public static final String USERS = "users";
        public static final String CLIENTS = "clients";
        static final String DEFAULT = "*";
    }

    /** SASL/SCRAM users. The Secret has one key per user name, with the password. */
    public record Scram(String secret, List<String> users) implements SecretKeys {
        public Scram {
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
    public record Plain(String secret, Map<String, String> users) implements SecretKeys {
        public static final Plain NONE = new Plain("", Collections.emptyMap());

        public Plain {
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
    public record MemberPasswords(String secret) implements SecretKeys {
        public static final MemberPasswords NONE = new MemberPasswords("");

        @Override
        public List<Env.SecretKey> secretKeys() {
            return List.of(
                    new Env.SecretKey(secret, Passwords.BROKER_KEY, "the password of brokers: letters and digits"),
                    new Env.SecretKey(
                            secret, Passwords.CONTROLLER_KEY, "the password of controllers: letters and digits"));
        }
    }

    /** An additional client listener; plaintext if it has no TLS Secret. */
    public record ExtraListener(
            String name, int port, @Nullable String secret) {}

    /** CPU, memory and storage of each dedicated controller. */
    public record Size(String cpu, String memory, String storage) {}

    private KafkaOptions() {}
}
