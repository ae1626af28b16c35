package dev.statefulstack.servers.frameworks.kafka;

import dev.statefulstack.servers.frameworks.Checks;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.DefaultErrorHandler;

/** A listener of another application's topic, which gets good and bad records in turn. */
@EnableAutoConfiguration
public class DeadLetters {
    private static final CompletableFuture<String> NEXT = new CompletableFuture<>();
    private static final CompletableFuture<String> DEAD = new CompletableFuture<>();

    private boolean hasFailed;

    @Bean
    static NewTopic topic() {
        return TopicBuilder.name("payments-dlt").partitions(1).build();
    }

    @Bean
    static DefaultErrorHandler handler(KafkaTemplate<?, ?> template) {
        return new DefaultErrorHandler(new DeadLetterPublishingRecoverer(template));
    }

    @KafkaListener(topics = "payments")
    public void consume(String value) {
        if (value.equals("bad")) {
            hasFailed = true;
            throw new IllegalStateException("bad record");
        }
        if (hasFailed) {
            NEXT.complete(value);
        }
    }

    @KafkaListener(topics = "payments-dlt", groupId = "${APPLICATION}.dead")
    public void deadLetter(String value) {
        DEAD.complete(value);
    }

    public static void main(String[] arguments) {
        SpringApplication.run(DeadLetters.class, "--spring.kafka.consumer.auto-offset-reset=earliest");
        Checks.await("next record", "good", NEXT);
        Checks.await("dead letter", "bad", DEAD);
        System.exit(0);
    }
}
