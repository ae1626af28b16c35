package dev.statefulstack.internal.systems.postgresql.ops;

import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.systems.postgresql.plan.MajorUpgrade;

/** The log messages of PostgreSQL, Patroni and {@code member.py} that {@code doctor} uses as evidence. */
final class PostgreSqlLogs {
    static final Fact NO_CONNECTION = Fact.cause("all connection slots are in use")
            .why("new clients are refused. Shrink the applications' connection pools, or raise max_connections");

    static final LogMessage TOO_MANY_CLIENTS =
            LogMessage.of("FATAL: +(remaining connection slots are reserved|sorry, too many clients)", NO_CONNECTION);

    private static final String IS_RUNNING = "database system is ready to accept";

    private static final String REINIT =
            "As {copy} has the data, replace that of {pod} with a new copy: in that pod, run"
                    + " patronictl reinit \"$PATRONI_SCOPE\" {pod} --force";

    private PostgreSqlLogs() {}

    static LogMessage[] ofPatroni() {
        return new LogMessage[] {
            TOO_MANY_CLIENTS,
            LogMessage.of("waiting for leader to bootstrap", Fact.empty())
                    .until("bootstrapped from|initialized a new cluster|" + IS_RUNNING),
            LogMessage.of("My wal position exceeds maximum replication lag", Fact.hasData()),
            LogMessage.of(
                            "bootstrap gate: this volume is empty, and so are all others, but",
                            Fact.cause("all members are empty, and Patroni still has the state of an earlier cluster")
                                    .aboutCluster()
                                    .why(
                                            "if there should be data, look for its volumes first. For an empty database, see"
                                                    + " 'Start again with empty volumes' on the PostgreSQL page")
                                    .next("patronictl", "list"))
                    .until("bootstrap gate: (this volume is empty;|this member has joined)|trying to bootstrap"),
            // Sources: patroni/patroni patroni/dcs/etcd.py, which logs this only at its start, and pull request 3580.
            LogMessage.of(
                            "INFO: waiting on etcd",
                            Fact.cause("Patroni cannot use the etcd that holds its leader lock")
                                    .why(
                                            "check that the etcd runs, and that its NetworkPolicy admits this pod. An etcd with authentication needs Patroni 4.1.1 or newer"))
                    .until("Lock owner: |no action\\. I am"),
            // The primary logs the same error without the prefix.
            LogMessage.of(
                            "could not receive data from WAL stream: .*has already been removed"
                                    + "|could not start WAL streaming: .*(can no longer|not in this server's history)",
                            Fact.cause("the primary no longer has the WAL that it needs")
                                    .destructive(REINIT))
                    .until("bootstrapped from|reinitialize in progress"),
            // An empty member copies the primary whatever its own version is.
            LogMessage.of(
                            "data directory was initialized by PostgreSQL version",
                            Fact.cause("its data was initialized by another major version of PostgreSQL")
                                    .why(MajorUpgrade.WRONG_IMAGE))
                    .until(IS_RUNNING),
            LogMessage.of(
                            "FATAL: +(could not (access file|load library)|configuration file .* contains errors)",
                            Fact.cause("PostgreSQL does not start with its configuration")
                                    .why("correct the parameter, or revert the change"))
                    .until(IS_RUNNING + "|no action\\. I am")
        };
    }
}
