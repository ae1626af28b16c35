package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Rebuilds the example shop, with a pooler, an extension and a capture, by the steps of {@code rebuild.md}. Only the source, the bucket,
 * its keys, its CA and the passphrase outlast the namespace.
 */
@Tag("extended")
class RebuildNodesTest {
    private static final String APPLICATIONS = ", orders, catalog, mailer).secure()";
    private static final String NO_APPLICATIONS = ").secure()";
    private static final Pattern CALL =
            Pattern.compile("(?m)^  restore: (\\.\\w+\\(store\\.of\\(\"production\", \"(\\w+)\"\\).*)$");
    private static final String NEAREST = "SELECT id FROM items ORDER BY embedding <-> '[9,9]' LIMIT 1";

    private ExampleShop shop;
    private Scenario scenario;

    @Test
    void theWholeShopComesBack() throws IOException {
        try (BackupRun run = new BackupRun(
                "postgresql", "kafka", "kafka-connect", "valkey", "rabbitmq", "elasticsearch", "client")) {
            scenario = run.scenario;
            scenario.diagnoseEvery(Duration.ofMinutes(1));
            scenario.cannotAnswer("search.*-- hostname ");
            SharedDirectory snapshots = new SharedDirectory(scenario);
            declare();
            start(snapshots);
            fill(run);
            String oldPassword = scenario.secret("db-login-orders", "password");

            scenario.type("(\n" + page("jsonpath={.data.passphrase}") + ") >passphrase");
            scenario.run(RealNodes.get().saveLogs());
            scenario.type(Namespace.delete());
            Map<String, String> calls = listBackups();
            assertThat(calls).containsOnlyKeys("cache", "db", "rabbit", "search");

            calls.forEach((stack, call) -> shop.edit(stack(stack), stack(stack) + call));
            shop.edit(".bootstrapped()", "");
            shop.edit(APPLICATIONS, NO_APPLICATIONS);
            scenario.file("apply.log", "");
            start(snapshots);
            assertThat(scenario.type("cat apply.log").split("the bucket has no later data", -1))
                    .hasSize(calls.size() + 1);
            checkData();

            shop.edit("connect" + NO_APPLICATIONS, "connect" + APPLICATIONS);
            apply("the applications are back");
            assertThat(throughPooler(scenario.secret("db-login-orders", "password"), NEAREST))
                    .isEqualTo("2\n");
            assertThat(throughPooler(oldPassword, NEAREST)).contains("authentication failed");
            migrate("INSERT INTO items VALUES (3, '[0,0]')");
            checkTopicHas(1, 2, 3);

            calls.values().forEach(call -> shop.edit(call, ""));
            bootstrapped("the restore calls are removed");
            checkData();
            run.succeeds("--now --test");
        }
    }

    private static String stack(String name) {
        return "(\"" + name + "\").namespace(\"production\")";
    }

    private static String page(String words) {
        return Pages.block("rebuild", words).replaceAll(" shop(?!\\.jsh)", " production");
    }

    /** All systems but PostgreSQL have one member, to fit two cores. The versions are pinned to those of the test images. */
    private void declare() throws IOException {
        shop = new ExampleShop();
        shop.edit("shop(\"development\").development(),", "");
        shop.edit(".monitoring(Prometheus.operator(\"release\", \"kube-prometheus-stack\"))", "");
        shop.edit(".replicas(3).withoutBackup();", ".replicas(1).backup(store);");
        shop.edit(
                "cache, rabbit, search,",
                "cache, rabbit, " + SharedDirectory.class.getName() + ".mountedIn(search), connect,");
        for (String stack : List.of("kafka", "rabbit", "cache")) {
            shop.edit(stack(stack), stack(stack) + ".replicas(1)");
        }
        for (ServerBase<?> server : List.<ServerBase<?>>of(
                StatefulStack.postgresql("db"),
                StatefulStack.valkey("cache"),
                StatefulStack.rabbitmq("rabbit"),
                StatefulStack.elasticsearch("search"))) {
            String image = scenario.built(Settings.imageOf(server));
            shop.edit(stack(server.name()), stack(server.name()) + ".image(\"" + image + "\")");
        }
        shop.edit(".storage(\"100Gi\")", ".storage(\"100Gi\").extension(\"orders\", \"vector\").pooler(1)");
        shop.edit("var orders =", """
                var connect = StatefulStack.kafkaConnect("connect").namespace("production").replicas(1).cpu("50m").memory("1Gi").uses(kafka);
                var orders =""");
    }

    /** The last row is only in the WAL archive. */
    private void fill(BackupRun run) {
        migrate("CREATE TABLE items (id int PRIMARY KEY, embedding vector(2)); INSERT INTO items VALUES (1, '[1,1]')");
        shop.edit(".uses(kafka);\nvar orders", ".uses(kafka).captures(db, \"orders\", \"public.items\");\nvar orders");
        bootstrapped("the capture");
        shell("cache --login catalog", "valkey-cli set catalog:kept 42");
        shell("rabbit --login mailer", "amqp declare kept");
        shell("search --login catalog", "es /catalog -XPUT -d '{\"settings\": {\"number_of_replicas\": 0}}'");
        shell("search --login catalog", "es '/catalog/_doc/1?refresh' -d '{\"kept\": 42}'");
        run.succeeds("--now");
        migrate("INSERT INTO items VALUES (2, '[8,8]')");
        String segment = shell("db", "psql -XAtc 'SELECT pg_walfile_name(pg_switch_wal())'")
                .strip();
        scenario.eventually(
                "the row is archived",
                () -> assertThat(shell("db", "psql -XAtc 'SELECT last_archived_wal FROM pg_stat_archiver'"))
                        .isGreaterThanOrEqualTo(segment));
        checkTopicHas(1, 2);
    }

    private void bootstrapped(String change) {
        shop.edit(stack("search"), stack("search") + ".bootstrapped()");
        apply(change);
    }

    /** The Secrets come first, because the PVC that stands in for Elasticsearch's bucket looks like data that depends on them. */
    private void start(SharedDirectory snapshots) {
        scenario.type("statefulstack secrets --create " + scenario.file("shop.jsh", shop.script()));
        snapshots.claim();
        apply("the start");
    }

    /** The page names no flag, so none may be needed. */
    private void apply(String change) {
        scenario.type("statefulstack run " + scenario.file("shop.jsh", shop.script()) + " >manifests.yaml");
        scenario.stage(change, () -> {
            var result =
                    scenario.run("statefulstack apply --yes shop.jsh 2>&1 | tee -a apply.log", Duration.ofHours(1));
            assertThat(result.exitCode()).as(result.out()).isZero();
        });
    }

    /** Runs steps 2 and 3. Returns the call of each stack's line {@code restore:}. */
    private Map<String, String> listBackups() {
        String[] commands = page("kubectl create namespace").split("(?=statefulstack backups)", 2);
        scenario.file("access-key-id", "test");
        scenario.file("secret-access-key", "test-secret");
        scenario.type("kubectl wait --for=delete namespace/production --timeout=10m\n" + commands[0] + BackupRun.CA
                + NamespaceAdmin.BIND
                + "kubectl label namespace production pod-security.kubernetes.io/enforce=restricted");
        String list = scenario.type("(\n" + commands[1] + ") 2>&1 | tee -a backups.log");
        Map<String, String> calls = new TreeMap<>();
        CALL.matcher(list).results().forEach(call -> calls.put(call.group(2), call.group(1)));
        return calls;
    }

    private void checkData() {
        assertThat(shell("db", "psql -XAt orders -c " + KubectlText.word(NEAREST)))
                .isEqualTo("2\n");
        assertThat(shell("cache", "valkey-cli get catalog:kept")).contains("42");
        assertThat(shell("rabbit", "rabbitmqctl -q list_queues -p mailer")).contains("kept");
        assertThat(shell("search", "es /catalog/_doc/1")).contains("\"kept\": 42");
    }

    private void checkTopicHas(Integer... ids) {
        scenario.eventually("the topic has all rows", () -> {
            String records = shell(
                    "kafka",
                    "kafka-console-consumer.sh --topic connect.db.orders.public.items --from-beginning --timeout-ms 20000");
            assertThat(ids).allSatisfy(id -> assertThat(records).contains("\"after\":{\"id\":" + id + ","));
        });
    }

    private void migrate(String sql) {
        shell("db --login orders", "psql -v ON_ERROR_STOP=1 -c " + KubectlText.word(sql));
    }

    private String throughPooler(String password, String sql) {
        return scenario.run("kubectl -n production exec -q deployment/db-pooler -- env PGPASSWORD=" + password
                        + " psql -XAt 'host=127.0.0.1 port=6432 user=orders sslmode=require' -c "
                        + KubectlText.word(sql) + " 2>&1")
                .out();
    }

    private String shell(String stack, String command) {
        return scenario.type("statefulstack shell " + stack + " -n production -- " + command);
    }
}
