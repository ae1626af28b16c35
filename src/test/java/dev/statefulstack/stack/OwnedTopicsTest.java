package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.plan.report.SummaryItem;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Applications declare their topics, a name has one owner, and {@code plan} names it. */
class OwnedTopicsTest {
    private static final KafkaStack PLAIN = StatefulStack.kafka("events").namespace("shop");
    private static final KafkaStack EVENTS = PLAIN.secure();
    private static final Grant STARS = Grant.ownTopic("stars", 6);

    private static ApplicationStack app(String name) {
        return StatefulStack.deployment(name).namespace("shop").image("example.com/app:1");
    }

    private static List<Finding> findings(AnyStack... stacks) {
        return Environment.only(stacks).stacks().stream()
                .flatMap(stack -> stack.findings().stream())
                .toList();
    }

    private static List<String> declared(AnyStack... stacks) {
        return Environment.only(stacks)
                .yaml()
                .lines()
                .map(String::strip)
                .filter(line -> line.matches("(topic|config|grant) .*stars.*"))
                .toList();
    }

    @Test
    void theServerCreatesItLikeItsOwnTopic() {
        Grant topic = Grant.ownTopic("stars", 6).replicationFactor(3).config("cleanup.policy", "compact");

        assertThat(declared(EVENTS, app("reviews").uses(EVENTS, topic)))
                .contains("topic stars 6 3", "config stars cleanup.policy compact", "grant reviews WRITE stars")
                .isEqualTo(declared(
                        EVENTS.topic("stars", 6, 3).topicConfig("stars", "cleanup.policy", "compact"),
                        app("reviews").uses(EVENTS, Grant.read("stars"), Grant.write("stars"))));
        assertThat(declared(PLAIN, app("reviews").uses(PLAIN, STARS))).containsExactly("topic stars 6");
        assertThat(declared(EVENTS.login("reviews", STARS))).contains("topic stars 6");
    }

    @Test
    void stacksWithOneLoginShareItAndOthersMayRead() {
        assertThat(findings(
                        EVENTS.topicConfig("stars", "retention.ms", "86400000"),
                        app("reviews").uses(EVENTS, STARS),
                        app("import").login("reviews").uses(EVENTS, STARS),
                        app("mailer").uses(EVENTS, Grant.read("stars"), Grant.readPrefix("sta"))))
                .noneMatch(finding -> finding.id().matches("kafka-(topic|grant|prefix)-.*"));
    }

    static Stream<Arguments> secondOwners() {
        return Stream.of(
                Arguments.of(EVENTS, app("ads").uses(EVENTS, Grant.ownTopic("stars", 6)), "the login ads"),
                Arguments.of(EVENTS, app("ads").uses(EVENTS, Grant.ownPrefix("sta")), "the login ads"),
                Arguments.of(EVENTS, app("stars").uses(EVENTS), "the login stars, by its name"),
                Arguments.of(
                        EVENTS, app("a").login("reviews").uses(EVENTS, Grant.ownTopic("stars", 3)), "also declares"),
                Arguments.of(EVENTS.topic("stars", 6), app("ads"), ".topic(\"stars\", 6)"),
                Arguments.of(EVENTS.topicConfig("stars", "retention.ms", "1000000"), app("ads"), "another value"));
    }

    @ParameterizedTest
    @MethodSource("secondOwners")
    void aSecondOwnerIsAnErrorWithBothLines(KafkaStack server, AnyStack other, String expected) {
        AnyStack reviews =
                app("reviews").uses(EVENTS, Grant.ownTopic("stars", 6).config("retention.ms", "2000000"));

        assertThat(InvalidStackException.errors(findings(server, other, reviews)))
                .singleElement()
                .satisfies(error -> {
                    assertThat(error.id()).isEqualTo("kafka-topic-has-two-owners");
                    assertThat(error.origin()).startsWith("OwnedTopicsTest.java:");
                    assertThat(error.what())
                            .contains(expected, "(OwnedTopicsTest.java:")
                            .doesNotContain(error.origin());
                });
    }

    @Test
    void aSharedPrefixStaysAWarning() {
        KafkaStack shared = EVENTS.login("a", Grant.ownPrefix("counter")).login("b", Grant.ownPrefix("counter"));

        assertThat(shared.findings())
                .filteredOn(each -> each.id().equals("kafka-prefix-has-two-owners"))
                .hasSize(1);
        assertThat(shared.yaml()).contains("acl b PREFIXED ALL TOPIC counter");
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(EVENTS, Grant.ownTopic("stars", 0), "0 partitions"),
                Arguments.of(EVENTS, Grant.ownTopic(null, 1), "does not name any data"),
                Arguments.of(EVENTS, Grant.ownTopic("__consumer_offsets", 1), "reserved"),
                Arguments.of(EVENTS, Grant.ownTopic("stars", 1).replicationFactor(9), "the replication factor is 9"),
                Arguments.of(EVENTS, Grant.ownTopic("stars", 1).config("retention.ms", null), "the value is empty"),
                Arguments.of(StatefulStack.postgresql("db").namespace("shop").secure(), STARS, "only in Kafka"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsReportedAtTheApplicationsCall(ServerBase<?> server, Grant grant, String expected) {
        Environment environment = Environment.only(server, app("reviews").uses(server, grant));

        assertThatThrownBy(environment::yaml).hasMessageContainingAll(expected, ".uses(", "OwnedTopicsTest.java:");
    }

    @Test
    void aTopicOnTheArgumentPointsToTheGrant() {
        assertThat(findings(PLAIN, app("reviews").uses(PLAIN.topic("stars", 6))))
                .anyMatch(each ->
                        each.id().equals("server-copy-differs") && each.fix().contains("Grant.ownTopic"));
    }

    static Stream<Arguments> reaches() {
        KafkaStack kafka = EVENTS.login("orders")
                .login("reviews", Grant.ownTopic("stars", 6).config("retention.ms", "86400000"))
                .login("streams", Grant.ownPrefix("counter"))
                .topic("orders.paid", 3)
                .topic("audit", 1);
        return Stream.of(
                Arguments.of(kafka, Grant.read("stars"), "login reviews"),
                Arguments.of(kafka, Grant.write("orders.paid"), "login orders"),
                Arguments.of(kafka, Grant.ownPrefix("orders"), "login orders"),
                Arguments.of(kafka, Grant.read("audit"), "stack events"),
                Arguments.of(kafka, Grant.readPrefix("st"), "login reviews, login streams"),
                Arguments.of(kafka, Grant.group("counter-1"), "login streams"),
                Arguments.of(kafka, Grant.permission("--operation Read --topic stars"), "login reviews"),
                Arguments.of(kafka, Grant.group("stars"), ""),
                Arguments.of(kafka, Grant.read("mailer.sent"), ""),
                Arguments.of(kafka, Grant.observer(), ""),
                Arguments.of(
                        StatefulStack.postgresql("db").secure().database("legacy", "billing", "billing", "password"),
                        Grant.read("legacy"),
                        "role billing"),
                Arguments.of(
                        StatefulStack.cassandra("ring").secure().login("order-api"),
                        Grant.read("order_api"),
                        "login order-api"),
                Arguments.of(
                        StatefulStack.elasticsearch("search")
                                .secure()
                                .login("orders")
                                .login("ordersx"),
                        Grant.write("orders-2026"),
                        "login orders"),
                Arguments.of(
                        StatefulStack.valkey("cache").secure().login("a").login("b"),
                        Grant.allKeys(),
                        "login a, login b"));
    }

    @ParameterizedTest
    @MethodSource("reaches")
    void planNamesTheOwner(ServerBase<?> server, Grant grant, String owners) {
        assertThat(owners(
                        server.login("mailer").yaml(),
                        server.login("mailer", grant).yaml()))
                .isEqualTo(owners.isEmpty() ? List.of() : List.of(owners));
    }

    @Test
    @Tag("exhaustive")
    void planNamesTheOwnerWhenTheServerOnlyCountsItsLogins() {
        List<AnyStack> stacks = new ArrayList<>(List.of(EVENTS, app("reviews").uses(EVENTS, STARS)));
        for (String name : List.of("a", "b", "c")) {
            stacks.add(app(name)
                    .uses(
                            EVENTS,
                            IntStream.range(0, 60)
                                    .mapToObj(i -> Grant.group("g".repeat(200) + i))
                                    .toArray(Grant[]::new)));
        }
        String before = Environment.only(stacks).yaml();
        stacks.add(app("mailer").uses(EVENTS, Grant.read("stars")));

        assertThat(before).containsPattern("\\.login: \\d+ calls");
        assertThat(owners(before, Environment.only(stacks).yaml())).containsExactly("login reviews");
    }

    private static List<String> owners(String before, String after) {
        return Changes.between(Snapshot.ofText("old.yaml", before), Snapshot.ofText("new.yaml", after))
                .userChange()
                .stacks()
                .stream()
                .flatMap(stack -> stack.items().stream())
                .filter(item -> item.kind() == SummaryItem.Kind.OWNER)
                .map(SummaryItem::after)
                .toList();
    }
}
