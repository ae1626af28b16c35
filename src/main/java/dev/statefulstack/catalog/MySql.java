package dev.statefulstack.catalog;

import dev.statefulstack.change.Credential;
import dev.statefulstack.change.Ending;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.check.Rule;
import dev.statefulstack.plan.Releases;
import dev.statefulstack.system.Probes;
import dev.statefulstack.system.SystemSpec;

/** What is true of the servers of MySQL, and of MariaDB, which came from it, with the official images. */
final class MySql {
    private static final String DATA = "/var/lib/mysql";

    private static final String SQL =
            "At its prompt, type ALTER USER 'root'@'%' IDENTIFIED BY 'the new password'; and the same for every other account"
                    + " that SELECT user, host FROM mysql.user; shows with the old one.";

    /** What tells a server of others: replication, Galera, or a number of its own. */
    private static final String JOINED =
            "(?i)replic|gtid|server.id|report.host|master|galera|wsrep|xtradb|cluster.address";

    /** Sources: docker-library/mysql docker-entrypoint.sh; MySQL documentation: upgrade paths, downgrading. */
    static final SystemSpec MYSQL = SystemSpec.of("mysql")
            .data(DATA, "--datadir", "datadir")
            .alone(
                    JOINED,
                    "keep one pod: nothing in the manifests makes the others replicas of it. For replicas, found an InnoDB"
                            + " Cluster, by hand or with MySQL's operator, and load a dump into it")
            .endings(
                    // logs of MySQL 8.0 and 8.4 and of MariaDB 10.4.
                    new Ending(
                            "Invalid MySQL server|redo log was created with",
                            "this image cannot read the files of the version in the message. Set the old image again and let it"
                                    + " stop cleanly. Then go up over each long-term version (MySQL 8.0, 8.4, 9.7). There is no"
                                    + " way down but a dump (mysqldump, mariadb-dump)"),
                    // logs of MySQL 5.7 and 8.4.
                    new Ending(
                            "Unable to lock ./ibdata1",
                            "another server still uses these files. Find the other pod with this claim (kubectl describe pvc,"
                                    + " \"Used By\") and let it end. Each server needs its own claim: volumeClaimTemplates in a"
                                    + " StatefulSet, strategy Recreate in a Deployment"))
            .growing(set -> null)
            .shrinking(set -> null)
            .releases(Releases.of("mysql:%s", "mysql", "5.7")
                    .series("8.0.46", "2026-04-30")
                    .series("8.4.11", "2032-04-30")
                    .series("9.7.2", "2034-04-21")
                    .way("5.7", "8.0")
                    .way("8.0", "8.1")
                    .way("8.4", "9.0"))
            .upgrading(
                    "Take a backup, since there is no way back, and let util.checkForServerUpgrade() of MySQL Shell look for"
                            + " what the new version no longer knows.",
                    "")
            .downgrading(set ->
                    Remedy.fix("keep the version: an older MySQL does not start on these files. To go back, load a"
                            + " dump into a new server"))
            .credentials(Credential.initialPassword("MYSQL_(ROOT_)?PASSWORD", SQL, "mysql", "-u", "root", "-p"));

    /** Sources: MariaDB/mariadb-docker docker-entrypoint.sh; MariaDB documentation: upgrading between major versions. */
    static final SystemSpec MARIADB = SystemSpec.of("mariadb")
            .data(DATA, "--datadir", "datadir")
            .alone(
                    JOINED,
                    "keep one pod: nothing in the manifests makes the others replicas of it. For replicas, set"
                            + " MARIADB_MASTER_HOST in a set of their own, or take MariaDB's operator")
            .endings(
                    // bitnami/charts pull request 3214, and logs of MariaDB 10.5.
                    new Ending(
                            "It may not be safe to bootstrap the cluster from this node|not safe to bootstrap form this node",
                            "all members were down, and another one has newer data. Look into grastate.dat on each volume: found the"
                                    + " cluster again from the member with safe_to_bootstrap: 1, or else with the highest seqno."
                                    + " From another one, writes are lost"))
            .growing(set -> null)
            .shrinking(set -> null)
            .upgrading(
                    "Take a backup: MariaDB does not support going back.",
                    "Run mariadb-upgrade in each pod, unless MARIADB_AUTO_UPGRADE is set.")
            .downgrading(set -> Remedy.fix(
                    "keep the version: MariaDB does not support going back. Load a dump into a new" + " server"))
            .credentials(
                    Credential.initialPassword("(MYSQL|MARIADB)_(ROOT_)?PASSWORD", SQL, "mariadb", "-u", "root", "-p"))
            .rules(Probes.wrong(
                    Rule.warning(
                            "mariadb-synced-to-live",
                            "a member that copies data, or gives it to another one, is not in sync, so Kubernetes restarts it, and"
                                    + " the copy begins anew",
                            "MariaDB/mariadb-docker healthcheck.sh galera_online"),
                    Probes.LIVENESS,
                    "--galera_online",
                    "the probe asks whether the member is in sync with the others",
                    "ask only for --connect there, and for --galera_online in the readinessProbe"));

    private MySql() {}
}
