package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.report.PlanText;
import dev.statefulstack.internal.plan.report.Wrapping;
import dev.statefulstack.internal.plan.summary.Reports;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.kube.Procedure;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The short plan of the commands. */
class PlanTextTest {
    private static final Backup STORE = Backup.toS3("s3://backups/prod", "s3-keys");
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db")
            .namespace("shop")
            .image("timescale/timescaledb-ha:pg18.6")
            .replicas(3)
            .memory("1Gi")
            .secure();

    private static Change between(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static Change row(String name) {
        Path folder = CatalogueFiles.folder(name);
        return Changes.between(folder.resolve("old.yaml"), folder.resolve("new.yaml"));
    }

    private static String plan(Change change) {
        return new PlanText(Reports.of(change), false).forPlan("");
    }

    @Test
    void aSecureCustomSystemIsNotSaidToHaveTls() {
        String yaml = StatefulStack.of("nats")
                .image("nats:2.12.0")
                .user(1000)
                .port("client", 4222)
                .secure()
                .yaml();

        assertThat(Changes.between(Snapshot.ofFiles("old", Map.of()), Snapshot.ofText("new.yaml", yaml))
                        .text())
                .contains("+ nats")
                .doesNotContain("TLS");
    }

    @Test
    void workersAreNotNamedAfterTheirImage() {
        var kafka = StatefulStack.kafka("kafka").namespace("shop");
        var connect = StatefulStack.kafkaConnect("connect").namespace("shop").uses(kafka);
        String shop = Environment.only(kafka, connect).yaml();

        assertThat(new PlanText(Reports.of(between("", shop)), false).forPlan(""))
                .contains("+ kafka    Kafka 4.", "+ connect  Kafka Connect 4.");
    }

    @Test
    void aRestoreIsNamedWhereverItRuns() {
        var source = STORE.of("shop", "old").at("2026-12-26T07:44:13Z");
        var mq = StatefulStack.rabbitmq("mq").namespace("shop").secure().definitionsRestoredFrom(source);
        var search =
                StatefulStack.elasticsearch("search").namespace("shop").secure().restoredFrom(source);

        assertThat(List.of(DB.restoredFrom(source).yaml(), mq.yaml(), search.yaml()))
                .allSatisfy(
                        yaml -> assertThat(plan(between("", yaml))).containsPattern("[rR]estoredFrom\\(\\.{3}at\\("));
    }

    @ParameterizedTest
    @CsvSource({"2,1,true", "2,3,true", "3,2,true", "3,4,true", "4,3,true", "4,5,false", "5,4,false", "6,5,false"})
    void scalingIsDowntimeIfARestartCostsTheQuorum(int from, int to, boolean isDown) {
        var zk = StatefulStack.zookeeper("zk").namespace("shop").allow("quorum-too-small", "one step");

        String plan = plan(between(zk.replicas(from).yaml(), zk.replicas(to).yaml()));

        assertThat(plan.contains("Downtime: shop/zk")).as(plan).isEqualTo(isDown);
    }

    @Test
    void theFirstPlanOfAShopFitsOnAScreen() {
        var kafka = StatefulStack.kafka("kafka").namespace("shop").image("apache/kafka:4.4.0");
        var cache = StatefulStack.valkey("cache").namespace("shop").image("valkey/valkey:9.1.2");
        var orders = StatefulStack.deployment("orders")
                .namespace("shop")
                .image("example.com/orders:1")
                .replicas(2);
        String shop = Environment.only(DB, kafka, cache, orders.uses(DB).uses(kafka))
                .secure()
                .backup(STORE)
                .yaml();

        assertThat(new PlanText(Reports.of(between("", shop)), false)
                        .forApply("", List.of("Wait."), "")
                        .replaceFirst("(?s)busybox:.*(?=valkey/)", "..., "))
                .isEqualTo("""
                In namespace shop:
                + db      PostgreSQL 18, 3 members, TLS, backups;
                          .backup(Backup.toS3("s3://backups/prod", "s3-keys")); .memory("1Gi");
                          .secure(); .login("orders")
                + kafka   Kafka 4.4, 3 members, TLS; .secure(); .login("orders")
                + cache   Valkey 9.1, 6 members (3 server, 3 sentinel), TLS, backups;
                          .backup(Backup.toS3("s3://backups/prod", "s3-keys")); .secure()
                + orders  orders:1, 2 replicas; .secure(); .uses(db); .uses(kafka)
                New images: apache/kafka:4.4.0, ..., valkey/valkey:9.1.2

                This change can be applied in 5 steps. No risks were found.

                Steps:
                1. Check that the Secrets of the new pods exist.
                2. Apply everything except the clients, whose credentials the servers need
                   first.
                3. Wait until the Jobs have written the users and passwords.
                4. Apply the clients, now that the servers accept their credentials.
                5. Wait.

                Plan: 4 to add, 0 to change, 0 to remove. For more, add --details.
                """);
    }

    @Test
    void aStackNamesTheOptionAndNotWhatFollowsFromIt() {
        assertThat(plan(between(DB.yaml(), DB.memory("2Gi").yaml())))
                .contains("\n~ db  memory 1Gi -> 2Gi; restarts 3 pods\n");
    }

    @Test
    void backupsOpenPortsInWords() {
        Change change = between(DB.yaml(), DB.backup(STORE).yaml());

        assertThat(plan(change))
                .contains("\n~ db  adds .backup(Backup.toS3(\"s3://backups/prod\", \"s3-keys\")); restarts 3 pods\n")
                .doesNotContain("NetworkPolicy");
        assertThat(new PlanText(Reports.of(change), true).forPlan(""))
                .contains("\n    allows port 24681 from pods .../instance=db,.../name=postgresql-backup\n")
                .containsOnlyOnce("podSelector")
                .contains("NetworkPolicy shop/db.jobs\n  in place  spec.podSelector")
                .doesNotContain("no longer allows");
    }

    @Test
    void aMissingNamespaceIsOneRiskAndTheFirstStep() {
        Snapshot now = Snapshot.ofText("new.yaml", DB.yaml());
        Change change = Changes.between(Snapshot.ofCluster(List.of()), now)
                .withDryRun(now.documents().stream()
                        .collect(Collectors.toMap(each -> each, each -> "namespaces \"shop\" not found")));

        assertThat(plan(change))
                .contains("Review 1 risk first", "1. Create the namespace.\n     kubectl create namespace shop\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            cassandra-up-and-newer | ~ cassandra  3 -> 5 members; Cassandra 4.1.9 -> 5.0.8; restarts 3 pods
            cassandra-data-centre  | ~ cassandra  env CASSANDRA_DC dc1 -> west; restarts 3 pods
            other-server           | ~ db  mysql:8.4.11 -> mariadb:11.8.5; restarts 3 pods
            claim-size             | ~ db  storage 10Gi -> 20Gi
            headless-renamed       | ~ db  serviceName db-headless -> db-peers; adds Service db-peers; removes
            config-env             | ~ settings  data.level info -> debug in ConfigMap settings
            start                  | ~ db  starts 3 members
            stop                   | ! db  stops 3 members; the volumes stay
            stop                   | Plan: 0 to add, 0 to change, 1 to stop, 0 to remove. For more, add --details.
            stop-deletes-volumes   | ! db  stops 3 members
            set-gone               | - db  db:1.4.2, 3 members; the volumes stay
            set-gone-with-claims   | - db  db:1.4.2, 3 members
            pvc-gone               | - backup  PersistentVolumeClaim
            template-defaults      | nothing changes
            """)
    void thirdPartyManifestsHaveLinesToo(String row, String line) {
        assertThat(plan(row(row)).lines()).contains(line);
    }

    @Test
    void everyPlanHasItsRisksAndCommandsInEightyColumns() {
        for (String row : CatalogueFiles.rows()) {
            Change change = row(row);
            String plan = plan(change);

            assertThat(new Procedure(plan).commands())
                    .as(plan)
                    .isEqualTo(change.steps().stream()
                            .filter(step -> !step.commands().isEmpty())
                            .map(step -> String.join(" &&\n", step.commands()))
                            .collect(Collectors.joining("\n")));
            change.of(Effect.FAILING).forEach(risk -> assertThat(plan).contains("[" + risk.id() + "]"));
            // A command, or a word that fills most of the line, cannot be broken.
            assertThat(plan.lines().filter(line -> line.length() > Wrapping.COLUMNS))
                    .allMatch(line -> line.matches(" {5}\\S.*|.*(kubectl |\\S{40}).*"));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            claim-size    | 5 | kubectl -n production delete statefulset db --cascade=orphan | patch pvc
            replicas-down | 0 | 1. By hand: Move data and votes off db-2                     | kubectl apply
            """)
    void applyShowsOnlyWhatDeletesOrNeedsAPerson(String row, int indent, String shown, String hidden) {
        Change change = row(row);

        assertThat(new PlanText(Reports.of(change), false).stepsOfApply(List.of()))
                .contains("\n" + " ".repeat(indent) + shown)
                .doesNotContain(hidden);
        assertThat(new PlanText(Reports.of(change), true).stepsOfApply(List.of()))
                .contains(hidden);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            add --accept-risk sts-even-voters
            kubectl -n shop annotate statefulset db a=b --overwrite
            """)
    void whatIsTypedStaysInOneLine(String typed) {
        for (int words = 30; words < 42; words++) {
            assertThat(Wrapping.lines("", 2, "a ".repeat(words) + typed)).contains(typed);
        }
    }

    @Test
    void aChangedExternalAddressIsARisk() {
        KafkaStack kafka = StatefulStack.kafka("kafka").namespace("shop").secure();
        List<KafkaStack> stacks = Stream.of(
                        ExternalAccess.nodePorts("k.example.com", 31100),
                        ExternalAccess.nodePorts("k.example.com", 31200),
                        ExternalAccess.loadBalancers("{name}.example.com"),
                        ExternalAccess.gateway("{name}.example.com", "gateways", "edge", 9094),
                        ExternalAccess.gateway("b-{id}.example.com", "gateways", "edge"))
                .map(kafka::external)
                .toList();
        List<String> addresses = List.of(
                "k.example.com:31099",
                "k.example.com:31199",
                "kafka-bootstrap.example.com:9094",
                "kafka-bootstrap.example.com:9094 (Gateway)",
                "b-bootstrap.example.com:443 (Gateway)");
        for (int i = 1; i < stacks.size(); i++) {
            assertThat(words(stacks.get(i - 1), stacks.get(i)))
                    .contains(
                            "external address " + addresses.get(i - 1) + " -> " + addresses.get(i),
                            "At risk: Service shop/kafka-external-bootstrap [external-address-changed]");
        }
        assertThat(words(stacks.get(2), stacks.get(2).moreBrokers(1)))
                .doesNotContain("external-address-changed", "clients-lose-access");
        assertThat(words(
                        DB.external("a.example.com", "203.0.113.0/24"), DB.external("b.example.com", "203.0.113.0/24")))
                .contains("[external-address-changed] a.example.com -> b.example.com");
    }

    private static String words(AnyStack old, AnyStack now) {
        return plan(between(old.yaml(), now.yaml())).replaceAll("\\s+", " ");
    }

    @Test
    void clientsThatLoseAccessAreNamed() {
        PostgreSqlStack office = DB.external("db.example.com", "203.0.113.0/24");
        assertThat(words(office, DB.external("db.example.com", "198.51.100.0/24")))
                .containsOnlyOnce("no longer admits all of 203.0.113.0/24")
                .doesNotContain("No risks");
        assertThat(words(office, DB.external("db.example.com", "203.0.0.0/16"))).contains("No risks");
        assertThat(words(DB.clientsFrom("web").clientsFrom("reports"), DB.clientsFrom("web")))
                .contains("no longer admits all pods in namespace reports why");
        assertThat(words(DB.clientsFrom("web"), DB.clientsFrom("web").clientsFrom("reports")))
                .contains("No risks");
        assertThat(words(DB.backup(STORE), DB)).doesNotContain("clients-lose-access");
    }

    @Test
    void aStopNamesWhatElseChanges() {
        assertThat(words(DB.image("timescale/timescaledb-ha:pg18.1"), DB.stopped()))
                .contains("stops 3 members; PostgreSQL 18.1 -> 18.6; the volumes stay");
        assertThat(words(DB, DB.config("work_mem", "8MB").stopped()))
                .contains("stops 3 members; adds .config(\"work_mem\", \"8MB\"); the volumes stay");
        assertThat(words(DB.backup(STORE).pooler(), DB.backup(STORE).pooler().stopped()))
                .contains("stops 3 members; the volumes stay");
    }

    @Test
    void onlyALowerWalLevelIsARisk() {
        assertThat(words(DB.config("wal_level", "logical"), DB))
                .contains("At risk: StatefulSet shop/db [postgres-wal-level-lowered]");
        assertThat(words(DB, DB.config("wal_level", "logical"))).doesNotContain("postgres-wal-level-lowered");
    }

    @Test
    void aSupportedProcedureIsNotCalledRejected() {
        assertThat(words(DB.storage("10Gi"), DB.storage("10Gi", "fast")))
                .contains("StorageClass (default) -> fast", "Needs steps: ")
                .doesNotContainIgnoringCase("reject");
    }

    @Test
    void aRefusedUpgradeNamesTheOptionsInItsWay() {
        assertThat(words(
                        DB.image("timescale/timescaledb-ha:pg17.6"),
                        DB.config("work_mem", "8MB").storage("500Gi")))
                .contains("(such as .config)", ".storage");
    }

    @Test
    void aStatefulSetWithRunningPodsIsNotNew() {
        String pod = "{apiVersion: v1, kind: Pod, metadata: {name: db-0, namespace: shop, uid: a, labels: %s}}"
                .formatted(
                        Workload.statefulSetsIn(Snapshot.ofText("db", DB.yaml()).documents())
                                .getFirst()
                                .podLabels()
                                .toString()
                                .replace("=", ": "));
        Change change =
                Changes.between(Snapshot.ofCluster(List.of("---\n" + pod)), Snapshot.ofText("new.yaml", DB.yaml()));
        assertThat(plan(change)).contains("~ db ", "it adopts the running pods db-0", "0 to add, 1 to change");
    }
}
