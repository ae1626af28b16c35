package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.WriteLoss;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.settings.ServerSettings;
import dev.statefulstack.internal.systems.catalog.Systems.Known;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Env;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** Checks the options of a PostgreSQL stack. */
public final class PostgreSqlValidator extends ChecksBase {
    public static final Rule ILLEGAL = Rule.fatal(
            "postgres-option-illegal",
            "the server would not start, or would ignore it",
            "patroni/patroni patroni/postgresql/config.py");

    static final Rule TOO_FEW = Rule.error(
            "postgres-writes-wait",
            "with .synchronousReplication(), a commit waits even while no standby is running",
            "patroni/patroni patroni/ha.py, synchronous_mode_strict");

    static final Rule UNSAFE = Rule.error(
            "postgres-writes-unsafe",
            "a commit is acknowledged before it is on two disks",
            "PostgreSQL: synchronous_commit, fsync");

    public static final Rule MEMORY = Rule.warning(
            "postgres-memory-short", "a container that exceeds its memory limit is OOM-killed", "statefulstack");

    /** Source: PostgreSQL documentation: preset options, initdb. */
    private static final String SET_BY_INITDB = "server_encoding|lc_(collate|ctype)|wal_segment_size|data_checksums";

    private static final String COMPUTED =
            "listen_addresses|port|cluster_name|hot_standby|data_directory|(config|hba)_file|unix_socket_directories"
                    + "|primary_(conninfo|slot_name)|synchronous_standby_names|ssl|ssl_(cert|key)_file";

    /** Source: Patroni's recovery_parameters, and transform_postgresql_parameter_value. */
    private static final String RECOVERY =
            "archive_cleanup_command|promote_trigger_file|restore_command|recovery_(end_command|min_apply_delay|target.*)";

    /** Patroni drops parameters that the server does not know. The list is loaded on the first {@code .config}. */
    private static final class Known {
        static final ServerSettings ALL = new ServerSettings("PostgreSQL", Severity.WARNING, "postgresql");

        private Known() {}
    }

    private final Options options;

    public PostgreSqlValidator(Settings settings, Report report) {
        super(settings, report);
        options = settings.options();
    }

    public void run() {
        options.given(PostgreSqlOptions.CONFIG).forEach(this::parameter);
        databases();
        checkReadLag();
        if (options.find(PostgreSqlOptions.ETCD) != null && (Pooler.isIn(settings) || settings.isExternal())) {
            add(
                    ILLEGAL,
                    options.setting(PostgreSqlOptions.ETCD),
                    (Pooler.isIn(settings) ? ".pooler()" : ".external(...)")
                            + " needs the primary's Service, and with etcd there is none",
                    "remove one of the two calls");
        }
        if (options.find(PostgreSqlOptions.SYNCHRONOUS_REPLICATION) != null
                && settings.replicas() < PostgreSqlReplication.LEAST_FOR_STRICT) {
            add(
                    TOO_FEW,
                    options.setting(PostgreSqlOptions.SYNCHRONOUS_REPLICATION),
                    settings.replicas() == 2
                            ? "with two members, writes stop whenever one of them restarts"
                            : "there is no standby",
                    "call .replicas(3), or remove the call: by default, commits wait for a standby whenever one is running");
        }
        if (PostgreSqlReplication.of(options) == PostgreSqlReplication.STRICT) {
            reportNoEffect(
                    WriteLoss.ownCall(options),
                    ".synchronousReplication() overrides it",
                    "remove one of the two calls");
        }
        if (memory() < 256L << 20) {
            add(
                    MEMORY,
                    settings.memorySetting(),
                    "Patroni runs in the same container as the server",
                    "call .memory(\"512Mi\") or more");
        }
    }

    private void checkReadLag() {
        String size = options.find(ReadLag.OPTION);
        if (size != null && !ReadLag.isValid(size)) {
            add(
                    ILLEGAL,
                    options.setting(ReadLag.OPTION),
                    "the lag must be an amount of WAL of at least 1Mi",
                    "write a size such as \"256Mi\"");
        }
    }

    /** Unlimited if the option is invalid, which another finding reports. */
    private long memory() {
        Setting<String> memory = settings.memorySetting();
        Long bytes = memory == null || memory.value() == null ? null : Quantities.parseBytes(memory.get());
        return bytes == null ? Long.MAX_VALUE : bytes;
    }

    private void parameter(Setting<KeyValue> line) {
        String key = line.get().key();
        String value = line.get().value();
        int least = minimum(key);
        PostgreSqlReplication replication = PostgreSqlReplication.of(options);
        if (!key.matches("[a-z_][a-z0-9_.]*") || !value.matches("[^\\p{Cc}\\p{Zl}\\p{Zp}]*")) {
            add(
                    ILLEGAL,
                    line,
                    "the name must be an identifier, and the value on one line",
                    "write a parameter such as \"work_mem\", \"16MB\"");
        } else if (key.matches(COMPUTED)) {
            add(
                    ILLEGAL,
                    line,
                    key + " is set by the stack or by Patroni",
                    key.startsWith("ssl") ? "call .tls(secret)" : "remove it");
        } else if (key.matches(PostgreSqlBackup.OWN_PARAMETERS) && settings.backup() != null) {
            add(
                    ILLEGAL,
                    line,
                    key + " is set by .backup(...)",
                    "remove it, or call .withoutBackup() to archive the WAL yourself");
        } else if (key.matches(SET_BY_INITDB)) {
            add(
                    ILLEGAL,
                    line,
                    key + " is read-only: initdb sets it when the cluster is initialized",
                    key.matches("server_encoding|lc_.*")
                            ? "remove it, and call .locale(database, locale). For another encoding, first run CREATE DATABASE with TEMPLATE template0"
                            : "remove it");
        } else if (value.matches("'[^']*'")) {
            add(ILLEGAL, line, "the quotes would be part of the value", "remove them");
        } else if (value.matches("[0-9]+[KMGT]i")) {
            add(
                    ILLEGAL,
                    line,
                    "PostgreSQL does not accept Kubernetes units",
                    "write " + value.replace('i', 'B').replace('K', 'k'));
        } else if (least >= 0 && (!Names.isDecimal(value, 6) || Integer.parseInt(value) < least)) {
            add(
                    ILLEGAL,
                    line,
                    "Patroni does not accept '" + value + "' for " + key,
                    "write a number of at least " + least);
        } else if (key.equals("wal_level") && !value.matches("replica|logical")) {
            add(ILLEGAL, line, "streaming replication does not work with '" + value + "'", "write replica or logical");
        } else if (replication == PostgreSqlReplication.STRICT && PostgreSqlReplication.isUndoneBy(key, value, true)) {
            add(UNSAFE, line, "it undoes .synchronousReplication()", "remove one of the two");
        } else if (replication == PostgreSqlReplication.SYNCHRONOUS
                && PostgreSqlReplication.isUndoneBy(key, value, settings.replicas() > 1)) {
            add(
                    UNSAFE.as(Severity.WARNING),
                    line,
                    "one failure can lose acknowledged commits",
                    "remove it, or accept that with .mayLoseWrites()");
        } else if (key.matches(RECOVERY)) {
            reportNoEffect(line, "Patroni drops recovery parameters", "remove it");
        } else if (!key.contains(".")) {
            // Names with a dot belong to extensions.
            Version version = settings.imageVersion();
            Version major = version == null ? null : Version.parse(version.major() + ".0");
            add(line, Known.ALL.remark(key, key, major));
            // The server runs without a value that Patroni drops. Patroni ignores spaces around a number.
            String number = value.strip().matches("[+-]?[\\d.].*") ? value.strip() : value;
            Violation invalid = Known.ALL.value(key, key, number, major);
            add(line, invalid == null ? null : invalid.as(Severity.WARNING));
        }
    }

    /** The minimum below which Patroni falls back to its default; negative if there is none. */
    private static int minimum(String parameter) {
        return switch (parameter) {
            case "max_connections" -> 25;
            case "max_locks_per_transaction" -> 32;
            case "max_prepared_transactions" -> 0;
            case "max_replication_slots" -> 4;
            case "max_wal_senders" -> 3;
            case "max_worker_processes" -> 2;
            default -> -1;
        };
    }

    private void databases() {
        Map<String, Env.SecretKey> passwords = new TreeMap<>();
        for (Setting<Database> setting : options.given(PostgreSqlOptions.DATABASE)) {
            Database database = setting.get();
            secretName(setting, database.password().secret());
            key(setting, database.password().secret(), database.password().key());
            Env.SecretKey earlier = passwords.putIfAbsent(database.owner(), database.password());
            if (!isName(database.name()) || !isName(database.owner())) {
                add(
                        ILLEGAL,
                        setting,
                        "a name is empty, longer than 63 bytes, or has a control character",
                        "write a name such as \"shop\"");
            } else if (database.name().matches("postgres|template[01]")
                    || database.owner().matches("postgres|standby|public|none|pg_.*")) {
                add(
                        ILLEGAL,
                        setting,
                        "the name of this database or role is reserved",
                        "name both after the application");
            } else if (earlier != null && !earlier.equals(database.password())) {
                add(
                        ILLEGAL,
                        setting,
                        database.owner() + " already gets its password from the " + earlier,
                        "use the same key, or another owner");
            }
        }
    }

    public static boolean isName(String name) {
        return name.matches("\\P{Cc}+") && name.getBytes(StandardCharsets.UTF_8).length <= 63;
    }
}
