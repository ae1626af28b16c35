package dev.statefulstack.kafka;

import dev.statefulstack.change.Versions;
import dev.statefulstack.check.Counts;
import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Actions;
import dev.statefulstack.internal.model.action.Console;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.action.Preconditions;
import dev.statefulstack.internal.model.manifest.Documents;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The precondition for stopping and unregistering brokers, and for deleting their PVCs: no partition has a replica on them. A drained
 * broker gets new partitions for as long as it is registered, so it is drained again if needed.
 *
 * @param drain null for third-party manifests
 */
record EmptyBrokers(Server staying, List<Integer> ids, Operation.@Nullable Routine drain) {
    /** Returns the check for pods that leave. It runs in the first broker that stays, as these manifests configure it. */
    static List<Action> precondition(Server leaving, List<String> pods, Documents running, Versions versions) {
        List<Server> brokers = BrokerChange.brokersOfCluster(leaving, running);
        return brokers.stream()
                .filter(each -> !pods.containsAll(each.set().pods()))
                .limit(1)
                .flatMap(staying -> new EmptyBrokers(
                                staying,
                                pods.stream().map(leaving::idOfPod).toList(),
                                BrokerChange.areOfStack(brokers, versions)
                                        ? (Operation.Routine) Reassignment.action(brokers, pods, Collections.emptyMap())
                                                .kind()
                                        : null)
                        .precondition().stream())
                .toList();
    }

    private List<Action> precondition() {
        if (drain != null) {
            // It may drain again, so it shares the drain's notes.
            return List.of(Actions.of(staying.set(), new Operation.Routine(drain.command(), true, this::check)));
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
