package dev.statefulstack.internal.systems.elasticsearch;

/**
 * The heap of a node. Source: elastic/elasticsearch MachineDependentHeap.java; Elastic documentation.
 *
 * @param mebibytes the initial and the maximum size: the server refuses to start if they differ
 */
public record Heap(long mebibytes) {
    /** Above 31 GiB, the JVM cannot use compressed pointers. */
    static final long MAX_MIB = 31 * 1024;

    /** The minimum of the server's automatic heap sizing. */
    public static final long MIN_MIB = 128;

    /** The page cache, threads and buffers need the rest. */
    static final int MAX_PERCENT = 60;

    private static final int MEBIBYTE = 1 << 20;

    public static Heap of(long bytes) {
        return new Heap(bytes / MEBIBYTE);
    }

    public static Heap ofMemory(long bytes) {
        return new Heap(Math.min(of(bytes / 2).mebibytes, MAX_MIB));
    }

    boolean isOver(long memoryBytes) {
        return mebibytes > MAX_MIB || mebibytes > of(memoryBytes / 100 * MAX_PERCENT).mebibytes;
    }

    /** {@code -Xms2048m -Xmx2048m}. */
    @Override
    public String toString() {
        return "-Xms" + mebibytes + "m -Xmx" + mebibytes + "m";
    }
}
