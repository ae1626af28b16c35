package dev.statefulstack.internal.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.kafka.KafkaMetrics;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A second call of an option either adds to the first, replaces one plain value, or warns of what it drops. */
class RepeatedCallsTest {
    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka").namespace("prod");
    private static final CassandraStack CASSANDRA =
            StatefulStack.cassandra("cassandra").namespace("prod");
    private static final ElasticsearchStack SEARCH =
            StatefulStack.elasticsearch("search").namespace("prod").insecure();
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("prod");
    private static final RabbitMqStack RABBIT = StatefulStack.rabbitmq("mq").namespace("prod");
    private static final Prometheus PROMETHEUS = Prometheus.operator();
    private static final KafkaMetrics METRICS = KafkaMetrics.agent("agent:1", "/agent.jar");
    private static final ExternalAccess EXTERNAL = ExternalAccess.loadBalancers("kafka-{id}.example.com");

    /** @param dropped the end of the finding; empty for no finding */
    record Row(String option, AnyStack stack, String dropped) {
        @Override
        public String toString() {
            return option + ": " + dropped;
        }
    }

    static List<Row> rows() {
        return List.of(
                new Row(
                        "external",
                        DB.external("a.example.com", "10.0.0.0/8").external("a.example.com", "10.1.0.0/16"),
                        "ranges: 10.0.0.0/8"),
                new Row(
                        "external",
                        RABBIT.external("a.example.com", "10.0.0.0/8")
                                .withoutExternal()
                                .external("a.example.com", "10.1.0.0/16"),
                        ""),
                new Row("scram", KAFKA.scram("s-a", "orders", "web").scram("s-b", "mailer", "web"), "users: orders"),
                new Row("scram", KAFKA.scram("s-a", "a").scram("s-a", "b").scram("s-a", "c"), "users: a, b"),
                new Row("scram", KAFKA.scram("s-a", "a").scram("s-a", "b").scram("s-b", "a", "b"), ""),
                new Row("scram", KAFKA.scram("s-a", "a").withoutScram().scram("s-a", "b"), ""),
                new Row("scram", KAFKA.scram("s-a", "a").scram("s-a", "b").allow("option-drops-earlier", "test"), ""),
                new Row("plain", KAFKA.plain("s-a", "a").plain("s-a", "b"), "users: a"),
                new Row("plain", KAFKA.plain("s-a", "a").plain("s-a", "b").withoutPlain(), ""),
                new Row("plain", KAFKA.plain("s-a", "a").withoutPlain().plain("s-a", "b"), ""),
                new Row(
                        "external",
                        KAFKA.external(EXTERNAL.annotation("a", "1")).external(EXTERNAL),
                        "annotations: a"),
                new Row("metrics", KAFKA.metrics(METRICS.scrapedFrom("a")).metrics(METRICS), "settings: scrapedFrom a"),
                new Row("metrics", KAFKA.metrics(METRICS).metrics(METRICS.port(9500)), ""),
                new Row(
                        "monitoring",
                        DB.monitoring(PROMETHEUS.alertLabel("team", "a")).monitoring(PROMETHEUS),
                        "settings: alertLabel team"),
                new Row("monitoring", DB.monitoring(PROMETHEUS).monitoring(PROMETHEUS.scrapedFrom("a")), ""),
                new Row("monitoring", DB.monitoring(PROMETHEUS.scrapedFrom("a")).withoutMonitoring(), ""),
                new Row(
                        "monitoring",
                        Environment.only(DB)
                                .monitoring(PROMETHEUS.withoutAlert("Down"))
                                .monitoring(PROMETHEUS)
                                .stacks()
                                .getFirst(),
                        "settings: withoutAlert Down"),
                new Row(
                        "externalSeeds",
                        CASSANDRA.externalSeeds("10.0.0.1").externalSeeds("10.0.0.2"),
                        "seeds: 10.0.0.1"),
                new Row(
                        "dataCenter",
                        CASSANDRA.dataCenter("east", dc -> dc.rack("a")).dataCenter("east", dc -> dc.rack("b")),
                        "racks: east/a"),
                new Row(
                        "dataCenter",
                        CASSANDRA.dataCenter("east", dc -> dc.rack("a")).dataCenter("west", dc -> dc.rack("b")),
                        ""),
                new Row("dataRoles", SEARCH.dataRoles("data", "ingest").dataRoles("data"), "roles: ingest"),
                new Row("database", DB.database("shop", "a", "s-a", "k").database("shop", "b", "s-a", "k"), "roles: a"),
                new Row("database", DB.database("shop", "a", "s-a", "k").database("shop", "a", "s-b", "k"), ""),
                new Row("admin", RABBIT.admin("a", "s-a", "k").admin("b", "s-a", "k"), "users: a"),
                new Row(
                        "definitions",
                        RABBIT.definitions("{\"queues\": [{\"name\": \"a\"}, {\"name\": \"b\"}]}", "s-a", "k")
                                .definitions("{\"queues\": [{\"name\": \"b\"}]}", "s-a", "k"),
                        "definitions: a"),
                new Row(
                        "replicas",
                        KAFKA.replicas(3).replicas(5).config("a", "1").config("a", "2"),
                        ""));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void whatASecondCallDropsIsNamed(Row row) {
        List<Finding> found = row.stack().findings().stream()
                .filter(finding -> finding.id().equals("option-drops-earlier"))
                .toList();

        assertThat(found).hasSize(row.dropped().isEmpty() ? 0 : 1).allSatisfy(finding -> {
            assertThat(finding.severity()).isEqualTo(Severity.WARNING);
            assertThat(finding.what()).contains("." + row.option() + "(").endsWith(row.dropped());
        });
    }

    @Test
    void theLastCallStillWins() {
        assertThat(KAFKA.scram("s-a", "orders").scram("s-b", "mailer").yaml())
                .isEqualTo(KAFKA.scram("s-b", "mailer").yaml());
    }

    @Test
    void callsThatAddUpLoseNothing() {
        CustomStack app =
                StatefulStack.of("app").image("app:1").port("http", 80).user(1000);

        assertThat(CASSANDRA.racks("a", "b").racks("c").yaml())
                .isEqualTo(CASSANDRA.racks("a", "b", "c").yaml());
        assertThat(app.arg("--first")
                        .arg("--second")
                        .clientsFrom("one")
                        .clientsFrom("two")
                        .yaml())
                .contains("--first", "--second", "name: one", "name: two");
    }
}
