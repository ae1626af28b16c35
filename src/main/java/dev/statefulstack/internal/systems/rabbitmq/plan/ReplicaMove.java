package dev.statefulstack.internal.systems.rabbitmq.plan;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.rabbitmq.QueueReplicas;
import dev.statefulstack.internal.text.values.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Gives each quorum queue and stream its replicas on the nodes that stay. For each queue, it
 *
 * <ol>
 *   <li>deletes the replicas on nodes that leave and are down,
 *   <li>adds the missing replicas one at a time, and waits until each has caught up,
 *   <li>and then deletes those on the other nodes that leave, the leader's last.
 * </ol>
 *
 * <p>The queues themselves show what is left to do, so an interrupted move owes no cleanup.
 *
 * @param leaving the pods that must end up without data
 */
public record ReplicaMove(Workload set, List<String> leaving) {
    private static final int SHOWN = 5;

    public Action action() {
        List<String> command = new ArrayList<>(List.of("rebalance", set.name()));
        if (!leaving.isEmpty()) {
            command.addAll(List.of("--without", String.join(",", leaving)));
        }
        return Actions.of(set, new ActionKind.SystemProcedure(command, false, this::run));
    }

    /** Returns when the nodes that leave have no data, and all other replicas have caught up. */
    void run(Console console) {
        ActionKind.Exec round =
                new ReplacementSteps.MemberPod(set, peer()).exec("rabbitmqctl", "eval", script(console));
        console.await(() -> {
            String answer = console.ask(round, "(?m)^listed$");
            List<String> classic = QueueReplicas.queues(answer, "classic");
            if (!classic.isEmpty() && !console.accepts(ReplacementSteps.DATA_LOST)) {
                throw console.failure(
                        "a node that leaves has the only copy of " + Counts.first(SHOWN, classic)
                                + ", because classic queues cannot move",
                        "move their messages to quorum queues, and delete them. To lose them with their bindings, run"
                                + " apply with --accept-risk " + ReplacementSteps.DATA_LOST);
            }
            String left = answer.lines()
                    .filter(line -> line.startsWith("left\t"))
                    .map(line -> line.substring("left\t".length()))
                    .collect(Collectors.joining());
            List<String> stuck = QueueReplicas.queues(answer, "stuck");
            if (left.isEmpty() && !stuck.isEmpty()) {
                throw console.failure(
                        "most replicas of " + Counts.first(SHOWN, stuck) + " are on nodes that do not run",
                        "start those nodes. If their disks are gone, follow 'A queue has lost its majority' on the"
                                + " manual's RabbitMQ page");
            }
            return left;
        });
    }

    private String peer() {
        return set.pods().reversed().stream()
                .filter(pod -> !leaving.contains(pod))
                .findFirst()
                .orElseThrow();
    }

    private String script(Console console) {
        String nodes = leaving.stream()
                .map(pod -> "'" + RabbitMqPlan.knownNode(console, set, pod) + "'")
                .collect(Collectors.joining(", "));
        return QueueReplicas.withPlacement(Template.load("rabbitmq/replica-move.erl")
                .fill("leaving", nodes, "accepted", String.valueOf(console.accepts(ReplacementSteps.DATA_LOST))));
    }
}
