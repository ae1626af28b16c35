package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A Kafka whose declarations are too large for client-side apply. */
@Tag("extended")
class ManyTopicsNodesTest {
    private static final int TOPICS = 3000;
    private static final String PREFIX = "orders.region-eu-central-";
    private static final String SHELL = "statefulstack shell kafka -n production -- ";

    @Test
    void threeThousandTopicsAndOneMore() throws IOException {
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace(Namespace.NAME);
        for (int i = 0; i < TOPICS; i++) {
            String name = PREFIX + (10_000 + i);
            kafka = kafka.topic(name, 1).topicConfig(name, "retention.ms", "86400000");
        }
        assertThat(kafka.manifests().findings())
                .anyMatch(finding -> finding.id().equals("config-too-large"));

        try (Scenario scenario = new Scenario("kafka")) {
            scenario.diagnose(false);
            scenario.start(kafka.yaml());
            scenario.update("one more topic", kafka.topic("audit", 1).yaml());

            assertThat(scenario.type(SHELL + "kafka-topics.sh --list").lines().toList())
                    .contains("audit")
                    .filteredOn(topic -> topic.startsWith(PREFIX))
                    .hasSize(TOPICS);
            assertThat(scenario.type(SHELL + "kafka-topics.sh --describe --topic " + PREFIX + "12999"))
                    .contains("retention.ms=86400000");
            assertThat(scenario.type("statefulstack plan --live manifests.yaml"))
                    .contains("nothing changes");
        }
    }
}
