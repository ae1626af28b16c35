package dev.statefulstack.stack;

import dev.statefulstack.StatefulStack;
import java.util.List;

/** The five servers of a small shop, in production size. All their Secrets can be generated. */
public final class Shop {
    private Shop() {}

    public static List<StackBase<?>> servers(String namespace) {
        List<StackBase<?>> servers = List.of(
                StatefulStack.postgresql("db")
                        .tls("db-tls")
                        .synchronousReplication()
                        .database("orders", "orders", "orders-db", "password")
                        .database("catalog", "catalog", "catalog-db", "password"),
                StatefulStack.kafka("kafka")
                        .dedicatedControllers(3)
                        .tls("kafka-tls")
                        .scram("kafka-users", "admin", "orders", "catalog", "mailer")
                        .memberPasswords("kafka-members")
                        .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .config("super.users", "User:inter_broker_user;User:controller_user;User:admin"),
                StatefulStack.valkey("cache").tls("cache-tls"),
                StatefulStack.rabbitmq("rabbit").tls("rabbit-tls"),
                StatefulStack.elasticsearch("search").tls("search-tls").adminPassword("search-elastic", "password"));
        return servers.stream()
                .<StackBase<?>>map(server ->
                        server.namespace(namespace).replicas(3).memory("8Gi").storage("200Gi"))
                .toList();
    }
}
