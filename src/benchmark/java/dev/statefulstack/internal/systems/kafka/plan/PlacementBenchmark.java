package dev.statefulstack.internal.systems.kafka.plan;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Plans the reassignment from 48 to 60 brokers in three racks. The former replicas are random, and so ignore the racks. */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Fork(1)
@Warmup(iterations = 2)
@Measurement(iterations = 3)
public class PlacementBenchmark {
    @Param({"10000", "100000"})
    private int count;

    private final List<Partition> partitions = new ArrayList<>();
    private final Map<Integer, String> brokers = new TreeMap<>();

    @Setup
    public void place() {
        Random random = new Random(1);
        List<Integer> ids = new ArrayList<>(IntStream.range(0, 48).boxed().toList());
        for (int i = 0; i < count; i++) {
            Collections.shuffle(ids, random);
            List<Integer> replicas = List.copyOf(ids.subList(0, 3));
            partitions.add(new Partition("t" + i / 50, i % 50, ids.getFirst(), replicas, replicas, List.of(), List.of()));
        }
        IntStream.range(0, 60).forEach(id -> brokers.put(id, "r" + id % 3));
    }

    @Benchmark
    public int plan() {
        return ReplicaPlacement.moves(partitions, brokers, Map.of()).size();
    }
}
