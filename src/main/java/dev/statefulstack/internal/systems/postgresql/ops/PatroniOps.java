package dev.statefulstack.internal.systems.postgresql.ops;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Administration;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlModeler;
import dev.statefulstack.internal.systems.postgresql.plan.MajorUpgrade;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;
import java.util.stream.Stream;

/** How to check, diagnose and administer PostgreSQL with Patroni. */
public record PatroniOps(SystemSpec spec) implements SystemOps {
    /** With the leader lock in etcd, no pod has a role label, so no Service leads to the primary. */
    @Override
    public List<String> clientServices(Workload set, String stack) {
        Server server = Patroni.ofStack(set);
        if (server == null) {
            return List.of();
        }
        String reads = PostgreSqlModeler.readService(stack);
        return server.variable(Patroni.ETCD) == null ? List.of(stack, reads) : List.of(reads);
    }

    @Override
    public HealthCheck health(Server server) {
        return Patroni.runsIn(server.container()) ? PatroniHealth.of(server) : PostgreSqlOps.isReady(server);
    }

    @Override
    public List<HealthCheck> healthChecks(Workload set, String pod) {
        return Stream.concat(PostgreSqlSessions.of(set, pod).stream(), SlotHealth.checks(set).stream())
                .toList();
    }

    @Override
    public Administration administration() {
        return new PostgreSqlAdministration();
    }

    @Override
    public List<LogMessage> logMessages() {
        return List.of(PostgreSqlLogs.ofPatroni());
    }

    @Override
    public boolean isReplicated(Workload set) {
        return Patroni.ofStack(set) != null;
    }

    @Override
    public Recovery recovery() {
        return PatroniRecovery::commands;
    }

    // patroni/patroni patroni/ha.py _run_cycle. The other members have another database, so they are no copy of
    // this one.
    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
                new FatalMessage(
                        "system ID mismatch, node .* belongs to a different cluster",
                        "the volume holds a different database than the one registered in Patroni's DCS, and may be its only copy. Keep it,"
                                + " and do not run patronictl reinit. 'Most disks are lost' on the manual's page 'Lost disks' shows how"
                                + " to recover it"),
                // member.py exits with it.
                new FatalMessage(
                        "data directory was initialized by PostgreSQL version [0-9]+, and the image has",
                        MajorUpgrade.WRONG_IMAGE));
    }
}
