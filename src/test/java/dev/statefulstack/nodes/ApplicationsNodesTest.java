package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Applications without any configuration use their own data in secure servers, and are refused on each other's. */
@Tag("extended")
class ApplicationsNodesTest {
    /**
     * @param stack is named after its system, which is how the applications know it
     * @param refusal a part of the error that says "not authorized", and not just "failed"
     */
    private record Server(ServerBase<?> stack, String refusal) {}

    @Test
    void sentinelsPostgreSqlRabbitMqAndKafka() throws IOException {
        List<Server> servers = List.of(
                new Server(StatefulStack.valkey("valkey").replicas(3).cpu("50m").memory("256Mi"), "NOPERM"),
                new Server(small(StatefulStack.postgresql("postgresql")), "permission denied for database"),
                new Server(small(StatefulStack.rabbitmq("rabbitmq")), "refused for user"),
                new Server(
                        small(StatefulStack.kafka("kafka").topic("orders", 1).topic("billing", 1)),
                        "TopicAuthorizationException"));
        use(servers, servers);
    }

    /** Quarkus has no property for the CA of the last two. The second login has data to be refused on. */
    @Test
    void oneValkeyElasticsearchAndCassandra() throws IOException {
        use(
                List.of(
                        new Server(small(StatefulStack.valkey("valkey")), "NOPERM"),
                        new Server(
                                small(StatefulStack.elasticsearch("elasticsearch")
                                        .login("billing")),
                                "is unauthorized for user"),
                        new Server(
                                small(StatefulStack.cassandra("cassandra").login("billing")), "UnauthorizedException")),
                List.of());
    }

    /** The Quarkus application does not start without its RabbitMQ. */
    @Test
    void migrationsBypassThePooler() throws IOException {
        List<Server> servers = List.of(
                new Server(small(StatefulStack.postgresql("postgresql").pooler()), "permission denied for database"),
                new Server(small(StatefulStack.rabbitmq("rabbitmq")), "refused for user"));
        use(servers, servers);
    }

    private static ServerBase<?> small(ServerBase<?> server) {
        return (ServerBase<?>)
                Environment.only(server).development().secure().stacks().getFirst();
    }

    /** @param ofQuarkus those of the servers that the Quarkus application uses; the Spring Boot application uses all */
    private static void use(List<Server> servers, List<Server> ofQuarkus) throws IOException {
        List<AnyStack> stacks = new ArrayList<>();
        servers.forEach(server -> stacks.add(server.stack().namespace(Namespace.NAME)));
        stacks.add(
                application("orders", "test/spring-boot:1", "billing", servers).springBoot());
        if (!ofQuarkus.isEmpty()) {
            stacks.add(application("billing", "test/quarkus:1", "orders", ofQuarkus)
                    .quarkus());
        }

        String[] images = servers.stream().map(server -> server.stack().name()).toArray(String[]::new);
        try (Scenario scenario = new Scenario("applications", images)) {
            scenario.file("manifests.yaml", Environment.only(stacks).secure().yaml());
            new Applies(scenario).run();
            expect(scenario, "orders", servers);
            expect(scenario, "billing", ofQuarkus);
        }
    }

    private static ApplicationStack application(String name, String image, String other, List<Server> servers) {
        ApplicationStack application = StatefulStack.deployment(name)
                .namespace(Namespace.NAME)
                .image(image)
                .replicas(1)
                .arg(name)
                .arg(other);
        for (Server server : servers) {
            application = application.uses(server.stack()).arg(server.stack().name());
        }
        return application;
    }

    private static void expect(Scenario scenario, String application, List<Server> servers) {
        for (Server server : servers) {
            String result = "RESULT " + server.stack().name() + " ";
            String logs = "kubectl -n production logs deployment/" + application;
            scenario.eventually(
                    application + " has used " + server.stack().name(),
                    () -> assertThat(scenario.type(logs)).contains(result));
            assertThat(scenario.type(logs).lines().filter(line -> line.startsWith(result)))
                    .singleElement()
                    .asString()
                    .contains("own data works, other data fails", server.refusal());
            if (server.stack() instanceof PostgreSqlStack) {
                assertThat(new PostgreSqlMembers(scenario, "postgresql").atPrimary(application, "TABLE migrated_from"))
                        .isEqualTo(scenario.type(
                                "kubectl -n production get pods -o jsonpath={..status.podIP} -l app.kubernetes.io/instance="
                                        + application));
            }
            scenario.say(
                    application + " uses its data in " + server.stack().name() + ", and is refused on the other's");
        }
    }
}
