package dev.statefulstack.internal.systems.rabbitmq;

import static dev.statefulstack.internal.model.Framework.QUARKUS;
import static dev.statefulstack.internal.model.Framework.SPRING_BOOT;

import dev.statefulstack.internal.model.Connection;

/**
 * What an application gets from RabbitMQ. Sources: Spring Boot 4.2.1 RabbitProperties; the aliases in SmallRye Reactive Messaging's
 * RabbitMQConnector; Quarkus 3.33.2 RabbitmqClientConfigCustomizer.
 */
public final class RabbitMqConnection {
    /** Unlike VIRTUAL_HOST, it differs from Quarkus' variable in a server named {@code rabbitmq}, so users can override that. */
    private static final String VHOST = "VHOST";

    private static final String SPRING_VIRTUAL_HOST = "spring.rabbitmq.virtual-host";
    private static final String QUARKUS_VIRTUAL_HOST = "rabbitmq-virtual-host";

    private RabbitMqConnection() {}

    public static Connection of(Connection common) {
        return common.withHostAndPort()
                .with(VHOST, RabbitMqLogins.virtualHost(common.login().name()))
                .pass(SPRING_BOOT, "spring.rabbitmq.host", Connection.HOST)
                .pass(SPRING_BOOT, "spring.rabbitmq.port", Connection.PORT)
                .pass(SPRING_BOOT, SPRING_VIRTUAL_HOST, VHOST)
                .passCredentials(SPRING_BOOT, "spring.rabbitmq.")
                .withSslBundle("spring.rabbitmq.ssl.bundle", "rabbitmq")
                .withOwnDataIn(SPRING_BOOT, SPRING_VIRTUAL_HOST, RabbitMqLogins::virtualHost)
                .pass(QUARKUS, "rabbitmq-host", Connection.HOST)
                .pass(QUARKUS, "rabbitmq-port", Connection.PORT)
                .pass(QUARKUS, QUARKUS_VIRTUAL_HOST, VHOST)
                .passCredentials(QUARKUS, "rabbitmq-")
                .with(QUARKUS, "rabbitmq-ssl", Boolean.toString(common.has(Connection.CA_FILE)))
                .withTlsConfiguration("mp.messaging.connector.smallrye-rabbitmq.tls-configuration-name", "rabbitmq")
                .withOwnDataIn(QUARKUS, QUARKUS_VIRTUAL_HOST, RabbitMqLogins::virtualHost);
    }
}
