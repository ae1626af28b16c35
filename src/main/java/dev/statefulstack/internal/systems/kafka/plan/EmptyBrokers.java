package dev.statefulstack.internal.systems.kafka.plan;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.plan.action.Preconditions;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The precondition for stopping and unregistering brokers, and for deleting their PVCs: no partition has a replica on them. A drained
 * broker gets new partitions for as long as it is registered, so it is drained again if needed.
 *
 * @param drain null for third-party manifests
 */
record EmptyBrokers(KafkaServer staying, List<Integer> ids, ActionKind.@Nullable SystemProcedure drain) {
    /** Returns the check for pods that leave. It runs in the first broker that stays, as these manifests configure it. */
    static List<Action> precondition(KafkaServer leaving, List<String> pods, Documents running, Versions versions) {
        List<KafkaServer> brokers = BrokerChange.brokersOfCluster(leaving, running);
        return brokers.stream()
                .filter(each -> !pods.containsAll(each.set().pods()))
                .limit(1)
                .flatMap(staying -> new EmptyBrokers(
                                staying,
                                pods.stream().map(leaving::idOfPod).toList(),
                                BrokerChange.areOfStack(brokers, versions)
                                        ? (ActionKind.SystemProcedure)
                                                Reassignment.action(brokers, pods, Collections.emptyMap())
                                                        .kind()
                                        : null)
                        .precondition().stream())
                .toList();
    }

    private List<Action> precondition() {
        if (drain != null) {
            // It may drain again, so it shares the drain's notes.
            return List.of(
                    Actions.of(staying.set(), new ActionKind.SystemProcedure(drain.command(), true, this::check)));
        }
        return new AdminCommands(staying).canLogIn()
                ? List.of(Preconditions.of(staying.set(), this::check))
                : List.of();
    }

    private void check(Console console) {
        BrokerTools tools = new BrokerTools(console, staying, staying.set().firstPod());
        for (List<Partition> left = hosted(tools);
                !left.isEmpty() || (drain != null && (BatchSettings.areOwed(console) || Cordons.areOwed(console)));
                left = hosted(tools)) {
            List<Partition> offline =
                    left.stream().filter(partition -> partition.leader() < 0).toList();
            if (!offline.isEmpty()) {
                throw console.failure(
                        "a removed broker has stopped, and may have the only copy of " + names(offline),
                        "apply the former manifests, which start the broker on its PVC. Then remove it again");
            }
            if (drain == null) {
                throw console.failure(
                        "a removed broker still has replicas of " + names(left),
                        "move them off the brokers " + ids + " with kafka-reassign-partitions");
            }
            console.say("draining again"
                    + (left.isEmpty() ? "" : ", because a removed broker has replicas of " + names(left)));
            drain.body().accept(console);
        }
    }

    private List<Partition> hosted(BrokerTools tools) {
        return tools.topics().partitions().stream()
                .filter(partition -> !Collections.disjoint(partition.replicas(), ids))
                .toList();
    }

    private static String names(List<Partition> partitions) {
        return Counts.first(5, partitions.stream().map(Partition::name).toList());
    }
}
