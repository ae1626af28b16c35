package dev.statefulstack.rabbitmq;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.AnyStack;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

public class RabbitMqGoldenTest implements Golden.Cases {
    private static final String QUEUES = """
            {
              "vhosts": [{"name": "shop"}],
              "policies": [{"vhost": "shop", "name": "limit", "pattern": ".*", "definition": {"max-length": 100000}}],
              "queues": [{"vhost": "shop", "name": "orders", "durable": true, "auto_delete": false, "arguments": {"x-queue-type": "quorum"}}]
            }
            """;

    @Override
    public String system() {
        return "rabbitmq";
    }

    @Override
    public Map<String, ? extends AnyStack> cases() {
        Map<String, AnyStack> stacks = new LinkedHashMap<>();
        RabbitMqStack rabbitmq = StatefulStack.rabbitmq("rabbitmq").namespace("production");
        stacks.put("three-nodes", rabbitmq);
        stacks.put("one-node", rabbitmq.replicas(1));
        stacks.put("list-of-nodes", rabbitmq.image("rabbitmq:4.0.9-management"));
        stacks.put(
                "release-taken-over",
                rabbitmq.image("rabbitmq:4.3.2-management").takesOver(BitnamiRelease.named("rabbitmq")));
        stacks.put(
                "every-option",
                StatefulStack.rabbitmq("broker")
                        .namespace("platform")
                        .replicas(5)
                        .image("registry.example.com/mirror/rabbitmq:4.2.8-management")
                        .storage("50Gi", "fast-ssd")
                        .memory("8Gi")
                        .cookie("broker-internal", "cookie")
                        .definitions(QUEUES, "broker-users", "users.json")
                        .tls("broker-tls")
                        .plugin("rabbitmq_shovel")
                        .config("heartbeat", "30")
                        .env("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", "+S 2:2"));
        stacks.put(
                "certificate-from-an-issuer",
                rabbitmq.tls("rabbitmq-tls").certificateFrom(Issuer.ofCluster("company-ca")));
        stacks.put("another-user", rabbitmq.admin("root", "broker-admin", "word"));
        stacks.put(
                "secure",
                rabbitmq.secure()
                        .login("orders")
                        .login("mailer", Grant.read("orders"))
                        .clientsFrom("shop")
                        .monitoring(Prometheus.operator()));
        Backup store = Backup.toS3("s3://backups/eu1", "s3-keys")
                .endpoint("https://s3.example.com")
                .ca("s3-ca", "ca.crt");
        stacks.put(
                "backed-up-and-restored",
                StatefulStack.rabbitmq("rabbitmq")
                        .namespace("production")
                        .definitionsBackup(store)
                        .definitionsRestoredFrom(store.of("production", "old").at("2026-12-26T07:44:13Z")));
        return stacks;
    }

    @Test
    void theNetworkPolicyFollowsThePortsOfStreamReplication() {
        String yaml = StatefulStack.rabbitmq("rabbitmq")
                .config("stream.replication.port_range.min", "3000")
                .config("stream.replication.port_range.min", "4000")
                .config("stream.replication.port_range.max", "4100")
                .yaml();
        assertThat(yaml).contains("port: 4000\n      endPort: 4100\n").doesNotContain("port: 6000");
    }
}
