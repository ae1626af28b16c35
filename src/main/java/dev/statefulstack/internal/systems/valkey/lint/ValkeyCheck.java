package dev.statefulstack.internal.systems.valkey.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.spec.ServerConfiguration;
import dev.statefulstack.internal.systems.valkey.Valkey;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.valkey.ValkeyStack;
import java.util.List;

/** Checks any Valkey or Redis for the protective settings of {@link ValkeyStack}. */
final class ValkeyCheck implements ManifestCheck {
    private static final Rule MAXMEMORY = Rule.info(
            "valkey-maxmemory-unset",
            "the server neither evicts keys nor rejects writes, so it grows until it is OOM-killed",
            "valkey.conf: maxmemory");

    private static final Rule APPEND_ONLY = Rule.info(
            "valkey-append-only-off",
            "a crash loses all writes since the last snapshot, by default up to an hour",
            "valkey.conf: appendonly, save");

    private static final Rule MIN_REPLICAS = Rule.info(
            "valkey-min-replicas-unset",
            "a primary that is cut off keeps acknowledging writes, and discards them when it learns of the failover",
            "valkey.conf: min-replicas-to-write; tested");

    private static final Rule HANDOVER = Rule.info(
            "valkey-stop-without-failover",
            "whenever the primary's pod stops, writes fail until the Sentinels have declared it down",
            "Valkey documentation: Sentinel, down-after-milliseconds");

    @Override
    public void check(Inventory all) {
        for (Workload set : all.sets()) {
            // Further containers with the image are helpers.
            List<Server> servers = Server.inFiles(List.of(set.document()), ValkeyCheck::isServer);
            if (!servers.isEmpty()) {
                ServerConfiguration configuration = new ServerConfiguration(set, all);
                data(servers.getFirst(), configuration);
                if (set.replicas() > 1 && configuration.mentions("get_master_addr_by_name", "sentinel monitor")) {
                    failover(servers.getFirst(), configuration);
                }
            }
        }
    }

    private static boolean isServer(MapNode container) {
        return Valkey.SPEC.recognizes(container)
                && !Nodes.text(container, "name").contains("sentinel")
                && Nodes.maps(container, "ports").stream()
                        .noneMatch(port -> Nodes.integer(port, 0, "containerPort") == 26379);
    }

    private static void data(Server server, ServerConfiguration configuration) {
        // Not maxmemory-policy, which has no effect alone.
        if (!server.text("resources", "limits", "memory").isEmpty()
                && configuration.lacks("maxmemory ", "maxmemory\t", "maxmemory=", "maxmemory\n")) {
            server.report(
                    MAXMEMORY,
                    "resources.limits.memory",
                    "the container has a memory limit, and maxmemory is not set",
                    "set maxmemory to about 40% of the limit: a fork can copy all data, and replicas and clients need buffers");
        }
        ImageReference image = Workload.image(server.container());
        // Bitnami's images turn it on by default.
        if (image != null
                && !image.isBitnami()
                && server.isOnPersistentVolume("/data")
                && configuration.lacks("appendonly")) {
            server.report(
                    APPEND_ONLY,
                    "args",
                    "the server has a PVC, and appendonly is not set",
                    "set appendonly yes. If the server has data, first run CONFIG SET appendonly yes and wait for the rewrite,"
                            + " or it restarts empty");
        }
    }

    /** With one replica, min-replicas-to-write would stop writes whenever it restarts. */
    private static void failover(Server server, ServerConfiguration configuration) {
        if (server.replicas() > 2
                && server.isOnPersistentVolume("/data")
                && configuration.lacks("min_replicas_to_write", "min_slaves_to_write")) {
            server.report(
                    MIN_REPLICAS,
                    "args",
                    "the primary accepts writes without a replica",
                    "set min-replicas-to-write 1 and min-replicas-max-lag 5");
        }
        if (server.set().containers().stream()
                .allMatch(container -> Nodes.find(container, "lifecycle", "preStop") == null)) {
            server.report(
                    HANDOVER,
                    "lifecycle.preStop",
                    "the primary stops without a failover",
                    "add a preStop hook that runs SENTINEL FAILOVER on the primary, and waits until it is a replica");
        }
    }
}
