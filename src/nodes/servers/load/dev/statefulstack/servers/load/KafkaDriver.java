package dev.statefulstack.servers.load;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** Appends records to a declared topic with many partitions. */
final class KafkaDriver implements Driver {
    private static final String TOPIC = "orders.files";

    private final Properties properties = new Properties();
    private final KafkaProducer<byte[], byte[]> producer;
    private final int partitions;
    private int batches;

    KafkaDriver(int partitions) {
        this.partitions = partitions;
        properties.putAll(Map.of(
                "bootstrap.servers", Login.get("ADDRESS"),
                "security.protocol", "SASL_SSL",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", Login.get("CA_FILE"),
                "sasl.mechanism", "SCRAM-SHA-512",
                "sasl.jaas.config",
                        "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                                .formatted(Login.get("USERNAME"), Login.get("PASSWORD"))));
        Properties batching = new Properties();
        batching.putAll(properties);
        batching.put("batch.size", "500000");
        producer = new KafkaProducer<>(batching, new ByteArraySerializer(), new ByteArraySerializer());
    }

    /** Writes the settings for kafka-producer-perf-test. */
    @Override
    public void prepare() throws IOException {
        try (var file = Files.newBufferedWriter(Path.of("/tmp/client.properties"))) {
            properties.store(file, null);
        }
    }

    @Override
    public void put(Map<Integer, byte[]> values) throws Exception {
        int partition = batches++ % partitions;
        List<Future<?>> sent = new ArrayList<>();
        values.values().forEach(value -> sent.add(producer.send(new ProducerRecord<>(TOPIC, partition, null, value))));
        for (Future<?> each : sent) {
            each.get();
        }
    }

    @Override
    public long count(int end) throws Exception {
        try (Admin admin = Admin.create(properties)) {
            return offsets(admin, OffsetSpec.latest()) - offsets(admin, OffsetSpec.earliest());
        }
    }

    private long offsets(Admin admin, OffsetSpec which) throws Exception {
        Map<TopicPartition, OffsetSpec> all =
                IntStream.range(0, partitions).boxed().collect(Collectors.toMap(each -> new TopicPartition(TOPIC, each), each -> which));
        return admin.listOffsets(all).all().get().values().stream().mapToLong(info -> info.offset()).sum();
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
