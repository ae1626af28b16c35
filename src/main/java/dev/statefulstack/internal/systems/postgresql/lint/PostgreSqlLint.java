package dev.statefulstack.internal.systems.postgresql.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.postgresql.PostgreSql;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemRule;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;

/** The lint rules of a standalone PostgreSQL server. */
public record PostgreSqlLint(SystemSpec spec) implements SystemLint {
    private static final int NEW_LAYOUT_SINCE = 18;

    @Override
    public List<ManifestCheck> checks() {
        return List.of(new SharedMemoryCheck());
    }

    @Override
    public List<SystemRule> serverRules() {
        return List.of(
                new SystemRule(
                        Rule.warning(
                                        "postgres-volume-not-empty",
                                        "a new ext4 volume contains lost+found, and initdb rejects a directory"
                                                + " that is not empty",
                                        "postgres/postgres initdb.c warn_on_mount_point")
                                .fixInJava("for a new database, call .env(\"PGDATA\", \"" + PostgreSql.DATA
                                        + "/pgdata\")"),
                        server -> isVolumeRoot(server) ? "volumeMounts" : "",
                        "the data directory is the root of the volume",
                        "for a new database, set PGDATA=" + PostgreSql.DATA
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
                        "the volume is mounted at " + PostgreSql.DATA,
                        "mount it at /var/lib/postgresql"));
    }

    /** False with a custom command, which may use the directory in any way. */
    private static boolean isVolumeRoot(Server server) {
        String directory = server.variable(PostgreSql.PGDATA) == null ? PostgreSql.DATA : server.env(PostgreSql.PGDATA);
        return !server.mayBeSetElsewhere(PostgreSql.PGDATA)
                && Nodes.items(server.container(), "command").isEmpty()
                && (server.variable(PostgreSql.PGDATA) != null || !hasNewLayout(server))
                && mountsRootAt(server, directory)
                && server.set().initContainers().stream().noneMatch(init -> Nodes.contains(init, "lost+found"));
    }

    private static boolean isAtOldPath(Server server) {
        return server.variable(PostgreSql.PGDATA) == null
                && !server.mayBeSetElsewhere(PostgreSql.PGDATA)
                && hasNewLayout(server)
                && mountsRootAt(server, PostgreSql.DATA);
    }

    /** An image with no tag or with {@code latest} is the newest version. */
    private static boolean hasNewLayout(Server server) {
        Version version = PostgreSql.SPEC.version(server.set());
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
}
