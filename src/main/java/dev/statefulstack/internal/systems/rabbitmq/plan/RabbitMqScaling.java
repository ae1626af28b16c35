package dev.statefulstack.internal.systems.rabbitmq.plan;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.plan.action.Preconditions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.rabbitmq.QueueReplicas;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import dev.statefulstack.internal.text.values.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Adds and removes nodes. A queue has replicas on only some nodes, and {@code forget_cluster_node} deletes one that has lost its
 * majority. So a scale-down
 *
 * <ol>
 *   <li>moves all replicas off the nodes that leave, while these run,
 *   <li>forgets those that are down, and then stops and forgets the others one at a time,
 *   <li>and only then applies the manifests, because the remaining nodes may lack a majority of the former cluster.
 * </ol>
 *
 * <p>A node gets new queues until it stops, so the move is repeated before each later action. Source: rabbitmq/rabbitmq-server v4.3.8
 * forget_cluster_node_command.ex, and rabbit_khepri.erl remove_member.
 */
final class RabbitMqScaling {
    private static final String MEMBERS = "disk_nodes";
    private static final String RUNNING = "running_nodes";

    private final StatefulSetPair set;
    private final Workload before;
    private final List<String> removed;

    /** Whether statefulstack can move the replicas itself. */
    private final boolean moves;

    private RabbitMqScaling(StatefulSetPair set) {
        this.set = set;
        before = set.before();
        removed = set.removedPods();
        moves = before.document().isGenerated() && QueueReplicas.areReportedBy(RabbitMq.SPEC.version(before));
    }

    static Fix grow(StatefulSetPair set) {
        List<Action> commands = new ArrayList<>();
        for (String pod : set.addedPods()) {
            commands.addAll(RabbitMqPlan.run(
                    set,
                    set.before().firstPod(),
                    grow -> grow.doneIf("already (a )?member"),
                    "rabbitmq-queues",
                    "grow",
                    RabbitMq.node(set.before(), pod),
                    "all"));
        }
        return Fix.steps()
                .then(Actions.rolled(set.after()))
                .after(
                        "grow-queues",
                        "Add a replica of each quorum queue to the new nodes: existing queues stay on the old ones.",
                        commands);
    }

    static Fix shrink(StatefulSetPair set) {
        return new RabbitMqScaling(set).steps();
    }

    private Fix steps() {
        String pods = String.join(", ", removed);
        String title = moves
                ? "Move the replicas of quorum queues and streams off " + pods
                        + ". A classic queue there stops this step."
                : "Move all queues off " + pods
                        + ". For each quorum queue, run rabbitmq-queues add_member with a remaining"
                        + " node, wait until quorum_status shows that it has caught up, and run delete_member. For"
                        + " streams, use rabbitmq-streams add_replica, stream_status and delete_replica. Drain and delete"
                        + " the classic queues.";
        List<Action> commands = new ArrayList<>();
        for (String pod : removed) {
            for (Action stop : stop(pod)) {
                commands.add(stop.requiring(Preconditions.ofServers(before, this::move))
                        .skippedIf(console -> !mayStop(status(console), pod)));
            }
            for (Action forget : forget(pod)) {
                commands.add(forget.requiring(List.of(Preconditions.of(before, console -> makeRemovable(console, pod))))
                        .skippedIf(console -> !isListed(status(console), MEMBERS, pod)));
            }
        }
        return Fix.steps()
                .before("move-replicas", title, moves ? List.of(new ReplicaMove(before, removed).action()) : List.of())
                .before(
                        "remove-nodes",
                        "Remove the nodes from the cluster.",
                        commands.stream().map(Action::pointOfNoReturn).toList())
                .leavingUnready(set)
                .withoutVolumes(set)
                .applyRequires(Preconditions.beforeStop(before, removed, this::removeAll))
                .deletionRequires(Preconditions.ofServers(before, this::removeAll));
    }

    /** A forgotten node whose container restarts can join again through peer discovery. */
    private void removeAll(Console console) {
        move(console);
        for (String pod : removed) {
            if (isListed(status(console), MEMBERS, pod)) {
                makeRemovable(console, pod);
                forget(pod).forEach(console::run);
            }
        }
    }

    /** A member that is down counts towards the majority, which one more stop could cost. */
    private boolean mayStop(String status, String pod) {
        return isListed(status, RUNNING, pod) && down(status).isEmpty();
    }

    private List<String> down(String status) {
        return removed.stream()
                .filter(pod -> isListed(status, MEMBERS, pod) && !isListed(status, RUNNING, pod))
                .toList();
    }

    /** Returns when the node does not run, and has no data. */
    private void makeRemovable(Console console, String pod) {
        String status = status(console);
        if (isListed(status, RUNNING, pod)) {
            move(console);
            down(status).forEach(other -> forget(other).forEach(console::run));
            stop(pod).forEach(console::run);
        }
        // It may have got a queue just before it stopped.
        move(console);
        if (moves && set.after().replicas() == 1) {
            String script = Template.load("rabbitmq/coordinator-alone.erl")
                    .fill("node", RabbitMqPlan.knownNode(console, before, pod));
            console.ask(peer().exec("rabbitmqctl", "eval", script), "(?m)^(shrunk|unchanged)$");
        }
    }

    private void move(Console console) {
        if (moves) {
            new ReplicaMove(before, removed).run(console);
        }
    }

    private List<Action> stop(String pod) {
        return RabbitMqPlan.run(set, pod, Action::disrupting, "rabbitmqctl", "stop_app");
    }

    private List<Action> forget(String pod) {
        return RabbitMqPlan.run(
                set,
                before.firstPod(),
                action -> action.deletingData().doneIf("not in the cluster|not_a_cluster_node"),
                "rabbitmqctl",
                "forget_cluster_node",
                RabbitMq.node(before, pod));
    }

    private ReplacementSteps.MemberPod peer() {
        return new ReplacementSteps.MemberPod(before, before.firstPod());
    }

    private String status(Console console) {
        return console.ask(
                peer().exec("rabbitmqctl", "cluster_status", "--formatter", "json"),
                "(?s)^(?=.*" + items(MEMBERS) + "])(?=.*" + items(RUNNING) + "])");
    }

    /** Whether a list of {@code cluster_status} has the pod's node. */
    private static boolean isListed(String status, String list, String pod) {
        return Pattern.compile(items(list) + "@" + Pattern.quote(pod) + "[.\"]")
                .matcher(status)
                .find();
    }

    private static String items(String list) {
        return "\"" + list + "\":\\s*\\[[^]]*";
    }
}
