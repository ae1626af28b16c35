package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.text.values.Template;
import java.util.List;

/**
 * Kafka's bootstrap gate. Non-voting brokers are witnesses: under a new quorum they would discard all their partitions.
 *
 * <p>A surviving quorum is not enough for combined nodes. After all brokers have stopped, the controller elects a partition's last known
 * leader even if that one has lost its volume. Source: apache/kafka PartitionChangeBuilder.canElectLastKnownLeader.
 */
final class KafkaGate {
    private KafkaGate() {}

    static StackModel applyTo(StackModel model, NodeGroup voters, KafkaDistribution image, List<Listener> listeners) {
        Listener internal = Listener.at(KafkaModeler.INTERNAL, listeners);
        BootstrapGate gate = new BootstrapGate(
                "[[ -d ${KAFKA_METADATA_LOG_DIR:-$KAFKA_LOG_DIRS}/__cluster_metadata-0 ]]",
                KafkaModeler.CONTROLLER,
                Template.load("kafka/has-joined.sh").fill("port", port(internal)),
                true,
                voters.kind().isBroker()
                        ? recover(internal, Listener.at(KafkaModeler.CONTROLLER, listeners), image)
                        : "");
        return gate.applyTo(
                model,
                group -> !group.identity().group().equals(voters.identity().group()));
    }

    private static String recover(Listener internal, Listener controller, KafkaDistribution image) {
        return Template.load("kafka/recover.sh")
                .fill(
                        "listener",
                        controller.name() + "://:" + port(controller),
                        "tool",
                        image.contract().tool("leader-election"),
                        "port",
                        port(internal),
                        "client",
                        AdminJobs.clientConfig(internal));
    }

    private static String port(Listener listener) {
        return Integer.toString(listener.port().number());
    }
}
