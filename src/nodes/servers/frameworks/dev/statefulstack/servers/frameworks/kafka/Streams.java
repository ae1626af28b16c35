package dev.statefulstack.servers.frameworks.kafka;

import dev.statefulstack.servers.frameworks.Checks;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafkaStreams;

/** Counts exactly once, with a repartition topic and a changelog. */
@EnableAutoConfiguration
@EnableKafkaStreams
public class Streams {
    private static final CompletableFuture<Boolean> COUNTED = new CompletableFuture<>();

    @Bean
    KStream<String, Long> counts(StreamsBuilder builder) {
        return builder.stream("payments", Consumed.with(Serdes.String(), Serdes.String()))
                .groupBy((key, value) -> value, Grouped.with(Serdes.String(), Serdes.String()))
                .count(Materialized.as("counts"))
                .toStream()
                .peek((value, count) -> COUNTED.complete(count > 0));
    }

    public static void main(String[] arguments) {
        System.setProperty("spring.kafka.streams.properties.processing.guarantee", "exactly_once_v2");
        // Otherwise the next run waits 45 s for this member.
        System.setProperty("spring.kafka.streams.properties.session.timeout.ms", "15000");
        SpringApplication.run(Streams.class, arguments);
        Checks.await("count", true, COUNTED);
        System.exit(0);
    }
}
