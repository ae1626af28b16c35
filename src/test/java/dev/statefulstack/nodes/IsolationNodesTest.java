package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A default stack lets no stranger in. Without options, only its namespace reaches it. With {@code secure()}, a login stays within its
 * data, and no password reaches a log.
 */
@Tag("release")
class IsolationNodesTest {
    /** Lets all connections of the test cluster's pods skip its policy engine. */
    private static final String NO_POLICIES = " FORWARD -j ACCEPT";

    /**
     * @param verbose the stack with the most verbose logging that {@code config} allows
     * @param logged what shows in a log that the logging works
     * @param admin the Secret with the administrator's credential
     * @param write what the login {@code orders} types to store the word {@code classified}, in a place whose name has {@code hidden}
     * @param attempts those of the login {@code mailer}
     */
    private record Row(
            ServerBase<?> verbose, String logged, String admin, String write, String read, List<Attempt> attempts) {}

    /** The output must match the regular expression, and show neither the data nor its name. */
    private record Attempt(String command, String answer) {}

    private static Attempt attempt(String command, String answer) {
        return new Attempt(command, answer);
    }

    private static Row row(TestedSystem system) {
        return switch (system) {
            case KAFKA -> {
                String read =
                        "kafka-console-consumer.sh --topic orders.hidden --partition 0 --offset earliest --max-messages 1";
                yield new Row(
                        StatefulStack.kafka("db").replicas(1).memory("1Gi").topic("orders.hidden", 1),
                        "KafkaConfig values",
                        "db-admin:password",
                        "bash -c 'echo classified | kafka-console-producer.sh --topic orders.hidden'",
                        read,
                        List.of(
                                attempt(read, "TopicAuthorizationException"),
                                attempt("kafka-topics.sh --list", "^\\s*$"),
                                attempt(
                                        "kafka-topics.sh --delete --topic orders.hidden",
                                        "does not exist|Authorization")));
            }
            case POSTGRESQL -> {
                String denied = "permission denied|must be owner";
                yield new Row(
                        StatefulStack.postgresql("db")
                                .memory("512Mi")
                                .pooler(1)
                                .config("log_statement", "all")
                                .config("log_min_duration_sample", "0")
                                .config("log_transaction_sample_rate", "1")
                                .config("log_min_messages", "debug5")
                                .config("log_min_error_statement", "debug5")
                                .config("log_parameter_max_length_on_error", "-1"),
                        "duration: .* statement: ",
                        "db:password",
                        "psql -c \"CREATE TABLE hidden AS SELECT 'classified' AS word\"",
                        "psql -c 'TABLE hidden'",
                        List.of(
                                attempt("psql -d orders -c 'TABLE hidden'", denied),
                                attempt("psql -d orders -c '\\dt'", denied),
                                attempt("psql -c 'DROP DATABASE orders'", denied)));
            }
            case RABBITMQ -> {
                String denied = "not_allowed|NOT_ALLOWED|ACCESS_REFUSED";
                yield new Row(
                        StatefulStack.rabbitmq("db").replicas(1).memory("1Gi").config("log.console.level", "debug"),
                        "\\[debug\\]",
                        "db:password",
                        "bash -c 'amqp declare hidden && amqp publish \"\" hidden classified'",
                        "amqp get hidden",
                        List.of(
                                // Getting a message also deletes it.
                                attempt("bash -c 'AMQP_VHOST=orders amqp get hidden'", denied),
                                attempt("bash -c 'AMQP_VHOST=orders amqp count hidden'", denied)));
            }
            case VALKEY ->
                new Row(
                        StatefulStack.valkey("db").replicas(1).config("loglevel", "debug"),
                        "Accepted ",
                        "db:password",
                        "valkey-cli set orders:hidden classified",
                        "valkey-cli get orders:hidden",
                        List.of(
                                attempt("valkey-cli get orders:hidden", "NOPERM"),
                                attempt("valkey-cli keys '*'", "NOPERM"),
                                attempt("valkey-cli scan 0", "NOPERM"),
                                attempt("valkey-cli randomkey", "NOPERM"),
                                attempt("valkey-cli -3 client tracking on bcast", "NOPERM"),
                                attempt("valkey-cli eval \"return redis.call('scan', '0')\" 0", "NOPERM|ACL failure"),
                                attempt("valkey-cli clusterscan 0", "NOPERM|unknown command|cluster support disabled"),
                                attempt("valkey-cli del orders:hidden", "NOPERM"),
                                attempt("valkey-cli flushall", "NOPERM")));
            case CASSANDRA -> {
                String cql = "cqlsh --connect-timeout=60 --request-timeout=60 -e ";
                yield new Row(
                        StatefulStack.cassandra("db")
                                .replicas(1)
                                .memory("2Gi")
                                .config("audit_logging_options.enabled", "true")
                                .config("audit_logging_options.logger.class_name", "FileAuditLogger")
                                .config("audit_logging_options.excluded_keyspaces", "none"),
                        "type:CREATE_ROLE",
                        "db-admin:password",
                        cql
                                + "\"CREATE TABLE orders.hidden (word text PRIMARY KEY); INSERT INTO orders.hidden (word) VALUES ('classified')\"",
                        cql + "'SELECT * FROM orders.hidden'",
                        List.of(
                                attempt(cql + "'SELECT * FROM orders.hidden'", "no SELECT permission"),
                                attempt(cql + "'DROP TABLE orders.hidden'", "no DROP permission")));
            }
            case ELASTICSEARCH ->
                new Row(
                        StatefulStack.elasticsearch("db")
                                .replicas(1)
                                .memory("2Gi")
                                .config("logger.level", "TRACE"),
                        "TRACE",
                        "db-admin:password",
                        "es '/orders-hidden/_doc/1' -X PUT -d '{\"word\": \"classified\"}'",
                        "es /orders-hidden/_doc/1",
                        List.of(
                                attempt("es /orders-hidden/_doc/1", "unauthorized"),
                                attempt("es '/_resolve/index/*'", "unauthorized|\"indices\":\\[]"),
                                attempt("es /_cat/indices", "unauthorized|^\\s*$"),
                                attempt("es /_cluster/state/metadata", "unauthorized"),
                                attempt("es /orders-hidden -X DELETE", "unauthorized")));
            case ZOOKEEPER -> {
                String denied = "Insufficient permission";
                yield new Row(
                        StatefulStack.zookeeper("db").replicas(1).memory("1Gi").config("audit.enable", "true"),
                        "operation=create",
                        "db-admin",
                        "zkCli.sh create /orders/hidden classified auth::cdrwa",
                        "zkCli.sh get /orders/hidden",
                        List.of(
                                attempt("zkCli.sh get /orders/hidden", denied),
                                attempt("zkCli.sh ls /orders", denied),
                                attempt("zkCli.sh delete /orders/hidden", denied)));
            }
            case ETCD ->
                new Row(
                        StatefulStack.etcd("db").config("log-level", "debug"),
                        "\"level\":\"debug\"",
                        "db-admin:password",
                        "etcdctl put /orders/hidden classified",
                        "etcdctl get /orders/hidden",
                        List.of(
                                attempt("etcdctl get /orders/hidden", "permission denied"),
                                attempt("etcdctl get --prefix --keys-only /", "permission denied"),
                                attempt("etcdctl del /orders/hidden", "permission denied")));
        };
    }

    @Test
    void kafka() throws IOException {
        isIsolated(TestedSystem.KAFKA);
    }

    @Test
    void postgresql() throws IOException {
        isIsolated(TestedSystem.POSTGRESQL);
    }

    @Test
    void rabbitmq() throws IOException {
        isIsolated(TestedSystem.RABBITMQ);
    }

    @Test
    void valkey() throws IOException {
        isIsolated(TestedSystem.VALKEY);
    }

    @Test
    void cassandra() throws IOException {
        isIsolated(TestedSystem.CASSANDRA);
    }

    @Test
    void elasticsearch() throws IOException {
        isIsolated(TestedSystem.ELASTICSEARCH);
    }

    @Test
    void zookeeper() throws IOException {
        isIsolated(TestedSystem.ZOOKEEPER);
    }

    @Test
    void etcd() throws IOException {
        isIsolated(TestedSystem.ETCD);
    }

    /** Its API is closed to its own namespace too. */
    @Test
    void connect() throws IOException {
        var kafka = StatefulStack.kafka("db")
                .namespace(Namespace.NAME)
                .replicas(1)
                .memory("1Gi")
                .cpu("100m");
        var connect = StatefulStack.kafkaConnect("connect")
                .namespace(Namespace.NAME)
                .replicas(1)
                .cpu("100m")
                .uses(kafka);
        try (Scenario scenario = new Scenario("kafka", "kafka-connect");
                Strangers strangers = new Strangers(scenario)) {
            scenario.diagnose(false);
            scenario.start(Environment.only(kafka, connect).yaml());
            strangers.reachNothing();
            assertThat(strangers.reachedByNeighbour()).containsExactly("db:9092");
        }
        try (Scenario scenario = new Scenario("kafka", "kafka-connect");
                PodLogs logs = new PodLogs(scenario)) {
            scenario.diagnose(false);
            scenario.start(Environment.only(kafka, connect).secure().yaml());
            logs.rotate("db-login-connect");
            logs.checkNoPassword("DistributedConfig values");
        }
    }

    @Test
    void applyNeedsEnforcedPolicies() throws IOException {
        var etcd = StatefulStack.etcd("db").namespace(Namespace.NAME).replicas(1);
        try (Scenario scenario = new Scenario("etcd")) {
            scenario.diagnose(false);
            scenario.type("packet-filter -I" + NO_POLICIES);
            try {
                KafkaConnectNodesTest.assertRefused(
                        scenario, etcd.yaml(), "NetworkPolicies are not enforced", ".insecure()");
                scenario.eventually(
                        "nothing is left",
                        () -> assertThat(scenario.kubectl("get statefulsets,jobs,networkpolicies -o name"))
                                .isEmpty());
                scenario.start(etcd.insecure().yaml());
            } finally {
                scenario.type("packet-filter -D" + NO_POLICIES);
            }
        }
    }

    @Test
    void planAndDoctorNameABlockedClient() throws IOException {
        var etcd = StatefulStack.etcd("db").namespace(Namespace.NAME).replicas(1);
        try (Scenario scenario = new Scenario("etcd");
                Strangers strangers = new Strangers(scenario)) {
            scenario.diagnose(false);
            scenario.start(etcd.clientsFromAnywhere().yaml());
            assertThat(strangers.reachedByStranger()).containsExactly("db:2379");
            String pod = strangers.namespace + "/visitor";
            String calls = ".clientsFrom(\"production\").clientsFrom(\"" + strangers.namespace + "\")";

            scenario.asClusterAdmin(() -> {
                var plan = scenario.run("statefulstack plan --live " + scenario.file("closed.yaml", etcd.yaml()));
                assertThat(plan.out())
                        .contains(pod, calls, ".clientsFromAnywhere()")
                        .doesNotContain("production/visitor");
                assertThat(plan.exitCode()).isOne();
            });
            KafkaConnectNodesTest.assertRefused(
                    scenario, etcd.yaml(), "--accept-risk network-closes-by-default", "other namespaces");
            scenario.type("statefulstack apply --yes --accept-risk network-closes-by-default closed.yaml");
            strangers.reachNothing();
            scenario.asClusterAdmin(() -> {
                for (String namespace : List.of(Namespace.NAME, strangers.namespace)) {
                    assertThat(scenario.run("statefulstack doctor -n " + namespace)
                                    .out())
                            .contains("[client-kept-out]", pod)
                            .doesNotContain("production/visitor");
                }
            });

            scenario.update(
                    "the client is declared",
                    etcd.clientsFrom(Namespace.NAME)
                            .clientsFrom(strangers.namespace)
                            .yaml());
            scenario.eventually(
                    "it connects",
                    () -> assertThat(strangers.reachedByStranger()).containsExactly("db:2379"));
            scenario.asClusterAdmin(() -> assertThat(scenario.type("statefulstack doctor -n production"))
                    .doesNotContain("client-kept-out"));
        }
    }

    private static void isIsolated(TestedSystem system) throws IOException {
        try (Scenario scenario = RunningStack.newScenario(system, "default");
                Strangers strangers = new Strangers(scenario)) {
            scenario.start(small(scenario, plain(system)).yaml());
            strangers.reachNothing();
            assertThat(strangers.reachedByNeighbour()).isNotEmpty().isEqualTo(strangers.clientPorts());
        }
        Row row = row(system);
        try (Scenario scenario = RunningStack.newScenario(system, "logins");
                PodLogs logs = new PodLogs(scenario)) {
            scenario.start(Environment.only(
                            small(scenario, row.verbose().login("orders").login("mailer")))
                    .secure()
                    .yaml());
            if (system == TestedSystem.ETCD) {
                // For a login, its client runs on this machine.
                scenario.type("mkdir recorded\n" + LoginChecks.localClient("etcd"));
            }
            scenario.type(shell("orders", row.write()));
            for (Attempt attempt : row.attempts()) {
                String output = scenario.run(shell("mailer", attempt.command())).out();
                assertThat(output)
                        .as(attempt.command())
                        .containsPattern(attempt.answer())
                        .doesNotContain("classified");
                assertThat(attempt.command().contains("hidden") || !output.contains("hidden"))
                        .as(output)
                        .isTrue();
            }
            assertThat(scenario.type(shell("orders", row.read()))).contains("classified");
            if (system == TestedSystem.POSTGRESQL) {
                checkPooler(scenario);
            }
            logs.rotate("db-login-orders");
            logs.rotate(row.admin());
            logs.checkNoPassword(row.logged());
        }
    }

    /** The number of members changes no rule, so the slow systems have one. Elasticsearch generates nothing until its security is decided. */
    private static ServerBase<?> plain(TestedSystem system) {
        return switch (system) {
            case POSTGRESQL -> StatefulStack.postgresql("db").memory("512Mi").pooler(1);
            case VALKEY, ETCD, ZOOKEEPER -> system.stack();
            case ELASTICSEARCH -> system.stack().insecure().replicas(1);
            case KAFKA, RABBITMQ, CASSANDRA -> system.stack().replicas(1);
        };
    }

    private static AnyStack small(Scenario scenario, ServerBase<?> stack) {
        return stack.namespace(scenario.namespace).cpu("100m");
    }

    private static String shell(String login, String command) {
        return "PATH=$PWD/recorded:$PATH " + NamespaceAdmin.MAIN + "shell db -n production --timeout=180s --login "
                + login + " -- " + command + " </dev/null 2>&1";
    }

    /** One client follows the other, so both get the pool's only server connection. */
    private static void checkPooler(Scenario scenario) {
        String psql = "env PGPASSWORD=" + scenario.secret("db-login-orders", "password")
                + " psql -XAtq -h db-pooler -p 6432 'sslmode=require sslrootcert=none' -c ";
        String first = scenario.type(shell(
                "orders",
                psql + "\"SET app.tenant = 'a'; CREATE TEMP TABLE mine (); PREPARE mine AS SELECT 1;"
                        + " SELECT pg_backend_pid() FROM pg_advisory_lock(1)\""));
        String second = scenario.type(
                shell(
                        "orders",
                        psql
                                + "\"SELECT pg_backend_pid(), current_setting('app.tenant', true), to_regclass('mine'), current_user,"
                                + " (SELECT count(*) FROM pg_prepared_statements), (SELECT count(*) FROM pg_locks WHERE locktype = 'advisory')\""));
        assertThat(second.strip()).isEqualTo(first.strip() + "|||orders:owner|0|0");
    }
}
