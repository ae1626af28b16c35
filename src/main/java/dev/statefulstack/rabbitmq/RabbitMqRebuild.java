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
    public List<String> unreplicated(Scene context) {
        String replicas = replicas(context);
        List<String> critical = QueueReplicas.queues(replicas, "critical");
        if (context.isUp() && !critical.isEmpty()) {
            throw context.console()
                    .failure(
                            critical.getFirst() + " has no majority without "
                                    + context.member().name(),
                            "give it three running replicas, with rabbitmq-queues add_member or rabbitmq-streams add_replica");
        }
        return QueueReplicas.queues(replicas, "only|critical");
    }

    @Override
    public void awaitData(Scene context) {
        context.console()
                .await(() -> eval(
                                        context,
                                        Template.load("rabbitmq/coordinator.erl")
                                                .fill("node", node(context)),
                                        "joined|waiting")
                                .contains("joined")
                        ? ""
                        : "joining the stream coordinator");
        context.console().await(() -> {
            List<String> behind = QueueReplicas.queues(replicas(context), "behind");
            return behind.isEmpty()
                    ? ""
                    : "copying " + Counts.of(behind.size(), "queue") + ", such as " + behind.getFirst();
        });
    }

    private static String replicas(Scene context) {
        return eval(context, QueueReplicas.list(node(context)), "listed");
    }

    private static String node(Scene context) {
        return RabbitMqPlan.knownNode(
                context.console(), context.member().set(), context.member().name());
    }

    private static String eval(Scene context, String script, String results) {
        return context.console().ask(context.peer().exec("rabbitmqctl", "eval", script), "(?m)^(" + results + ")$");
    }
}
