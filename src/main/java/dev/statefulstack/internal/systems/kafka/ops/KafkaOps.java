package dev.statefulstack.internal.systems.kafka.ops;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.health.Administration;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;

/** How to check, diagnose and administer Kafka. */
public record KafkaOps(SystemSpec spec) implements SystemOps {
    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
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
                                + " other voters have elected a new leader, so a majority of them must be running"));
    }

    @Override
    public List<HealthCheck> healthChecks(Workload set, String pod) {
        return KafkaHealth.questions(set, pod);
    }

    @Override
    public Administration administration() {
        return new KafkaAdministration();
    }

    // Only the bootstrap gate reports empty members, and it rebuilds the cluster too.
    @Override
    public Recovery recovery() {
        return loss -> List.of();
    }

    /** One Service, named after the stack, leads to all brokers. A StatefulSet with a component has it in its name. */
    @Override
    public List<String> clientServices(Workload set, String group) {
        KafkaServer server = KafkaServer.nodeOf(set.document());
        boolean hasSuffix = set.podLabels().containsKey(Labels.COMPONENT) && group.equals(set.name());
        return server == null || !server.isBroker()
                ? List.of()
                : List.of(hasSuffix ? group.replaceFirst("-(controller|broker)$", "") : group);
    }
}
