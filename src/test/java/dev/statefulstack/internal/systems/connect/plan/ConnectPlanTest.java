package dev.statefulstack.internal.systems.connect.plan;

import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.CAPTURE;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.CONNECT;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.DB;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.KAFKA;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.OLD;
import static dev.statefulstack.internal.systems.connect.KafkaConnectTest.shop;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.rotate.Rotate;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Environment;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ConnectPlanTest {
    private static final KafkaConnectStack SINK = CONNECT.connector("a", "Sink", Map.of("topics", "a"));
    private static final PostgreSqlStack LOGICAL =
            DB.config("wal_level", "logical").withoutFailoverSlots();

    private static Change between(Environment old, Environment now) {
        return Changes.between(Snapshot.ofText("old.yaml", old.yaml()), Snapshot.ofText("new.yaml", now.yaml()));
    }

    static Stream<Arguments> changes() {
        return Stream.of(
                arguments(shop(CONNECT), shop(CAPTURE.mirrors(OLD)), ""),
                arguments(Environment.only(KAFKA, OLD, DB).secure(), shop(CAPTURE), ""),
                arguments(shop(CAPTURE), shop(CAPTURE.replicas(3)), ""),
                arguments(shop(CAPTURE), shop(CAPTURE.replicas(1)), ""),
                arguments(shop(CAPTURE), shop(CAPTURE.memory("3Gi")), ""),
                arguments(shop(CAPTURE.image("apache/kafka:4.3.2")), shop(CAPTURE), ""),
                arguments(shop(CAPTURE), shop(CAPTURE.stopped()), "sts-stopped"),
                arguments(shop(CAPTURE.stopped()), shop(CAPTURE), ""),
                firstDeclaration(CAPTURE, "connect.db.orders.public.outbox", "3600000", "kafka-retention-shortened"),
                firstDeclaration(CAPTURE, "connect.db.orders.public.outbox", "999000000", ""),
                firstDeclaration(CAPTURE, "other", "3600000", ""),
                firstDeclaration(CONNECT.mirrors(OLD), "other", "3600000", "kafka-retention-shortened"),
                arguments(
                        shop(CAPTURE),
                        Environment.only(KAFKA, OLD, DB.memory("3Gi"), CAPTURE).secure(),
                        ""),
                arguments(
                        shop(CAPTURE.stopped()),
                        Environment.only(KAFKA, OLD, DB.memory("3Gi"), CAPTURE.stopped())
                                .secure(),
                        "postgres-slot-consumer-stopped"),
                arguments(shop(CONNECT.mirrors(OLD)), shop(CONNECT), ""),
                arguments(shop(CONNECT.mirrors(OLD).replicas(1)), shop(CONNECT.replicas(1)), ""),
                arguments(shop(CAPTURE), shop(CONNECT), "postgres-capture-slot-left"),
                arguments(
                        shop(CAPTURE),
                        Environment.only(KAFKA, OLD, DB.failoverSlots(), CONNECT)
                                .secure(),
                        ""),
                arguments(shop(SINK), shop(CONNECT.connector("b", "Sink", Map.of())), "connector-offsets-lost"),
                arguments(shop(SINK), shop(SINK.withoutUses(KAFKA).uses(OLD)), "connector-offsets-lost"),
                arguments(
                        Environment.only(LOGICAL),
                        Environment.only(LOGICAL.memory("3Gi")),
                        "postgres-logical-slots-lost"),
                arguments(Environment.only(LOGICAL), Environment.only(LOGICAL.login("more")), ""),
                arguments(
                        Environment.only(DB.failoverSlots()),
                        Environment.only(DB.failoverSlots().memory("3Gi")),
                        ""),
                arguments(Environment.only(DB.failoverSlots()), Environment.only(DB), "postgres-wal-level-lowered"),
                arguments(
                        Environment.only(KAFKA, CONNECT),
                        Environment.only(KAFKA, CONNECT.secure()),
                        "secure-changed-on-running-cluster"),
                arguments(
                        Environment.only(KAFKA, CONNECT),
                        Environment.only(KAFKA, CONNECT).secure(Phase.PREPARE),
                        ""),
                arguments(
                        Environment.only(KAFKA, CONNECT).secure(Phase.PREPARE),
                        Environment.only(KAFKA, CONNECT).secure(Phase.SWITCH),
                        ""),
                arguments(
                        Environment.only(KAFKA, CONNECT).secure(Phase.SWITCH),
                        Environment.only(KAFKA, CONNECT).secure(),
                        ""));
    }

    private static Arguments firstDeclaration(KafkaConnectStack connect, String topic, String retention, String rule) {
        return arguments(
                shop(connect),
                Environment.only(KAFKA.topic(topic, 12).topicConfig(topic, "retention.ms", retention), OLD, DB, connect)
                        .secure(),
                rule);
    }

    @ParameterizedTest
    @MethodSource("changes")
    void planFindsOnlyTheRealRisk(Environment old, Environment now, String rule) {
        Change change = between(old, now);
        assertThat(change.of(Effect.FAILING).stream().map(Verdict::id).collect(Collectors.joining(" ")))
                .as(change::text)
                .isEqualTo(rule);
        assertThat(change.text().contains("Deletes data"))
                .isEqualTo(change.text().contains("drops the slot"));
    }

    @Test
    void planAsksForSlotsOnlyWhereTheyCanExist() {
        assertThat(Stream.of(DB, LOGICAL, DB.failoverSlots())
                        .map(db -> Snapshot.ofText("db.yaml", db.yaml()).documents()))
                .extracting(all -> Systems.stackOps()
                        .get("postgresql")
                        .mayLoseWithPrimary(Workload.statefulSetsIn(all).getFirst(), new Documents(all)))
                .containsExactly(false, true, true);
    }

    @Test
    void stoppingThirdPartyWorkersDeletesNoData() {
        var workers =
                StatefulStack.of("workers").image("example.com/kafka-connect:1").port("http", 8083);
        assertThat(between(Environment.only(workers), Environment.only(workers.stopped()))
                        .text())
                .contains("sts-stopped")
                .doesNotContain("Deletes data");
    }

    @Test
    void theFirstDeclarationOfACapturedTopicCanAddPartitions() {
        Environment declared = Environment.only(KAFKA.topic("connect.db.orders.public.outbox", 3), OLD, DB, CAPTURE);
        assertThat(between(shop(CAPTURE), declared.secure()).text())
                .contains("more partitions: connect.db.orders.public.outbox 1 -> 3");
    }

    /** The resync retries for as long as a connector fails. */
    @Test
    void aStopDoesNotWaitForTheResync() {
        assertThat(between(shop(CAPTURE), shop(CAPTURE.stopped())).procedure())
                .doesNotContain("Wait for the running Jobs");
    }

    @Test
    void noFlagLeavesASlotBehind() {
        assertThat(between(shop(CAPTURE), shop(CONNECT)).isApplicable()).isFalse();
    }

    @Test
    void connectorsAndTablesRestartNothing() {
        assertThat(between(shop(CAPTURE), shop(CAPTURE.captures(DB, "orders", "public.more")))
                        .of(List.of(Effect.ROLLS)))
                .isEmpty();
        Change removal = between(shop(SINK), shop(CONNECT));
        assertThat(removal.of(List.of(Effect.ROLLS))).isEmpty();
        assertThat(removal.verdicts()).extracting(Verdict::id).contains("connector-removed");
    }

    /** A failing connector would otherwise hold up the rotation. */
    @Test
    void aRotationRestartsTheWorkersAndRunsOnlyTheServersJob() {
        String steps = new Rotate(
                        Snapshot.ofText("shop.yaml", shop(CAPTURE).yaml()), Systems.changes(), "db-login-connect")
                .steps();
        assertThat(steps)
                .contains("Restart StatefulSet shop/connect", "db-resync")
                .doesNotContain("connect-resync");
    }
}
