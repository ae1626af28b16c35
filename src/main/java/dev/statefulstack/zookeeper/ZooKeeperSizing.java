package dev.statefulstack.zookeeper;

import dev.statefulstack.plan.Env;
import dev.statefulstack.stack.MemoryUse;
import dev.statefulstack.stack.Setting;
import dev.statefulstack.stack.Settings;
import java.util.List;

/** Divides a server's memory. All znodes, sessions and watches are in the heap. */
record ZooKeeperSizing(Settings settings) {
    /** The maximum heap in MiB. Source: apache/zookeeper bin/zkEnv.sh. */
    static final String HEAP = "ZK_SERVER_HEAP";

    private static final long UPSTREAM_HEAP = 1000;

    /** The limit for compressed object pointers. */
    private static final long LARGEST_HEAP = 31_744;

    /** The MiB for classes, threads and network buffers. */
    private static final long OUTSIDE_HEAP = 256;

    /** Returns half of the memory, in MiB. A small server stays as close to upstream's heap as fits, because it may have data for that. */
    long defaultHeap() {
        long memory = MemoryUse.limit(settings) >> 20;
        return Math.max(Math.min(memory / 2, LARGEST_HEAP), Math.min(UPSTREAM_HEAP, memory - OUTSIDE_HEAP));
    }

    /** Returns the heap with the user's variables. A {@code -Xmx} in them follows the one that the start script makes. */
    MemoryUse heap() {
        MemoryUse heap = MemoryUse.ofHeap(defaultHeap() << 20);
        for (Setting<Env> variable : settings.envSettings()) {
            if (variable.get().name().equals(HEAP)) {
                heap = heap.orConfigured(
                        variable.get().source() instanceof Env.Text value ? value.text() : "", 1 << 20, "");
            }
        }
        MemoryUse ofFlag = MemoryUse.ofJavaOptions(settings);
        return ofFlag.bytes() > 0 ? ofFlag : heap;
    }

    /** Returns the servers' heap in MiB, so that the restore test passes no backup that they cannot load. */
    long heapOfRestoreTest() {
        return heap().bytes() > 0 ? heap().bytes() >> 20 : defaultHeap();
    }

    List<MemoryUse> fullServer() {
        return List.of(heap(), new MemoryUse("the JVM", OUTSIDE_HEAP << 20));
    }
}
