package dev.statefulstack.internal.systems.rabbitmq.ops;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.systems.rabbitmq.QueueReplicas;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Asks a node whether its replicas of quorum queues and streams have caught up, and whether there are enough. */
final class QueueHealth {
    private static final Pattern LAG = Pattern.compile("(?m)^(\\d{1,18}) entries to copy .*");

    private static final Pattern TOO_FEW =
            Pattern.compile("(?m)^too few replicas\t(?<queues>\\d{1,9})\t(?<replicas>\\d+)\t(?<name>.*)");

    private QueueHealth() {}

    /** Returns the check of one pod's replicas. It carries its script, because the probe's does not count the replicas. */
    static List<HealthCheck> healthChecks(Workload set) {
        return check(
                set,
                QueueReplicas.lag(QueueReplicas.part("placement") + "\n" + QueueReplicas.part("count") + "\nlisted"));
    }

    /** Returns the check that only counts the replicas of all queues; empty if the stack cannot have too few. */
    static List<HealthCheck> count(Workload set) {
        return check(set, QueueReplicas.withPlacement(QueueReplicas.part("count") + "\nlisted"));
    }

    private static List<HealthCheck> check(Workload set, String script) {
        if (set.replicas() < 2 || !QueueReplicas.areReportedBy(RabbitMq.SPEC.version(set))) {
            return List.of();
        }
        return RabbitMq.SPEC.servers(set).stream()
                .limit(1)
                .map(server -> HealthCheck.of(
                                server.text("name"),
                                List.of("rabbitmqctl", "eval", script),
                                "(?m)^listed$",
                                QueueHealth::facts)
                        .typedAs("rabbitmqctl", "list_queues", "name", "members", "online")
                        .slow())
                .toList();
    }

    private static List<Fact> facts(String answer) {
        List<Fact> facts = new ArrayList<>();
        Matcher lag = LAG.matcher(answer);
        if (lag.find()) {
            facts.add(Fact.degraded("it has " + lag.group())
                    .behind(Long.parseLong(lag.group(1)))
                    .why(
                            "if another node stops now, these queues cannot confirm messages. rabbitmq-queues quorum_status and"
                                    + " rabbitmq-streams stream_status show a queue's replicas"));
        }
        Matcher few = TOO_FEW.matcher(answer);
        if (few.find()) {
            int queues = Integer.parseInt(few.group("queues"));
            // A restart loses none of them, so the health gate need not wait for the repair.
            facts.add(
                    Fact.problem(Counts.of(queues, "queue") + (queues == 1 ? " has" : " have")
                                    + " too few replicas: the " + few.group("name") + " has " + few.group("replicas"))
                            .aboutCluster()
                            .why(
                                    "one failure can stop such a queue, or lose it. Run statefulstack apply, which adds the replicas"));
        }
        return facts;
    }
}
