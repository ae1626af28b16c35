package dev.statefulstack.postgresql;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.Relocation;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.systems.system.SystemPlan;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.Version;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What a change means for a standalone PostgreSQL server. */
@Internal
public record PostgreSqlPlan(SystemSpec spec) implements SystemPlan {
    @Override
    public @Nullable Remedy scaleUp(StatefulSetPair set) {
        return null;
    }

    @Override
    public @Nullable Remedy scaleDown(StatefulSetPair set) {
        return null;
    }

    @Override
    public Relocation relocation(Workload set) {
        return Relocation.orReuseVolumes(
                "stop the clients that write, and copy each database with pg_dump and pg_restore",
                ", and correct primary_conninfo on any standby");
    }

    // PostgreSQL documentation: upgrading a PostgreSQL cluster.
    @Override
    public Remedy upgrade(StatefulSetPair set) {
        return dump(set);
    }

    @Override
    public Remedy downgrade(StatefulSetPair set) {
        return dump(set);
    }

    /** Up to 9.6, the first two numbers were the major version. */
    private Remedy dump(StatefulSetPair set) {
        Version was = Objects.requireNonNull(spec.version(set.before()));
        Version is = Objects.requireNonNull(spec.version(set.after()));
        return was.major() == is.major() && was.major() >= 10
                ? Remedy.steps()
                : Remedy.of("keep the version: PostgreSQL " + is + " does not start on a data directory of " + was
                        + ". Create a new StatefulSet with " + is
                        + " and restore the output of pg_dumpall into it, or run pg_upgrade with the"
                        + " binaries of both versions while the server is stopped");
    }
}
