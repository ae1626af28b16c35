package dev.statefulstack.servers.frameworks.kafka;

import dev.statefulstack.servers.frameworks.Checks;
import java.util.concurrent.CompletableFuture;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.kafka.annotation.KafkaListener;

/** A listener whose ID becomes its consumer group. */
@EnableAutoConfiguration
public class NamedListener {
    private static final CompletableFuture<Boolean> CONSUMED = new CompletableFuture<>();

    @KafkaListener(id = "audit", topics = "payments")
    public void consume(String value) {
        CONSUMED.complete(true);
    }

    public static void main(String[] arguments) {
        SpringApplication.run(NamedListener.class);
        Checks.await("record", true, CONSUMED);
        System.exit(0);
    }
}
