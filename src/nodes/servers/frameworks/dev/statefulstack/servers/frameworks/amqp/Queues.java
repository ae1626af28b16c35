package dev.statefulstack.servers.frameworks.amqp;

import dev.statefulstack.servers.frameworks.Checks;
import org.springframework.amqp.AmqpRejectAndDontRequeueException;
import org.springframework.amqp.core.AmqpAdmin;
import org.springframework.amqp.core.AnonymousQueue;
import org.springframework.amqp.core.Declarables;
import org.springframework.amqp.core.QueueBuilder;
import org.springframework.amqp.rabbit.annotation.RabbitListener;
import org.springframework.amqp.rabbit.core.RabbitTemplate;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;

/** Spring AMQP in the application's own virtual host. */
@EnableAutoConfiguration
public class Queues {
    @Bean
    Declarables declared() {
        return new Declarables(
                QueueBuilder.durable("work").deadLetterExchange("").deadLetterRoutingKey("dead").build(),
                QueueBuilder.durable("dead").build());
    }

    @RabbitListener(queues = "work")
    public String work(String value) {
        if (value.equals("bad")) {
            throw new AmqpRejectAndDontRequeueException("bad message");
        }
        return value + "!";
    }

    public static void main(String[] arguments) {
        var context = SpringApplication.run(Queues.class, "--spring.rabbitmq.template.reply-timeout=60s");
        var admin = context.getBean(AmqpAdmin.class);
        var template = context.getBean(RabbitTemplate.class);
        Checks.expect("reply", "good!", () -> template.convertSendAndReceive("work", "good"));
        Checks.expect("dead letter", "bad", () -> {
            template.convertAndSend("work", "bad");
            return template.receiveAndConvert("dead", 60_000);
        });
        var anonymous = new AnonymousQueue();
        Checks.expect("anonymous queue", anonymous.getName(), () -> admin.declareQueue(anonymous));
        var urgent = QueueBuilder.durable("urgent").maxPriority(5);
        Checks.expect("priority queue", "urgent", () -> admin.declareQueue(urgent.build()));
        urgent.withArgument("x-queue-type", "classic");
        Checks.expect("classic priority queue", "urgent", () -> admin.declareQueue(urgent.build()));
        System.exit(0);
    }
}
