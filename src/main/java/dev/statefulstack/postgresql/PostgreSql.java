package dev.statefulstack.postgresql;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.Relocation;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.credential.Credential;
import dev.statefulstack.internal.model.health.FatalMessage;
import dev.statefulstack.internal.model.health.HealthCheck;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.systems.system.SystemRule;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.tree.MapNode;
import java.util.List;
import java.util.Objects;

/** The system spec of a standalone PostgreSQL server with the official image. */
@Internal
public final class PostgreSql {
    private static final String PGDATA = "PGDATA";

    /** The data directory up to version 17. Newer images have one directory per major version next to it. */
    private static final String DATA = "/var/lib/postgresql/data";

    private static final int NEW_LAYOUT_SINCE = 18;

    private static final String OTHER_MAJOR =
            "the image's major version differs from the data's. Roll back to the old tag. To upgrade, dump all"
                    + " data to a file with pg_dumpall, start the new version as another StatefulSet, and restore the"
                    + " file with psql";

    public static final SystemSpec SPEC = SystemSpec.of("postgresql", "postgres", "postgresql", "postgis")
            .titles("PostgreSQL")
            // docker-library/postgres 17/bookworm/Dockerfile.
            .data(DATA, PGDATA, "data_directory", "-D")
            // bitnami/charts issue 8346. pg_basebackup writes primary_conninfo; the others are tools that call it.
            .standalone(
                    "(?i)replic|standby|basebackup|primary_conninfo|patroni|repmgr|autoctl|stolon|pgpool",
                    "keep one pod: nothing in the manifests configures replication. For standbys, use"
                            + " StatefulStack.postgresql(name) or an operator such as CloudNativePG, and restore a dump into the new cluster")
            .scaleUp(set -> null)
            .scaleDown(set -> null)
            .relocation(set -> Relocation.orReuseVolumes(
                    "stop the clients that write, and copy each database with pg_dump and pg_restore",
                    ", and correct primary_conninfo on any standby"))
            // PostgreSQL documentation: upgrading a PostgreSQL cluster.
            .upgrading(PostgreSql::dump)
            .downgrading(PostgreSql::dump)
            // docker-library/postgres docker-entrypoint.sh.
            .credentials(Credential.initialPassword(
                    "(POSTGRES|POSTGRESQL)_(POSTGRES_)?PASSWORD",
                    "The command prompts for the new password twice, and runs ALTER USER.",
                    "sh",
                    "-c",
                    "psql -U \"${POSTGRES_USER:-postgres}\" -d postgres -c \"\\\\password\""))
            .health(PostgreSql::health)
            .logMessages(PostgreSqlLogs.TOO_MANY_CLIENTS)
            .fatalMessages(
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
                                    + " Secret; it is used only when the database is initialized"))
            .otherImages("timescaledb|pgvector|postgresql-repmgr")
            .check(new SharedMemoryCheck())
            .rules(
                    new SystemRule(
                            Rule.warning(
                                            "postgres-volume-not-empty",
                                            "a new ext4 volume contains lost+found, and initdb rejects a directory"
                                                    + " that is not empty",
                                            "postgres/postgres initdb.c warn_on_mount_point")
                                    .fixInJava("for a new database, call .env(\"PGDATA\", \"" + DATA + "/pgdata\")"),
                            server -> isVolumeRoot(server) ? "volumeMounts" : "",
                            "the data directory is the root of the volume",
                            "for a new database, set PGDATA=" + DATA
                                    + "/pgdata, a subdirectory of the volume, or mount the PVC with a subPath. Do not"
                                    + " change the path of an existing database"),
                    new SystemRule(
                            Rule.warning(
                                            "postgres-volume-moved",
                                            "since version 18, the image uses a different data directory, and exits if it finds a volume"
                                                    + " at the old path",
                                            "docker-library/postgres docker-entrypoint.sh docker_error_old_databases")
                                    .fixInJava("call .data(\"/var/lib/postgresql\")"),
                            server -> isAtOldPath(server) ? "volumeMounts" : "",
                            "the volume is mounted at " + DATA,
                            "mount it at /var/lib/postgresql"));

    private PostgreSql() {}

    /** Up to 9.6, the first two numbers were the major version. */
    private static Remedy dump(StatefulSetPair set) {
        Version was = Objects.requireNonNull(SPEC.version(set.before()));
        Version is = Objects.requireNonNull(SPEC.version(set.after()));
        return was.major() == is.major() && was.major() >= 10
                ? Remedy.steps()
                : Remedy.fix("keep the version: PostgreSQL " + is + " does not start on a data directory of " + was
                        + ". Create a new StatefulSet with " + is
                        + " and restore the output of pg_dumpall into it, or run pg_upgrade with the"
                        + " binaries of both versions while the server is stopped");
    }

    /** False with a custom command, which may use the directory in any way. */
    private static boolean isVolumeRoot(Server server) {
        String directory = server.variable(PGDATA) == null ? DATA : server.env(PGDATA);
        return !server.mayBeSetElsewhere(PGDATA)
                && Nodes.items(server.container(), "command").isEmpty()
                && (server.variable(PGDATA) != null || !hasNewLayout(server))
                && mountsRootAt(server, directory)
                && server.set().initContainers().stream().noneMatch(init -> Nodes.contains(init, "lost+found"));
    }

    private static boolean isAtOldPath(Server server) {
        return server.variable(PGDATA) == null
                && !server.mayBeSetElsewhere(PGDATA)
                && hasNewLayout(server)
                && mountsRootAt(server, DATA);
    }

    /** An image with no tag or with {@code latest} is the newest version. */
    private static boolean hasNewLayout(Server server) {
        Version version = SPEC.version(server.set());
        ImageReference image = Workload.image(server.container());
        return version != null
                ? version.major() >= NEW_LAYOUT_SINCE
                : image != null
                        && image.digest() == null
                        && (image.tag() == null || image.tag().equals("latest"));
    }

    /** Whether the root of a PVC is mounted exactly at the directory. */
    private static boolean mountsRootAt(Server server, String directory) {
        for (MapNode mount : Nodes.maps(server.container(), "volumeMounts")) {
            boolean isPart = mount.get("subPath") != null || mount.get("subPathExpr") != null;
            if (!isPart
                    && Nodes.text(mount, "mountPath").replaceAll("/$", "").equals(directory.replaceAll("/$", ""))
                    && server.set().hasClaimTemplate(Nodes.text(mount, "name"))) {
                return true;
            }
        }
        return false;
    }

    /** Source: PostgreSQL documentation: pg_isready. */
    static HealthCheck health(Server server) {
        return new HealthCheck(
                        server.text("name"),
                        List.of("pg_isready"),
                        "accepting connections|rejecting connections|no response",
                        answer -> answer.contains("accepting connections") ? "" : answer.strip())
                .unlessToolFails();
    }
}
