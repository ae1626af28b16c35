package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.generate.MemoryUse;
import dev.statefulstack.internal.generate.monitoring.Alert;
import dev.statefulstack.internal.generate.monitoring.CapacityAlerts;
import dev.statefulstack.internal.generate.monitoring.Panel;
import dev.statefulstack.internal.generate.monitoring.Panel.Unit;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Exporter;
import dev.statefulstack.internal.model.Monitor;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;

/** Alerts and panels for Patroni's metrics, and for PostgreSQL's statistics views. Source: prometheus-community/postgres_exporter v0.19 README.md. */
public final class PostgreSqlSignals {
    private static final List<Alert> ALERTS = List.of(
            Alert.critical(
                            "NoPrimary",
                            2,
                            "sum(patroni_primary{$own}) == 0",
                            "No member is the primary.",
                            "Clients cannot write. To fail over, Patroni needs its DCS (the Kubernetes API or etcd) and a "
                                    + "standby with little replication lag.")
                    .exceptIfScrapeFails(),
            Alert.warning(
                            "ReplicaBehind",
                            10,
                            "patroni_replica{$own} > patroni_postgres_streaming{$own}\nor "
                                    + "scalar(max(patroni_xlog_location{$own})) - (patroni_xlog_replayed_location{$own} > 0)"
                                    + " > 64 * 2^20",
                            "{{ $labels.pod }} does not stream from the primary, or is more than 64 MB behind.",
                            "It serves stale data, and a failover to it is slow or loses commits.")
                    .exceptInUpdates(),
            Alert.warning(
                    "ConnectionsNearlyUsed",
                    5,
                    "sum by (pod) (pg_stat_database_numbackends{$own}) / max by (pod) "
                            + "(pg_settings_max_connections{$own}) > 0.8",
                    "More than 80% of max_connections are in use.",
                    "At the limit, new connections are rejected. Shrink the applications' connection pools, call .pooler(), or raise .memory(...) and max_connections."));

    private static final List<Panel> PANELS = List.of(
            Panel.ofPods("Primary", Unit.NUMBER, "patroni_primary{$own}"),
            Panel.ofPods(
                    "Replication lag",
                    Unit.BYTES,
                    "clamp_min(scalar(max(patroni_xlog_location{$own})) - "
                            + "patroni_xlog_replayed_location{$own}, 0) * patroni_replica{$own}"),
            new Panel(
                    "Connections, of max_connections",
                    Unit.RATIO,
                    "{{pod}}",
                    "sum by (pod) (pg_stat_database_numbackends{$own}) / max by (pod) "
                            + "(pg_settings_max_connections{$own})"),
            Panel.by(
                    "datname",
                    "Commits",
                    Unit.PER_SECOND,
                    Panel.rate("pg_stat_database_xact_commit{$own,datname!~\"template.*\"}")),
            Panel.by(
                    "datname",
                    "Rollbacks",
                    Unit.PER_SECOND,
                    Panel.rate("pg_stat_database_xact_rollback{$own,datname!~\"template.*\"}")),
            new Panel(
                    "Longest transaction",
                    Unit.SECONDS,
                    "{{datname}}",
                    "max by (datname) (pg_stat_activity_max_tx_duration{$own,datname!~\"template.*\"})"),
            Panel.by("mode", "Locks", Unit.NUMBER, "pg_locks_count{$own}"),
            Panel.by(
                    "datname",
                    "Blocks that were not in shared_buffers",
                    Unit.PER_SECOND,
                    Panel.rate("pg_stat_database_blks_read{$own,datname!~\"template.*\"}")),
            new Panel(
                    "Size of databases",
                    Unit.BYTES,
                    "{{datname}}",
                    "max by (datname) (pg_database_size_bytes{$own,datname!~\"template.*\"})"),
            Panel.ofPods("Size of the WAL", Unit.BYTES, "pg_wal_size_bytes{$own}"));

    private static final Alert POOL_EXHAUSTED = Alert.warning(
            "PoolExhausted",
            5,
            "pgbouncer_pools_client_maxwait_seconds{$own} > 1",
            "Clients of {{ $labels.database }} wait for a connection in the pooler.",
            "Their queries are slow or time out. Look for long transactions, or raise default_pool_size with .poolerConfig(...).");

    /** A standby's copy of a slot is never active. Source: collector/pg_replication_slot.go. */
    private static final List<Alert> SLOT_ALERTS = List.of(
            Alert.warning(
                    "SlotInactive",
                    15,
                    "max by (slot_name) (pg_replication_slot_slot_is_active{$own,slot_type=\"logical\"}) == 0",
                    "Nobody reads the logical slot {{ $labels.slot_name }}.",
                    "It retains WAL. Start its consumer, or wait for the end of its first snapshot."),
            Alert.critical(
                    "SlotRetainsWal",
                    5,
                    "min by (slot_name) (pg_replication_slot_safe_wal_size_bytes{$own,slot_type=\"logical\"})\n< scalar(max(pg_settings_max_slot_wal_keep_size_bytes{$own})) / 2",
                    "The logical slot {{ $labels.slot_name }} retains more than half of max_slot_wal_keep_size.",
                    "At the limit, PostgreSQL invalidates it, and its consumer needs a new snapshot. Let the consumer catch up, or raise the limit."));

    private static final List<Panel> POOLER_PANELS = List.of(
            Panel.by(
                    "database",
                    "Clients of the pooler",
                    Unit.NUMBER,
                    "pgbouncer_pools_client_active_connections{$own}"),
            Panel.by(
                    "database",
                    "Clients that wait in the pooler",
                    Unit.NUMBER,
                    "pgbouncer_pools_client_waiting_connections{$own}"));

    private static final String IMAGE = "quay.io/prometheuscommunity/postgres-exporter:v0.19.1";
    private static final String PASSWORD = "/etc/exporter/password";

    /** The SSLRequest message and the server's consent. Its length field is 9, not 8, because the prober appends a line break. */
    private static final String BEFORE_TLS = "{send: !!binary AAAACQTSFi8=}, {expect_bytes: S}";

    private PostgreSqlSignals() {}

    /** One exporter queries the primary. If there is no Service for the primary, each member gets an exporter. */
    public static Signals of(Settings settings) {
        boolean hasService = settings.options().find(PostgreSqlOptions.ETCD) == null;
        List<Exporter> exporters = new ArrayList<>();
        for (String host : new PostgreSqlModeler(settings).primaryHosts()) {
            exporters.add(exporter(hasService ? "metrics" : "metrics-" + exporters.size(), host, settings.security()));
        }
        Security security = settings.security();
        PostgreSqlSecurityMode mode = PostgreSqlSecurityMode.of(security);
        Monitor.Tls tls = mode.membersUseTls()
                ? new Monitor.Tls(
                        new Env.SecretKey(security.membersSecret(), "ca.crt"),
                        settings.dns().service(PostgreSqlModeler.readService(settings.name())))
                : null;
        List<Alert> alerts = new ArrayList<>(ALERTS);
        alerts.add(memoryNearlyUsed(settings));
        alerts.add(loginFails(mode.managesRoles()));
        if (settings.backup() != null) {
            alerts.addAll(ArchiveSignals.ALERTS);
            exporters.replaceAll(exporter -> ArchiveSignals.addTo(exporter, settings.name()));
        }
        if (FailoverSlots.areIn(settings)) {
            alerts.addAll(SLOT_ALERTS);
        }
        List<Panel> panels = new ArrayList<>(PANELS);
        if (Pooler.isIn(settings)) {
            alerts.add(POOL_EXHAUSTED);
            panels.addAll(POOLER_PANELS);
        }
        return new Signals("PostgreSQL", alerts, panels, exporters, List.of(PostgreSqlModeler.API), BEFORE_TLS, tls);
    }

    private static Alert memoryNearlyUsed(Settings settings) {
        long ofSessions = MemoryUse.limit(settings)
                - new PostgreSqlSizing(settings).resident().bytes();
        return Alert.warning(
                "MemoryNearlyUsed",
                2,
                CapacityAlerts.memoryAbove(settings.target().namespace(), settings.name(), 0.9, ofSessions),
                "{{ $labels.pod }} uses more than 90% of the memory that shared_buffers leaves.",
                "At the limit, it is OOM-killed. Lower work_mem or the number of connections, or raise .memory(...).");
    }

    private static Alert loginFails(boolean hasOwnRole) {
        return Alert.warning(
                "LoginFails",
                10,
                "pg_up{$own} == 0",
                "The exporter {{ $labels.pod }} cannot log in.",
                "Clients may be unable to connect too. "
                        + (hasOwnRole
                                ? "Check that the stack's Job has created the user monitoring. If its password was rotated,"
                                        + " run the CronJob, and delete this pod."
                                : "If the password of postgres was rotated, delete this pod. Check that no .hba(...) line"
                                        + " rejects postgres."));
    }

    private static Exporter exporter(String purpose, String host, Security security) {
        PostgreSqlSecurityMode mode = PostgreSqlSecurityMode.of(security);
        boolean hasOwnRole = mode.managesRoles();
        String sslMode = mode.verifiesServer()
                ? "verify-full&sslrootcert=" + SecurePaths.CA + "/ca.crt"
                : mode.clientTls().acceptsTls() ? "require" : "disable";
        List<Env> env = List.of(
                Env.of(
                        "DATA_SOURCE_URI",
                        host + ":" + Patroni.SQL_PORT + "/postgres?connect_timeout=3&sslmode=" + sslMode),
                Env.of("DATA_SOURCE_USER", hasOwnRole ? Security.MONITORING_USER : PostgreSqlConfig.SUPERUSER),
                // The exporter strips a trailing line break from a file, as the members do.
                Env.of("DATA_SOURCE_PASS_FILE", hasOwnRole ? PostgreSqlLogins.MONITORING_PASSWORD : PASSWORD));
        Env.SecretKey admin = security.adminPassword();
        List<Storage.Files> files = hasOwnRole
                ? List.of(security.caFiles(), security.monitoringFiles())
                : List.of(new Storage.Files(
                        "password", PASSWORD, Storage.Files.Source.SECRET, admin.secret(), admin.key()));
        return Exporter.of(
                purpose,
                9187,
                IMAGE,
                List.of(),
                env,
                files,
                Port.named(PostgreSqlModeler.SQL, Patroni.SQL_PORT, Port.Role.CLIENT, Port.Protocol.TCP));
    }
}
