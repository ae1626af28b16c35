package dev.statefulstack.internal.systems.kafka.ops;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.systems.kafka.TopicKeys;
import dev.statefulstack.internal.systems.kafka.plan.BrokerTools;
import dev.statefulstack.internal.systems.kafka.plan.Partition;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** An empty broker keeps its id, and copies its partitions from their leaders. */
final class KafkaReplacementSteps implements ReplacementSteps {
    private static int id(MemberPod pod) {
        return KafkaOps.server(pod.set()).idOfPod(pod.name());
    }

    @Override
    public @Nullable ReplacementObstacle obstacle(Workload set, List<Workload> sets) {
        return isHeld(set)
                ? ReplacementSteps.withoutQuorum(set.replicas())
                : ReplacementSteps.withoutCopy(ReplacementSteps.count(
                        sets, each -> KafkaOps.server(each).isBroker()));
    }

    @Override
    public List<String> unreplicated(ReplacementContext context) {
        BrokerTools.Topics topics =
                BrokerTools.in(context.console(), context.peer()).topics();
        int id = id(context.member());
        List<String> sole = new ArrayList<>();
        for (Partition partition : topics.partitions()) {
            if (!partition.replicas().contains(id)) {
                continue;
            }
            long others =
                    partition.inSync().stream().filter(other -> other != id).count();
            if (others == 0 && partition.replicas().size() > 1 && !context.isUp()) {
                throw context.console()
                        .failure(
                                partition.name()
                                        + " has no other replica in sync, so Kafka could elect the empty broker, and the others would truncate their logs",
                                "bring the broker back if you can. Otherwise, run kafka-leader-election.sh --election-type unclean --all-topic-partitions in statefulstack shell, which loses the latest records");
            } else if (others == 0) {
                sole.add("the topic " + partition.topic());
            } else if (partition.isMoving()) {
                throw context.console()
                        .failure(
                                partition.name() + " is being reassigned",
                                "wait until that has finished, or cancel it with kafka-reassign-partitions.sh --cancel");
            } else if (others < partition.replicas().size() - 1) {
                throw context.console()
                        .failure(
                                partition.name() + " is out of sync on another broker too",
                                "wait until that broker has caught up");
            } else if (context.isUp()
                    && partition.inSync().contains(id)
                    && others < topics.minInSync(partition.topic())) {
                throw context.console()
                        .failure(
                                "the topic " + partition.topic() + " would reject writes without "
                                        + context.member().name(),
                                "raise its replication factor above its " + TopicKeys.MIN_IN_SYNC + " of "
                                        + topics.minInSync(partition.topic()));
            }
        }
        return sole;
    }

    @Override
    public boolean isHeld(Workload set) {
        return KafkaOps.server(set).isController();
    }

    @Override
    public void awaitData(ReplacementContext context) {
        if (isHeld(context.member().set())) {
            context.console().await(new VoterSwap(context)::advance);
        }
        int id = id(context.member());
        context.console().await(() -> {
            long behind = BrokerTools.in(context.console(), context.peer()).topics().partitions().stream()
                    .filter(partition -> partition.replicas().size() > 1
                            && partition.replicas().contains(id)
                            && !partition.inSync().contains(id))
                    .count();
            return behind == 0 ? "" : "copying " + Counts.of(behind, "partition");
        });
    }
}
