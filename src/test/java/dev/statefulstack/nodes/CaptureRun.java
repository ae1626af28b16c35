package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.KafkaConnectNodesTest.api;
import static dev.statefulstack.nodes.KafkaConnectNodesTest.assertRefused;
import static dev.statefulstack.nodes.KafkaConnectNodesTest.metrics;
import static dev.statefulstack.nodes.KafkaConnectNodesTest.runbook;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Environment;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The stages of a capture. After each one, the topic has every row of the table. */
final class CaptureRun {
    private static final String CONNECTOR = "/connectors/capture-db-orders";
    private static final String SLOT = "capture_connect_orders";
    private static final PostgreSqlStack DB = Refusals.withTestClients(StatefulStack.postgresql("db")
            .namespace("production")
            .cpu("100m")
            .memory("512Mi")
            .secure()
            .synchronousReplication()
            .login("orders")
            .monitoring(Prometheus.withoutOperator()));
    private static final KafkaConnectStack CONNECT = KafkaConnectNodesTest.CONNECT
            .monitoring(Prometheus.withoutOperator())
            .captures(DB, "orders", "public.numbers");
    private static final KafkaStack KAFKA = KafkaConnectNodesTest.KAFKA
            .config("log.message.timestamp.type", "LogAppendTime")
            .login("mailer", Grant.readPrefix("connect.db."));

    private final Scenario scenario;
    private final PostgreSqlMembers members;
    private Client kcat;
    private int measured;

    CaptureRun(Scenario scenario) {
        this.scenario = scenario;
        members = new PostgreSqlMembers(scenario, "db");
        scenario.diagnoseEvery(Duration.ofMinutes(1));
    }

    private static String yaml(KafkaConnectStack connect) {
        return Environment.only(KAFKA, DB, connect).secure().yaml();
    }

    void startBeforeTheMigration() throws IOException {
        var migration = CompletableFuture.runAsync(() -> {
            scenario.type("until grep -qs 'public.numbers does not exist' apply.log; do sleep 2; done");
            migrate("CREATE TABLE numbers (n int PRIMARY KEY); INSERT INTO numbers VALUES (0)");
        });
        scenario.start(yaml(CONNECT));
        migration.join();
        kcat = scenario.shell("test/kcat:1");
        trust(kcat, "kafka-tls");
        kcat.ask(
                "printf '%s\\n' security.protocol=sasl_ssl ssl.ca.location=/tmp/ca sasl.mechanism=SCRAM-SHA-512 sasl.username=mailer sasl.password="
                        + scenario.secret("kafka-login-mailer", "password") + " >/tmp/kcat");
        Client writer = members.client();
        trust(writer, "db-tls");
        String password = scenario.secret("db-login-orders", "password");
        String url = DB.clientView().libpqUrl("orders") + "&sslrootcert=/tmp/ca";
        members.keepWriting(writer, sql -> PostgreSqlMembers.psql(url, "orders", password, sql));
        assertThat(scenario.type("statefulstack status connect -n production --timeout 2m"))
                .contains("runs 1 task", "runs 0 tasks");
        assertThat(metrics(scenario, worker(), 9404))
                .contains(
                        "kafka_connect_capture_lag_seconds{",
                        "kafka_connect_source_records_total{",
                        "kafka_connect_rebalances_total",
                        "kafka_connect_record_errors_total{",
                        "kafka_connect_record_failures_total{",
                        "kafka_connect_record_retries_total{",
                        "kafka_connect_capture_errors_total{",
                        "kafka_connect_record_skipped_total{");
        assertThat(metrics(scenario, "deployment/db-metrics", 9187))
                .contains(
                        "pg_replication_slot_slot_is_active{slot_name=\"" + SLOT + "\",slot_type=\"logical\"} 1",
                        "pg_replication_slot_safe_wal_size_bytes{slot_name=\"" + SLOT,
                        "pg_settings_max_slot_wal_keep_size_bytes");
        compare("no failure");
    }

    /** The control is the same connector with an ordinary slot. */
    void switchOverWithAControl() {
        ObjectNode control = (ObjectNode) new ObjectMapper().readTree(api(scenario, "GET " + CONNECTOR + "/config"));
        control.remove(List.of("name", "statefulstack.kind", "offset.mismatch.strategy"));
        control.put("slot.name", "control").put("slot.failover", "false").put("topic.prefix", "connect.control");
        api(scenario, "PUT /connectors/control/config " + KubectlText.word(control.toString()));
        scenario.eventually(
                "the control streams",
                () -> assertThat(api(scenario, "GET /connectors/control/offsets"))
                        .contains("lsn_commit"));
        String warning = "the logical slot control does not follow the primary";
        String larger = scenario.file(
                "larger.yaml",
                Environment.only(KAFKA, DB.memory("600Mi"), CONNECT).secure().yaml());
        assertThat(scenario.type("statefulstack plan --live " + larger + " 2>&1"))
                .contains(warning);
        String former = members.primary();
        stage("a switchover", () -> {
            assertThat(command("switchover db -n production --yes"))
                    .contains(warning)
                    .doesNotContain(SLOT + " does not follow");
            scenario.eventually(
                    "the control fails",
                    () -> assertThat(api(scenario, "GET /connectors/control/status"))
                            .contains("FAILED", "no longer available"));
            api(scenario, "DELETE /connectors/control");
            members.in(
                    former,
                    "psql -c \"SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = 'control'\"");
        });
    }

    void loseMembersAndAWorker() {
        String primary = members.primary();
        scenario.expecting(".*").within(Budget.FAILURE).restarting(primary + "/.*");
        stage(
                "a killed primary",
                () -> killUntil(
                        primary,
                        () -> assertThat(scenario.kubectl("get pods -l statefulstack.dev/state=primary -o name"))
                                .contains("db-")
                                .doesNotContain(primary)));
        scenario.type(NamespaceAdmin.allowMovingData(Namespace.NAME));
        scenario.expecting(".*");
        stage("a replaced member", () -> command("replace " + primary + " -n production --yes --delete-data"));
        stage("the promotion of that member", () -> command("switchover db -n production --yes --to " + primary));
        stage("the primary's pod is deleted", () -> scenario.kubectl("delete pod " + primary));
        String worker = worker();
        scenario.expecting(".*").restarting(worker + "/.*");
        stage("a killed worker", () -> killUntil(worker, () -> {}));
    }

    /** Kills all processes of a pod. It stays away until the condition holds, and the topic has caught up without it. */
    private void killUntil(String pod, Runnable condition) {
        String id =
                members.field(pod, ".status.containerStatuses[0].containerID").replace("containerd://", "");
        scenario.type("""
                processes=$(grep -ls %s /proc/[0-9]*/cgroup | cut -d/ -f3 || true)
                [ -n "$processes" ]
                kubectl cordon -l kubernetes.io/os
                kill -KILL $processes || true
                kubectl -n production delete pod --grace-period=1 %s
                """.formatted(id, pod));
        try {
            scenario.eventually("the others take over from " + pod, condition);
            scenario.awaitWrites();
            int rows = scenario.acknowledged();
            scenario.eventually(
                    "changes flow without " + pod,
                    () -> assertThat(events("numbers")).hasSizeGreaterThan(rows));
        } finally {
            scenario.type("kubectl uncordon -l kubernetes.io/os");
        }
    }

    void addTables() {
        migrate("CREATE TABLE later (n int); INSERT INTO later VALUES (1), (2)");
        String yaml = yaml(CONNECT.captures(DB, "orders", "public.later"));
        assertRefused(scenario, yaml, "public.later has no usable replica identity");
        migrate("UPDATE later SET n = 3 WHERE n = 2; ALTER TABLE later ADD PRIMARY KEY (n)");
        scenario.update("another table", yaml);
        scenario.eventually(
                "its rows are copied", () -> assertThat(events("later")).containsOnlyKeys(1L, 3L));
        compare("another table");
        migrate("DROP TABLE later; CREATE TABLE later (n int PRIMARY KEY); INSERT INTO later VALUES (4)");
        String report = awaitReport("public.later was replaced");
        scenario.type(report.substring(report.lastIndexOf("statefulstack shell")));
        awaitReport("the connectors are as declared");
        scenario.eventually(
                "the new table is copied", () -> assertThat(events("later")).containsKey(4L));
    }

    void rotate() {
        stage("a rotation", () -> command("secrets manifests.yaml --rotate db-login-connect --yes"));
        assertThat(sql("SELECT usename FROM pg_stat_replication WHERE usename <> 'standby'"))
                .isEqualTo("connect.2");
    }

    void recoverFromAGap() {
        scenario.eventually(
                "the slot is lost",
                () -> sql(
                        "SELECT pg_terminate_backend(active_pid, 9000), pg_drop_replication_slot(slot_name) FROM pg_replication_slots WHERE slot_name = '"
                                + SLOT + "'"));
        scenario.eventually(
                "the task fails",
                () -> assertThat(api(scenario, "GET " + CONNECTOR + "/status")).contains("FAILED"));
        assertThat(scenario.doctor().out()).contains("the connector capture-db-orders has failed");
        assertThat(metrics(scenario, worker(), 9404))
                .contains("kafka_connect_tasks{connector=\"capture-db-orders\",state=\"failed\"} 1");
        awaitReport("changes are missing");
        scenario.expecting(".*");
        stage("a new snapshot", () -> runbook(scenario, "/offsets"));
    }

    void remove() {
        KafkaConnectStack without = CONNECT.withoutCaptures(DB, "orders");
        assertRefused(scenario, yaml(without), "call .failoverSlots() on db");
        scenario.update(
                "the capture is removed",
                Environment.only(KAFKA, DB.failoverSlots(), without).secure().yaml());
        for (String pod : List.of("db-0", "db-1", "db-2")) {
            scenario.eventually(
                    "nothing is left in " + pod,
                    () -> assertThat(
                                    members.in(pod, "psql orders -c 'TABLE pg_replication_slots' -c '\\dn' -c '\\dRp'"))
                            .doesNotContain(SLOT));
        }
    }

    /** Runs the CronJob, and returns its log. */
    private String awaitReport(String words) {
        scenario.kubectl("create job connect-now --from=cronjob/connect-resync");
        String logs = "logs job/connect-now -c resync";
        scenario.eventually(
                "the Job says: " + words,
                () -> assertThat(scenario.kubectl(logs)).contains(words));
        String report = scenario.kubectl(logs);
        scenario.kubectl("delete job connect-now --cascade=foreground");
        return report;
    }

    private void stage(String what, Runnable action) {
        scenario.stage(what, () -> {
            action.run();
            // No command waits for a former primary's copy, and the next stage may kill the primary.
            scenario.eventually(
                    "each standby has a copy of the slot",
                    () -> assertThat(members.in(members.primary(), "python3 /etc/patroni/slots.py"))
                            .doesNotContain("uncopied"));
        });
        compare(what);
    }

    private void compare(String what) {
        List<Long> rows = sql("TABLE numbers").lines().map(Long::valueOf).toList();
        scenario.eventually(
                "the topic has every row after: " + what,
                () -> assertThat(events("numbers").keySet()).containsAll(rows));
        List<Long> delays = events("numbers").values().stream()
                .skip(Math.max(1, measured))
                .sorted()
                .toList();
        measured += delays.size();
        scenario.say("%s: from commit to topic, median %d ms, longest %.1f s, %d rows"
                .formatted(what, delays.get(delays.size() / 2), delays.getLast() / 1e3, delays.size()));
    }

    /** Returns for each row the milliseconds from its commit until the broker first stored it. */
    private Map<Long, Long> events(String table) {
        String records =
                kcat.ask("timeout 60 kcat -F /tmp/kcat -b " + KAFKA.clientView().address() + " -qCe -t "
                        + CONNECT.topicOf(DB, "orders", "public." + table) + " -f '@%T %s\\n' | cut -c1-220");
        Map<Long, Long> delays = new TreeMap<>();
        Pattern.compile("@(\\d+) [^@]*?\"n\":(\\d+)[^@]*?\"ts_ms\":(\\d+)")
                .matcher(records)
                .results()
                .forEach(each -> delays.putIfAbsent(
                        Long.valueOf(each.group(2)), Long.parseLong(each.group(1)) - Long.parseLong(each.group(3))));
        return delays;
    }

    private String worker() {
        return new ObjectMapper()
                .readTree(api(scenario, "GET " + CONNECTOR + "/status"))
                .at("/tasks/0/worker_id")
                .asString()
                .replaceFirst("\\..*", "");
    }

    private String command(String arguments) {
        return scenario.type("statefulstack " + arguments + " 2>&1 | tee -a apply.log");
    }

    private void trust(Client client, String secret) {
        client.ask("echo " + scenario.kubectl("get secret " + secret + " -o 'jsonpath={.data.ca\\.crt}'")
                + " | base64 -d >/tmp/ca");
    }

    private void migrate(String statements) {
        sql("SET ROLE \"orders:owner\"; SET search_path = public; " + statements);
    }

    private String sql(String statement) {
        return members.atPrimary("orders", statement);
    }
}
