package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.Advisories;
import dev.statefulstack.internal.generate.ServerJvm;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The system description of Apache Kafka, for the Apache and Confluent images. */
public final class Kafka implements StackSpec {
    /** The system's name in the labels of Connect's workers, which run Kafka's image and are no brokers. */
    public static final String CONNECT = "kafka-connect";

    /** The JVM option that limits its DNS cache to a second. The default is 30 s, and a restarted peer has a new address. */
    public static final String DNS_CACHE = "-Dsun.net.inetaddr.ttl=1";

    public static final String CLUSTER_VARIABLE = "CLUSTER_ID";

    public static final Kafka SPEC = new Kafka();

    private Kafka() {}

    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public List<String> images() {
        return List.of("kafka", "kafka-native", "cp-kafka");
    }

    @Override
    public List<String> titles() {
        return List.of("Kafka");
    }

    @Override
    public List<Releases> releases() {
        return List.of(KafkaDistribution.RELEASES);
    }

    // Brokers do not vote: only the nodes in the voter list do.
    @Override
    public Voters voters() {
        return new Voters(
                List.of(
                        ListedIn.of("KAFKA_CONTROLLER_QUORUM_VOTERS"),
                        ListedIn.of("KAFKA_CFG_CONTROLLER_QUORUM_VOTERS")),
                List.of(),
                true);
    }

    @Override
    public Readiness readiness() {
        return new Readiness(List.of("kafka-metadata-quorum"), "");
    }

    // Confluent's images read variables this way, except ZooKeeper's, which has a fixed list.
    // Source: confluentinc/kafka-images zookeeper.properties.template.
    @Override
    public Variables variables() {
        return Variables.of("kafka|kafka-native|cp-(?!zookeeper).*", false);
    }

    @Override
    public boolean isMember(Workload set) {
        return KafkaServer.nodeOf(set.document()) != null;
    }

    @Override
    public boolean owns(Workload set) {
        return isMember(set);
    }

    @Override
    public List<Credential> credentials(Workload workload, MapNode container) {
        return KafkaCredentials.of(workload, container);
    }

    /** Returns the JVM of a server or a Connect worker. Both the stack's options and {@code kafka-run-class.sh} select G1. */
    public static ServerJvm jvm(Version version) {
        return new ServerJvm(
                new Advisories(KafkaDistribution.RELEASES, version),
                ServerJvm.G1,
                List.of("KAFKA_OPTS", KafkaConfig.PERFORMANCE_OPTIONS, "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
    }

    /** Whether the stack computes this {@code server.properties} key. */
    public static boolean isComputed(String key) {
        return KafkaConfig.fixForComputedKey(key) != null;
    }

    /** The {@code server.properties} key for a variable; null if the stack computes it, or the variable is not a setting. */
    public static @Nullable String setting(String variable) {
        boolean line = variable.startsWith(KafkaConfig.PREFIX)
                && !variable.endsWith("_OPTS")
                && KafkaConfig.fixForComputedVariable(variable) == null;
        return line ? KafkaConfig.key(variable) : null;
    }

    public static boolean isKnownImage(MapNode container) {
        ImageReference image = Workload.image(container);
        return image != null && KafkaDistribution.recognise(image) != null;
    }
}
