package dev.statefulstack.kafka;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.analysis.rules.ForProduct;
import dev.statefulstack.internal.model.health.FatalMessage;
import dev.statefulstack.internal.model.manifest.ManifestCheck;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.ServerFacts;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.model.stack.Labels;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.stack.Advisories;
import dev.statefulstack.stack.ServerJvm;
import dev.statefulstack.tree.MapNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The system description of Apache Kafka, for the Apache and Confluent images. */
@Internal
public final class Kafka {
    /** The manifest checks, for generated and third-party manifests. Loaded lazily. */
    private static final class Rules {
        static final List<ManifestCheck> ALL = List.of(
                new QuorumCheck(),
                new NamesCheck(),
                new ListenerCheck(),
                new DiskCheck(),
                new ReplicationCheck(),
                new LifecycleCheck(),
                new VariablesCheck(),
                new HeapCheck(),
                new ExternalAccessCheck());

        private Rules() {}
    }

    /** The system's name in the labels of Connect's workers, which run Kafka's image and are no brokers. */
    public static final String CONNECT = "kafka-connect";

    /** The JVM option that limits its DNS cache to a second. The default is 30 s, and a restarted peer has a new address. */
    public static final String DNS_CACHE = "-Dsun.net.inetaddr.ttl=1";

    public static final SystemSpec SPEC = SystemSpec.of("kafka", "kafka", "kafka-native", "cp-kafka")
            .titles("Kafka")
            .releases(KafkaImage.RELEASES)
            // Brokers do not vote: only the nodes in the voter list do.
            .voters(new ServerFacts.Voters(
                    List.of(
                            ServerFacts.ListedIn.of("KAFKA_CONTROLLER_QUORUM_VOTERS"),
                            ServerFacts.ListedIn.of("KAFKA_CFG_CONTROLLER_QUORUM_VOTERS")),
                    List.of(),
                    true))
            .readiness(new ServerFacts.Readiness(List.of("kafka-metadata-quorum"), ""))
            // Confluent's images read variables this way, except ZooKeeper's, which has a fixed list.
            // Source: confluentinc/kafka-images zookeeper.properties.template.
            .variables(ServerFacts.Variables.of("kafka|kafka-native|cp-(?!zookeeper).*", false))
            .fatalMessages(
                    // apache/kafka MetaPropertiesEnsemble.verify, of 3.7 and newer.
                    new FatalMessage(
                            "Invalid cluster.id in",
                            "the volume belongs to a Kafka cluster whose id differs from CLUSTER_ID. Set CLUSTER_ID to the"
                                    + " id after \"but read\""),
                    // apache/kafka MetaPropertiesEnsemble.verify.
                    new FatalMessage(
                            "If you moved your data, make sure your configured",
                            "the pod's node id has changed, but its volume has the old one: the number after the"
                                    + " word \"stored\". Set KAFKA_NODE_ID so that each pod gets its old id again."
                                    + " You do not need to delete anything"),
                    // apache/kafka KafkaRaftServer.initializeLogDirs.
                    new FatalMessage(
                            "No readable meta.properties files found|No `meta.properties` found in",
                            "a log directory is not formatted: the image does not format one that is added to log.dirs"
                                    + " later. Add an init container that runs kafka-storage.sh format"
                                    + " --ignore-formatted -t <cluster id> -c <server.properties> on the same"
                                    + " volumes"),
                    // apache/kafka LocalLog.parseTopicPartitionName; tested on 3.7 and 4.4.
                    new FatalMessage(
                            "is not in the form of topic-partition",
                            "the log directory is the root of the volume, which contains a directory such as lost+found. Set"
                                    + " KAFKA_LOG_DIRS to a subdirectory, such as /var/lib/kafka/data/kafka-log."
                                    + " If the root already holds partitions, move the other directory away instead"),
                    // apache/kafka LogManager.handleLogDirFailure; the reason is too far up for the termination
                    // message.
                    new FatalMessage(
                            "Shutdown broker because all log dirs in .* have failed",
                            "the broker could not write to its volume, which is full, read-only or broken. The exception"
                                    + " above this line in the log has the cause. If the volume is full, expand it"),
                    // apache/kafka KafkaRaftClient.maybeTransition; tested on 4.4.
                    new FatalMessage(
                            "which is inconsistent with current leader OptionalInt.empty and epoch 0",
                            "this controller was the KRaft leader before it lost its volume. It can rejoin after the"
                                    + " other voters have elected a new leader, so a majority of them must be running"))
            .healthChecks(KafkaHealth::questions)
            .administration(new KafkaAdministration())
            // Only the bootstrap gate reports empty members, and it rebuilds the cluster too.
            .recovery(loss -> List.of())
            .projectDefaults("", ".dedicatedControllers(3)", ".storage(\"200Gi\")", ".memory(\"8Gi\")")
            .check(new ForProduct(Kafka::isNode, Kafka::rules).and(BitnamiImage::is, () -> List.of(new BitnamiCheck())))
            .clientServices(Kafka::clientServices)
            .changes(new KafkaChange());

    private Kafka() {}

    /** Returns the JVM of a server or a Connect worker. Both the stack's options and {@code kafka-run-class.sh} select G1. */
    public static ServerJvm jvm(Version version) {
        return new ServerJvm(
                new Advisories(KafkaImage.RELEASES, version),
                ServerJvm.G1,
                List.of("KAFKA_OPTS", KafkaConfig.PERFORMANCE_OPTIONS, "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
    }

    /** One Service, named after the stack, leads to all brokers. A StatefulSet with a component has it in its name. */
    private static List<String> clientServices(Workload set, String group) {
        Server server = Server.nodeOf(set.document());
        boolean hasSuffix = set.podLabels().containsKey(Labels.COMPONENT) && group.equals(set.name());
        return server == null || !server.isBroker()
                ? List.of()
                : List.of(hasSuffix ? group.replaceFirst("-(controller|broker)$", "") : group);
    }

    static List<ManifestCheck> rules() {
        return Rules.ALL;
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

    private static boolean isNode(MapNode container) {
        return isKnownImage(container)
                && (hasVariable(container, ConfigKey.ROLES) || hasVariable(container, ConfigKey.ZOOKEEPER));
    }

    static boolean isKnownImage(MapNode container) {
        ImageReference image = Workload.image(container);
        return image != null && KafkaImage.recognise(image) != null;
    }

    private static boolean hasVariable(MapNode container, ConfigKey key) {
        return Nodes.named(Nodes.maps(container, "env"), key.variable()) != null;
    }
}
