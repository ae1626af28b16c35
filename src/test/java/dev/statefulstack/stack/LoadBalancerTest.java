package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.BadInput;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class LoadBalancerTest {
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");
    private static final RabbitMqStack MQ =
            StatefulStack.rabbitmq("mq").namespace("shop").secure();

    private static final LoadBalancer PUBLIC = LoadBalancer.of("a.example.com", "203.0.113.0/24");
    private static final String AWS = "service.beta.kubernetes.io/aws-load-balancer-";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db.example.com      | 203.0.113.7      | "203.0.113.7/32"
            db.example.com      | 2001:db8::1      | "2001:db8::1/128"
            db.example.com      | 203.0.113.7/24   | its whole network
            db.example.com      | 2001:db8:1::/32  | its whole network
            db.example.com      | 203.0.113.0/33   | not an address range
            db.example.com      | 203.0.013.0/24   | not an address range
            db.example.com      | 2001:db8:::/32   | not an address range
            db.example.com      | office/24        | not an address range
            db.example.com      | 0.0.0.0/0        | admits every address
            db.example.com      | 2001:db8::/32    | .ipv6()
            db.example.com:5432 | 203.0.113.0/24   | not a DNS name
            198.51.100.0/24     | 203.0.113.0/24   | not a DNS name
            198.51.100.1        | 203.0.113.0/24   | not a DNS name
            """)
    void aMistakeIsExplained(String host, String range, String words) {
        assertThat(DB.secure().external(host, range).findings().toString()).contains(words);
    }

    @Test
    void itNeedsRangesAndTheLastPhase() {
        PostgreSqlStack external = DB.external("db.example.com", "203.0.113.0/24");
        assertThat(DB.secure().external("db.example.com").findings().toString()).contains("no client address");
        assertThat(external.secure(Phase.SWITCH).findings().toString()).contains("external-not-secure");
        assertThat(Environment.only(external).secure().yaml()).contains("type: LoadBalancer");
        assertThat(Environment.only(external).development().yaml()).doesNotContain("LoadBalancer");
    }

    @Test
    void theServiceTheCertificateAndThePolicyFollow() {
        RabbitMqStack external = MQ.certificateFrom(Issuer.named("ca")).external("mq.example.com", "203.0.113.0/24");
        Map<String, String> files = external.manifests().files();
        assertThat(files.get("mq-external.service.yaml"))
                .contains("externalTrafficPolicy: Local", "203.0.113.0/24", "port: 5671")
                .doesNotContain("15671");
        assertThat(files.get("mq.networkpolicy.yaml"))
                .containsOnlyOnce("203.0.113.0/24")
                .doesNotContainPattern("port: \\d+\\n  [-p]");
        assertThat(files.get("mq-tls.certificate.yaml")).contains("mq.example.com");
        assertThat(external.certificateNames()).contains("mq.example.com");
    }

    @Test
    void anEditedServiceThatThePolicyBlocksIsReported() {
        PostgreSqlStack edited =
                DB.edit(Service.class, "db", service -> service.getSpec().setType("LoadBalancer"));
        assertThat(edited.secure().findings().toString()).contains("policy-blocks-external-clients", ".external(");
        assertThat(edited.clientsFromAnywhere().findings().toString()).doesNotContain("policy-blocks-external-clients");
    }

    static List<BadInput> mistakes() {
        String illegal = "external-illegal";
        return List.of(
                BadInput.error(MQ.external(PUBLIC.annotation("a b", "c")), illegal, "'a b'"),
                BadInput.error(MQ.external(PUBLIC.annotation("a", null)), illegal, "key and value"),
                BadInput.error(MQ.external(PUBLIC.loadBalancerClass(null)), illegal, "class"),
                BadInput.error(MQ.external(LoadBalancer.of(null, (String[]) null)), illegal, "DNS name"),
                BadInput.error(MQ.external(PUBLIC.ports("amqp")), illegal, "amqps, management"),
                BadInput.error(MQ.external(PUBLIC.ports()), illegal, "no port"),
                BadInput.error(DB.secure().pooler().external(PUBLIC).externalPooler(PUBLIC), illegal, "same host"),
                BadInput.error(DB.secure().externalPooler(PUBLIC), "postgres-pooler-illegal", ".pooler()"),
                BadInput.error(DB.pooler().externalPooler(PUBLIC), "external-not-secure", ".secure()"),
                BadInput.error(
                        StatefulStack.kafka("kafka")
                                .external(ExternalAccess.nodePorts("a.example.com", 31090)
                                        .loadBalancerClass("a")),
                        "kafka-external-class-illegal",
                        "only load balancers"),
                BadInput.warning(
                        StatefulStack.kafka("kafka")
                                .namespace("shop")
                                .secure()
                                .external(ExternalAccess.loadBalancers("b-{id}.example.com")
                                        .annotation(AWS + "proxy-protocol", "*")),
                        "external-annotation-unfit",
                        "PROXY"),
                BadInput.warning(
                        MQ.external(PUBLIC.annotation(AWS + "nlb-target-type", "ip")),
                        "external-annotation-unfit",
                        "preserve_client_ip"),
                BadInput.warning(
                        MQ.external(PUBLIC.annotation(AWS + "proxy-protocol", "*")),
                        "external-annotation-unfit",
                        "handshake"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeInAnOptionIsExplained(BadInput mistake) {
        mistake.isFoundAt("LoadBalancerTest.java:\\d+");
    }

    @Test
    void theServiceGetsTheClassAndTheLastValueOfEachAnnotation() {
        LoadBalancer balancer = PUBLIC.annotation("scheme", "first")
                .loadBalancerClass("example.com/nlb")
                .annotation("scheme", "last");

        assertThat(MQ.external(balancer).manifests().files().get("mq-external.service.yaml"))
                .contains("loadBalancerClass: example.com/nlb", "scheme: last");
        assertThat(StatefulStack.kafka("kafka")
                        .secure()
                        .external(ExternalAccess.loadBalancers("b{id}.example.com")
                                .loadBalancerClass("example.com/nlb")
                                .annotation("a", "b")
                                .keepClientAddress())
                        .yaml()
                        .lines())
                .filteredOn(line -> line.contains("loadBalancerClass: example.com/nlb"))
                .hasSize(4);
    }

    @Test
    void thePoolersLoadBalancerOpensOnlyThePooler() {
        PostgreSqlStack pooled = DB.secure().pooler();
        PostgreSqlStack external = pooled.externalPooler(PUBLIC);
        Map<String, String> files = external.manifests().files();

        assertThat(files.get("db-pooler-external.service.yaml"))
                .contains("port: 6432", "component: pooler")
                .doesNotContain("9127");
        assertThat(files.get("db-pooler.networkpolicy.yaml")).containsOnlyOnce("203.0.113.0/24");
        for (String file : List.of("db.networkpolicy.yaml", "db.statefulset.yaml")) {
            assertThat(files.get(file))
                    .isNotEmpty()
                    .isEqualTo(pooled.manifests().files().get(file));
        }
        assertThat(external.certificateNames()).contains("a.example.com");
        assertThat(SecretNeeds.in(Snapshot.ofText("test", external.yaml()).documents(), Systems.changes()))
                .filteredOn(need -> need.name().equals("db-tls"))
                .singleElement()
                .satisfies(need -> assertThat(need.certificate().required()).contains("a.example.com"));
        assertThat(Environment.only(external).development().yaml()).doesNotContain("LoadBalancer");
    }

    @Test
    void webSocketsHaveOnlyTlsPorts() {
        RabbitMqStack web = MQ.plugin("rabbitmq_web_mqtt").plugin("rabbitmq_web_stomp");

        assertThat(web.yaml())
                .contains(
                        "web_mqtt.tcp.listener = none",
                        "web_stomp.tcp.listener = none",
                        " mqtt.listeners.tcp = none",
                        " stomp.listeners.tcp = none",
                        "mqtt.allow_anonymous = false");
        assertThat(web.external(PUBLIC).manifests().files().get("mq-external.service.yaml"))
                .contains("port: 15676", "port: 15673", "port: 8883");
        assertThat(web.external(PUBLIC.ports("web-mqtts").ports("management"))
                        .manifests()
                        .files()
                        .get("mq-external.service.yaml"))
                .contains("port: 15676", "port: 15671")
                .doesNotContain("port: 5671");
        assertThat(StatefulStack.rabbitmq("mq").plugin("rabbitmq_web_mqtt").yaml())
                .as("an existing stack keeps its pods")
                .doesNotContain("15675", "1883");
    }
}
