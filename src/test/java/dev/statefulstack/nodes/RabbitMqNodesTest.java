package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** RabbitMQ on real nodes, with a quorum queue. */
class RabbitMqNodesTest {
    private static final RabbitMqStack THREE =
            StatefulStack.rabbitmq("rabbitmq").namespace("production").replicas(3);

    @Test
    void noAcknowledgedWriteIsLost() throws IOException {
        try (Scenario scenario = new Scenario("rabbitmq")) {
            // Its pods have an init container, which once hid this cause.
            scenario.apply(Golden.read("rabbitmq", "three-nodes"));
            scenario.awaitCause(
                    "its containers cannot be created: MountVolume.SetUp failed .* secret \"rabbitmq\" not found");
            start(scenario);
            scenario.deleteByForce(leader(scenario));
            scenario.drainNodeOf(leader(scenario));
            scenario.update("an update", THREE.memory("1536Mi").yaml());
            scenario.stage(
                    "the disk of rabbitmq-0 is lost", () -> scenario.type(Pages.block("rabbitmq", "delete pvc")));
            assertThat(scenario.type(Pages.block("rabbitmq", "cluster_status")).lines())
                    .filteredOn(line -> line.startsWith("rabbit@"))
                    .hasSize(9);
        }
    }

    @Test
    @Tag("release")
    void itGrowsShrinksAndStopsAsAWhole() throws IOException {
        try (Scenario scenario = new Scenario("rabbitmq")) {
            start(scenario);
            scenario.afterEachStage(() -> replicas(scenario, 4));
            scenario.update("a fourth node", THREE.replicas(4).yaml());
            scenario.afterEachStage(() -> replicas(scenario, 3));
            scenario.updateWithKills("three again", THREE.yaml(), "forget_cluster_node");
            scenario.typeStepsBetween("3.13.7", "4.0.9");
            // The same password under another key, so that the client goes on.
            scenario.knowsPassword(scenario.secret("rabbitmq", "password"));
            scenario.type("kubectl -n production create secret generic other --from-literal=password=$PASSWORD");
            scenario.update(
                    "another Secret for the password",
                    THREE.admin("admin", "other", "password").yaml());
            // There is no Docker, so the image runs in a pod.
            assertThat(scenario.type(Pages.block("rabbitmq", "hash_password")
                            .replaceFirst(
                                    "docker run --rm -it \\S+",
                                    "kubectl -n production exec -i rabbitmq-0 -c rabbitmq --")))
                    .containsPattern("[A-Za-z0-9+/]{48}");
            scenario.stage(
                    "all stop at once",
                    () -> scenario.type("kubectl -n production delete pod rabbitmq-{0,1,2} --grace-period=1"));
        }
    }

    @Test
    @Tag("release")
    void severeFailures() throws IOException {
        try (Scenario scenario = new Scenario("rabbitmq")) {
            RabbitMqStack small = THREE.storage("1Gi");
            Failures failures = new Failures(scenario, "rabbitmq");
            failures.useDisksThatCanFill("1Gi");
            // apply generates no password for PVCs that exist already.
            scenario.type(Pages.block("rabbitmq", "create secret"));
            start(scenario, small.yaml());
            // The disk alarm needs no further writes.
            failures.allVolumesFull(() -> {});
            failures.twoDisksLost();
            failures.twoDisksLostEmptyPairFirst();
            failures.badChangeAndRevert(
                    small.config("load_definitions", "/missing.json").yaml(), small.yaml());
        }
    }

    private static void start(Scenario scenario) throws IOException {
        start(scenario, Golden.read("rabbitmq", "three-nodes"));
    }

    private static void start(Scenario scenario, String yaml) throws IOException {
        scenario.start(yaml);
        String uri =
                "amqp://admin:" + scenario.secret("rabbitmq", "password") + "@rabbitmq.production.svc.cluster.local";
        Client client = scenario.client("amqp");
        client.insist("declare", uri, "orders");
        scenario.afterEachStage(() -> replicas(scenario, 3));
        scenario.keepWriting(
                number -> client.ask("write", uri, "orders", number), () -> client.ask("all", uri, "orders"));
    }

    private static void replicas(Scenario scenario, int number) {
        assertThat(queue(scenario, "online").split(",")).hasSize(number);
    }

    private static String leader(Scenario scenario) {
        return queue(scenario, "leader").replaceAll("^rabbit@([^.]+)\\..*", "$1");
    }

    private static String queue(Scenario scenario, String column) {
        return scenario.type(
                        "kubectl -n production exec rabbitmq-0 -c rabbitmq -- rabbitmqctl -q list_queues --no-table-headers "
                                + column)
                .strip();
    }
}
