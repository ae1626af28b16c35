package dev.statefulstack.internal.systems.catalog;

import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.health.FatalMessage;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.systems.system.SystemRule;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;

/** Apache BookKeeper's servers, the bookies, with the official image. */
final class BookKeeper {
    private static final List<String> NAMES =
            List.of("BK_useHostNameAsBookieID", "BK_advertisedAddress", "BK_bookieId");

    static final SystemSpec SPEC = SystemSpec.of("bookkeeper")
            // apache/bookkeeper docker/scripts/common.sh.
            .data(
                    "/data/bookkeeper",
                    "BK_DATA_DIR",
                    "BK_journalDirectory",
                    "BK_journalDirectories",
                    "BK_ledgerDirectories",
                    "ledgerDirectories")
            // apache/bookkeeper docker/Dockerfile sets BK_DATA_DIR from release-4.18.0 on.
            .dataSince(Version.of(4, 18, 0), "/opt/bookkeeper/data")
            // apache/bookkeeper conf/bk_server.conf.
            .identities("BK_advertisedAddress", "BK_bookieId")
            .standalone(
                    "(?i)zk|zookeeper|metadata",
                    "keep one pod: the manifests name no metadata store, through which clients find the bookies. Set"
                            + " BK_metadataServiceUri")
            .fatalMessages(
                    // apache/bookkeeper LegacyCookieValidation.checkCookies; apache/pulsar issue 7653.
                    new FatalMessage(
                            "There are directories without a cookie",
                            "the volume is empty, but a bookie with this name is still registered. Re-replicate"
                                    + " its ledgers with bookkeeper shell recover, remove its cookie with bookkeeper shell"
                                    + " cookie_delete, and delete the pod"))
            // apache/bookkeeper decommission.md.
            .scaleDown(
                    "", "Run bin/bookkeeper shell decommissionbookie for %s, which has stopped, and remove its cookie.")
            .rules(new SystemRule(
                    Rule.warning(
                            "bookkeeper-known-by-address",
                            "by default, a bookie's id is its pod IP, which changes when the pod is replaced; the id then no longer"
                                    + " matches its data, and the bookie exits",
                            "apache/bookkeeper conf/bk_server.conf useHostNameAsBookieID"),
                    server -> hasNoName(server) ? "env" : "",
                    "the bookie has no stable id",
                    "for a new cluster, set BK_useHostNameAsBookieID=true"));

    /**
     * Pulsar's image runs bookies, brokers and ZooKeeper, so the scaling steps are unknown. Source: apache/pulsar issue 7569.
     */
    static final SystemSpec PULSAR = SystemSpec.of("pulsar", "pulsar", "pulsar-all")
            .identities("advertisedAddress", "bookieId")
            .scaleUp(set -> null)
            .scaleDown(set -> null);

    private BookKeeper() {}

    /** A mounted configuration file may set the id. */
    private static boolean hasNoName(Server server) {
        return !server.set().claimTemplates().isEmpty()
                && NAMES.stream().noneMatch(name -> server.variable(name) != null || server.mayBeSetElsewhere(name))
                && server.set().volumes().stream().noneMatch(volume -> volume.get("configMap") != null);
    }
}
