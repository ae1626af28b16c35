package dev.statefulstack.etcd;

import dev.statefulstack.stack.MemoryUse;
import dev.statefulstack.stack.Settings;
import java.util.List;

/**
 * Divides a member's memory. etcd limits its Raft log by entries, and not by bytes. It keeps the last entries for followers that lag,
 * and reads all since the last snapshot when it starts. The database is mapped, so the kernel can reclaim its pages.
 */
record EtcdSizing(Settings settings) {
    static final String SNAPSHOT_COUNT = "snapshot-count";
    static final String CATCH_UP_ENTRIES = "snapshot-catchup-entries";

    /** Without it, Go lets its heap grow to twice the live data. */
    static final String GO_LIMIT = "GOMEMLIMIT";

    /** The average write that must fit. Planning for the largest possible one would send the whole database after each short lag. */
    private static final long ENTRY_BYTES = 256 << 10;

    /** Returns at most the default of etcd 3.6. */
    long snapshotCount() {
        return Math.max(1, Math.min(10_000, MemoryUse.limit(settings) / 4 / ENTRY_BYTES));
    }

    /** Returns at most etcd's default. */
    long catchUpEntries() {
        return Math.min(5000, snapshotCount());
    }

    String goLimit() {
        return (MemoryUse.limit(settings) >> 20) * 3 / 4 + "MiB";
    }

    List<MemoryUse> fullServer() {
        return List.of(
                entries(SNAPSHOT_COUNT, snapshotCount()),
                entries(CATCH_UP_ENTRIES, catchUpEntries()),
                new MemoryUse("the process", 64L << 20));
    }

    private MemoryUse entries(String flag, long byDefault) {
        return new MemoryUse(flag, byDefault * ENTRY_BYTES)
                .orConfigured(settings.options().sorted(EtcdConfig.OPTION).get(flag), ENTRY_BYTES, "");
    }
}
