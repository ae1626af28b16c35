package dev.statefulstack.rabbitmq;

import dev.statefulstack.check.Counts;
import dev.statefulstack.internal.model.health.Rebuild;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An empty node rejoins under its former name, and its quorum queues and streams copy their leaders. A classic queue has one replica. */
final class RabbitMqRebuild implements Rebuild {
    @Override
    public @Nullable Obstacle obstacle(Workload set, List<Workload> sets) {
        Version version = RabbitMq.SPEC.version(set);
        return QueueReplicas.areReportedBy(version)
                ? Rebuild.withoutQuorum(set.replicas())
                : new Obstacle(
                        "RabbitMQ " + version
                                + " cannot report whether a queue's replicas have caught up, which needs 3.13 or later",
                        "upgrade RabbitMQ to 3.13, while all members are healthy",
                        false);
    }

    @Override
    public List<String> unreplicated(Scene scene) {
        String replicas = replicas(scene);
        List<String> critical = QueueReplicas.queues(replicas, "critical");
        if (scene.isUp() && !critical.isEmpty()) {
            throw scene.console()
                    .failure(
                            critical.getFirst() + " has no majority without "
                                    + scene.member().name(),
                            "give it three running replicas, with rabbitmq-queues add_member or rabbitmq-streams add_replica");
        }
        return QueueReplicas.queues(replicas, "only|critical");
    }

    @Override
    public void awaitData(Scene scene) {
        scene.console()
                .await(() -> eval(
                                        scene,
                                        Template.load("rabbitmq/coordinator.erl")
                                                .fill("node", node(scene)),
                                        "joined|waiting")
                                .contains("joined")
                        ? ""
                        : "joining the stream coordinator");
        scene.console().await(() -> {
            List<String> behind = QueueReplicas.queues(replicas(scene), "behind");
            return behind.isEmpty()
                    ? ""
                    : "copying " + Counts.of(behind.size(), "queue") + ", such as " + behind.getFirst();
        });
    }

    private static String replicas(Scene scene) {
        return eval(scene, QueueReplicas.list(node(scene)), "listed");
    }

    private static String node(Scene scene) {
        return RabbitMqPlan.knownNode(
                scene.console(), scene.member().set(), scene.member().name());
    }

    private static String eval(Scene scene, String script, String results) {
        return scene.console().ask(scene.peer().exec("rabbitmqctl", "eval", script), "(?m)^(" + results + ")$");
    }
}
