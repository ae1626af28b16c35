package dev.statefulstack.internal.systems.postgresql.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.PostgreSql;
import dev.statefulstack.internal.systems.spec.ServerConfiguration;
import dev.statefulstack.internal.text.tree.MapNode;

/** Checks the shared memory of any PostgreSQL server, with or without Patroni. */
final class SharedMemoryCheck implements ManifestCheck {
    private static final Rule SMALL = Rule.info(
            "postgres-shared-memory-small",
            "large parallel queries fail with 'could not resize shared memory segment'",
            "bitnami/charts issue 3111");

    @Override
    public void check(Inventory all) {
        for (Server server : Server.inFiles(all.documents(), SharedMemoryCheck::isServer)) {
            if (server.set().containers().stream().noneMatch(SharedMemoryCheck::mountsSharedMemory)
                    && !new ServerConfiguration(server.set(), all).mentions("dynamic_shared_memory_type")) {
                server.report(
                        SMALL,
                        "volumeMounts",
                        "/dev/shm has the container runtime's default of 64 MB",
                        "mount an emptyDir with medium: Memory at /dev/shm");
            }
        }
    }

    /** Sidecars use the image for its clients, and declare no port. */
    private static boolean isServer(MapNode container) {
        return Patroni.runsIn(container)
                || ((PostgreSql.SPEC.recognizes(container) || Patroni.SPEC.runs(container))
                        && (container.get("command") == null || container.get("ports") != null));
    }

    private static boolean mountsSharedMemory(MapNode container) {
        return Nodes.maps(container, "volumeMounts").stream()
                .anyMatch(mount -> Nodes.text(mount, "mountPath").startsWith("/dev/shm"));
    }
}
