package dev.statefulstack.internal.systems.rabbitmq.ops;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the survivor the only member of Khepri and of its quorum queues. The bootstrap gate then admits the empty nodes, and the
 * queues grow again. Source: rabbitmq/rabbitmq-server rabbit_khepri.erl, rabbit_quorum_queue.erl.
 */
final class RabbitMqRecovery {
    /** Older versions may keep their metadata in Mnesia, where {@code force_standalone_khepri_boot} fails. */
    private static final String SHRINK_KHEPRI_IF_ENABLED =
            "case catch rabbit_khepri:is_enabled() of true -> rabbit_khepri:force_shrink_member_to_current_member(); _ -> ok end.";

    private static final String SHRINK_QUEUES =
            "rabbit_quorum_queue:force_all_queues_shrink_member_to_current_member().";

    private final Recovery.Loss loss;
    private final Workload set;
    private final String container;
    private final List<String> commands = new ArrayList<>();

    private RabbitMqRecovery(Recovery.Loss loss) {
        this.loss = loss;
        set = loss.set();
        container = RabbitMq.SPEC.servers(set).getFirst().text("name");
    }

    static List<String> commands(Recovery.Loss loss) {
        // After scaling up, most nodes can be empty too. Then some are joining, or they wait for a pod to start.
        if (!loss.gated().containsAll(loss.empty())
                || loss.empty().size() + loss.survivors().size() < loss.set().replicas()) {
            return List.of();
        }
        RabbitMqRecovery recovery = new RabbitMqRecovery(loss);
        recovery.shrink();
        recovery.grow();
        return recovery.commands;
    }

    private void shrink() {
        Version version = RabbitMq.SPEC.version(set);
        commands.add(
                version != null && version.isAtLeast(Version.of(4, 3, 0))
                        ? onSurvivor("rabbitmqctl", "force_standalone_khepri_boot")
                        : onSurvivor("rabbitmqctl", "eval", SHRINK_KHEPRI_IF_ENABLED));
        commands.add(onSurvivor("rabbitmqctl", "await_startup"));
        commands.add(onSurvivor("rabbitmqctl", "eval", SHRINK_QUEUES));
    }

    private void grow() {
        for (String other : loss.survivors().subList(1, loss.survivors().size())) {
            commands.add("# " + other
                    + " is no longer a cluster member. Back up its classic queues, then replace its volume.");
        }
        for (String pod : loss.empty()) {
            commands.add(
                    KubectlText.call(set.document(), "wait", "pod/" + pod, "--for=condition=Ready", "--timeout=15m"));
        }
        for (String pod : loss.empty()) {
            String node = RabbitMq.node(set, pod);
            commands.add(
                    node.isEmpty()
                            ? "# Run rabbitmq-queues grow NODE all, with the node name of " + pod + "."
                            : onSurvivor("rabbitmq-queues", "grow", node, "all"));
        }
    }

    private String onSurvivor(String... program) {
        return KubectlText.exec(set, loss.survivor(), container, program);
    }
}
