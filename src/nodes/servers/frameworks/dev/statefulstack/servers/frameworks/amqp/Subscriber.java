package dev.statefulstack.servers.frameworks.amqp;

import dev.statefulstack.servers.frameworks.Checks;
import java.util.concurrent.CompletableFuture;
import org.springframework.amqp.rabbit.annotation.Exchange;
import org.springframework.amqp.rabbit.annotation.Queue;
import org.springframework.amqp.rabbit.annotation.QueueBinding;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;

/** Binds a queue to another application's exchange, which Spring declares too unless the argument is --declare=false. */
@EnableAutoConfiguration
public class Subscriber {
    private static final CompletableFuture<String> EVENT = new CompletableFuture<>();

    @RabbitListener(
            bindings = @QueueBinding(
                    value = @Queue("${APPLICATION}.events"),
                    exchange = @Exchange(value = "events", type = "topic", declare = "${declare:true}"),
                    key = "#"))
    public void consume(String value) {
        EVENT.complete(value);
    }

    public static void main(String[] arguments) {
        SpringApplication.run(Subscriber.class, arguments);
        Checks.await("event", "paid", EVENT);
        System.exit(0);
    }
}
