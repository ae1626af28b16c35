package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.TestedSystem.CASSANDRA;
import static dev.statefulstack.nodes.TestedSystem.ETCD;
import static dev.statefulstack.nodes.TestedSystem.KAFKA;
import static dev.statefulstack.nodes.TestedSystem.POSTGRESQL;
import static dev.statefulstack.nodes.TestedSystem.RABBITMQ;
import static dev.statefulstack.nodes.TestedSystem.VALKEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.statefulstack.kube.Await;
import dev.statefulstack.kube.ControlPlane.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Starts the projects of {@code statefulstack compose} in a Docker engine. Clients in the host's network know only the values in an
 * application's file. None repeats a request, because {@code up --wait} promises that the servers are ready.
 */
class ComposeDockerTest {
    private static final EnumSet<TestedSystem> IN_CI = EnumSet.of(KAFKA, POSTGRESQL);
    private static final String NUMBER = "4711";

    /** Its init container and its sidecar each save the variable where the server serves it. */
    private static final String CUSTOM = """
            var sidecar = new ContainerBuilder().withName("sidecar").withImage("busybox:1.37.0-musl")
                .withCommand("sh", "-c", "until wget -qO /dev/shm/copy localhost:8080/init; do sleep 0.2; done; exec httpd -f -p 8081 -h /dev/shm")
                .withNewReadinessProbe().withNewHttpGet().withPath("/copy").withNewPort(8081).endHttpGet().endReadinessProbe()
                .withNewSecurityContext().withAllowPrivilegeEscalation(false).withNewCapabilities().addToDrop("ALL").endCapabilities()
                .endSecurityContext().build();
            var web = StatefulStack.of("web").namespace("shop").image("busybox:1.37.0-musl").user(1000).port("http", 8080)
                .data("/data").storage("1Gi").envFromSecret("TOKEN", "web-token", "token")
                .beforeStart("init", "sh", "-c", "printenv TOKEN >/data/init")
                .command("sh", "-c", "(sleep 3; printenv TOKEN >/data/late) & exec httpd -f -p 8080 -h /data")
                .readiness(Probe.http("http", "/late"))
                .editPods(pod -> pod.getSpec().getContainers().add(sidecar));
            emit(Environment.only(web, StatefulStack.externalApplication("orders").namespace("shop").uses(web)));
            """;

    @AutoClose
    private static DockerEngine engine;

    private ComposeRun run;

    @BeforeAll
    static void startEngine() throws IOException {
        engine = new DockerEngine();
    }

    @BeforeEach
    void createRun(@TempDir Path folder) {
        run = new ComposeRun(engine, folder);
    }

    /** Before the directory is deleted. */
    @AfterEach
    void removeProject() {
        run.close();
    }

    /**
     * A row of the table of systems.
     *
     * @param stack the call that declares it
     * @param grants what {@code orders} needs besides its own names
     * @param denial a part of the error that says "not authorized", and not "wrong password"
     */
    private record Server(TestedSystem system, String stack, String grants, String denial) {
        static Server of(TestedSystem system) {
            return switch (system) {
                case KAFKA ->
                    new Server(system, "kafka(\"kafka\").topic(\"orders\", 1)", "", "TopicAuthorizationException");
                case POSTGRESQL -> new Server(system, "postgresql(\"db\")", "", "permission denied for database");
                case ETCD -> new Server(system, "etcd(\"etcd\")", "", "permission denied");
                case VALKEY -> new Server(system, "valkey(\"cache\")", ", Grant.listKeys()", "NOPERM");
                case CASSANDRA -> new Server(system, "cassandra(\"ring\")", "", "UnauthorizedException");
                case RABBITMQ -> new Server(system, "rabbitmq(\"mq\")", "", "refused for user");
                case ELASTICSEARCH -> new Server(system, "elasticsearch(\"search\")", "", "is unauthorized for user");
                case ZOOKEEPER -> new Server(system, "zookeeper(\"zk\")", "", "NoAuth");
            };
        }

        Server with(String calls) {
            return new Server(system, stack + calls, grants, denial);
        }

        String name() {
            return system.stackName();
        }
    }

    @ParameterizedTest(name = "secure: {0}")
    @ValueSource(booleans = {false, true})
    void kafkaAndPostgreSql(boolean isSecure) throws IOException {
        check(servers(IN_CI), isSecure);
    }

    @Tag("extended")
    @ParameterizedTest(name = "secure: {0}")
    @ValueSource(booleans = {false, true})
    void theOtherSystems(boolean isSecure) throws IOException {
        check(servers(EnumSet.complementOf(IN_CI)), isSecure);
    }

    @Tag("extended")
    @ParameterizedTest(name = "{0}, secure: {1}")
    @CsvSource({"confluentinc/cp-kafka:8.2.0, true", "confluentinc/cp-kafka:7.6.0, false", "apache/kafka:3.9.1, true"})
    void otherKafkaImages(String image, boolean isSecure) throws IOException {
        engine.load(List.of("cp-kafka"));
        check(List.of(Server.of(KAFKA).with(".image(\"" + image + "\")")), isSecure);
    }

    @Tag("extended")
    @ParameterizedTest(name = "secure: {0}")
    @ValueSource(booleans = {false, true})
    void aPoolerAndTheDirectAddress(boolean isSecure) throws IOException {
        check(List.of(Server.of(POSTGRESQL).with(".pooler()")), isSecure);

        Map<String, String> values = run.values("orders", "db");
        assertThat(values.get("URL")).contains(":6432/");
        assertThat(values.get("DIRECT_URL")).contains(":5432/");
        values.put("URL", values.get("DIRECT_URL"));
        assertThat(run.connect(Protocol.POSTGRESQL, values).read().get()).contains(NUMBER);
    }

    @Tag("extended")
    @Test
    void upAppliesChangesAndKeepsTheData() throws IOException {
        List<Server> kept = servers(EnumSet.of(KAFKA, POSTGRESQL, VALKEY));
        check(servers(EnumSet.of(KAFKA, POSTGRESQL, VALKEY, ETCD)), true);
        String starts = "docker inspect --format '{{.State.StartedAt}}' $(docker compose ps --quiet kafka db cache)";
        String started = run.type(starts);
        run.write(script(servers(EnumSet.of(KAFKA, POSTGRESQL, VALKEY, ETCD)), true));
        run.up();
        assertThat(run.type(starts)).as("without a change, no server restarts").isEqualTo(started);

        run.write(script(
                        List.of(
                                Server.of(KAFKA)
                                        .with(".topic(\"orders.new\", 2).config(\"log.retention.hours\", \"77\")"),
                                Server.of(POSTGRESQL).with(".config(\"max_connections\", \"77\")"),
                                Server.of(VALKEY)),
                        true)
                .replace("billing.uses(kafka", "billing.uses(kafka, Grant.read(\"orders\")")
                .replace("billing.uses(cache", "billing.uses(cache, Grant.allKeys()"));
        run.up();
        checkChanges(kept);

        run.type("docker compose down");
        run.up();
        checkChanges(kept);
    }

    private void checkChanges(List<Server> kept) {
        assertThat(run.type("docker ps --all --format '{{.Label \"com.docker.compose.service\"}}'")
                        .lines())
                .contains("kafka")
                .doesNotContain("etcd");
        for (Server server : kept) {
            assertThat(connect(server).read().get()).as(server.name()).contains(NUMBER);
        }
        assertThat(kafka("orders").ask("in-sync", address("kafka"), "orders.new"))
                .isEqualTo("1/1");
        assertThat(kafka("billing").ask("all", address("kafka"), "orders")).contains(NUMBER);
        Map<String, String> cache = run.values("billing", "cache");
        assertThat(run.client(
                                Protocol.VALKEY.image(),
                                List.of("client", "redis", "billing:" + cache.get("PASSWORD"), cache.get("CA")))
                        .ask("read", cache.get("ADDRESS"), "orders:" + NUMBER))
                .isEqualTo("x");
        assertThat(run.type("docker compose logs kafka")).contains("log.retention.hours = 77");
        assertThat(sql("SHOW max_connections")).isEqualTo("77");
        run.disconnect();
    }

    /** The application's migrations create the table after the first start. */
    @Tag("extended")
    @Test
    void aCaptureDeliversARowToItsTopic() throws IOException {
        engine.load(List.of("client", "kafka", "postgresql", "etcd", "kafka-connect"));
        run.write("""
                var kafka = StatefulStack.kafka("kafka").namespace("shop");
                var db = StatefulStack.postgresql("db").namespace("shop");
                var connect = StatefulStack.kafkaConnect("connect").namespace("shop").uses(kafka).captures(db, "orders", "public.outbox");
                var orders = StatefulStack.externalApplication("orders").namespace("shop").uses(db)
                    .uses(kafka, Grant.read(connect.topicOf(db, "orders", "public.outbox")));
                emit(Environment.only(kafka, db, connect, orders).secure());
                """);
        run.up();

        sql("CREATE TABLE outbox (id int PRIMARY KEY, note text); INSERT INTO outbox VALUES (1, 'first row')");
        sql("INSERT INTO outbox VALUES (2, 'second row')");

        Client consumer = kafka("orders");
        String address = address("kafka");
        Await.success(
                "the rows arrive",
                Duration.ofMinutes(2),
                Scenario.PAUSE,
                () -> assertThat(consumer.ask("all", address, "connect.db.orders.public.outbox"))
                        .contains("first row", "second row"));
    }

    @Tag("extended")
    @Test
    void aCustomStackGetsItsSecretProbeInitContainerAndSidecar() throws IOException {
        String token = "'single' \"double\" $HOME ${HOME} $$ $(HOME) `id` \\n \\\\ \\$ \\\" # ü\nsecond line \\";
        run.write(CUSTOM);
        Files.writeString(run.project().resolve("secrets/shop/web-token/token"), token);
        run.write(CUSTOM);
        run.up();

        String address = address("web");
        assertThat(Stream.of(
                        "curl -fsS --noproxy '*' " + address + "/late",
                        "curl -fsS --noproxy '*' " + address + "/init",
                        "docker compose exec -T web wget -qO- localhost:8081/copy"))
                .allSatisfy(command -> assertThat(run.type(command)).as(command).isEqualTo(token));
        assertThat(run.project().resolve("compose.yaml")).content().doesNotContain("second line");
    }

    /** The other machine is a container without a network, with a cable to the engine's host. */
    @Tag("extended")
    @Test
    void containersAndOtherMachinesCannotConnectToEachOther() throws IOException {
        run.write(CUSTOM);
        run.up();
        String port = address("web").replace("localhost:", "");
        run.type("""
                docker run --detach --rm --label %s --name other --network none busybox:1.37.0-musl httpd -f -p 8080
                docker run --detach --rm --label %<s --publish 18080:8080 busybox:1.37.0-musl httpd -f -p 8080
                other=$(docker inspect --format '{{.State.Pid}}' other)
                ip link add name near type veth peer name far netns "$other"
                ip address add 198.51.100.1/24 dev near
                ip link set near up
                nsenter --target "$other" --net sh -ec 'ip address add 198.51.100.2/24 dev far; ip link set far up'
                """.formatted(Client.LABEL));
        String outwards = " sh -c 'nc -z -w 3 198.51.100.2 8080 && echo open || echo closed'";
        String inwards = "docker exec other sh -c 'nc -z -w 3 198.51.100.1 %s && echo open || echo closed'";

        assertThat(run.type("docker run --rm busybox:1.37.0-musl" + outwards))
                .as("from Docker's default network")
                .isEqualTo("open");
        assertThat(run.type("docker compose exec -T web" + outwards)).isEqualTo("closed");
        assertThat(run.type(inwards.formatted(18_080)))
                .as("to a port that is published on all addresses")
                .isEqualTo("open");
        assertThat(run.type(inwards.formatted(port))).isEqualTo("closed");
    }

    @Tag("extended")
    @Test
    void aFailingJobFailsUp() throws IOException {
        run.write(CUSTOM.replace(
                "emit(", "web = web.job(\"setup\", \"sh\", \"-c\", \"sleep 2; echo no schema; exit 3\");\nemit("));

        Result up = run.run("docker compose up --wait --pull never");

        assertThat(up.exitCode()).as(up.err()).isEqualTo(1);
        assertThat(up.err()).containsPattern("web-setup.*didn't complete successfully: exit 3");
        assertThat(run.type("docker compose logs")).contains("no schema");
    }

    private static List<Server> servers(Set<TestedSystem> systems) {
        return systems.stream().map(Server::of).toList();
    }

    /** Both applications use each server. */
    private static String script(List<Server> servers, boolean isSecure) {
        StringBuilder script = new StringBuilder("""
                var orders = StatefulStack.externalApplication("orders").namespace("shop");
                var billing = StatefulStack.externalApplication("billing").namespace("shop");
                """);
        for (Server server : servers) {
            script.append("""
                    var %1$s = StatefulStack.%2$s.namespace("shop")%3$s;
                    orders = orders.uses(%1$s%4$s);
                    billing = billing.uses(%1$s);
                    """.formatted(server.name(), server.stack(), isSecure ? "" : ".insecure()", server.grants()));
        }
        return script + "emit(Environment.only(orders, billing, "
                + servers.stream().map(Server::name).collect(Collectors.joining(", ")) + ")"
                + (isSecure ? ".secure()" : "") + ");\n";
    }

    /** Starts the servers in one project, and checks each. */
    private void check(List<Server> servers, boolean isSecure) throws IOException {
        List<String> images = new ArrayList<>(List.of("client"));
        servers.forEach(server -> images.add(server.system().script()));
        if (images.contains(POSTGRESQL.script())) {
            // Patroni keeps its lock there.
            images.add(ETCD.script());
        }
        engine.load(images);
        run.write(script(servers, isSecure));
        run.up();

        assertThat(run.type("ss --no-header --listening --tcp --udp --numeric | awk '{ print $5 }'")
                        .lines())
                .as("the host's listening sockets")
                .hasSizeGreaterThanOrEqualTo(servers.size())
                .allMatch(address -> address.startsWith("127.0.0.1:"));
        assertAll(servers.stream().map(server -> () -> check(server, isSecure)));
    }

    private void check(Server server, boolean isSecure) {
        Map<String, String> own = run.values("orders", server.name());
        assertThat(own.get("ADDRESS")).startsWith("localhost:");
        assertThat(own.containsKey("CA")).as("%s has a CA", server.name()).isEqualTo(isSecure);
        if (isSecure) {
            // Not every client compares the name.
            String protocol = server.system() == POSTGRESQL ? " -starttls postgres" : "";
            assertThat(run.run("openssl s_client -verify_hostname localhost -connect " + own.get("ADDRESS")
                                    + " -CAfile " + own.get("CA_FILE") + protocol)
                            .out())
                    .contains("Verification: OK", "Verified peername: localhost");
        }
        if (server.system() == CASSANDRA && !isSecure) {
            // Only a login gets a keyspace.
            run.client(Protocol.CASSANDRA.image(), List.of("client", "cassandra"))
                    .ask(
                            "query",
                            own.get("HOST"),
                            own.get("LOCAL_DATACENTER"),
                            "ONE",
                            "CREATE KEYSPACE IF NOT EXISTS orders WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}");
        }
        Protocol.Session session = run.connect(server.system().protocol(), own);
        session.prepare().run();
        session.write().accept(NUMBER);
        assertThat(session.read().get()).as(server.name()).contains(NUMBER);
        if (isSecure || server.system().isOneOf(POSTGRESQL, RABBITMQ, VALKEY)) {
            checkDenied(server, own);
        }
        run.disconnect();
    }

    /** Writes to the names of {@code orders} with the login of {@code billing}. */
    private void checkDenied(Server server, Map<String, String> own) {
        Map<String, String> other = new HashMap<>(own);
        Map<String, String> login = run.values("billing", server.name());
        login.keySet().retainAll(List.of("USERNAME", "PASSWORD", "CERTIFICATE", "CERTIFICATE_FILE"));
        other.putAll(login);
        Protocol.Session session = run.connect(server.system().protocol(), other);
        assertThatThrownBy(() -> session.write().accept("1"), "billing writes to %s", server.name())
                .hasMessageContaining(server.denial());
    }

    private Protocol.Session connect(Server server) {
        return run.connect(server.system().protocol(), run.values("orders", server.name()));
    }

    private String address(String server) {
        return run.values("orders", server).get("ADDRESS");
    }

    private Client kafka(String application) {
        return run.client(Protocol.KAFKA.image(), Protocol.kafkaClient(run.values(application, "kafka")));
    }

    private String sql(String statements) {
        Map<String, String> db = run.values("orders", "db");
        return run.client(Protocol.POSTGRESQL.image(), List.of("bash", "-c", Client.SHELL))
                .ask(PostgreSqlMembers.psql(db.get("URL"), db.get("USERNAME"), db.get("PASSWORD"), statements));
    }
}
