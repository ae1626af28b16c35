package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.kube.Await;
import dev.statefulstack.stack.Environment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Mirrors seeded topics between real brokers. Either the target has all of a topic, or the Job names it. {@code -Dseed} changes the data. */
@Tag("extended")
@SuppressWarnings("FutureReturnValueIgnored") // the test reads the source back
class MirrorComparisonTest {
    private static final String[] QUICK_CLEANUP = {
        "log.retention.check.interval.ms=1000",
        "log.initial.task.delay.ms=0",
        "log.cleaner.backoff.ms=1000",
        "log.cleaner.dedupe.buffer.size=4000000"
    };
    private static final long MONTH_AGO =
            System.currentTimeMillis() - Duration.ofDays(30).toMillis();
    private static final String READY = "mirror-old is ready for the cutover";
    private static final KafkaStack OLD =
            StatefulStack.kafka("old").namespace("shop").replicas(1);
    private static final KafkaConnectStack MIRROR = LocalConnect.STACK
            .mirrors(OLD)
            .connectorConfig("mirror-old", "refresh.topics.interval.seconds", "5")
            .connectorConfig("mirror-old", "refresh.groups.interval.seconds", "5")
            .connectorConfig("mirror-old", "offset.lag.max", "0")
            .connectorConfig("mirror-old", "topics.exclude", "private");

    private final Random random = new Random(Long.getLong("seed", 1));
    private final Set<String> topics = new TreeSet<>();
    private LocalKafka source;
    private LocalKafka target;
    private Admin sourceAdmin;
    private Admin targetAdmin;
    private LocalConnect connect;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path root;

    @Test
    void theTargetHasEverythingOrTheJobNamesWhatIsMissing() throws Exception {
        String[] ofSource = Stream.concat(
                        Stream.of(QUICK_CLEANUP), Stream.of("log.retention.hours=8760", "message.max.bytes=4000000"))
                .toArray(String[]::new);
        try (LocalKafka old = new LocalKafka(root.resolve("old"), ofSource);
                LocalKafka kafka = new LocalKafka(root.resolve("kafka"), QUICK_CLEANUP);
                Admin ofOld = LocalConnect.admin(old);
                Admin ofKafka = LocalConnect.admin(kafka)) {
            source = old;
            target = kafka;
            sourceAdmin = ofOld;
            targetAdmin = ofKafka;
            connect = new LocalConnect(
                    kafka, root.resolve("connect"), Map.of("old\\.shop\\.svc\\.cluster\\.local:\\d+", old.plaintext));
            fill();
            firstCopy();
            laterTopic();
            groups();
            damage();
        }
    }

    private void declare(KafkaConnectStack mirror) throws Exception {
        connect.declare(Environment.only(OLD, LocalConnect.KAFKA.topic("declared", 1), mirror));
    }

    private void fill() throws Exception {
        try (var plain = producer(Map.of());
                var zstd = producer(Map.of("compression.type", "zstd", "linger.ms", 100));
                var transactional = producer(Map.of("transactional.id", "writer"))) {
            create("empty", 2);
            for (String topic : List.of(
                    "orders", "A_b-c.d", "_schemas", "status.internal", "device-heartbeats", "private", "trimmed")) {
                write(plain, create(topic, 1 + random.nextInt(3)), 100 + random.nextInt(200), null);
            }
            write(plain, create("wide", 30 + random.nextInt(30)), 100, null);
            write(zstd, create("clicks", 1), 5000, null);
            write(plain, create("history", 2), 1000, MONTH_AGO);
            write(plain, create("declared", 1), 100, MONTH_AGO);
            plain.send(new ProducerRecord<>(create("large", 1), text(2_000_000 + random.nextInt(1_000_000))));
            zstd.send(new ProducerRecord<>("large", "x".repeat(9_000_000)));
            create(
                    "compacted",
                    2,
                    "cleanup.policy",
                    "compact",
                    "segment.ms",
                    "100",
                    "min.cleanable.dirty.ratio",
                    "0.01",
                    "delete.retention.ms",
                    "100");
            transactional.initTransactions();
            create("transactional", 3);
            for (int round = 0; round < 9; round++) {
                for (int i = 0; i < 50; i++) {
                    plain.send(new ProducerRecord<>(
                            "compacted", "k" + random.nextInt(100), random.nextInt(5) == 0 ? null : text(20)));
                }
                transactional.beginTransaction();
                write(transactional, "transactional", 1 + random.nextInt(40), null);
                if (round % 8 == 0 || random.nextInt(3) == 0) {
                    transactional.abortTransaction();
                } else {
                    transactional.commitTransaction();
                }
                Thread.sleep(120);
            }
        }
        sourceAdmin
                .deleteRecords(
                        Map.of(new TopicPartition("trimmed", 0), RecordsToDelete.beforeOffset(1 + random.nextInt(10))))
                .all()
                .get();
        targetAdmin
                .createTopics(List.of(new NewTopic("declared", 1, (short) 1)))
                .all()
                .get();
    }

    private void firstCopy() throws Exception {
        declare(MIRROR.connectorConfig("mirror-old", "topics", ".*,ordres-.*"));
        connect.job();
        Await.success(
                "the target deletes the history",
                Await.LONG,
                Scenario.PAUSE,
                () -> assertThat(content(target, "declared").size()).isZero());
        LocalConnect.Run run = compare("declared", "device-heartbeats", "private");
        assertThat(run.log())
                .doesNotContain(READY)
                .contains(
                        "'ordres-.*' in its topics matches no topic",
                        ".topicConfig(\"declared\", \"retention.ms\", \"31536000000\")",
                        "to old.device-heartbeats");
        assertThat(run.errors()).singleElement().asString().contains("lacks the oldest records of the topic declared");
        assertThat(setting("declared", "retention.ms")).isEqualTo("604800000");
        assertThat(bytes(targetAdmin, "clicks")).isLessThan(bytes(sourceAdmin, "clicks") * 3 / 2);
    }

    /** MirrorMaker creates it, and the Job completes its settings. It leaves a topic alone that the target had before. */
    private void laterTopic() throws Exception {
        targetAdmin
                .createTopics(List.of(new NewTopic("by-hand", 1, (short) 1)))
                .all()
                .get();
        declare(MIRROR.connectorConfig(
                "mirror-old", "statefulstack.partial.topics", "declared,device-heartbeats,by-hand"));
        connect.job();
        try (var plain = producer(Map.of())) {
            write(plain, create("later", 2), 10, null);
            write(plain, create("by-hand", 1), 10, null);
        }
        Await.success(
                "MirrorMaker copies it",
                Await.LONG,
                Scenario.PAUSE,
                () -> assertThat(content(target, "later")).hasSize(10));
        assertThat(compare("declared", "device-heartbeats", "private").log()).contains(READY);
        assertThat(setting("later", "retention.ms")).isEqualTo("31536000000");
        assertThat(setting("by-hand", "retention.ms")).isEqualTo("604800000");
    }

    private void groups() throws Exception {
        TopicPartition clicks = new TopicPartition("clicks", 0);
        long position = 4900L + random.nextInt(90);
        sourceAdmin
                .alterConsumerGroupOffsets("billing", Map.of(clicks, new OffsetAndMetadata(position)))
                .all()
                .get();
        sourceAdmin
                .alterConsumerGroupOffsets("console-consumer-1", Map.of(clicks, new OffsetAndMetadata(1)))
                .all()
                .get();
        NewGroups.read(source, sourceAdmin, "orders", root.resolve("streams"));
        Await.success(
                "MirrorMaker copies the offsets",
                Await.LONG,
                Scenario.PAUSE,
                () -> assertThat(targetAdmin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata())
                        .succeedsWithin(Await.LONG)
                        .satisfies(offsets -> assertThat(offsets).isNotEmpty()));
        assertThat(connect.job().log())
                .doesNotContain(READY, "group billing would skip")
                .contains(
                        "offsets of the streams group streams",
                        "offsets of the share group share",
                        "leaves out the groups console-consumer-1");
        declare(MIRROR.connectorConfig(
                        "mirror-old", "statefulstack.partial.topics", "declared,device-heartbeats,by-hand")
                .connectorConfig("mirror-old", "groups.exclude", "console-.*,streams,share"));
        assertThat(connect.job().log()).contains(READY);
        targetAdmin
                .alterConsumerGroupOffsets("billing", Map.of(clicks, new OffsetAndMetadata(position + 1)))
                .all()
                .get();
        assertThat(connect.job().log())
                .doesNotContain(READY)
                .contains("the group billing would skip records of [clicks-0]");
        sourceAdmin.deleteConsumerGroups(List.of("billing")).all().get();
    }

    /** The mirror's offsets stay as they are, so only the target shows these losses. */
    private void damage() throws Exception {
        targetAdmin
                .deleteRecords(
                        Map.of(new TopicPartition("transactional", random.nextInt(3)), RecordsToDelete.beforeOffset(1)))
                .all()
                .get();
        targetAdmin.deleteTopics(List.of("compacted")).all().get();
        LocalConnect.Run run = compare("declared", "device-heartbeats", "private", "transactional", "compacted");
        assertThat(run.errors()).hasSize(2);
        assertThat(run.log()).doesNotContain(READY);

        // The steps of the page.
        connect.api("PUT", "/connectors/mirror-old/stop", "");
        targetAdmin.deleteTopics(List.of("compacted", "transactional")).all().get();
        for (String partition :
                List.of("compacted 0", "compacted 1", "transactional 0", "transactional 1", "transactional 2")) {
            String body =
                    "{\"offsets\":[{\"partition\":{\"cluster\":\"old\",\"topic\":\"%s\",\"partition\":%s},\"offset\":null}]}"
                            .formatted((Object[]) partition.split(" ", -1));
            Await.success(
                    "the offsets are reset",
                    Await.LONG,
                    Scenario.PAUSE,
                    () -> connect.api("PATCH", "/connectors/mirror-old/offsets", body));
        }
        connect.job();
        assertThat(compare("declared", "device-heartbeats", "private").log()).contains(READY);
    }

    /** Runs the Job, and reads both clusters in full. Exactly these topics differ, and the Job names each. */
    private LocalConnect.Run compare(String... incomplete) throws Exception {
        LocalConnect.Run run = connect.job();
        assertThat(topics.stream().filter(topic -> !content(source, topic).equals(content(target, topic))))
                .containsExactlyInAnyOrder(incomplete);
        assertThat(run.log()).contains(incomplete);
        assertThat(run.report().lines())
                .allMatch(line -> line.contains("matches no topic")
                        || Stream.of(incomplete).anyMatch(topic -> line.contains("topic " + topic)));
        assertThat(run.exitCode()).isZero();
        return run;
    }

    /** Returns the records without duplicates, and of the compacted topic the last value of each key. */
    private static Map<String, Integer> content(LocalKafka kafka, String topic) {
        Map<String, Integer> content = new HashMap<>();
        LocalConnect.read(
                kafka,
                topic,
                record -> content.compute(
                        record.partition() + " " + record.key()
                                + (topic.equals("compacted")
                                        ? ""
                                        : " " + record.timestamp() + " "
                                                + record.value().length()),
                        (key, former) ->
                                record.value() == null ? null : record.value().hashCode()));
        return content;
    }

    private String create(String topic, int partitions, String... settings) throws Exception {
        Map<String, String> config = new HashMap<>();
        for (int i = 0; i < settings.length; i += 2) {
            config.put(settings[i], settings[i + 1]);
        }
        sourceAdmin
                .createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(config)))
                .all()
                .get();
        // An idempotent producer gets stuck if a new partition refuses its first batch, and accepts the second.
        try (var consumer = LocalConnect.consumer(source, Map.of())) {
            consumer.endOffsets(IntStream.range(0, partitions)
                    .mapToObj(each -> new TopicPartition(topic, each))
                    .toList());
        }
        topics.add(topic);
        return topic;
    }

    private void write(KafkaProducer<String, String> producer, String topic, int count, Long timestamp) {
        for (int i = 0; i < count; i++) {
            var record = new ProducerRecord<>(
                    topic,
                    null,
                    timestamp,
                    text(12),
                    "{\"event\":\"page_view\",\"country\":\"DE\",\"device\":\"mobile\",\"session\":\"" + text(12)
                            + "\"}");
            record.headers().add("trace", i % 2 == 0 ? null : new byte[] {1});
            producer.send(record);
        }
        producer.flush();
    }

    private String text(int length) {
        byte[] bytes = new byte[length * 3 / 4];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    private KafkaProducer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> config = new HashMap<>(more);
        config.putAll(Map.of("bootstrap.servers", source.plaintext, "max.request.size", 10_000_000));
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    private String setting(String topic, String key) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return targetAdmin
                .describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get(key)
                .value();
    }

    private static long bytes(Admin cluster, String topic) throws Exception {
        return cluster.describeLogDirs(List.of(0))
                .allDescriptions()
                .get()
                .get(0)
                .values()
                .iterator()
                .next()
                .replicaInfos()
                .get(new TopicPartition(topic, 0))
                .size();
    }
}
