package dev.statefulstack.internal.systems.postgresql.ops;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;

/** How to check and diagnose a standalone PostgreSQL server. */
public record PostgreSqlOps(SystemSpec spec) implements SystemOps {
    private static final String OTHER_MAJOR =
            "the image's major version differs from the data's. Roll back to the old tag. To upgrade, dump all"
                    + " data to a file with pg_dumpall, start the new version as another StatefulSet, and restore the"
                    + " file with psql";

    @Override
    public HealthCheck health(Server server) {
        return isReady(server);
    }

    @Override
    public List<LogMessage> logMessages() {
        return List.of(PostgreSqlLogs.TOO_MANY_CLIENTS);
    }

    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
                // postgres/postgres miscinit.c ValidatePgVersion.
                new FatalMessage(
                        "data directory was initialized by PostgreSQL version(?! [0-9]+, and the image has)",
                        OTHER_MAJOR),
                // postgres/postgres initdb.c warn_on_mount_point.
                new FatalMessage(
                        "It contains a lost.found directory",
                        "the data directory is the root of the volume, which contains lost+found. Set"
                                + " PGDATA=/var/lib/postgresql/data/pgdata, a subdirectory of the volume, or mount the PVC"
                                + " with subPath: pgdata"),
                // postgres/postgres miscinit.c checkDataDir; docker-library/postgres Dockerfile.
                new FatalMessage(
                        "data directory .* has wrong ownership|data directory .* has invalid permissions",
                        "the data directory must belong to the server's user and have mode 0700. Debian images use"
                                + " user 999, Alpine images 70: set runAsUser to the owner of the data, or run chown -R and"
                                + " chmod 700 on it in an init container as root"),
                // docker-library/postgres docker-entrypoint.sh docker_error_old_databases.
                new FatalMessage(
                        "there appears to be PostgreSQL data in",
                        "since version 18, the volume must be mounted at /var/lib/postgresql, not at /var/lib/postgresql/data. If"
                                + " it holds data of an older version, first roll back to the old image and dump the data"
                                + " with pg_dumpall"),
                // postgres/postgres xlogrecovery.c InitWalRecovery.
                new FatalMessage(
                                "could not locate a valid checkpoint record",
                                "the WAL is corrupt, often because two pods used one volume. Copy"
                                        + " the files to a safe place first. Then restore a backup. The last resort is pg_resetwal -f on"
                                        + " another copy: it loses the last transactions and can leave data inconsistent")
                        .destructive("Or, as {copy} has the data: delete {pod} and its PVC"),
                // docker-library/postgres, docker-library/mysql and MariaDB/mariadb-docker docker-entrypoint.sh.
                new FatalMessage(
                        "Database is uninitialized and",
                        "the data directory is empty. If there was data, first check where the volume is mounted. For a new"
                                + " database, set POSTGRES_PASSWORD, MYSQL_ROOT_PASSWORD or MARIADB_ROOT_PASSWORD from a"
                                + " Secret; it is used only when the database is initialized"));
    }

    /** Source: PostgreSQL documentation: pg_isready. */
    static HealthCheck isReady(Server server) {
        return new HealthCheck(
                        server.text("name"),
                        List.of("pg_isready"),
                        "accepting connections|rejecting connections|no response",
                        answer -> answer.contains("accepting connections") ? "" : answer.strip())
                .unlessToolFails();
    }
}
