package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Environment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Captures seeded tables of a real PostgreSQL. Either Kafka has all rows of a table, or the Job names it. {@code -Dseed} changes the data. */
@Tag("extended")
class CaptureComparisonTest {
    private static final String NAME = "capture-db-orders";
    private static final String AS_DECLARED = "the connectors are as declared";
    private static final Pattern ID = Pattern.compile("\"after\":\\{\"id\":(\\d+)");
    private static final PostgreSqlStack DB =
            StatefulStack.postgresql("db").namespace("shop").replicas(1).login("orders");

    private final Random random = new Random(Long.getLong("seed", 1));
    private final Set<String> tables = new TreeSet<>();
    private final Map<String, String> settings = new TreeMap<>();
    private KafkaStack brokers = LocalConnect.KAFKA;
    private LocalKafka kafka;
    private LocalPostgreSql db;
    private LocalConnect connect;
    private int rows;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path root;

    private void run(Executable... stages) throws Throwable {
        try (LocalKafka broker = new LocalKafka(root.resolve("kafka"));
                LocalPostgreSql server = new LocalPostgreSql(broker)) {
            kafka = broker;
            db = server;
            connect = new LocalConnect(
                    broker,
                    root.resolve("connect"),
                    Map.of("db\\.shop\\.svc\\.cluster\\.local", "127.0.0.1", "\"5432\"", "\"" + server.port + "\""));
            db.sql(
                    "CREATE ROLE \"connect:owner\"; CREATE ROLE connect LOGIN REPLICATION BYPASSRLS IN ROLE pg_read_all_data, \"connect:owner\"");
            for (Executable stage : stages) {
                stage.execute();
            }
        }
    }

    @Test
    void kafkaHasEveryRowOrTheJobNamesTheTable() throws Throwable {
        run(
                this::shapes,
                this::refusedKinds,
                this::silentChanges,
                this::lostRequest,
                this::interruptedSnapshot,
                this::largeRow);
    }

    @Test
    void anUpdateEventHasTheLongValueThatDidNotChange() throws Throwable {
        run(this::longValues, this::obstaclesToTheFullIdentity, this::placeholdersByChoice);
    }

    private void longValues() throws Exception {
        db.sql(
                "CREATE TABLE notes (id int PRIMARY KEY, n int, body text); CREATE TABLE counts (id int PRIMARY KEY, n int);"
                        + " CREATE TABLE shared (LIKE notes INCLUDING ALL); CREATE TABLE parted (LIKE notes INCLUDING ALL) PARTITION BY LIST (id);"
                        + " CREATE TABLE parted_a PARTITION OF parted DEFAULT;"
                        + " CREATE TABLE own (LIKE notes INCLUDING ALL); ALTER TABLE own REPLICA IDENTITY FULL;"
                        + " CREATE ROLE orders; ALTER TABLE notes OWNER TO orders");
        tables.addAll(List.of("public.notes", "public.counts", "public.shared", "public.parted", "public.own"));
        declare();
        assertThat(connect.job().log()).contains(AS_DECLARED);
        assertThat(fullIdentities()).containsExactly("notes", "own", "parted_a", "shared");
        for (String table : List.of("notes", "parted")) {
            assertThat(updateEvent(table, 1))
                    .contains(db.sql("SELECT body FROM " + table).strip());
        }
    }

    /** With the full identity, PostgreSQL would refuse both updates. */
    private void obstaclesToTheFullIdentity() throws Exception {
        db.sql(
                "SET ROLE orders; ALTER TABLE notes ADD twice int GENERATED ALWAYS AS (2 * n) STORED; UPDATE notes SET n = 5");
        db.sql("CREATE PUBLICATION other FOR TABLE shared (id, n); UPDATE shared SET n = 5");
        assertThat(connect.job().report())
                .containsPattern(
                        "warning: .*public.notes lack unchanged long values, because it has a generated column")
                .containsPattern("warning: .*public.shared lack .* a publication with a column list");

        db.sql("DROP PUBLICATION other; ALTER TABLE notes DROP twice");
        connect.job();
        assertThat(fullIdentities()).containsExactly("notes", "own", "parted_a", "shared");
    }

    private void placeholdersByChoice() throws Exception {
        settings.put("unavailable.value.placeholder", "unchanged");
        declare();
        assertThat(connect.job().report()).doesNotContain("long values");
        assertThat(fullIdentities()).containsExactly("own");
        assertThat(updateEvent("shared", 2)).contains("\"body\":\"unchanged\"");
    }

    private List<String> fullIdentities() throws Exception {
        return db.sql("SELECT relname FROM pg_class WHERE relreplident = 'f' ORDER BY 1")
                .lines()
                .toList();
    }

    /** Inserts a row with a value that does not compress, updates another column, and returns the new row in the event. */
    private String updateEvent(String table, int id) throws Exception {
        db.sql("INSERT INTO %s SELECT %d, 0, string_agg(md5(n::text), '') FROM generate_series(1, 300) n"
                .formatted(table, id));
        db.sql("UPDATE %s SET n = 1 WHERE id = %d".formatted(table, id));
        connect.job();
        List<String> events = new ArrayList<>();
        LocalConnect.read(
                kafka,
                LocalConnect.STACK.topicOf(DB, "orders", "public." + table),
                record -> events.add(String.valueOf(record.value())));
        assertThat(events.getLast()).contains("\"op\":\"u\"");
        return events.getLast().substring(events.getLast().indexOf("\"after\":"));
    }

    @Test
    void aSnapshotOfWideRowsFitsTheDefaultMemory() throws Throwable {
        run(() -> {
            for (String table : List.of("first", "added")) {
                int count = table.equals("first") ? 11_000 : 2_000;
                db.sql(
                        "CREATE TABLE %s (id int PRIMARY KEY, body text); INSERT INTO %1$s SELECT n, repeat(md5(n::text), 5000) FROM generate_series(1, %d) n"
                                .formatted(table, count));
                tables.add("public." + table);
                declare();
                for (int i = 0; i < 20 && connect.job().report().contains("its snapshot is still running"); i++) {
                    System.out.println("the snapshot is still running");
                }
                assertThat(captured("public." + table)).hasSize(count);
            }
        });
    }

    /** Half of the tables get the first snapshot. The others are added, while filters cover the signal table. */
    private void shapes() throws Exception {
        String columns = IntStream.range(0, 300)
                .mapToObj(i -> ", c" + i + " text DEFAULT 'v'")
                .collect(Collectors.joining());
        List<String> shapes = new ArrayList<>(List.of(
                "public.plain|CREATE TABLE %s (id int PRIMARY KEY, body text)",
                "public.wide|CREATE TABLE %s (id int PRIMARY KEY, body text" + columns + ")",
                "public.keyless|CREATE TABLE %s (id int, body text); ALTER TABLE %1$s REPLICA IDENTITY FULL",
                "public.unique|CREATE TABLE %s (id int NOT NULL CONSTRAINT u UNIQUE, body text STORAGE PLAIN); ALTER TABLE %1$s REPLICA IDENTITY USING INDEX u",
                "public.Order|CREATE TABLE %s (id int PRIMARY KEY, body text)",
                "Sales-EU.order-items|CREATE SCHEMA \"Sales-EU\"; CREATE TABLE %s (id int PRIMARY KEY, body text)",
                "public.secured|CREATE TABLE %s (id int PRIMARY KEY, body text); ALTER TABLE %1$s ENABLE ROW LEVEL SECURITY",
                "public.parted|CREATE TABLE %s (id int PRIMARY KEY, body text) PARTITION BY RANGE (id);"
                        + " CREATE TABLE parted_a PARTITION OF parted FOR VALUES FROM (0) TO (1000000) PARTITION BY HASH (id);"
                        + " CREATE TABLE parted_a0 PARTITION OF parted_a FOR VALUES WITH (MODULUS 2, REMAINDER 0);"
                        + " CREATE TABLE parted_a1 PARTITION OF parted_a FOR VALUES WITH (MODULUS 2, REMAINDER 1)"));
        Collections.shuffle(shapes, random);
        settings.put("signal.enabled.channels", "jmx");
        settings.put("column.include.list", "(public|Sales-EU)[.].*");
        for (List<String> half : List.of(shapes.subList(0, 4), shapes.subList(4, 8))) {
            for (String shape : half) {
                String[] parts = shape.split("\\|", 2);
                db.sql(parts[1].formatted(quoted(parts[0])));
                tables.add(parts[0]);
                insert(parts[0]);
            }
            declare();
            assertThat(connect.job().log()).contains(AS_DECLARED);
            for (String table : tables) {
                insert(table);
            }
            compare();
        }
        settings.clear();
        settings.put("column.exclude.list", ".*[.](body|data),public.plain.ssn");
        db.sql("CREATE TABLE nothing (id int PRIMARY KEY, body text)");
        tables.add("public.nothing");
        declare();
        assertThat(compare().report())
                .hasLineCount(1)
                .contains("'public.plain.ssn' in its column.exclude.list matches no column");
        settings.clear();
    }

    private void refusedKinds() throws Exception {
        db.sql(
                "CREATE TABLE parent (id int PRIMARY KEY, body text); CREATE TABLE child () INHERITS (parent); INSERT INTO child VALUES (1);"
                        + " CREATE TABLE mixed (id int PRIMARY KEY) PARTITION BY LIST (id); CREATE UNLOGGED TABLE mixed_a PARTITION OF mixed DEFAULT");
        List<String> refused = List.of("public.parent", "public.mixed", "public.parted_a0");
        tables.addAll(refused);
        declare();
        LocalConnect.Run run = connect.job();
        assertThat(run.exitCode()).isOne();
        assertThat(run.report())
                .contains(
                        "public.parent has inheritance children",
                        "public.mixed has rows outside",
                        "public.parted_a0 is a partition of another");
        tables.removeAll(refused);
        declare();
        assertThat(compare().log()).contains(AS_DECLARED);
    }

    private void silentChanges() throws Exception {
        db.sql("VACUUM FULL wide");
        db.sql(
                "CREATE TABLE parted_b PARTITION OF parted FOR VALUES FROM (1000000) TO (2000000); INSERT INTO parted VALUES (1000000)");
        assertThat(compare().log()).contains(AS_DECLARED);

        db.sql("TRUNCATE plain; CREATE TABLE late_child () INHERITS (secured); INSERT INTO late_child VALUES (5000000);"
                + " CREATE TABLE parted_c (LIKE parted); INSERT INTO parted_c VALUES (2000000);"
                + " ALTER TABLE parted ATTACH PARTITION parted_c FOR VALUES FROM (2000000) TO (3000000)");
        insert("public.plain");
        LocalConnect.Run run = compare("public.parted", "public.secured");
        assertThat(run.errors()).hasSize(3);
        assertThat(run.report()).contains("public.plain was truncated");
        db.sql("DROP TABLE late_child");
        follow(run);
        assertThat(compare().log()).contains("copied the rows of public.parted", AS_DECLARED);
    }

    /** Debezium never sees this request, as if a setting had hidden the signal table. */
    private void lostRequest() throws Exception {
        db.sql("UPDATE capture_connect_orders.published SET awaits_snapshot = true WHERE name = 'public.keyless'");
        LocalConnect.Run run = connect.job();
        assertThat(run.errors()).singleElement().asString().contains("not confirmed the snapshot of public.keyless");
        follow(run);
        assertThat(compare().log()).contains(AS_DECLARED);
    }

    /** The test writes the notification of a start. Debezium then skips the snapshot, as it does if it stops before the first table. */
    private void interruptedSnapshot() throws Exception {
        settings.put("value.converter", "org.apache.kafka.connect.storage.StringConverter");
        try (var producer = new KafkaProducer<>(
                Map.<String, Object>of("bootstrap.servers", kafka.plaintext),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>(
                            "connect.heartbeat.connect.db.orders.notifications", "Initial Snapshot STARTED"))
                    .get();
        }
        declare();
        assertThat(connect.job().log())
                .contains(AS_DECLARED)
                .contains(tables.stream()
                        .map(table -> "copied the rows of " + table)
                        .toList());
        settings.clear();
        declare();
        connect.job();
    }

    /** The task runs for some seconds after each restart. */
    private void largeRow() throws Exception {
        db.sql("INSERT INTO plain VALUES (9000000, repeat('x', 1100000))");
        insert("public.wide");
        LocalConnect.Run run = connect.job();
        assertThat(run.exitCode()).isOne();
        assertThat(run.report())
                .contains("RecordTooLargeException", "call .config(\"message.max.bytes\", \"2097152\") on kafka");
        brokers = brokers.config("message.max.bytes", "2097152");
        try (Admin admin = LocalConnect.admin(kafka)) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.BROKER, ""),
                            List.of(new AlterConfigOp(
                                    new ConfigEntry("message.max.bytes", "2097152"), AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
        declare();
        assertThat(compare().log()).contains(AS_DECLARED);
    }

    /** Runs the statements of the printed fixes. */
    private void follow(LocalConnect.Run run) throws Exception {
        for (MatchResult fix :
                Pattern.compile("-c \"(.*)\"").matcher(run.report()).results().toList()) {
            db.sql(fix.group(1));
        }
    }

    /** Runs the Job, and at once reads all tables and topics. Exactly these tables lack rows, and an error names each. */
    private LocalConnect.Run compare(String... incomplete) throws Exception {
        LocalConnect.Run run = connect.job();
        List<String> lacking = new ArrayList<>();
        for (String table : tables) {
            if (!captured(table)
                    .containsAll(
                            db.sql("SELECT id FROM " + quoted(table)).lines().toList())) {
                lacking.add(table);
            }
        }
        assertThat(lacking).containsExactlyInAnyOrder(incomplete);
        assertThat(lacking).allMatch(table -> run.errors().toString().contains(table));
        return run;
    }

    private Set<String> captured(String table) {
        Set<String> ids = new HashSet<>();
        LocalConnect.read(
                kafka,
                LocalConnect.STACK.topicOf(DB, "orders", table),
                record -> ID.matcher(String.valueOf(record.value()))
                        .results()
                        .limit(1)
                        .forEach(id -> ids.add(id.group(1))));
        return ids;
    }

    private void insert(String table) throws Exception {
        int first = rows + 1;
        rows += 1 + random.nextInt(600);
        db.sql("INSERT INTO %s (id, body) SELECT n, repeat(md5(n::text), n %% 50) FROM generate_series(%d, %d) n"
                .formatted(quoted(table), first, rows));
    }

    private void declare() throws Exception {
        KafkaConnectStack stack = LocalConnect.STACK.captures(DB, "orders", tables.toArray(String[]::new));
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            stack = stack.connectorConfig(NAME, setting.getKey(), setting.getValue());
        }
        connect.declare(Environment.only(brokers, DB, stack));
        db.psql(
                "-v",
                "name=capture_connect_orders",
                "-v",
                "role=connect:owner",
                "-v",
                "mark=test",
                "-v",
                "tables={" + String.join(",", tables) + "}",
                "-f",
                connect.file("capture.sql").toString());
    }

    private static String quoted(String table) {
        return "\"" + table.replace(".", "\".\"") + "\"";
    }
}
