package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import io.fabric8.kubernetes.api.model.Service;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadBalancerTest {
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");
    private static final RabbitMqStack MQ =
            StatefulStack.rabbitmq("mq").namespace("shop").secure();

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
        assertThat(edited.findings().toString()).doesNotContain("policy-blocks-external-clients");
    }
}
