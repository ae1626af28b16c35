package dev.statefulstack.internal.systems.zookeeper.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.systems.spec.ProbeAdvice;
import dev.statefulstack.internal.systems.spec.ServerConfiguration;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeper;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.util.List;

/** Checks any ZooKeeper for the protective settings of {@link ZooKeeperStack}. */
final class ZooKeeperCheck implements ManifestCheck {
    private static final Rule AUTOPURGE = Rule.info(
            "zookeeper-autopurge-off",
            "ZooKeeper keeps every snapshot and transaction log, until the volume is full",
            "31z4/zookeeper-docker Dockerfile: ZOO_AUTOPURGE_PURGEINTERVAL=0");

    private static final Rule COMMAND = Rule.warning(
            "zookeeper-ruok-not-allowed",
            "since 3.5.3, srvr is the only four-letter command that is allowed by default, so the probe always fails",
            "ZooKeeper Administrator's Guide: 4lw.commands.whitelist");

    private static final Rule ORDERED = Rule.warning(
            "zookeeper-ordered-start",
            "the first server waits for a quorum, and Kubernetes creates the other servers only when it is ready",
            "tested on ZooKeeper 3.9.4: without a quorum, srvr prints no mode");

    private static final Rule UNLISTED = Rule.info(
            "zookeeper-servers-unlisted",
            "each server runs standalone, with its own data",
            "ZooKeeper Administrator's Guide: clustered setup");

    /** The variable of the official image, Bitnami's and Confluent's. */
    private static final List<String> PURGE_INTERVALS =
            List.of("ZOO_AUTOPURGE_PURGEINTERVAL", "ZOO_AUTOPURGE_INTERVAL", "ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL");

    @Override
    public void check(Inventory all) {
        for (Server server : Server.inFiles(all.documents(), ZooKeeper.SPEC::recognizes)) {
            ServerConfiguration configuration = new ServerConfiguration(server.set(), all);
            if (configuration.lacks("purge")
                    || PURGE_INTERVALS.stream()
                            .anyMatch(name -> server.env(name).equals("0"))) {
                server.report(
                        AUTOPURGE,
                        "env",
                        "autopurge is off",
                        "set autopurge.purgeInterval to 24 hours; in the official image, ZOO_AUTOPURGE_PURGEINTERVAL=24");
            }
            if (server.replicas() > 1) {
                ensemble(server, configuration);
            }
            Version version = ZooKeeper.SPEC.version(server.set());
            if (version != null && version.isAtLeast(Version.of(3, 5, 3)) && configuration.lacks("4lw")) {
                probes(server);
            }
        }
    }

    private static void ensemble(Server server, ServerConfiguration configuration) {
        if (configuration.lacks("_servers", "server_0", "server_1", "server_$", "dynamicconfigfile")) {
            server.report(
                    UNLISTED,
                    "env",
                    "nothing lists the servers of the ensemble",
                    "list them in ZOO_SERVERS, or as server.N in zoo.cfg");
        }
        if (!server.set().isParallel()
                && server.env("ZOO_SERVERS").contains("server.2")
                && server.command(ProbeAdvice.READINESS, "exec", "command").contains("Mode")) {
            server.reportSet(
                    ORDERED,
                    "spec.podManagementPolicy",
                    "pods start one at a time, and the readiness probe needs a quorum",
                    ProbeAdvice.START_IN_PARALLEL);
        }
    }

    private static void probes(Server server) {
        for (String probe : List.of("startupProbe", "readinessProbe", "livenessProbe")) {
            if (server.command(probe, "exec", "command").contains("imok")) {
                server.report(
                        COMMAND,
                        probe,
                        "the probe sends ruok, which is not in 4lw.commands.whitelist",
                        "set ZOO_4LW_COMMANDS_WHITELIST=srvr,ruok");
                return;
            }
        }
    }
}
