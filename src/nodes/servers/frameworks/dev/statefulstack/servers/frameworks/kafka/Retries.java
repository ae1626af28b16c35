package dev.statefulstack.servers.frameworks.kafka;

import dev.statefulstack.servers.frameworks.Checks;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;

/** A listener of the application's own topic, with non-blocking retries and Spring's default names. */
@EnableAutoConfiguration
@EnableScheduling
@Import(Retries.Listener.class)
public class Retries {
    private static final CompletableFuture<String> NEXT = new CompletableFuture<>();
    private static final CompletableFuture<String> DEAD = new CompletableFuture<>();

    public static class Listener {
        @RetryableTopic
        @KafkaListener(topics = "${APPLICATION}")
        public void consume(String value) {
            if (value.equals("bad")) {
                throw new IllegalStateException("bad record");
            }
            NEXT.complete(value);
        }

        @DltHandler
        public void deadLetter(String value) {
            DEAD.complete(value);
        }
    }

    @Bean
    NewTopic topic() {
        return TopicBuilder.name(Checks.APPLICATION).partitions(1).build();
    }

    @SuppressWarnings("unchecked")
    public static void main(String[] arguments) throws Exception {
        var context = SpringApplication.run(Retries.class, "--spring.kafka.consumer.auto-offset-reset=earliest");
        KafkaTemplate<String, String> template = context.getBean(KafkaTemplate.class);
        template.send(Checks.APPLICATION, "bad").get();
        template.send(Checks.APPLICATION, "good").get();
        Checks.await("next record", "good", NEXT);
        Checks.await("dead letter", "bad", DEAD);
        System.exit(0);
    }
}
