package dev.statefulstack.internal.systems.etcd;

import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.values.Quantities;
import java.util.List;

/**
 * Divides a member's memory. etcd limits its Raft log by entries, and not by bytes. It keeps the last entries for followers that lag,
 * and reads all since the last snapshot when it starts. The database is mapped, so the kernel can reclaim its pages.
 */
public record EtcdSizing(Settings settings) implements Sizing {
    static final String SNAPSHOT_COUNT = "snapshot-count";
    static final String CATCH_UP_ENTRIES = "snapshot-catchup-entries";

    /** Without it, Go lets its heap grow to twice the live data. */
    public static final String GO_LIMIT = "GOMEMLIMIT";

    /** The average write that must fit. Planning for the largest possible one would send the whole database after each short lag. */
    private static final long ENTRY_BYTES = 256 << 10;

    /** Returns at most the default of etcd 3.6. */
    long snapshotCount() {
        return Math.clamp(MemoryUse.limit(settings) / 4 / ENTRY_BYTES, 1, 10_000);
    }

    /** Returns at most etcd's default. */
    long catchUpEntries() {
        return Math.min(5000, snapshotCount());
    }

    /** The largest default quota is eight times the default memory. */
    public static boolean isFarAboveMemory(long quota, Settings settings) {
        Long memory = Quantities.parseBytes(settings.resources().memory());
        return memory != null && quota / 8 > memory;
    }

    @Override
    public MemoryUse resident() {
        return new MemoryUse("the process", 64 * MIB);
    }

    public String goLimit() {
        return (MemoryUse.limit(settings) >> 20) * 3 / 4 + "MiB";
    }

    @Override
    public List<MemoryUse> fullServer() {
        return List.of(
                entries(SNAPSHOT_COUNT, snapshotCount()), entries(CATCH_UP_ENTRIES, catchUpEntries()), resident());
    }

    private MemoryUse entries(String flag, long byDefault) {
        return new MemoryUse(flag, byDefault * ENTRY_BYTES)
                .orConfigured(settings.options().sorted(EtcdConfig.OPTION).get(flag), ENTRY_BYTES, "");
    }
}
