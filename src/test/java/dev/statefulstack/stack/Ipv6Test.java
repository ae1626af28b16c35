package dev.statefulstack.stack;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class Ipv6Test {
    private static final RabbitMqStack RABBIT = StatefulStack.rabbitmq("db");

    /** Those whose pods stay as they are. */
    static List<StackBase<?>> stacks() {
        return List.of(
                StatefulStack.kafka("db"),
                StatefulStack.kafka("db").secure(),
                StatefulStack.elasticsearch("db").secure(),
                StatefulStack.etcd("db").secure(),
                StatefulStack.zookeeper("db").secure(),
                StatefulStack.postgresql("db").secure(),
                StatefulStack.valkey("db").secure(),
                StatefulStack.elasticsearch("db").insecure(),
                StatefulStack.etcd("db"),
                StatefulStack.zookeeper("db"),
                StatefulStack.postgresql("db"),
                StatefulStack.valkey("db"),
                StatefulStack.of("db").image("example/db:1").port("http", 8080));
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void onlyClientServicesChange(StackBase<?> stack) {
        String yaml = stack.ipv6().yaml();

        assertThat(withoutCalls(yaml.replace("  ipFamilyPolicy: PreferDualStack\n", "")))
                .isEqualTo(withoutCalls(stack.yaml()));
        assertThat(withoutCalls(Environment.only(stack).ipv6().yaml()))
                .isEqualTo(withoutCalls(Environment.only(stack.ipv6()).yaml()));
        for (HasMetadata object : stack.ipv6().resources()) {
            if (object instanceof Service service) {
                boolean isHeadless = "None".equals(service.getSpec().getClusterIP());
                assertThat(service.getSpec().getIpFamilyPolicy()).isEqualTo(isHeadless ? null : "PreferDualStack");
            }
        }
    }

    @Test
    void rabbitMqNodesUseOnlyIpv6() {
        assertThat(RABBIT.ipv6().yaml())
                .contains("{inet6, true}.", "-proto_dist inet6_tcp", "management.tcp.ip = ::", "prometheus.tcp.ip = ::")
                .containsPattern("clusterIP: None\n  ipFamilies:\n  - IPv6\n");
        assertThat(RABBIT.ipv6().findings()).hasSameSizeAs(RABBIT.findings());
    }

    @Test
    void rabbitMqWithTlsOpensNoPlaintextManagementPort() {
        assertThat(RABBIT.tls("db-tls").ipv6().yaml())
                .contains("management.ssl.ip = ::")
                .doesNotContain("management.tcp");
    }

    @Test
    void aSecureRabbitMqAndItsJobUseTlsOverIpv6() {
        assertThat(RABBIT.secure().login("orders").ipv6().yaml())
                .containsPattern("ERL_AFLAGS\n.*-proto_dist inet6_tls")
                .containsPattern("RABBITMQ_CTL_ERL_ARGS\n.*-proto_dist inet6_tls")
                .containsPattern("RABBITMQ_SERVER_START_ARGS\n.*-proto_dist inet6_tls")
                .doesNotContain("-proto_dist inet_tls", "inet6_tcp");
        assertThat(RABBIT.login("orders").ipv6().yaml()).containsPattern("ERL_AFLAGS\n.*-proto_dist inet6_tcp");
    }

    @Test
    void aRunningRabbitMqStopsAsAWhole(@TempDir Path folder) throws IOException {
        Path before = Files.writeString(folder.resolve("before.yaml"), RABBIT.yaml());
        Path after =
                Files.writeString(folder.resolve("after.yaml"), RABBIT.ipv6().yaml());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);

        Main.run(out, out, "plan", "--details", before.toString(), after.toString());

        assertThat(bytes.toString(StandardCharsets.UTF_8))
                .contains("members-restart-together", "distribution over IPv4 -> distribution over IPv6");
    }

    @Test
    void cassandraAndHaproxyListenOnBothFamilies() {
        assertThat(StatefulStack.cassandra("db").secure().ipv6().yaml())
                .containsPattern("value: .*preferIPv4Stack=false");
        assertThat(StatefulStack.valkey("db").proxy("haproxy:3.2.0").ipv6().yaml())
                .contains("bind :6379", "bind \":::6379\"", "bind \":::8404\"");
    }
}
