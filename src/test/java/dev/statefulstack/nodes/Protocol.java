package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeper;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * How an application writes numbers to a system. It knows only the variables of {@code uses}, without their prefix. {@code CA} and {@code
 * CERTIFICATE} are the contents of its files.
 *
 * @param refusal matches the error for wrong credentials
 */
@SuppressWarnings("ReturnValueIgnored") // only a read needs the answer
record Protocol(String image, String refusal, BiFunction<Map<String, String>, Starter, Session> connect) {
    private static final String CLIENT = "test/client:1";

    /** The test client in ZooKeeper's image. Its arguments are JVM options. */
    static final String ZOOKEEPER_CLIENT = "/opt/test/client";

    /** Cassandra's refusal during a full stop, when the last node has no quorum with which to read the login's permissions. */
    static final String CASSANDRA_WITHOUT_QUORUM = "Cannot achieve consistency level";

    /** Returns a protocol in which an error with this text is downtime, although it looks like a refusal. */
    Protocol withoutRefusal(String text) {
        return new Protocol(image, "(?s)^(?!.*" + Pattern.quote(text) + ").*(" + refusal + ")", connect);
    }

    /** Starts a program in the application's pod. */
    interface Starter {
        Client start(List<String> program);

        /** Returns the path of a new file in that pod. */
        String file(String text);
    }

    /** A connected application. Each part throws an {@link AssertionError} if the server does not acknowledge it. */
    record Session(Runnable prepare, Consumer<String> write, Supplier<String> read) {}

    static final Protocol KAFKA = new Protocol(CLIENT, "Authentication failed|Authorization", (env, pod) -> {
        Client client = pod.start(kafkaClient(env));
        String address = env.get("ADDRESS");
        return new Session(
                () -> client.ask("in-sync", address, "orders"),
                number -> client.ask("put", address, "orders", number),
                () -> client.ask("all", address, "orders"));
    });

    /**
     * A stalled node also reports a timeout as {@code Unauthorized}, if it was reading the login's permissions. That is downtime.
     * Source: apache/cassandra auth/CassandraRoleManager.java, canLogin.
     */
    private static final String CASSANDRA_REFUSAL =
            "password are incorrect|not permitted to log in|Unauthorized(?!.*Operation timed out)";

    static final Protocol CASSANDRA = new Protocol(CLIENT, CASSANDRA_REFUSAL, (env, pod) -> {
        Client client = pod.start(List.of("client", "cassandra"));
        List<String> login =
                new ArrayList<>(List.of("login", env.getOrDefault("USERNAME", ""), env.getOrDefault("PASSWORD", "")));
        if (env.containsKey("CA")) {
            login.add(base64(env.get("CA")));
        }
        client.ask(login.toArray(String[]::new));
        UnaryOperator<String> query = cql -> client.ask("query-in-session", env.get("HOST"), "dc1", "QUORUM", cql);
        return new Session(
                () -> query.apply("CREATE TABLE IF NOT EXISTS orders.numbers (id int PRIMARY KEY)"),
                number -> query.apply("INSERT INTO orders.numbers (id) VALUES (" + number + ")"),
                () -> query.apply("SELECT id FROM orders.numbers"));
    });

    /** The clients' image has another version of Netty than ZooKeeper needs for TLS. */
    static final Protocol ZOOKEEPER = new Protocol(ZooKeeper.RELEASES.defaultImage(), "NoAuth", (env, pod) -> {
        List<String> program = new ArrayList<>(List.of(ZOOKEEPER_CLIENT));
        if (env.containsKey("CA")) {
            program.add("-Dzookeeper.client.secure=true");
            program.add("-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty");
            // ZooKeeper cannot tell the type from the name ca.crt.
            program.add("-Dzookeeper.ssl.trustStore.type=PEM");
            program.add("-Dzookeeper.ssl.trustStore.location=" + pod.file(env.get("CA")));
        }
        if (env.containsKey("CERTIFICATE")) {
            program.add("-Dzookeeper.ssl.keyStore.location=" + pod.file(env.get("CERTIFICATE")));
        }
        Client client = pod.start(program);
        String address = env.get("ADDRESS");
        return new Session(
                () -> {
                    // A secure stack creates the login's znode, and lets no login create one below the root.
                    try {
                        client.ask("children", address, "/orders");
                    } catch (AssertionError missing) {
                        client.ask("write", address, "/orders", "open");
                    }
                },
                number -> {
                    try {
                        client.ask("put", address, "/orders/" + number);
                    } catch (AssertionError e) {
                        // As in the other systems, a repeated write succeeds. It must not look like a refusal.
                        if (!e.getMessage().contains("NodeExistsException")) {
                            throw e;
                        }
                    }
                },
                () -> client.ask("children", address, "/orders"));
    });

    static final Protocol ETCD = new Protocol(CLIENT, "authentication failed|permission denied", (env, pod) -> {
        Client client = pod.start(withCa(env, "client", "http", "10", ""));
        String[] token = {""};
        BiFunction<String, String, String> call = (operation, body) -> {
            String url = env.get("URL") + "/v3/kv/" + operation;
            try {
                return token[0].isEmpty() ? client.ask("POST", url, body) : client.ask("POST", url, body, token[0]);
            } catch (AssertionError refused) {
                // As etcd's own client does.
                if (!env.containsKey("PASSWORD")
                        || !refused.getMessage()
                                .matches(".*(user name is empty|invalid auth token|auth store is old).*")) {
                    throw refused;
                }
                String login =
                        "{\"name\": \"%s\", \"password\": \"%s\"}".formatted(env.get("USERNAME"), env.get("PASSWORD"));
                token[0] = client.ask("POST", env.get("URL") + "/v3/auth/authenticate", login)
                        .replaceFirst(".*\"token\": *\"([^\"]*)\".*", "$1");
                return client.ask("POST", url, body, token[0]);
            }
        };
        // The colon follows the digits, so the range leaves out the data of a loaded scenario.
        String range = "{\"key\": \"%s\", \"range_end\": \"%s\"}".formatted(base64("/orders/"), base64("/orders/:"));
        return new Session(
                () -> call.apply("range", range),
                number -> call.apply("put", "{\"key\": \"" + base64("/orders/" + number) + "\"}"),
                () -> Pattern.compile("\"key\": *\"([^\"]*)\"")
                        .matcher(call.apply("range", range))
                        .results()
                        .map(key -> new String(Base64.getDecoder().decode(key.group(1)), StandardCharsets.UTF_8))
                        .collect(Collectors.joining(" ")));
    });

    static final Protocol ELASTICSEARCH = new Protocol(CLIENT, ": 40[13] ", (env, pod) -> {
        String login = env.containsKey("PASSWORD") ? env.get("USERNAME") + ":" + env.get("PASSWORD") : "";
        Client client = pod.start(withCa(env, "client", "http", "10", login));
        String index = env.get("URL") + "/orders";
        return new Session(
                () -> client.ask("PUT", index + "/_doc/0", "{}"),
                number -> client.ask("PUT", index + "/_doc/" + number, "{}"),
                () -> {
                    assertThat(client.ask("POST", index + "/_refresh")).contains("\"failed\":0");
                    return client.ask(
                            "GET",
                            index + "/_search?size=10000&allow_partial_search_results=false&filter_path=hits.hits._id");
                });
    });

    static final Protocol VALKEY = new Protocol(CLIENT, "WRONGPASS|NOPERM", (env, pod) -> {
        Client client = pod.start(withCa(env, "client", "redis", env.get("USERNAME") + ":" + env.get("PASSWORD")));
        String address =
                (env.containsKey("SENTINEL_MASTER") ? env.get("SENTINEL_MASTER") + "@" : "") + env.get("ADDRESS");
        return new Session(
                () -> client.ask("write", address, "orders:first", "x"),
                number -> client.ask("write", address, "orders:" + number, "x"),
                () -> client.ask("keys", address, "orders:[0-9]*"));
    });

    static final Protocol RABBITMQ = new Protocol(CLIENT, "ACCESS_REFUSED", (env, pod) -> {
        Client client = pod.start(withCa(env, "client", "amqp"));
        String uri = "%s://%s:%s@%s/orders"
                .formatted(env.get("PROTOCOL"), env.get("USERNAME"), env.get("PASSWORD"), env.get("ADDRESS"));
        return new Session(
                () -> client.ask("declare", uri, "numbers"),
                number -> client.ask("write", uri, "numbers", number),
                () -> client.ask("all", uri, "numbers"));
    });

    static final Protocol POSTGRESQL =
            new Protocol(Patroni.SPEC.defaultImage(), "authentication failed|not permitted to log in", (env, pod) -> {
                String url = env.containsKey("CA")
                        ? env.get("URL").replace(env.get("CA_FILE"), pod.file(env.get("CA")))
                        : env.get("URL") + "&sslmode=disable";
                Client client = pod.start(List.of("bash", "-c", Client.SHELL));
                UnaryOperator<String> query =
                        sql -> client.ask(PostgreSqlMembers.psql(url, env.get("USERNAME"), env.get("PASSWORD"), sql));
                return new Session(
                        () -> query.apply("CREATE TABLE IF NOT EXISTS numbers (n int)"),
                        number -> query.apply("INSERT INTO numbers VALUES (" + number + ")"),
                        () -> query.apply("TABLE numbers"));
            });

    /** Returns the command of a Kafka client with these variables. */
    static List<String> kafkaClient(Map<String, String> env) {
        List<String> program = new ArrayList<>(List.of("client", "kafka", "security.protocol=" + env.get("PROTOCOL")));
        if (env.containsKey("CA")) {
            program.addAll(List.of("ssl.truststore.type=PEM", "ssl.truststore.certificates=" + env.get("CA")));
        }
        if (env.containsKey("PASSWORD")) {
            program.add("sasl.mechanism=SCRAM-SHA-512");
            program.add(
                    "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                            .formatted(env.get("USERNAME"), env.get("PASSWORD")));
        }
        return program;
    }

    private static List<String> withCa(Map<String, String> env, String... words) {
        List<String> program = new ArrayList<>(List.of(words));
        if (env.containsKey("CA")) {
            program.add(env.get("CA"));
        }
        return program;
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
