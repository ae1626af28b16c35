package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.spec.Standalone;
import dev.statefulstack.internal.systems.spec.SystemRule;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Apache BookKeeper's servers, the bookies, with the official image. */
public final class BookKeeper extends OtherServerBase {
    private static final List<String> NAMES =
            List.of("BK_useHostNameAsBookieID", "BK_advertisedAddress", "BK_bookieId");

    public BookKeeper() {
        super("bookkeeper");
    }

    // apache/bookkeeper docker/scripts/common.sh.
    // apache/bookkeeper docker/Dockerfile sets BK_DATA_DIR from release-4.18.0 on.
    @Override
    public Data data() {
        return new Data(
                "/data/bookkeeper",
                List.of(
                        "BK_DATA_DIR",
                        "BK_journalDirectory",
                        "BK_journalDirectories",
                        "BK_ledgerDirectories",
                        "ledgerDirectories"),
                new Data.Move(Version.of(4, 18, 0), "/opt/bookkeeper/data"));
    }

    // apache/bookkeeper conf/bk_server.conf.
    @Override
    public List<String> identities() {
        return List.of("BK_advertisedAddress", "BK_bookieId");
    }

    @Override
    public Standalone standalone() {
        return new Standalone(
                "(?i)zk|zookeeper|metadata",
                "keep one pod: the manifests name no metadata store, through which clients find the bookies. Set"
                        + " BK_metadataServiceUri");
    }

    @Override
    public List<SystemRule> serverRules() {
        return List.of(new SystemRule(
                Rule.warning(
                        "bookkeeper-known-by-address",
                        "by default, a bookie's id is its pod IP, which changes when the pod is replaced; the id then no longer"
                                + " matches its data, and the bookie exits",
                        "apache/bookkeeper conf/bk_server.conf useHostNameAsBookieID"),
                server -> hasNoName(server) ? "env" : "",
                "the bookie has no stable id",
                "for a new cluster, set BK_useHostNameAsBookieID=true"));
    }

    /** A mounted configuration file may set the id. */
    private static boolean hasNoName(Server server) {
        return !server.set().claimTemplates().isEmpty()
                && NAMES.stream().noneMatch(name -> server.variable(name) != null || server.mayBeSetElsewhere(name))
                && server.set().volumes().stream().noneMatch(volume -> volume.get("configMap") != null);
    }

    record Running(SystemSpec spec) implements PlanAndOps {
        // apache/bookkeeper decommission.md.
        @Override
        public Fix scaleDown(StatefulSetPair set) {
            return manualSteps(
                    set,
                    "",
                    "Run bin/bookkeeper shell decommissionbookie for %s, which has stopped, and remove its cookie.");
        }

        @Override
        public List<FatalMessage> fatalMessages() {
            return List.of(
                    // apache/bookkeeper LegacyCookieValidation.checkCookies; apache/pulsar issue 7653.
                    new FatalMessage(
                            "There are directories without a cookie",
                            "the volume is empty, but a bookie with this name is still registered. Re-replicate"
                                    + " its ledgers with bookkeeper shell recover, remove its cookie with bookkeeper shell"
                                    + " cookie_delete, and delete the pod"));
        }
    }

    /**
     * Pulsar's image runs bookies, brokers and ZooKeeper, so the scaling steps are unknown. Source: apache/pulsar issue 7569.
     */
    public static final class Pulsar extends OtherServerBase {
        public Pulsar() {
            super("pulsar", "pulsar", "pulsar-all");
        }

        @Override
        public List<String> identities() {
            return List.of("advertisedAddress", "bookieId");
        }
    }

    record PulsarRunning(SystemSpec spec) implements PlanAndOps {
        @Override
        public @Nullable Fix scaleUp(StatefulSetPair set) {
            return null;
        }

        @Override
        public @Nullable Fix scaleDown(StatefulSetPair set) {
            return null;
        }
    }
}
