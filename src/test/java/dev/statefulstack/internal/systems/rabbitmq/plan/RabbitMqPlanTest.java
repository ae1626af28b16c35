package dev.statefulstack.internal.systems.rabbitmq.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What {@code plan} says of RabbitMQ. */
class RabbitMqPlanTest {
    private static final RabbitMqStack THREE =
            StatefulStack.rabbitmq("rabbitmq").namespace("production").replicas(3);

    /** New nodes need the names of all, and the others have read theirs. */
    @Test
    void scalingUpRestartsNoPod() {
        String five = THREE.replicas(5).yaml();
        assertThat(five).contains("nodes.5 = rabbit@rabbitmq-4.rabbitmq-headless.production.svc.cluster.local");
        assertThat(commands(THREE.yaml(), five))
                .containsExactly(
                        "kubectl apply -f new.yaml",
                        "kubectl -n production rollout status statefulset/rabbitmq",
                        "kubectl -n production exec rabbitmq-0 -c rabbitmq -- rabbitmq-queues grow"
                                + " rabbit@rabbitmq-3.rabbitmq-headless.production.svc.cluster.local all",
                        "kubectl -n production exec rabbitmq-0 -c rabbitmq -- rabbitmq-queues grow"
                                + " rabbit@rabbitmq-4.rabbitmq-headless.production.svc.cluster.local all");
    }

    /** The checksum stays the same, but this line is one that all nodes read. */
    @Test
    void anotherLineThatWasChangedByHandNeedsARestart() {
        String yaml = THREE.yaml();
        assertThat(commands(yaml, yaml.replace("absolute = 2048MiB", "absolute = 4096MiB")))
                .contains(
                        "kubectl -n production rollout restart statefulset/rabbitmq --field-manager=flux-client-side-apply");
    }

    @Test
    void nodesThatGoHandOverTheirReplicasAndLeaveTheClusterFirst() {
        RabbitMqStack five = THREE.replicas(5);
        String node = ".rabbitmq-headless.production.svc.cluster.local";
        assertThat(commands(five.yaml(), THREE.yaml()))
                .startsWith(
                        "statefulstack rebalance rabbitmq --without rabbitmq-4,rabbitmq-3 -n production --yes",
                        "kubectl -n production exec rabbitmq-4 -c rabbitmq -- rabbitmqctl stop_app",
                        "kubectl -n production exec rabbitmq-0 -c rabbitmq -- rabbitmqctl forget_cluster_node"
                                + " rabbit@rabbitmq-4" + node,
                        "kubectl -n production exec rabbitmq-3 -c rabbitmq -- rabbitmqctl stop_app",
                        "kubectl -n production exec rabbitmq-0 -c rabbitmq -- rabbitmqctl forget_cluster_node"
                                + " rabbit@rabbitmq-3" + node,
                        "kubectl apply -f new.yaml");
        assertThat(texts(five.yaml(), THREE.yaml())).doesNotContain("delete_replica");
        String old = "rabbitmq:3.12.14-management";
        assertThat(texts(five.image(old).yaml(), THREE.image(old).yaml()))
                .contains("rabbitmq-queues add_member", "stream_status and delete_replica");
    }

    @Test
    void khepriOf313CannotBeUpgraded() {
        RabbitMqStack old = THREE.image("rabbitmq:3.13.7-management");
        assertThat(texts(old.yaml(), THREE.image("rabbitmq:4.2.8-management").yaml()))
                .contains("If khepri_db is enabled, stop here");
        assertThat(texts(
                        THREE.image("rabbitmq:4.2.8-management").yaml(),
                        THREE.image("rabbitmq:4.3.2-management").yaml()))
                .doesNotContain("khepri");
    }

    private static String texts(String before, String after) {
        return Changes.between(Snapshot.ofText("old.yaml", before), Snapshot.ofText("new.yaml", after))
                .steps()
                .toString();
    }

    private static List<String> commands(String before, String after) {
        return Changes.between(Snapshot.ofText("old.yaml", before), Snapshot.ofText("new.yaml", after)).steps().stream()
                .map(Step::commands)
                .flatMap(List::stream)
                .toList();
    }
}
