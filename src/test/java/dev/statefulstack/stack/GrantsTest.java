package dev.statefulstack.stack;

import static dev.statefulstack.BadInput.error;
import static dev.statefulstack.BadInput.warning;
import static dev.statefulstack.plan.Grant.permission;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.BadInput;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the grants beyond read and write declare, and which are refused. */
class GrantsTest {
    private static final String ILLEGAL = "login-illegal";
    private static final String SEPARATOR = "grant-separator-in-name";
    private static final String ADMINISTERS = "grant-makes-administrator";

    private static KafkaStack kafka(Grant... grants) {
        return StatefulStack.kafka("db")
                .namespace("shop")
                .secure()
                .topic("orders", 1)
                .login("app", grants);
    }

    private static AnyStack valkey(Grant... grants) {
        return StatefulStack.valkey("db").namespace("shop").secure().login("app", grants);
    }

    private static AnyStack rabbitmq(Grant... grants) {
        return StatefulStack.rabbitmq("db").namespace("shop").secure().login("app", grants);
    }

    private static AnyStack elasticsearch(Grant... grants) {
        return StatefulStack.elasticsearch("db").namespace("shop").secure().login("app", grants);
    }

    static Stream<BadInput> mistakes() {
        return Stream.of(
                error(kafka(Grant.allKeys()), ILLEGAL, "only in Valkey"),
                error(kafka(Grant.read("*")), ILLEGAL, "Grant.observer()"),
                error(kafka(Grant.ownPrefix("")), ILLEGAL, "does not name"),
                error(kafka(Grant.ownPrefix("_")), "kafka-topic-illegal", "reserved"),
                warning(kafka(Grant.ownPrefix("app-")).login("app-api"), "kafka-prefix-has-two-owners", "app-api"),
                warning(kafka(Grant.retryTopics("ordres")), "kafka-grant-topic-unknown", "did you mean"),
                error(kafka(permission(null)), ILLEGAL, "empty"),
                error(kafka(permission("x".repeat(10_001))), ILLEGAL, "more than 10000"),
                error(kafka(permission("\u2013operation Read")), ILLEGAL, "U+2013"),
                error(kafka(permission("--topic a")), ILLEGAL, "no operation"),
                error(kafka(permission("--operation Read --topic")), ILLEGAL, "--topic has no value"),
                error(kafka(permission("--operation Write --group a")), ILLEGAL, "no operation on GROUP"),
                error(kafka(permission("--operation Read --topic a*")), ILLEGAL, "literally"),
                error(kafka(permission("--operation Read --group a|b")), ILLEGAL, "not a valid name"),
                error(kafka(permission("--allow-principal User:b")), ILLEGAL, "supported flags"),
                warning(kafka(permission("--operation Alter --cluster")), ADMINISTERS, "Alter on the cluster"),
                warning(kafka(permission("--operation Write --topic '*'")), ADMINISTERS, "_statefulstack"),
                error(valkey(Grant.write("*")), ILLEGAL, "Grant.allKeys()"),
                error(valkey(Grant.observer()), ILLEGAL, "only in Kafka"),
                error(valkey(permission("+flushbd")), ILLEGAL, "did you mean +flushdb"),
                error(valkey(permission("nopass")), ILLEGAL, "'nopass'"),
                error(valkey(permission(">x")), ILLEGAL, "password"),
                error(valkey(permission("~a\nuser other on")), ILLEGAL, "'user'"),
                error(valkey(permission("~a\\nb")), ILLEGAL, "backslashes"),
                error(valkey(permission("(~a +get")), ILLEGAL, "parenthesis"),
                warning(valkey(permission("+config|get")), ADMINISTERS, "+config|get"),
                warning(valkey(permission("&__*")), ADMINISTERS, "&__*"),
                warning(valkey(permission("(&* +publish)")), ADMINISTERS, "allchannels"),
                error(rabbitmq(permission("read=.*")), ILLEGAL, "both a virtual host"),
                error(rabbitmq(permission("vhost=a read=a)|(b")), ILLEGAL, "expression for read"),
                error(rabbitmq(permission("vhost=a read=a read=b")), ILLEGAL, "twice"),
                error(rabbitmq(permission("tags=managment")), ILLEGAL, "none of management"),
                warning(rabbitmq(permission("tags=administrator")), ADMINISTERS, "the tag"),
                warning(elasticsearch(permission("{\"cluster\": [\"cluster:*\"]}")), ADMINISTERS, "cluster:*"),
                warning(
                        elasticsearch(permission("{\"cluster\": [\"cluster:admin/xpack/sec\"]}")),
                        ADMINISTERS,
                        "xpack/sec"),
                warning(elasticsearch(permission("{\"cluster\": [\"cluster:*/r?le/*\"]}")), ADMINISTERS, "r?le"),
                warning(valkey(permission("+@dangerous")), ADMINISTERS, "+@dangerous"),
                warning(valkey(permission("~celery*,~rq:*")), SEPARATOR, "'~celery*,~rq:*'", "spaces alone"),
                warning(valkey(permission("(&a; +publish)")), SEPARATOR, "'&a;'"),
                warning(rabbitmq(permission("vhost=a, read=.*")), SEPARATOR, "'a,'"),
                warning(rabbitmq(permission("vhost=a read=b,write=c")), SEPARATOR, "'b,write=c'"),
                warning(kafka(permission("--operation Read --group a,b")), SEPARATOR, "--group a --group b"),
                warning(
                        elasticsearch(
                                permission("{\"indices\": [{\"names\": [\"a,b\"], \"privileges\": [\"read\"]}]}")),
                        SEPARATOR,
                        "'a,b'"),
                error(
                        elasticsearch(permission("{\"cluster\": [\"monitor\"], \"cluster\": [\"manage_ilm\"]}")),
                        ILLEGAL,
                        "'cluster' twice"),
                error(
                        elasticsearch(
                                permission(
                                        "{\"indices\": [{\"names\": [\"a\"], \"names\": [\"b\"], \"privileges\": [\"read\"]}]}")),
                        ILLEGAL,
                        "'names' twice"),
                error(
                        elasticsearch(permission("{\"cluster\": [\"monitor\"]} {\"cluster\": [\"manage_ilm\"]}")),
                        ILLEGAL,
                        "not one JSON object"),
                error(kafka(Grant.listKeys()), ILLEGAL, "only in Valkey"),
                error(elasticsearch(permission("manage_ilm")), ILLEGAL, "not a JSON object"),
                error(elasticsearch(permission("{\"cluster\": [\"monitor\"")), ILLEGAL, "not a JSON object"),
                error(elasticsearch(permission("{\"index\": []}")), ILLEGAL, "'index'"),
                error(elasticsearch(permission("{\"indices\": [{\"names\": [\"a\"]}]}")), ILLEGAL, "'privileges'"),
                warning(elasticsearch(permission("{\"cluster\": [\"all\"]}")), ADMINISTERS, "privilege all"),
                error(
                        StatefulStack.etcd("db").secure().login("app", permission("x")),
                        ILLEGAL,
                        "only in Kafka, Valkey"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsFound(BadInput mistake) {
        mistake.isFoundAt(".*");
    }

    @Test
    void aCommaThatBelongsToAPatternIsNoSeparator() {
        assertThat(List.of(
                        valkey(permission("~a[,;]*")),
                        rabbitmq(permission("vhost=a read=^b{1,3}\\,$ tags=management,monitoring"))))
                .allSatisfy(stack -> assertThat(stack.findings())
                        .noneMatch(finding -> finding.id().equals(SEPARATOR)));
    }

    private static List<String> acls(Grant... grants) {
        return kafka(grants)
                .yaml()
                .lines()
                .map(String::strip)
                .filter(line -> line.matches("(acl|grant) app .*"))
                .toList();
    }

    @Test
    void kafkaGetsAcls() {
        assertThat(acls(Grant.read("orders")))
                .containsExactly("grant app READ orders", "acl app LITERAL DESCRIBE_CONFIGS TOPIC orders");
        assertThat(acls(Grant.ownPrefix("counter")))
                .hasSize(3)
                .allMatch(line -> line.matches("acl app PREFIXED ALL \\w+ counter"));
        assertThat(acls(Grant.observer())).hasSize(7).allMatch(line -> line.contains(" DESCRIBE"));
        assertThat(acls(Grant.retryTopics("orders"), Grant.group("audit")))
                .contains(
                        "acl app PREFIXED CREATE TOPIC orders-retry",
                        "grant app WRITE orders-dlt",
                        "acl app PREFIXED READ GROUP app-retry",
                        "acl app LITERAL READ GROUP audit-dlt")
                .doesNotContain("grant app READ orders");
        assertThat(acls(permission(
                        "--operation=describe_configs\r\n\t--group 'a:b' --cluster --resource-pattern-type PREFIXED")))
                .containsExactly(
                        "acl app PREFIXED DESCRIBE_CONFIGS GROUP a:b",
                        "acl app LITERAL DESCRIBE_CONFIGS CLUSTER kafka-cluster");
    }

    @Test
    void rabbitMqGetsErlangStrings() {
        assertThat(rabbitmq(
                                Grant.read("orders"),
                                permission("vhost=orders configure=^a\\.\"}"),
                                permission("vhost=/ read=b tags=management"))
                        .yaml())
                .contains(
                        "{\"/\", {none, [\"\", \"\", \"|(?:b)\"]}}",
                        "{\"orders\", {read, [\"|(?:^a\\\\.\\\"})\", \"\", \"\"]}}",
                        "{tags, \"app\", [management]}.");
    }

    @Test
    void elasticsearchGetsOneRoleInOneLine() {
        assertThat(elasticsearch(
                                permission(
                                        "{\"cluster\": [\"manage_ilm\"],\r\n \"indices\": [{\"names\": [\"a\\\"\\n\"], \"privileges\": [\"read\"]}]}"))
                        .yaml())
                .contains("/health\",\"manage_ilm\"],", ",{\"names\":[\"a\\\"\\n\"],\"privileges\":[\"read\"]}]}\n");
    }
}
