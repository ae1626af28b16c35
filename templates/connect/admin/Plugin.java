import com.fasterxml.jackson.databind.JsonNode;
import java.util.*;
import org.apache.kafka.common.TopicPartition;

/** Runs a connector of any plugin. Its destination is unknown, so its offsets are the only evidence that a restart has helped. */
record Plugin(Connector connector) {
    void run() throws Exception {
        connector.run();
        connector.requireTask();
        if (connector.hasFailed()) {
            JsonNode offsets = connector.offsets();
            if (!connector.live().at("/status/type").asText().equals("sink") || hasUnreadRecords(offsets)) {
                connector.progress().expect(offsets);
            }
        }
    }

    private boolean hasUnreadRecords(JsonNode offsets) throws Exception {
        try (Records kafka = connector.kafka()) {
            List<String> named = List.of(connector.setting("topics").strip().split("\\s*,\\s*", -1));
            List<String> topics = kafka.admin.listTopics().names().get().stream()
                    .filter(topic -> named.contains(topic) || topic.matches(connector.setting("topics.regex")))
                    .toList();
            Map<TopicPartition, Records.Range> unread = new HashMap<>(connector.progress().mark(() -> kafka.ranges(kafka.partitions(topics))));
            for (JsonNode each : offsets) {
                unread.computeIfPresent(new TopicPartition(each.at("/partition/kafka_topic").asText(), each.at("/partition/kafka_partition").asInt()),
                        (partition, range) -> new Records.Range(Math.max(range.from(), each.at("/offset/kafka_offset").asLong()), range.to()));
            }
            return !kafka.scan(unread, (partition, record) -> true).isEmpty();
        }
    }
}
