package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.spec.ProbeAdvice;
import dev.statefulstack.internal.systems.spec.Standalone;
import dev.statefulstack.internal.systems.spec.SystemRule;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** MySQL and its fork MariaDB, with the official images. */
public final class MySql extends OtherServerBase {
    private static final String DATA = "/var/lib/mysql";

    private static final String SQL =
            "At its prompt, type ALTER USER 'root'@'%' IDENTIFIED BY 'the new password'; and the same for every other account"
                    + " that SELECT user, host FROM mysql.user; shows with the old one.";

    /** Settings that suggest replication, Galera, or a server id. */
    private static final String JOINED =
            "(?i)replic|gtid|server.id|report.host|master|galera|wsrep|xtradb|cluster.address";

    private static final List<Credential> CREDENTIALS =
            List.of(Credential.initialPassword("MYSQL_(ROOT_)?PASSWORD", SQL, "mysql", "-u", "root", "-p"));

    /** Sources: docker-library/mysql docker-entrypoint.sh; MySQL documentation: upgrade paths, downgrading. */
    public MySql() {
        super("mysql");
    }

    @Override
    public Data data() {
        return new Data(DATA, List.of("--datadir", "datadir"));
    }

    @Override
    public Standalone standalone() {
        return new Standalone(
                JOINED,
                "keep one pod: the manifests configure no replication. For replicas, create an InnoDB"
                        + " Cluster, manually or with the MySQL Operator, and load a dump into it");
    }

    @Override
    public List<Releases> releases() {
        return List.of(Releases.of("mysql:%s", "mysql", "5.7")
                .series("8.0.46", "2026-04-30")
                .series("8.4.11", "2032-04-30")
                .series("9.7.2", "2034-04-21")
                .upgradePath("5.7", "8.0")
                .upgradePath("8.0", "8.1")
                .upgradePath("8.4", "9.0"));
    }

    @Override
    public List<Credential> credentials(MapNode container) {
        return CREDENTIALS;
    }

    record Running(SystemSpec spec) implements PlanAndOps {
        @Override
        public @Nullable Fix scaleUp(StatefulSetPair set) {
            return null;
        }

        @Override
        public @Nullable Fix scaleDown(StatefulSetPair set) {
            return null;
        }

        @Override
        public Fix upgrade(StatefulSetPair set) {
            return manualSteps(
                    set,
                    "Take a backup, because you cannot roll back. Run util.checkForServerUpgrade() in MySQL Shell to find"
                            + " what the new version no longer supports.",
                    "");
        }

        @Override
        public Fix downgrade(StatefulSetPair set) {
            return Fix.of("keep the version: an older MySQL does not start on these files. To downgrade, load a"
                    + " dump into a new server");
        }

        @Override
        public List<FatalMessage> fatalMessages() {
            return List.of(
                    // logs of MySQL 8.0 and 8.4 and of MariaDB 10.4.
                    new FatalMessage(
                            "Invalid MySQL server|redo log was created with",
                            "this image cannot read the data files of the version in the message. Roll back to the old image and shut it"
                                    + " down cleanly. Then upgrade through each LTS version (MySQL 8.0, 8.4, 9.7). A downgrade"
                                    + " needs a dump (mysqldump, mariadb-dump)"),
                    // logs of MySQL 5.7 and 8.4.
                    new FatalMessage(
                            "Unable to lock ./ibdata1",
                            "another server still uses these files. Find the other pod with this PVC (kubectl describe pvc,"
                                    + " \"Used By\") and wait until it has terminated. Each server needs its own PVC: volumeClaimTemplates in a"
                                    + " StatefulSet, strategy Recreate in a Deployment"));
        }
    }

    /** Sources: MariaDB/mariadb-docker docker-entrypoint.sh; MariaDB documentation: upgrading between major versions. */
    public static final class MariaDb extends OtherServerBase {
        private static final List<Credential> CREDENTIALS = List.of(
                Credential.initialPassword("(MYSQL|MARIADB)_(ROOT_)?PASSWORD", SQL, "mariadb", "-u", "root", "-p"));

        public MariaDb() {
            super("mariadb");
        }

        @Override
        public Data data() {
            return new Data(DATA, List.of("--datadir", "datadir"));
        }

        @Override
        public Standalone standalone() {
            return new Standalone(
                    JOINED,
                    "keep one pod: the manifests configure no replication. For replicas, set"
                            + " MARIADB_MASTER_HOST in a separate StatefulSet, or use the MariaDB Operator");
        }

        @Override
        public List<Credential> credentials(MapNode container) {
            return CREDENTIALS;
        }

        @Override
        public List<SystemRule> serverRules() {
            return List.of(ProbeAdvice.unsuitable(
                    Rule.warning(
                            "mariadb-synced-to-live",
                            "the joiner and the donor of a state transfer are not in sync, so Kubernetes restarts them, and"
                                    + " the transfer starts over",
                            "MariaDB/mariadb-docker healthcheck.sh galera_online"),
                    ProbeAdvice.LIVENESS,
                    "--galera_online",
                    "the probe checks that the member is in sync with the cluster",
                    "use only --connect here, and --galera_online in the readinessProbe"));
        }
    }

    record MariaDbRunning(SystemSpec spec) implements PlanAndOps {
        @Override
        public @Nullable Fix scaleUp(StatefulSetPair set) {
            return null;
        }

        @Override
        public @Nullable Fix scaleDown(StatefulSetPair set) {
            return null;
        }

        @Override
        public Fix upgrade(StatefulSetPair set) {
            return manualSteps(
                    set,
                    "Take a backup: MariaDB does not support downgrades.",
                    "Run mariadb-upgrade in each pod, unless MARIADB_AUTO_UPGRADE is set.");
        }

        @Override
        public Fix downgrade(StatefulSetPair set) {
            return Fix.of("keep the version: MariaDB does not support downgrades. Load a dump into a new server");
        }

        @Override
        public List<FatalMessage> fatalMessages() {
            return List.of(
                    // bitnami/charts pull request 3214, and logs of MariaDB 10.5.
                    new FatalMessage(
                            "It may not be safe to bootstrap the cluster from this node|not safe to bootstrap form this node",
                            "all members were down, and another one has newer data. Read grastate.dat on each volume, and bootstrap the"
                                    + " cluster from the member with safe_to_bootstrap: 1, or else with the highest seqno."
                                    + " Bootstrapping from any other member loses writes"));
        }
    }
}
