package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.values.Quantities;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The split of a pod's memory, in MiB. The image's default is based on the Kubernetes node's memory, which gets the
 * container OOMKilled. Source: apache/cassandra conf/cassandra-env.sh.
 *
 * @param heap half of the memory by default
 * @param direct the limit for off-heap buffers: a quarter of the memory
 */
public record Memory(long heap, long direct) {
    public static final long MIB = 1 << 20;

    /** The limit for compressed object pointers: a slightly larger heap holds fewer objects. */
    static final long LARGEST_HEAP = 31_744;

    static Memory of(Settings settings) {
        String memory = Objects.requireNonNull(
                Objects.requireNonNull(settings.memorySetting()).value());
        String heap = settings.options().find(CassandraOptions.HEAP);
        return of(
                Objects.requireNonNull(Quantities.parseBytes(memory)),
                heap == null ? null : Objects.requireNonNull(Quantities.parseBytes(heap)));
    }

    static Memory of(long memory, @Nullable Long heap) {
        long half = Math.min(memory / 2 / MIB, LARGEST_HEAP);
        return new Memory(heap == null ? half : heap / MIB, memory / 4 / MIB);
    }

    /** Whether threads, off-heap tables and the page cache would have less than a fifth of the memory. */
    public static boolean isTooMuch(long heapAndDirect, long memory) {
        return heapAndDirect > memory / 5 * 4;
    }

    /** The largest heap that leaves enough, in MiB. */
    public static long maxHeap(long memory) {
        return memory / 5 * 4 / MIB - memory / 4 / MIB;
    }

    /** The young generation, by the rule of 4.x's start script: a quarter of the heap, at most 100 MiB a core. */
    long young(String cpu) {
        BigDecimal cores = Objects.requireNonNull(Quantities.parse(cpu));
        return Math.min(heap / 4, 100 * cores.setScale(0, RoundingMode.CEILING).longValue());
    }

    /** Formats a size for the start script and the JVM. */
    static String text(long mebibytes) {
        return mebibytes + "M";
    }
}
