package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Gives a login's user more than is declared, on one small server. The rotation must name all of it, and its fixes must work as printed. */
@Tag("extended")
class RotationsOfUsersNodesTest {
    private static final String ROTATE = "secrets --rotate db-login-orders --yes";

    private RunningStack run;

    @Test
    void kafka() throws IOException {
        var db = StatefulStack.kafka("db").topic("orders", 1);
        test(TestedSystem.KAFKA, db.config("super.users", "User:orders"), () -> {
            assertThat(refusal()).contains("nothing was changed", "append ;User:orders.2");
            apply(db.config("super.users", "User:orders;User:orders.2"));
            String quota = "kafka-configs.sh --alter --entity-type users --entity-name orders --add-config ";
            bash(
                    "kafka-acls.sh --add --allow-principal User:orders --operation DescribeConfigs --topic _schemas --cluster",
                    "kafka-acls.sh --add --deny-principal User:orders --deny-host 10.0.0.1 --operation Describe --group \"it's, a\""
                            + " --transactional-id tx --resource-pattern-type prefixed",
                    quota + "producer_byte_rate=104857600",
                    quota + "consumer_byte_rate=2048 --entity-type clients --entity-name 'my app'",
                    quota + "request_percentage=12.5 --entity-type clients --entity-default");
            followFixes(7);
            assertThat(
                            bash(
                                    "kafka-acls.sh --list --principal User:orders.2",
                                    "kafka-configs.sh --describe --entity-type users --entity-name orders.2 --entity-type clients"))
                    .contains(
                            "name=_schemas",
                            "name=it's, a, patternType=PREFIXED",
                            "host=10.0.0.1, operation=DESCRIBE, permissionType=DENY",
                            "'my app' are consumer_byte_rate=2048");
        });
    }

    @Test
    void postgresql() throws IOException {
        var db = StatefulStack.postgresql("db");
        test(TestedSystem.POSTGRESQL, db.hba("host template1 orders all reject"), () -> {
            assertThat(refusal())
                    .contains("nothing was changed", "host template1 orders all reject", "add +orders:owner");
            apply(db.hba("host template1 orders,+orders:owner all reject"));
            shell("psql", "-c", "CREATE DATABASE reports");
            shell("psql", "-d", "reports", "-c", """
                    ALTER ROLE orders CREATEROLE CONNECTION LIMIT 7;
                    GRANT pg_monitor TO orders WITH ADMIN OPTION;
                    ALTER ROLE orders SET statement_timeout = '42s';
                    ALTER ROLE orders SET app.jwt_secret = 'hunter2';
                    ALTER ROLE orders IN DATABASE reports SET search_path = "it's", public;
                    GRANT CONNECT ON DATABASE reports TO orders;
                    GRANT SET ON PARAMETER log_statement TO orders;
                    CREATE SCHEMA "it's";
                    GRANT USAGE ON SCHEMA "it's" TO orders WITH GRANT OPTION;
                    CREATE TABLE "it's".sums AS SELECT 4711 AS total, 0 AS hidden;
                    GRANT INSERT, SELECT (total) ON "it's".sums TO orders;
                    ALTER TABLE "it's".sums ENABLE ROW LEVEL SECURITY;
                    CREATE POLICY mine ON "it's".sums TO orders USING (true);
                    GRANT EXECUTE ON FUNCTION pg_ls_dir(text) TO orders;
                    ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT USAGE ON SEQUENCES TO orders;
                    ALTER DEFAULT PRIVILEGES FOR ROLE orders REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
                    CREATE FOREIGN DATA WRAPPER other;
                    CREATE SERVER other FOREIGN DATA WRAPPER other;
                    CREATE USER MAPPING FOR orders SERVER other OPTIONS (password 'hunter2');
                    CREATE TABLE owned ();
                    ALTER TABLE owned OWNER TO orders;
                    CREATE TABLE shared ();
                    GRANT SELECT ON shared TO orders, "orders:owner"
                    """);
            asLogin("psql", "-c", "CREATE TABLE own (id serial)");
            assertThat(followFixes(16)).doesNotContain("hunter2", "shared");
            assertThat(
                            asLogin(
                                    "psql",
                                    "-Atd",
                                    "reports",
                                    "-c",
                                    "SELECT user, total, current_setting('statement_timeout'), current_setting('app.jwt_secret') FROM sums"))
                    .contains("orders.2|4711|42s|hunter2");
            assertThat(shell(
                            "psql",
                            "-d",
                            "reports",
                            "-c",
                            "SELECT umoptions FROM pg_user_mappings WHERE usename = 'orders.2'"))
                    .contains("password=hunter2");
        });
    }

    @Test
    void rabbitmq() throws IOException {
        test(TestedSystem.RABBITMQ, StatefulStack.rabbitmq("db"), () -> {
            bash(
                    "rabbitmqctl add_vhost \"it's\"",
                    "rabbitmqctl set_permissions -p \"it's\" -- orders '' '-in$' '^a\\.b'",
                    "rabbitmqctl set_topic_permissions -p orders orders amq.topic '^eu' '.*'",
                    "rabbitmqctl set_user_limits orders '{\"max-connections\": 17, \"max-channels\": 18}'",
                    "rabbitmqctl set_user_tags orders statefulstack monitoring");
            followFixes(5);
            assertThat(bash(
                            "rabbitmqctl list_users", "rabbitmqctl list_user_permissions orders.2",
                            "rabbitmqctl list_user_topic_permissions orders.2",
                                    "rabbitmqctl list_user_limits --user orders.2"))
                    .containsPattern("orders\\.2\t.*monitoring")
                    .contains("it's\t\t-in$\t^a\\.b", "amq.topic\t^eu\t.*", "17", "18");
        });
    }

    /** With three members, for the Sentinels and for a change that only one replica has. */
    @Test
    void valkey() throws IOException {
        var db = StatefulStack.valkey("db").replicas(3);
        test(TestedSystem.VALKEY, db, () -> {
            String rules = "~celery* +client|list (~jobs:* +get)";
            run.scenario.type("statefulstack shell db --pod db-2 -n " + run.scenario.namespace
                    + " -- valkey-cli acl setuser orders " + KubectlText.line(List.of(rules.split(" ", -1)))
                    + " </dev/null");
            assertThat(refusal())
                    .contains("nothing was changed", "in db-2", "Grant.permission(\"" + rules + "\")")
                    .containsOnlyOnce("fix:");
            apply(db.login("orders", Grant.permission(rules)));
            run.command(ROTATE);
            assertThat(asLogin("valkey-cli", "client", "list")).contains("user=orders.2");
        });
    }

    @Test
    void cassandra() throws IOException {
        var db = StatefulStack.cassandra("db").config("dynamic_data_masking_enabled", "true");
        test(TestedSystem.CASSANDRA, db, () -> {
            asLogin(
                    "cqlsh",
                    "-e",
                    "CREATE TABLE own (id int PRIMARY KEY); CREATE TABLE cards (id int PRIMARY KEY, pan text MASKED WITH DEFAULT)");
            String center = shell("cqlsh", "-e", "SELECT JSON data_center FROM system.local")
                    .replaceFirst("(?s).*: \"(.*)\"}.*", "$1");
            shell("cqlsh", "-e", """
                    CREATE KEYSPACE "Reports" WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
                    CREATE TABLE "Reports".sums (id int PRIMARY KEY);
                    GRANT SELECT ON "Reports".sums TO orders;
                    GRANT MODIFY ON ALL TABLES IN KEYSPACE "Reports" TO orders;
                    GRANT CREATE ON ALL FUNCTIONS IN KEYSPACE orders TO orders;
                    GRANT DESCRIBE ON ALL ROLES TO orders;
                    CREATE ROLE "Auditors";
                    GRANT "Auditors" TO orders;
                    GRANT ALTER ON ROLE "Auditors" TO orders;
                    INSERT INTO system_auth.cidr_groups (cidr_group, cidrs) VALUES ('office', {('10.0.0.0', 8)});
                    ALTER ROLE orders WITH SUPERUSER = true AND ACCESS FROM CIDRS {'office'} AND ACCESS TO DATACENTERS {'%s'}""".formatted(center).replace('\n', ' '));
            assertThat(followFixes(9))
                    .contains("UNMASK ON TABLE \"orders\".\"cards\"")
                    .doesNotContain("\"own\"");
            assertThat(asLogin("cqlsh", "-e", "LIST ROLES OF 'orders.2'; LIST ALL PERMISSIONS OF 'orders.2'"))
                    .contains("Auditors", "<table Reports.sums>", "<all functions in orders>");
            assertThat(shell(
                                    "cqlsh",
                                    "-e",
                                    "SELECT * FROM system_auth.network_permissions; SELECT * FROM system_auth.cidr_permissions")
                            .replace(" ", ""))
                    .contains("orders.2|{'" + center + "'}", "orders.2|{'office'}");
        });
    }

    @Test
    void elasticsearch() throws IOException {
        test(TestedSystem.ELASTICSEARCH, StatefulStack.elasticsearch("db"), () -> {
            shell("es", "/_security/user/orders", "-X", "PUT", "-d", """
                    {"roles": ["statefulstack.orders", "ingest_admin"], "full_name": "It's me",
                     "metadata": {"statefulstack_login": "orders", "tenants": [1, "eu"]}}""");
            assertThat(followFixes(1)).contains("the role ingest_admin, its full_name, its metadata");
            assertThat(asLogin("es", "/_security/_authenticate"))
                    .contains("\"orders.2\"", "ingest_admin", "It's me", "[1,\"eu\"]");
        });
    }

    /** The new certificate has the same subject, so nothing stops. */
    @Test
    void zookeeper() throws IOException {
        test(TestedSystem.ZOOKEEPER, StatefulStack.zookeeper("db"), () -> {
            shell("zkCli.sh", "create", "/reports", "total=4711", "x509:CN=orders:r");
            run.command(ROTATE);
            assertThat(asLogin("zkCli.sh", "get", "/reports")).contains("total=4711");
        });
    }

    @Test
    void etcd() throws IOException {
        test(TestedSystem.ETCD, StatefulStack.etcd("db"), () -> {
            run.scenario.kubectl("create deployment chart --image=example.com/chart:1 --replicas=0");
            run.scenario.kubectl("set env deployment/chart --from=secret/db-login-orders --keys=password");
            assertThat(refusal()).contains("nothing was changed", "/chart reads only the password");
            run.scenario.kubectl("set env deployment/chart --from=secret/db-login-orders --keys=username");
            assertThat(run.command(ROTATE + " --check")).contains("ready for step 1");
            run.command(ROTATE);

            shell("etcdctl", "role", "add", "it's mine");
            shell("etcdctl", "user", "grant-role", "orders.2", "it's mine");
            followFixes(1);
            assertThat(shell("etcdctl", "user", "get", "orders.3")).contains("it's mine");
        });
    }

    private void test(TestedSystem system, ServerBase<?> stack, Runnable steps) throws IOException {
        try (Scenario scenario = RunningStack.newScenario(system, "users")) {
            run = new RunningStack(scenario, system);
            apply(stack);
            steps.run();
            assertThat(scenario.kubectl("get secrets -o yaml")).doesNotContain("spare-", "statefulstack.dev/rotation");
        }
    }

    private void apply(ServerBase<?> stack) {
        ServerBase<?> server = stack.namespace(run.scenario.namespace).cpu("100m");
        Environment environment = Environment.only(
                        server, Application.stack(run.scenario.namespace, run.system.protocol(), server))
                .secure();
        run.scenario.file(
                "manifests.yaml", (run.system == TestedSystem.VALKEY ? environment : environment.development()).yaml());
        run.command("apply --yes");
    }

    /** Returns the output of a rotation that must stop, and leave the clients their user. */
    private String refusal() {
        String user = run.scenario.secret("db-login-orders", "username");
        String output = run.logged("{ " + NamespaceAdmin.MAIN + ROTATE + " manifests.yaml || echo \"exit code $?\"; }");
        assertThat(output).contains("exit code 1");
        assertThat(run.scenario.secret("db-login-orders", "username")).isEqualTo(user);
        return output;
    }

    /** Types the fixes of a stopped rotation, finishes it, and returns its first output. */
    private String followFixes(int count) {
        String output = refusal();
        List<String> fixes = output.lines()
                .filter(line -> line.startsWith("    fix: "))
                .map(line -> line.substring("    fix: ".length()))
                .toList();
        assertThat(fixes).as(output).hasSize(count);
        fixes.forEach(fix -> run.scenario.type(fix + " </dev/null"));
        assertThat(run.command(ROTATE)).contains("rotated");
        return output;
    }

    private String shell(String... words) {
        return run.shell(KubectlText.line(List.of(words)));
    }

    private String bash(String... commands) {
        return shell("bash", "-c", String.join(" && ", commands));
    }

    private String asLogin(String... words) {
        return run.scenario.type("statefulstack shell db -n " + run.scenario.namespace + " --login orders -- "
                + KubectlText.line(List.of(words)) + " </dev/null");
    }
}
