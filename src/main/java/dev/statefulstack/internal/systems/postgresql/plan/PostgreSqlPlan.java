package dev.statefulstack.internal.systems.postgresql.plan;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Relocation;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.system.SystemPlan;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.values.Version;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What a change means for a standalone PostgreSQL server. */
public record PostgreSqlPlan(SystemSpec spec) implements SystemPlan {
    @Override
    public @Nullable Fix scaleUp(StatefulSetPair set) {
        return null;
    }

    @Override
    public @Nullable Fix scaleDown(StatefulSetPair set) {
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
    public Fix upgrade(StatefulSetPair set) {
        return dump(set);
    }

    @Override
    public Fix downgrade(StatefulSetPair set) {
        return dump(set);
    }

    /** Up to 9.6, the first two numbers were the major version. */
    private Fix dump(StatefulSetPair set) {
        Version was = Objects.requireNonNull(spec.version(set.before()));
        Version is = Objects.requireNonNull(spec.version(set.after()));
        return was.major() == is.major() && was.major() >= 10
                ? Fix.steps()
                : Fix.of("keep the version: PostgreSQL " + is + " does not start on a data directory of " + was
                        + ". Create a new StatefulSet with " + is
                        + " and restore the output of pg_dumpall into it, or run pg_upgrade with the"
                        + " binaries of both versions while the server is stopped");
    }
}
