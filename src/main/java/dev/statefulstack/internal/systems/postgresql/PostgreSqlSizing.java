package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** Divides a member's memory. PostgreSQL has no limit for a session, so the model gives each one sort or hash at a time. */
public record PostgreSqlSizing(Settings settings) implements Sizing {
    private static final String CONNECTIONS = "max_connections";
    private static final String SHARED_BUFFERS = "shared_buffers";
    private static final String WORK = "work_mem";
    private static final String MAINTENANCE = "maintenance_work_mem";
    private static final long SESSION_BYTES = 1536 << 10;

    /** A pgBackRest worker's buffers for compression and uploads. */
    static final long WORKER_MIB = 48;

    /** Returns how many files a backup or a restore copies at once. */
    long backupProcesses() {
        return Math.clamp(settings.wholeCores(), 1, 8);
    }

    String agentMemory() {
        return 256 + (backupProcesses() - 1) * WORKER_MIB + "Mi";
    }

    /** Returns how many WAL files are pushed or fetched at once. Workers mostly wait for the store, so there can be more than cores. */
    long archivers() {
        long wanted = Math.clamp(settings.wholeCores(), 4, 16);
        return Math.clamp(MemoryUse.limit(settings) / MIB / 512, 1, wanted);
    }

    /** Returns the computed parameters, in megabytes. */
    Map<String, Long> parameters() {
        long memory = MemoryUse.limit(settings) / MIB;
        Map<String, Long> all = new TreeMap<>();
        all.put(SHARED_BUFFERS, memory / 4);
        all.put("effective_cache_size", memory * 3 / 4);
        all.put(MAINTENANCE, Math.min(memory / 16, 1024));
        all.put(WORK, Math.clamp(memory / 4 / connections(), 1L, 1024L));
        return all;
    }

    @Override
    public MemoryUse resident() {
        return size(SHARED_BUFFERS, 8192);
    }

    @Override
    public List<MemoryUse> fullServer() {
        // Without huge pages, each process needs 8 bytes for each 4 KiB of shared memory that it has touched.
        long pageTables = resident().bytes() / 512;
        return List.of(
                resident(),
                new MemoryUse(WORK, connections() * size(WORK, 1024).bytes()),
                new MemoryUse(CONNECTIONS, connections() * (SESSION_BYTES + pageTables)),
                size(MAINTENANCE, 1024),
                new MemoryUse("Patroni", 64 * MIB),
                // The first worker runs only now and then.
                new MemoryUse("WAL archiving", settings.backup() == null ? 0 : (archivers() - 1) * WORKER_MIB * MIB));
    }

    @Override
    public List<Rule> ownRules() {
        return List.of(PostgreSqlValidator.MEMORY);
    }

    private long connections() {
        return Math.max(
                1,
                ConfigContract.number(
                        PostgreSqlConfig.custom(settings.options()).get(CONNECTIONS), 100));
    }

    private MemoryUse size(String parameter, long plainUnit) {
        return new MemoryUse(parameter, Objects.requireNonNull(parameters().get(parameter)) * MIB)
                .orConfigured(PostgreSqlConfig.custom(settings.options()).get(parameter), plainUnit, "");
    }
}
