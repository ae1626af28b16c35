package dev.statefulstack.internal.systems.rabbitmq.ops;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.systems.rabbitmq.QueueReplicas;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import dev.statefulstack.internal.systems.rabbitmq.plan.RabbitMqPlan;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An empty node rejoins under its former name, and its quorum queues and streams copy their leaders. A classic queue has one replica. */
final class RabbitMqReplacementSteps implements ReplacementSteps {
    @Override
    public @Nullable ReplacementObstacle obstacle(Workload set, List<Workload> sets) {
        Version version = RabbitMq.SPEC.version(set);
        return QueueReplicas.areReportedBy(version)
                ? ReplacementSteps.withoutQuorum(set.replicas())
                : new ReplacementObstacle(
                        "RabbitMQ " + version
                                + " cannot report whether a queue's replicas have caught up, which needs 3.13 or later",
                        "upgrade RabbitMQ to 3.13, while all members are healthy",
                        false);
    }

    @Override
    public List<String> unreplicated(ReplacementContext context) {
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
    public void awaitData(ReplacementContext context) {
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

    private static String replicas(ReplacementContext context) {
        return eval(context, QueueReplicas.list(node(context)), "listed");
    }

    private static String node(ReplacementContext context) {
        return RabbitMqPlan.knownNode(
                context.console(), context.member().set(), context.member().name());
    }

    private static String eval(ReplacementContext context, String script, String results) {
        return context.console().ask(context.peer().exec("rabbitmqctl", "eval", script), "(?m)^(" + results + ")$");
    }
}
