package dev.statefulstack.internal.systems.postgresql;

import static dev.statefulstack.internal.generate.ConfigContract.Capacity.MEMORY;
import static dev.statefulstack.internal.generate.ConfigContract.Capacity.VOLUME;
import static dev.statefulstack.internal.generate.ConfigContract.above;
import static dev.statefulstack.internal.generate.ConfigContract.below;
import static dev.statefulstack.internal.generate.ConfigContract.number;
import static dev.statefulstack.internal.generate.ConfigContract.otherThan;

import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.ConfigContract.Size;
import dev.statefulstack.internal.generate.options.Settings;
import java.util.List;
import java.util.Map;

/** What a PostgreSQL stack needs from the values of {@code config}. */
public final class PostgreSqlContract {
    private PostgreSqlContract() {}

    private static final String ON = "on|true|yes|1";
    private static final String OFF = "off|false|no|0";

    public static ConfigContract of(Settings settings) {
        ConfigContract contract = new ConfigContract();
        Map<String, String> custom = PostgreSqlConfig.custom(settings.options());
        long connections = number(custom.get("max_connections"), 100);
        String reserved = "the server does not start unless max_connections exceeds all reserved connections";
        contract.breaks("superuser_reserved_connections", above(connections - 1), reserved);
        // Patroni drops this parameter before PostgreSQL 16.
        contract.impairs(
                "reserved_connections",
                above(connections - 1 - number(custom.get("superuser_reserved_connections"), 3)),
                reserved);
        contract.impairs(
                "superuser_reserved_connections",
                "0",
                "Patroni, backups and the Job cannot connect once the clients fill the server");
        contract.impairs(
                "default_transaction_read_only",
                ON,
                "the primary cannot create roles and databases, or rotate passwords");
        contract.impairs("huge_pages", ON, "the server does not start unless the pod requests huge pages");
        contract.impairs(
                "logging_collector",
                ON,
                "doctor reads the container's log, and nothing deletes log files from the volume");
        contract.impairs(
                "log_destination",
                otherThan(".*stderr.*"),
                "doctor reads the server's messages in the container's log");
        contract.impairs(
                "lc_messages", otherThan("|C|C\\..*|POSIX|en.*"), "doctor and the Job recognize only English messages");
        contract.impairs(
                "max_slot_wal_keep_size", "-1", "the slot of a stopped replica or consumer fills the primary's volume");

        if (settings.replicas() > 1 || settings.release() == null) {
            contract.impairs(
                    "password_encryption",
                    "md5",
                    "pg_hba.conf requires SCRAM, so replicas and Jobs cannot authenticate");
        }
        if (settings.replicas() > 1) {
            replication(contract, settings.replicas());
        }
        if (settings.backup() != null) {
            contract.impairs(
                    "archive_timeout", "0 *[a-z]*", "commits reach the backup store only when a WAL file is full");

        } else if (!custom.containsKey("archive_command") && !custom.containsKey("archive_library")) {
            contract.impairs("archive_mode", ON + "|always", "nothing archives the WAL, so it fills the volume");
        }
        contract.limits(
                PostgreSqlValidator.MEMORY,
                MEMORY,
                75,
                "too little is left for the sessions and Patroni",
                new Size("(shared|wal|temp)_buffers", 8192),
                new Size("(.*_)?work_mem", 1024));
        for (String key : List.of("min_wal_size", "max_wal_size", "wal_keep_size", "max_slot_wal_keep_size")) {
            contract.limits(VOLUME, 75, "the WAL can fill the volume, which stops the server", new Size(key, 1 << 20));
        }
        return contract;
    }

    private static void replication(ConfigContract contract, int members) {
        contract.impairs(
                "max_wal_senders", below(members), "each replica needs one sender, and two while it is cloned");
        contract.impairs("max_replication_slots", below(members - 1L), "Patroni needs a slot for each replica");
        contract.impairs("full_page_writes", OFF, "pg_rewind needs it to rejoin the former primary after a failover");
        contract.impairs(
                "default_transaction_isolation",
                "serializable",
                "a replica rejects such transactions, including those of health checks");
    }
}
