package dev.statefulstack.internal.systems.valkey.ops;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Administration;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.systems.valkey.Valkey;
import java.util.List;

/** How to check, diagnose and administer Valkey and Redis. */
public record ValkeyOps(SystemSpec spec) implements SystemOps {
    @Override
    public HealthCheck health(Server server) {
        return ValkeyHealth.question(server);
    }

    @Override
    public Administration administration() {
        return new ValkeyAdministration();
    }

    // The line has no errno: each attempt fills the space that the previous one released.
    @Override
    public List<LogMessage> logMessages() {
        return List.of(
                LogMessage.volumeFull("Short write while writing to the AOF file")
                        .until("AOF write error looks solved"),
                ValkeyPromotion.WAITING);
    }

    /** A stack's server becomes ready only as the primary, or as a fully synced replica. */
    @Override
    public boolean isReplicated(Workload set) {
        return set.containers().stream()
                .anyMatch(container -> Nodes.contains(container, "/etc/valkey/ready.sh")
                        || Nodes.contains(container, "/etc/redis/ready.sh"));
    }

    // Clients of replicated servers ask the Sentinels.
    @Override
    public List<String> clientServices(Workload set, String group) {
        return isReplicated(set) ? List.of() : List.of(group);
    }

    // Sentinel promotes the survivor.
    @Override
    public Recovery recovery() {
        return loss -> List.of();
    }

    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
                // redis/redis and valkey-io/valkey src/rdb.c, src/rdb.h.
                new FatalMessage(
                        "Can't handle RDB format version",
                        "a newer server wrote the data, or Redis 7.4 or later did and this is Valkey 8. Roll back to"
                                + " the old image: this one cannot read the files"),
                // Tried with Redis 8.0.
                new FatalMessage(
                        "The RDB file contains (AUX )?module data I can't load",
                        "the data needs a module that is not loaded. Add a loadmodule line for it, with"
                                + " .config(\"loadmodule\", path) in a stack. The image of Redis 8 has its modules in "
                                + Valkey.MODULES),
                // redis/redis and valkey-io/valkey src/aof.c loadSingleAppendOnlyFile.
                new FatalMessage(
                                "Bad file format reading the append only file|Unexpected end of file reading the append only file",
                                "the append-only file (AOF) is corrupt. Copy /data to a safe place, start the pod with the command"
                                        + " sleep infinity, and run redis-check-aof --fix: it discards everything after the damage",
                                "redis-cli",
                                "role")
                        .destructive(
                                "Or, as {copy} has the data: delete {pod} and its PVC, and it does a full resync"));
    }
}
