import java.io.IOException;
import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

/**
 * Lists what the Job has set, because it removes nothing else. The topic's last record is "managed", followed by these items:
 *
 * <pre>
 * config|TOPIC|KEY    quota|users or clients|NAME|KEY    user|USER    password|USER|HASH    acl|USER|PATTERN|OPERATION|TYPE|NAME
 * cluster|KEY
 * </pre>
 */
final class Ledger {
    static final String TOPIC = "_statefulstack";

    private final Admin admin;
    private boolean exists;
    private Set<String> items = new TreeSet<>();

    Ledger(Admin admin, boolean exists) throws IOException {
        this.admin = admin;
        this.exists = exists;
        String last = exists ? lastRecord() : "";
        if (last.startsWith("managed ")) {
            items.addAll(Arrays.asList(last.split(" ")));
            items.removeIf(java.util.regex.Pattern.compile("[a-z]+(\\|[!-{}~]+)+").asMatchPredicate().negate());
        }
    }

    static String item(Object... fields) {
        return String.join("|", Arrays.stream(fields).map(String::valueOf).toList());
    }

    static String[] fields(String item) {
        return item.split("\\|");
    }

    static List<String> ofKind(String kind, Collection<String> items) {
        return items.stream().filter(item -> item.startsWith(kind + "|")).toList();
    }

    Set<String> items() {
        return items;
    }

    private static String lastRecord() throws IOException {
        Properties config = Clients.config();
        config.put("allow.auto.create.topics", "false");
        config.put("fetch.max.wait.ms", "10");
        TopicPartition partition = new TopicPartition(TOPIC, 0);
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).get(partition);
            if (end == 0) {
                return "";
            }
            consumer.seek(partition, end - 1);
            var records = consumer.poll(Duration.ofMinutes(1)).records(partition);
            if (records.isEmpty()) {
                throw new KafkaException("the last record of " + TOPIC + " cannot be read");
            }
            return String.valueOf(records.get(records.size() - 1).value());
        }
    }

    /** Returns false if Kafka rejects the topic. */
    boolean write(Set<String> next, Report report) throws Exception {
        if (next.equals(items)) {
            return true;
        }
        NewTopic topic = new NewTopic(TOPIC, Optional.of(1), Optional.empty()).configs(Map.of(
                "cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1", "compression.type", "producer"));
        if (!exists && !report.await("created the topic " + TOPIC, admin.createTopics(List.of(topic)).all(), List.of())) {
            return false;
        }
        exists = true;
        items = new TreeSet<>(next);
        Properties config = Clients.config();
        config.putAll(Map.of("acks", "all", "enable.idempotence", "false", "compression.type", "gzip", "max.request.size", "16777216"));
        try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(TOPIC, 0, null, "managed " + String.join(" ", items) + " ")).get();
        }
        return true;
    }
}
