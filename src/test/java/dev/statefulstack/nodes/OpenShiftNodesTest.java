package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackBase;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Servers start as the user that OpenShift assigns: one of the namespace's range, in group 0. Source:
 * openshift/cluster-kube-apiserver-operator, the policy restricted-v2. Kafka, ZooKeeper and PostgreSQL have the same test in
 * their own classes.
 */
@Tag("extended")
class OpenShiftNodesTest {
    private static final long USER = 1_000_680_000;

    @Test
    void cassandra() throws IOException {
        try (Scenario scenario = new Scenario("cassandra")) {
            start(
                    scenario,
                    StatefulStack.cassandra("cassandra")
                            .replicas(1)
                            .memory("3Gi")
                            .secure()
                            .login("orders"));
        }
    }

    @Test
    void elasticsearch() throws IOException {
        try (Scenario scenario = new Scenario("elasticsearch")) {
            scenario.cannotAnswer(ElasticsearchNodesTest.NOT_IN_IMAGE);
            start(
                    scenario,
                    StatefulStack.elasticsearch("search")
                            .replicas(1)
                            .secure()
                            .login("orders")
                            .withoutMemoryMap());
        }
    }

    @Test
    void etcd() throws IOException {
        try (Scenario scenario = new Scenario("etcd")) {
            scenario.cannotAnswer("-- (hostname|getent) ");
            start(scenario, StatefulStack.etcd("etcd").replicas(1).secure().login("orders"));
        }
    }

    @Test
    void rabbitMq() throws IOException {
        try (Scenario scenario = new Scenario("rabbitmq")) {
            start(
                    scenario,
                    StatefulStack.rabbitmq("rabbitmq").replicas(1).secure().login("orders"));
        }
    }

    @Test
    void valkey() throws IOException {
        try (Scenario scenario = new Scenario("valkey")) {
            start(scenario, StatefulStack.valkey("cache").secure().login("orders"));
        }
    }

    /** Does what OpenShift's admission does to a pod without a user, and waits until all pods are ready. */
    static void start(Scenario scenario, StackBase<?> stack) {
        scenario.start(yaml(stack));
    }

    static String yaml(StackBase<?> stack) {
        return admitted(
                Environment.only(stack.namespace(Namespace.NAME)).openShift().yaml());
    }

    static String admitted(String yaml) {
        assertThat(yaml).doesNotContain("runAsUser");
        // A CronJob's pod is indented further.
        return yaml.replaceAll(
                "(?m)^( {6}| {10})securityContext:\n", "$0$1  runAsUser: " + USER + "\n$1  fsGroup: " + USER + "\n");
    }
}
