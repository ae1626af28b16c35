package dev.statefulstack.internal.systems.zookeeper;

import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.JvmSizes;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Divides a server's memory. All znodes, sessions and watches are in the heap. */
public record ZooKeeperSizing(Settings settings) implements Sizing {
    /** The maximum heap in MiB. Source: apache/zookeeper bin/zkEnv.sh. */
    public static final String HEAP = "ZK_SERVER_HEAP";

    public static final long UPSTREAM_HEAP = 1000;

    /** The limit for compressed object pointers. */
    private static final long LARGEST_HEAP = 31_744;

    /** Returns half of the memory, in MiB. A small server stays as close to upstream's heap as fits, because it may have data for that. */
    public long defaultHeap() {
        long memory = MemoryUse.limit(settings) >> 20;
        return Math.max(Math.min(memory / 2, LARGEST_HEAP), Math.min(UPSTREAM_HEAP, memory - JVM.bytes() / MIB));
    }

    /** Returns the heap with the user's variables. A {@code -Xmx} in them follows the one that the start script makes. */
    @Override
    public MemoryUse resident() {
        return MemoryUse.ofHeap(heap(name -> Objects.requireNonNullElse(
                settings.envText(name), name.equals(HEAP) ? Long.toString(defaultHeap()) : "")));
    }

    /** Returns the bytes of the heap that a container's variables give; 0 if only the pod knows it. */
    public static long heap(UnaryOperator<String> variables) {
        long ofFlag = JvmSizes.maxHeap(variables.apply("SERVER_JVMFLAGS") + " " + variables.apply("JVMFLAGS"));
        return ofFlag > 0 ? ofFlag : ConfigContract.number(variables.apply(HEAP), 0) * MIB;
    }

    /** Returns the data that fits. The rest of the heap is for the tree, the sessions and garbage. */
    public static long dataIn(long heap) {
        return heap / 3 * 2;
    }

    /** Returns the servers' heap in MiB, or the default if only the pod knows it. */
    public long knownHeap() {
        return resident().bytes() > 0 ? resident().bytes() >> 20 : defaultHeap();
    }

    @Override
    public List<MemoryUse> fullServer() {
        return List.of(resident(), JVM);
    }
}
