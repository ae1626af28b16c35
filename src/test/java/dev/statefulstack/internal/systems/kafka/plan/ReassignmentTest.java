package dev.statefulstack.internal.systems.kafka.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ReassignmentTest {
    @Test
    void eachBrokerReceivesItsOwnShareOfABatch() {
        List<Partition.Move> moves = new ArrayList<>();
        Map<String, Map<Integer, Long>> sizes = new HashMap<>();
        int[][] targetsAndGibibytes = {{1, 6}, {1, 6}, {2, 50}, {1, 4}, {2, 1}, {3, 6}};
        for (int[] row : targetsAndGibibytes) {
            Partition partition = new Partition("logs", moves.size(), 0, List.of(0), List.of(0), List.of(), List.of());
            moves.add(new Partition.Move(partition, List.of(row[0])));
            sizes.put(partition.name(), Map.of(0, (long) row[1] << 30));
        }

        assertThat(Reassignment.batch(moves, sizes))
                .extracting(move -> move.partition().number())
                .containsExactly(0, 2, 3, 5);
    }
}
