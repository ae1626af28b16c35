package dev.statefulstack.internal.systems.etcd.lint;

import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.etcd.Etcd;
import dev.statefulstack.internal.systems.spec.ProbeAdvice;
import dev.statefulstack.internal.systems.spec.ServerConfiguration;
import dev.statefulstack.internal.text.values.ImageReference;

/** Checks any etcd for the protective settings of {@link EtcdStack}. */
final class EtcdCheck implements ManifestCheck {
    private static final Rule COMPACTION = Rule.info(
            "etcd-compaction-off",
            "unless a client compacts it, the history grows until it reaches the quota, and etcd then rejects all writes",
            "etcd documentation: maintenance, history compaction");

    private static final Rule CORRUPTION = Rule.info(
            "etcd-corruption-check-off",
            "a member whose data differs from the others' keeps serving it, and no alarm is raised",
            "etcd documentation: data corruption");

    private static final Rule DATA = Rule.warning(
            "etcd-data-dir-unset",
            "etcd then writes to its working directory, so a member loses its data with its container",
            "etcd documentation: configuration options, --data-dir");

    private static final Rule ORDERED = Rule.warning(
            "etcd-ordered-start",
            "the first member waits for a quorum, and Kubernetes creates the other members only when it is ready",
            "etcd documentation: monitoring, health check");

    private static final Rule UNLISTED = Rule.info(
            "etcd-members-unlisted",
            "each member bootstraps a cluster of its own",
            "etcd documentation: clustering guide");

    @Override
    public void check(Inventory all) {
        for (Server server : Server.inFiles(all.documents(), Etcd.SPEC::recognizes)) {
            // The image also runs proxies, and sidecars with etcdctl.
            if (server.set().isMain(server.container())
                    && !server.set().claimTemplates().isEmpty()) {
                check(server, new ServerConfiguration(server.set(), all));
            }
        }
    }

    private static void check(Server server, ServerConfiguration configuration) {
        if (configuration.lacks("auto_compaction_retention")) {
            server.report(
                    COMPACTION,
                    "args",
                    "automatic compaction is off",
                    "set --auto-compaction-retention=1h, or ETCD_AUTO_COMPACTION_RETENTION");
        }
        if (server.replicas() > 1
                && configuration.lacks("corrupt_check_time", "compact_hash_check", "compacthashcheck")) {
            server.report(
                    CORRUPTION,
                    "args",
                    "the members never compare their data",
                    "set --feature-gates=CompactHashCheck=true; before etcd 3.6, --experimental-compact-hash-check-enabled=true");
        }
        if (server.replicas() > 1) {
            members(server, configuration);
        }
        ImageReference image = Workload.image(server.container());
        // Bitnami's image sets ETCD_DATA_DIR.
        if (image != null
                && !image.isBitnami()
                && server.text("workingDir").isEmpty()
                && configuration.lacks("data_dir", "config_file", "cd /")) {
            server.report(DATA, "args", "--data-dir is not set", "set it to a directory on the PVC");
        }
    }

    private static void members(Server server, ServerConfiguration configuration) {
        if (configuration.lacks(
                "initial_cluster=",
                "initial_cluster ",
                "initial_cluster:",
                "initial_cluster\n",
                "discovery",
                "config_file")) {
            server.report(UNLISTED, "args", "--initial-cluster is not set", "list every member in it");
        }
        if (!server.set().isParallel()
                && Etcd.setting(server, "--initial-cluster").contains(",")
                && server.text("readinessProbe", "httpGet", "path").equals("/readyz")) {
            server.reportSet(
                    ORDERED,
                    "spec.podManagementPolicy",
                    "pods start one at a time, and /readyz needs a quorum",
                    ProbeAdvice.START_IN_PARALLEL);
        }
    }
}
