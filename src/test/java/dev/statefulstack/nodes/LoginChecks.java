package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ControlPlane.Result;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/** Checks {@code --login orders} of {@code shell} and {@code port-forward} with a secure stack of any system. */
final class LoginChecks {
    /**
     * What a user types for one system.
     *
     * @param input is piped to the prompt, uses the login's own data, and prints {@code prints}
     * @param forbidden a command that the server refuses with {@code refusal}
     * @param forwarded connects to the printed URL, and prints {@code connected}; empty where forwarding is refused
     */
    private record Typed(
            String input, String prints, String forbidden, String refusal, String forwarded, String connected) {}

    private static final String DRIVER = "org.postgresql:postgresql:42.7.8";

    /** The driver must accept the printed CA, and refuse another one. It retries while kubectl restarts after a closed connection. */
    private static final String JDBC = """
            if has psql; then PGPASSWORD=$secret eval "$client -c 'TABLE migrated'"; fi
            cat >Query.java <<'END'
            class Query {
                public static void main(String[] urls) throws Exception {
                    System.out.println(query(urls[0], 120) + ", " + query(urls[1], 120));
                }

                static String query(String url, int tries) throws Exception {
                    try (var connection = java.sql.DriverManager.getConnection(url, null, System.getenv("PASSWORD"))) {
                        var row = connection.createStatement().executeQuery("INSERT INTO migrated VALUES (1) RETURNING session_user");
                        row.next();
                        return "JDBC as " + row.getString(1);
                    } catch (java.sql.SQLException e) {
                        if (e.getMessage().contains("PKIX")) {
                            return "untrusted certificate";
                        }
                        if (tries == 0) {
                            return e.getMessage();
                        }
                        Thread.sleep(500);
                        return query(url, tries - 1);
                    }
                }
            }
            END
            openssl req -x509 -newkey rsa:2048 -nodes -keyout /dev/null -subj /CN=other -out other.crt
            jdbc=$(field jdbc)
            PASSWORD=$secret java -XX:TieredStopAtLevel=1 -cp "$driver/*" Query.java "$jdbc" "${jdbc/$ca/other.crt}"
            """;

    private static final Map<String, Typed> BY_SYSTEM = Map.of(
            "postgresql",
                    new Typed(
                            "CREATE TABLE migrated (i int); SELECT tableowner FROM pg_tables WHERE tablename = 'migrated';",
                            "orders:owner",
                            "psql -c 'TABLE pg_authid'",
                            "permission denied",
                            JDBC,
                            "JDBC as orders, untrusted certificate"),
            "kafka",
                    new Typed(
                            "kafka-topics.sh --describe --topic orders",
                            "PartitionCount",
                            "kafka-acls.sh --list",
                            "ClusterAuthorizationException",
                            "",
                            ""),
            "valkey",
                    new Typed(
                            "set orders:login stored\nget orders:login",
                            "stored",
                            "valkey-cli get other",
                            "NOPERM",
                            "echo \"$secret\" | eval \"redis-cli ${client#* } get orders:login\"",
                            "stored"),
            "etcd",
                    new Typed(
                            "put /orders/login stored\nget /orders/login\ndel /orders/login",
                            "stored",
                            "etcdctl get /other",
                            "permission denied",
                            "ETCDCTL_PASSWORD=$secret eval \"$client --dial-timeout=30s -w json\"",
                            "revision"),
            "zookeeper",
                    new Typed(
                            "whoami",
                            "CN=orders",
                            "zkCli.sh create /other",
                            "Insufficient permission",
                            "echo \"$secret\" | openssl x509 -noout -subject -nameopt compat",
                            "CN=orders"),
            "rabbitmq",
                    new Typed(
                            "amqp check && amqp declare login && amqp publish '' login $'-caf\\303\\251' && amqp count login && amqp get login && ! amqp get login && ! amqp publish '' nowhere lost",
                            "orders is connected to the virtual host orders\n1\n-café",
                            "amqp declare amq.reserved",
                            "ACCESS_REFUSED",
                            "[[ $url == amqps://orders@*/orders\\?* ]]; handshake -verify_hostname \"${url##*=}\" </dev/null",
                            "Verification: OK"),
            "cassandra",
                    new Typed(
                            "LIST ALL PERMISSIONS OF orders;",
                            "<keyspace orders>",
                            "cqlsh --connect-timeout=60 -e 'SELECT role FROM system_auth.roles'",
                            "User orders has no SELECT permission",
                            "",
                            ""),
            "elasticsearch",
                    new Typed(
                            "es /_security/_authenticate",
                            "\"username\":\"orders\"",
                            "es /_security/user",
                            "unauthorized for user [orders]",
                            "echo \"user = orders:$secret\" | eval \"${client/--user orders/-fsS -K -}/_security/_authenticate\"",
                            "\"username\":\"orders\""));

    private LoginChecks() {}

    /** @param terminal runs commands in a folder of its own */
    static void check(Function<String, Result> terminal, String system, String namespace, String stack) {
        if (system.equals("etcd") && GivenCluster.skips("--login", "it copies etcdctl from a process on the host")) {
            return;
        }
        Typed typed = Objects.requireNonNull(BY_SYSTEM.get(system), system);
        String target = stack + " -n " + namespace + " --timeout=180s --login orders";
        String prelude = "exec 2>&1; mkdir -p login-" + stack + "; cd login-" + stack + "\n" + DailyChecks.RECORDED
                + DailyChecks.HANDSHAKE + localClient(system);
        String shell = prelude + "statefulstack shell " + target;

        assertPrints(terminal.apply(shell + " <<'END'\n" + typed.input() + "\nEND"), typed.prints());
        Result refused = terminal.apply(shell + " -- " + typed.forbidden());
        assertThat(refused.out()).contains(typed.refusal());
        assertThat(refused.exitCode()).isPositive();
        if (!typed.forwarded().isEmpty()) {
            assertPrints(
                    terminal.apply(
                            prelude + DailyChecks.FORWARD.formatted(NamespaceAdmin.JAVA, target, typed.forwarded())),
                    typed.connected());
        }
        String secret = "kubectl -n " + namespace + " get secret " + stack
                + "-login-orders -o 'jsonpath={.data.password}{.data.tls\\.key}' | base64 -d";
        assertThat(terminal.apply(prelude + secret + " | grep -cFf - arguments.log")
                        .out())
                .as("arguments with the secret")
                .isEqualTo("0\n");
    }

    private static void assertPrints(Result result, String text) {
        assertThat(result.out()).contains(text);
        assertThat(result.exitCode()).as(result.out()).isZero();
    }

    /** Returns commands that provide what the user would have installed. */
    static String localClient(String system) {
        if (system.equals("postgresql")) {
            Path folder = Path.of("target/jdbc").toAbsolutePath();
            RealNodes.outside(
                    "mvn",
                    "-q",
                    "--batch-mode",
                    "-N",
                    "-f",
                    "src/nodes/servers/pom.xml",
                    "dependency:copy",
                    "-Dartifact=" + DRIVER,
                    "-DoutputDirectory=" + folder);
            return "driver='" + folder + "'\n";
        }
        return system.equals("etcd")
                ? "[ -e recorded/etcdctl ] || cp /proc/$(pgrep -of '^/usr/local/bin/etcd ')/exe recorded/etcdctl\n"
                : "";
    }
}
