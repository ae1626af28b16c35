package dev.statefulstack.internal.systems.kafka.plan;

import java.util.List;

/**
 * A partition as the brokers describe it.
 *
 * @param leader -1 for none
 * @param replicas the preferred leader first. During a reassignment they include those that are added and removed
 */
public record Partition(
        String topic,
        int number,
        int leader,
        List<Integer> replicas,
        List<Integer> inSync,
        List<Integer> adding,
        List<Integer> removing) {
    /** {@code orders-0}. */
    public String name() {
        return topic + "-" + number;
    }

    public boolean isMoving() {
        return !adding.isEmpty() || !removing.isEmpty();
    }

    /** A partition with the replicas that it should have. */
    record Move(Partition partition, List<Integer> replicas) {
        /** Returns the brokers that have yet to copy it. */
        List<Integer> copies() {
            return replicas.stream()
                    .filter(broker -> !partition.replicas().contains(broker)
                            || partition.adding().contains(broker))
                    .toList();
        }
    }

    /** Returns the reassignment that is in progress, or one that changes nothing. */
    Move currentMove() {
        return new Move(
                this,
                replicas.stream().filter(broker -> !removing.contains(broker)).toList());
    }
}
