package dev.statefulstack.internal.systems.kafka;

import static dev.statefulstack.BadInput.error;
import static dev.statefulstack.BadInput.warning;
import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.BadInput;
import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.Environment;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class KafkaTopicsTest {
    private static final KafkaStack OPEN = StatefulStack.kafka("kafka").namespace("shop");
    private static final KafkaStack ORDERS = OPEN.topic("orders", 12);

    static Stream<BadInput> mistakes() {
        KafkaStack secure = ORDERS.secure();
        return Stream.of(
                error(OPEN.topic("my orders", 1), "kafka-topic-illegal", "'my orders'"),
                error(OPEN.topic("--delete", 1), "kafka-topic-illegal", "'--delete'"),
                error(OPEN.topic("x".repeat(250), 1), "kafka-topic-illegal", "249"),
                error(OPEN.topic("__consumer_offsets", 1), "kafka-topic-illegal", "reserved"),
                error(OPEN.topic("a.b", 1).topic("a_b", 1), "kafka-topic-illegal", "collides with 'a.b'"),
                error(ORDERS.jdkImage("my jdk"), "image-illegal", "'my jdk'"),
                error(OPEN.defaultReplicationFactor(4), "kafka-replication-illegal", "3 brokers"),
                error(OPEN.minInSyncReplicas(4), "kafka-replication-illegal", ".minInSyncReplicas(2)"),
                error(OPEN.minInSyncReplicas(0), "kafka-replication-illegal", "is 0"),
                warning(OPEN.defaultReplicationFactor(2), "kafka-write-has-one-copy", "is 1"),
                error(OPEN.topic("orders", 0), "kafka-topic-illegal", "0 partitions"),
                error(OPEN.topic("orders", 1, 4), "kafka-topic-illegal", "3 brokers"),
                warning(OPEN.topic("orders", 1, 2), "kafka-topic-without-spare-replica", "is 2"),
                error(ORDERS.topicConfig("order", "retention.ms", "1"), "kafka-topic-config-illegal", "\"orders\"?"),
                error(ORDERS.topicConfig("orders", "retention.ms", ""), "kafka-topic-config-illegal", "empty"),
                error(
                        ORDERS.topicConfig("orders", "retention.ms", "1\ntopic x 1"),
                        "kafka-topic-config-illegal",
                        "no value"),
                error(ORDERS.topicConfig("orders", "retention.ms", "7d"), "setting-value-invalid", "'7d'"),
                warning(
                        ORDERS.topicConfig("orders", "log.retention.hours", "1"),
                        "kafka-topic-config-unknown",
                        "did you mean retention.ms?"),
                warning(secure.login("mailer", Grant.read("ordres")), "kafka-grant-topic-unknown", "\"orders\"?"),
                warning(
                        secure.topic("shop.events", 1).login("shop").login("mailer", Grant.read("shop.event")),
                        "kafka-grant-topic-unknown",
                        "\"shop.events\"?"),
                error(secure.login("mailer", Grant.write("_statefulstack")), "kafka-topic-illegal", "reserved"),
                error(secure.login("mailer", Grant.writePrefix("_")), "kafka-topic-illegal", "reserved"),
                error(secure.login("mailer", Grant.readPrefix("")), "login-illegal", "does not name"),
                error(secure.login("mailer", Grant.read("orders.*")), "login-illegal", "Grant.readPrefix"),
                error(secure.login("mailer", Grant.group("a b")), "login-illegal", "does not name"),
                warning(secure.login("mailer", Grant.readPrefix("ordres.")), "kafka-grant-topic-unknown", "covers no"),
                error(
                        StatefulStack.etcd("db").namespace("shop").secure().login("a", Grant.writePrefix("b")),
                        "login-illegal",
                        "Grant.write(name)"),
                error(
                        StatefulStack.rabbitmq("db").namespace("shop").secure().login("a", Grant.group("b")),
                        "login-illegal",
                        "only in Kafka"),
                error(OPEN.clientQuota("a b", "producer_byte_rate", "1"), "kafka-quota-illegal", "'a b'"),
                error(OPEN.clientQuota("a", "produce", "1"), "kafka-quota-illegal", "producer_byte_rate"),
                error(OPEN.clientQuota("a", "producer_byte_rate", "0"), "kafka-quota-illegal", "'0'"),
                warning(
                        OPEN.userQuota("orders", "producer_byte_rate", "1"),
                        "kafka-quota-user-unknown",
                        ".clientQuota"),
                warning(
                        secure.login("mailer").userQuota("maler", "producer_byte_rate", "1"),
                        "kafka-quota-user-unknown",
                        "\"mailer\"?"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsFoundAtItsLine(BadInput mistake) {
        mistake.isFoundAt("KafkaTopicsTest\\.java:\\d+");
    }

    @Test
    void aGrantMayNameWhatAnotherLoginCreatesItself() {
        assertThat(OPEN.secure()
                        .login("orders")
                        .login("mailer", Grant.read("orders"), Grant.read("orders.paid"))
                        .findings())
                .noneMatch(finding -> finding.id().equals("kafka-grant-topic-unknown"));
    }

    @Test
    void neitherTheOrderOfCallsNorTheSpellingOfValuesChangesTheManifests() {
        assertThat(withoutCalls(OPEN.topicConfig("b", "cleanup.policy", "compact, delete")
                        .topicConfig("b", "min.cleanable.dirty.ratio", ".50")
                        .topic("b", 1)
                        .topic("a", 2)
                        .yaml()))
                .isEqualTo(withoutCalls(OPEN.topic("a", 1)
                        .topic("a", 2)
                        .topic("b", 1)
                        .topicConfig("b", "min.cleanable.dirty.ratio", "0.5")
                        .topicConfig("b", "cleanup.policy", "compact,delete")
                        .yaml()));
        assertThat(withoutCalls(ORDERS.topicConfig("orders", "retention.ms", "1")
                        .withoutTopic("orders")
                        .yaml()))
                .isEqualTo(withoutCalls(OPEN.yaml()));
    }

    @Test
    void developmentDropsWhatNeedsSeveralBrokers() {
        KafkaStack kafka = OPEN.topic("orders", 12, 3)
                .topicConfig("orders", "min.insync.replicas", "2")
                .topicConfig("orders", "retention.ms", "1000");
        assertThat(Environment.of("dev", kafka).development().yaml())
                .contains("topic orders 12\n", "config orders retention.ms 1000")
                .doesNotContain("config orders min.insync.replicas");
    }

    private static Change change(KafkaStack old, KafkaStack now) {
        return Changes.between(Snapshot.ofText("old", old.yaml()), Snapshot.ofText("new", now.yaml()));
    }

    private static List<String> verdicts(KafkaStack old, KafkaStack now) {
        return change(old, now).verdicts().stream()
                .filter(verdict -> verdict.id().startsWith("kafka-"))
                .map(verdict -> verdict.effect() + ": " + verdict.what())
                .toList();
    }

    @Test
    void topicsLoginsAndQuotasRestartNoServer() {
        KafkaStack secure = OPEN.secure();
        KafkaStack more = secure.topic("orders", 1)
                .login("mailer", Grant.read("orders"))
                .userQuota("*", "request_percentage", "50");
        for (Change change : List.of(change(OPEN, ORDERS), change(secure, more))) {
            assertThat(change.has(List.of(Effect.ROLLS, Effect.AT_RISK, Effect.IGNORED, Effect.REJECTED)))
                    .as(change.text())
                    .isFalse();
        }
    }

    @Test
    void planPrintsTheDeletionOfARemovedTopicButHasNoStepForIt() {
        Change change = change(ORDERS.topic("orders.paid", 1), ORDERS);
        assertThat(change.text()).contains("kafka-topic-not-deleted", "--delete --topic 'orders[.]paid'");
        assertThat(change.procedure()).doesNotContain("--delete --topic");
    }

    @Test
    void planReportsANewNameThatCollidesWithTheKeptTopic() {
        KafkaStack old = ORDERS.topic("orders.paid", 1);
        assertThat(change(old, ORDERS.topic("orders_paid", 1)).text()).contains("kafka-topic-collides");
        assertThat(change(old, ORDERS.topic("orders-paid", 1)).text()).doesNotContain("kafka-topic-collides");
    }

    @Test
    void planJudgesPartitionsAndFactors() {
        assertThat(verdicts(ORDERS, OPEN.topic("orders", 6)))
                .containsExactly("ignored: fewer partitions: orders 12 -> 6");
        assertThat(verdicts(OPEN.topic("orders", 6), ORDERS))
                .containsExactly("in place: more partitions: orders 6 -> 12");
        assertThat(verdicts(ORDERS, OPEN.topic("orders", 12, 3))).isEmpty();
        assertThat(verdicts(ORDERS, OPEN.topic("orders", 12, 2)))
                .containsExactly("at risk: another replication factor: orders 3 -> 2");
    }

    @Test
    void planComparesTheRetentionThatIsInEffect() {
        KafkaStack forever = ORDERS.topicConfig("orders", "retention.ms", "-1");
        KafkaStack compacted = ORDERS.topicConfig("orders", "cleanup.policy", "compact");
        String week = "at risk: shorter retention: orders (retention.ms unlimited -> 604800000)";
        assertThat(verdicts(forever, ORDERS)).containsExactly(week);
        assertThat(verdicts(compacted, ORDERS)).containsExactly(week);
        assertThat(verdicts(ORDERS, forever)).isEmpty();
        assertThat(verdicts(ORDERS, compacted)).singleElement().asString().contains("compaction");
        assertThat(verdicts(ORDERS, ORDERS.config("log.retention.hours", "1")))
                .containsExactly("at risk: shorter retention: orders (retention.ms 604800000 -> 3600000)");
        assertThat(verdicts(forever, forever.config("log.retention.hours", "1")))
                .isEmpty();
    }

    @Test
    void planSaysThatTheLastQuotaStays() {
        assertThat(verdicts(OPEN.clientQuota("batch", "producer_byte_rate", "1Mi"), OPEN))
                .containsExactly("ignored: still in effect: producer_byte_rate of batch");
    }

    @Test
    void theJdkImageFollowsTheRegistryAndRestartsNoServer() {
        assertThat(Environment.only(ORDERS).registry("mirror.example.com").yaml())
                .contains("image: mirror.example.com/library/" + AdminProgram.JDK)
                .doesNotContain("image: apache/");
        KafkaStack custom = ORDERS.jdkImage("registry.example.com/jdk:21");
        assertThat(custom.yaml()).contains("image: registry.example.com/jdk:21").doesNotContain(AdminProgram.JDK);
        assertThat(change(ORDERS, custom).has(List.of(Effect.ROLLS))).isFalse();
    }

    @Test
    void anApplicationKeepsItsGroup() {
        assertThat(withMailer()).containsPattern("CONSUMER_GROUP_?ID\\s+value: mailer\n");
        assertThat(withMailer(Grant.group("Legacy")))
                .containsPattern("CONSUMER_GROUP_?ID\\s+value: Legacy\n")
                .contains("acl mailer LITERAL READ GROUP Legacy\n");
        assertThat(withMailer(Grant.groupPrefix("legacy-"))).doesNotContainPattern("GROUP_?ID");
        assertThat(withMailer(Grant.group("a"), Grant.group("b"))).doesNotContainPattern("GROUP_?ID");
        assertThat(withMailer(Grant.read("orders"), Grant.readPrefix("orders")))
                .isEqualTo(withMailer(Grant.readPrefix("orders"), Grant.read("orders")));
    }

    private static String withMailer(Grant... grants) {
        return Environment.only(
                        ORDERS,
                        StatefulStack.deployment("mailer")
                                .namespace("shop")
                                .image("example.com/mailer:1")
                                .springBoot()
                                .uses(ORDERS, grants))
                .secure()
                .yaml();
    }

    @Test
    void replicationDefaultsReachTheBrokersAndTheJob() {
        KafkaStack strict = OPEN.replicas(5).defaultReplicationFactor(5).minInSyncReplicas(3);
        assertThat(strict.yaml().replaceAll("\\s+value: |\"", ""))
                .contains(
                        "DEFAULT_REPLICATION_FACTOR5",
                        "MIN_INSYNC_REPLICAS3",
                        "OFFSETS_TOPIC_REPLICATION_FACTOR4",
                        "min-in-sync 3 custom");
        assertThat(Environment.only(strict).development().yaml()).doesNotContain("min-in-sync");
        assertThat(OPEN.minInSyncReplicas(3).findings())
                .anyMatch(finding -> finding.id().equals("kafka-min-isr-without-spare"));
        assertThat(verdicts(OPEN.minInSyncReplicas(1), OPEN))
                .contains("ignored: still in effect: min.insync.replicas=1");
        assertThat(verdicts(
                        ORDERS.defaultReplicationFactor(2),
                        ORDERS.defaultReplicationFactor(2).topic("orders", 12, 2)))
                .isEmpty();
    }
}
