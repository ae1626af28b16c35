package dev.statefulstack.internal.systems.kafka.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The reassignments are valid and balanced, and no other has fewer moves. */
class ReplicaPlacementTest {
    private static List<Partition> partitions(Random random, int count, int brokers, IntSupplier factor) {
        List<Integer> ids = new ArrayList<>(IntStream.range(0, brokers).boxed().toList());
        return IntStream.range(0, count)
                .mapToObj(i -> {
                    Collections.shuffle(ids, random);
                    return partition("t" + i / 50, i % 50, List.copyOf(ids.subList(0, factor.getAsInt())));
                })
                .toList();
    }

    private static Partition partition(String topic, int number, List<Integer> replicas) {
        return new Partition(topic, number, replicas.getFirst(), replicas, replicas, List.of(), List.of());
    }

    private static Map<Integer, String> brokers(int count, IntUnaryOperator rack) {
        return IntStream.range(0, count).boxed().collect(Collectors.toMap(id -> id, id -> "r" + rack.applyAsInt(id)));
    }

    private static List<Partition> after(List<Partition> before, List<Partition.Move> moves) {
        Map<String, List<Integer>> moved =
                moves.stream().collect(Collectors.toMap(move -> move.partition().name(), Partition.Move::replicas));
        return before.stream()
                .map(each -> partition(each.topic(), each.number(), moved.getOrDefault(each.name(), each.replicas())))
                .toList();
    }

    private static int copies(List<Partition.Move> moves) {
        return moves.stream().mapToInt(move -> move.copies().size()).sum();
    }

    private static Stream<Integer> replicas(List<Partition> partitions) {
        return partitions.stream().flatMap(each -> each.replicas().stream());
    }

    private static <T> Map<T, Long> counts(Stream<T> items) {
        return items.collect(Collectors.groupingBy(item -> item, Collectors.counting()));
    }

    /** The sum of the squared counts is lowest for the most even distribution. */
    private static long unevenness(Stream<?> items) {
        return counts(items).values().stream().mapToLong(count -> count * count).sum();
    }

    /** Returns every set of brokers that spreads as evenly over the racks as any. */
    private static List<List<Integer>> choices(Map<Integer, String> brokers, int factor) {
        return IntStream.range(0, 1 << brokers.size())
                .filter(bits -> Integer.bitCount(bits) == factor)
                .mapToObj(bits ->
                        BitSet.valueOf(new long[] {bits}).stream().boxed().toList())
                .collect(Collectors.groupingBy(
                        ids -> unevenness(ids.stream().map(brokers::get)), TreeMap::new, Collectors.toList()))
                .firstEntry()
                .getValue();
    }

    @Property(tries = 300, seed = "1")
    void anExhaustiveSearchFindsNothingBetter(@ForAll long seed) {
        Random random = new Random(seed);
        int racks = 1 + random.nextInt(3);
        Map<Integer, String> brokers = brokers(3 + random.nextInt(3), id -> random.nextInt(racks));
        List<Partition> before =
                partitions(random, 1 + random.nextInt(6), 3 + random.nextInt(4), () -> 1 + random.nextInt(3));
        // The fewest moves for each distribution of the replicas.
        Map<List<Integer>, Long> fewest = Map.of(List.of(), 0L);
        for (Partition partition : before) {
            Map<List<Integer>, Long> next = new HashMap<>();
            for (List<Integer> choice : choices(brokers, partition.replicas().size())) {
                int cost = new Partition.Move(partition, choice).copies().size();
                fewest.forEach((placed, moves) -> next.merge(
                        Stream.concat(placed.stream(), choice.stream()).sorted().toList(), moves + cost, Math::min));
            }
            fewest = next;
        }

        List<Partition.Move> moves = ReplicaPlacement.moves(before, brokers, Map.of());

        List<Partition> after = after(before, moves);
        for (int i = 0; i < after.size(); i++) {
            assertThat(choices(brokers, before.get(i).replicas().size()))
                    .contains(after.get(i).replicas().stream().sorted().toList());
        }
        assertThat(100 * unevenness(replicas(after)) + copies(moves))
                .isEqualTo(fewest.entrySet().stream()
                        .mapToLong(each -> 100 * unevenness(each.getKey().stream()) + each.getValue())
                        .min()
                        .orElseThrow());
    }

    @Property(tries = 100, seed = "2")
    void planningAgainAfterABatchAddsNoMove(@ForAll long seed) {
        Random random = new Random(seed);
        int racks = 1 + random.nextInt(4);
        Map<Integer, String> brokers = brokers(5 + random.nextInt(8), id -> random.nextInt(racks));
        List<Partition> before =
                partitions(random, random.nextInt(200), 5 + random.nextInt(8), () -> 1 + random.nextInt(5));

        List<Partition.Move> moves = ReplicaPlacement.moves(before, brokers, Map.of());

        List<Partition.Move> batch = moves.subList(0, moves.size() / 2);
        assertThat(copies(batch) + copies(ReplicaPlacement.moves(after(before, batch), brokers, Map.of())))
                .isEqualTo(copies(moves));
        assertThat(ReplicaPlacement.moves(after(before, moves), brokers, Map.of()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"600, 3, 4", "600, 6, 5", "100000, 20, 25"})
    @Tag("exhaustive")
    void theMovesAreThoseThatTheEmptierBrokersLack(int count, int former, int size) {
        List<Partition> before = partitions(new Random(3), count, former, () -> 3);
        Map<Integer, Long> load = counts(replicas(before));
        long share = 3L * count / size;

        List<Partition.Move> moves = ReplicaPlacement.moves(before, brokers(size, id -> 0), Map.of());

        List<Partition> after = after(before, moves);
        assertThat((long) copies(moves))
                .isEqualTo(IntStream.range(0, size)
                        .mapToLong(id -> Math.max(0, share - load.getOrDefault(id, 0L)))
                        .sum());
        assertThat(counts(replicas(after)).values()).containsOnly(share);
        assertThat(counts(after.stream().map(Partition::leader)).values()).containsOnly(share / 3);
    }

    @ParameterizedTest
    @CsvSource({"2, 0", "5, 100"})
    void anotherFactorKeepsTheLeadersAndTheOtherTopics(int factor, int copies) {
        List<Partition.Move> moves = ReplicaPlacement.moves(
                partitions(new Random(4), 200, 4, () -> 3), brokers(6, id -> 0), Map.of("t1", factor));

        assertThat(moves).hasSize(50).allSatisfy(move -> {
            assertThat(move.partition().topic()).isEqualTo("t1");
            assertThat(move.replicas())
                    .hasSize(factor)
                    .startsWith(move.partition().leader());
        });
        assertThat(copies(moves)).isEqualTo(copies);
    }

    @Test
    void aBrokerThatLeavesIsEmptiedAlsoWithAnotherFactor() {
        List<Partition> before = partitions(new Random(5), 200, 5, () -> 3);

        assertThat(replicas(after(before, ReplicaPlacement.moves(before, brokers(4, id -> 0), Map.of("t1", 4)))))
                .doesNotContain(4);
    }
}
