package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;

/** Makes the two types of groups that Kafka's list of consumer groups leaves out. */
final class NewGroups {
    private NewGroups() {}

    /** Lets the groups {@code streams} and {@code share} read a topic that has records, and leave. */
    static void read(LocalKafka kafka, Admin admin, String topic, Path state) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.GROUP, "share"),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET))))
                .all()
                .get();
        AtomicInteger streamed = new AtomicInteger();
        StreamsBuilder topology = new StreamsBuilder();
        topology.stream(topic, Consumed.with(Serdes.String(), Serdes.String()))
                .foreach((key, value) -> streamed.incrementAndGet());
        Properties config = new Properties();
        config.putAll(Map.of(
                "bootstrap.servers",
                kafka.plaintext,
                "application.id",
                "streams",
                "group.protocol",
                "streams",
                "state.dir",
                state.toString()));
        try (KafkaStreams streams = new KafkaStreams(topology.build(), config);
                var share = new KafkaShareConsumer<>(
                        Map.<String, Object>of("bootstrap.servers", kafka.plaintext, "group.id", "share"),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            streams.start();
            share.subscribe(List.of(topic));
            Await.success(
                    "the share group reads",
                    Await.LONG,
                    Scenario.PAUSE,
                    () -> assertThat(share.poll(Duration.ofSeconds(1)).count()).isPositive());
            share.commitSync();
            Await.success(
                    "the streams group reads",
                    Await.LONG,
                    Scenario.PAUSE,
                    () -> assertThat(streamed).hasPositiveValue());
        }
    }
}
