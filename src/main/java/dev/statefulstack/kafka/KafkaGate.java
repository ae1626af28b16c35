package dev.statefulstack.kafka;

import dev.statefulstack.plan.BootstrapGate;
import dev.statefulstack.plan.Plan;
import dev.statefulstack.plan.Template;

/**
 * Kafka's bootstrap gate. Non-voting brokers are witnesses: under a new quorum they would discard all their partitions.
 *
 * <p>A surviving quorum is not enough for combined nodes. After all brokers have stopped, the controller elects a partition's last known
 * leader even if that one has lost its volume. Source: apache/kafka PartitionChangeBuilder.canElectLastKnownLeader.
 */
final class KafkaGate {
    private static final String INTERNAL_PORT = Integer.toString(KafkaPlanner.INTERNAL_PORT);

    private KafkaGate() {}

    static Plan applyTo(Plan plan, NodeGroup voters, KafkaImage image) {
        BootstrapGate gate = new BootstrapGate(
                "[[ -d ${KAFKA_METADATA_LOG_DIR:-$KAFKA_LOG_DIRS}/__cluster_metadata-0 ]]",
                KafkaPlanner.CONTROLLER,
                Template.load("kafka/has-joined.sh").fill("port", INTERNAL_PORT),
                true,
                voters.kind().isBroker() ? recover(voters, image) : "");
        return gate.applyTo(
                plan,
                group -> !group.identity().group().equals(voters.identity().group()));
    }

    private static String recover(NodeGroup combined, KafkaImage image) {
        return Template.load("kafka/recover.sh")
                .fill(
                        "listener",
                        Listener.CONTROLLER + "://:" + KafkaPlanner.CONTROLLER_PORT,
                        "tool",
                        image.contract().configs().replace("configs", "leader-election"),
                        "port",
                        INTERNAL_PORT,
                        "client",
                        AdminJobs.clientConfig(AdminJobs.interBrokerListener(combined)));
    }
}
