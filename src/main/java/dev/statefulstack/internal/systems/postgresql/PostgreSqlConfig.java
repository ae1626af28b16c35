package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The file from which {@code member.py} configures Patroni. It does not depend on the number of members. */
public final class PostgreSqlConfig {
    /** Upstream's prefix, and the user and database of a session, by which {@code status} attributes denials. */
    private static final String LOG_LINE_PREFIX = "%m [%p] %q%u@%d ";

    public static final String FILE = "stack.json";
    static final String RUN = "/var/run/postgresql";
    public static final String TLS_FOLDER = Patroni.FOLDER + "tls";
    public static final String CLIENTS_CA = TLS_FOLDER + "/ca.crt";
    public static final String MEMBERS_CA = SecurePaths.MEMBERS + "/ca.crt";
    public static final String SUPERUSER = "postgres";
    static final String STANDBY = "standby";

    /** The name of a role's password volume is this prefix and the role's index. */
    static final String PASSWORD = "password-";

    /** The key of the databases with a locale. The Job creates them, because it can report a locale that the server rejects. */
    private static final String DATABASES_OF_JOB = "databasesOfJob";

    /** Patroni reads these only from its DCS. Source: patroni/patroni patroni/postgresql/config.py CMDLINE_OPTIONS. */
    public static final List<String> DCS_PARAMETERS = List.of(
            "max_connections",
            "max_locks_per_transaction",
            "max_prepared_transactions",
            "max_replication_slots",
            "max_wal_senders",
            "max_worker_processes",
            "track_commit_timestamp",
            "wal_keep_size",
            "wal_level",
            "wal_log_hints");

    private final Settings settings;
    private final Options options;
    private final PostgreSqlSecurityMode mode;

    PostgreSqlConfig(Settings settings) {
        this.settings = settings;
        options = settings.options();
        mode = PostgreSqlSecurityMode.of(settings.security());
    }

    /** By role. */
    Map<String, Env.SecretKey> passwords() {
        Map<String, Env.SecretKey> passwords = new LinkedHashMap<>();
        passwords.put(SUPERUSER, settings.security().adminPassword());
        passwords.put(STANDBY, options.get(PostgreSqlOptions.REPLICATION));
        options.values(PostgreSqlOptions.DATABASE)
                .forEach(database -> passwords.put(database.owner(), database.password()));
        return passwords;
    }

    /** By role. The volumes are numbered, because not every role name is a valid volume name. */
    Map<String, Storage.Files> passwordFiles() {
        Map<String, Storage.Files> files = new LinkedHashMap<>();
        passwords().forEach((role, key) -> {
            String volume = PASSWORD + files.size();
            files.put(
                    role,
                    new Storage.Files(
                            volume,
                            Patroni.FOLDER + volume,
                            Storage.Files.Source.WATCHED_SECRET,
                            key.secret(),
                            key.key()));
        });
        return files;
    }

    String text() {
        Map<String, String> passwords = new LinkedHashMap<>();
        passwordFiles().forEach((role, file) -> passwords.put(role, file.mountPath() + "/" + file.key()));
        Map<String, String> databases = new TreeMap<>();
        Map<String, String> localized = new TreeMap<>();
        Map<String, DatabaseLocale> locales = DatabaseLocale.byDatabase(options);
        for (Database database : options.values(PostgreSqlOptions.DATABASE)) {
            (locales.containsKey(database.name()) ? localized : databases).put(database.name(), database.owner());
        }
        Map<String, String> own = parameters();
        // A null removes an earlier value from the DCS.
        Map<String, @Nullable String> shared = new TreeMap<>();
        DCS_PARAMETERS.forEach(name -> shared.put(name, own.remove(name)));
        Map<String, @Nullable Object> file = Json.object(
                "founder",
                settings.release() == null ? settings.name() + "-" + settings.firstOrdinal() : null,
                "passwords",
                passwords,
                "databases",
                databases,
                "certificate",
                mode.clientTls().acceptsTls() ? List.of(TLS_FOLDER + "/tls.crt", TLS_FOLDER + "/tls.key") : List.of(),
                "shared",
                shared(shared),
                "patroni",
                patroni(own));
        if (!localized.isEmpty()) {
            file.put(DATABASES_OF_JOB, localized);
        }
        return Json.write(file);
    }

    /** Returns the owner of each database that the file declares. */
    public static Map<String, String> databasesIn(@Nullable MapNode file) {
        Map<String, String> owners = new TreeMap<>(Nodes.strings(file, "databases"));
        owners.putAll(Nodes.strings(file, DATABASES_OF_JOB));
        return owners;
    }

    private Map<String, @Nullable Object> shared(Map<String, @Nullable String> parameters) {
        Map<String, @Nullable Object> shared = Json.object("ttl", 30, "loop_wait", 5, "retry_timeout", 10);
        // Without it, the primary is demoted whenever the DCS is unavailable.
        shared.put("failsafe_mode", true);
        PostgreSqlReplication.of(options).addTo(shared);
        // Patroni drops slots that it does not know, such as those of change data capture.
        shared.put("ignore_slots", List.of(Json.object("type", "logical")));
        shared.put("postgresql", Json.object("use_pg_rewind", true, "parameters", parameters));
        return shared;
    }

    private Map<String, @Nullable Object> patroni(Map<String, String> parameters) {
        String namespace = settings.target().namespace();
        ClientView etcd = options.find(PostgreSqlOptions.ETCD);
        // Patroni's ConfigMaps must not have the stack's labels, or Argo CD and kubectl would prune them.
        Map<String, @Nullable Object> patroni = etcd == null
                ? Json.object(
                        "kubernetes",
                        Json.object(
                                "namespace",
                                namespace,
                                "labels",
                                Json.object(),
                                "scope_label",
                                Patroni.SCOPE_LABEL,
                                "role_label",
                                Labels.STATE))
                : Json.object("namespace", EtcdAccess.keys(settings.name(), namespace, EtcdAccess.authenticates(etcd)));
        Map<String, @Nullable Object> server =
                Json.object("listen", "*:" + Patroni.SQL_PORT, "pgpass", RUN + "/pgpass");
        server.put("use_unix_socket", true);
        // Patroni also opens a replication connection to its own server, where channel binding needs TLS.
        server.put("use_unix_socket_repl", !mode.membersUseTls());
        // A base backup would otherwise wait minutes for a spread checkpoint.
        server.put("basebackup", Json.object("checkpoint", "fast"));
        server.put("pg_hba", hba());
        server.put("parameters", parameters);
        patroni.put("postgresql", server);
        return patroni;
    }

    /** The method md5 accepts SCRAM too, and a Bitnami release may have passwords of both kinds. */
    private List<String> hba() {
        String host = mode.clientTls().acceptsPlaintext() ? "host" : "hostssl";
        String standby = host + " replication,postgres " + STANDBY + " all scram-sha-256";
        List<String> lines = new ArrayList<>(List.of("local all,replication all trust"));
        if (mode.restrictsAccess()) {
            lines.add(standby + " clientcert=verify-ca");
            // Otherwise its password alone would allow logical decoding of the other databases.
            lines.add("host all,replication " + STANDBY + " all reject");
            lines.add("hostssl postgres " + Security.MONITORING_USER + " all scram-sha-256");
        } else {
            lines.add(standby);
        }
        List<String> own = options.values(PostgreSqlOptions.HBA);
        if (!mode.clientTls().acceptsPlaintext() && !own.isEmpty()) {
            // A custom line with "host" would also accept clients without TLS.
            lines.add("hostnossl all,replication all all reject");
        }
        String method = settings.release() == null ? "scram-sha-256" : "md5";
        if (!own.isEmpty()) {
            // Also without a pooler, so that adding one restarts no member.
            lines.add(host + " postgres " + Pooler.USER + " all " + method);
        }
        lines.addAll(own);
        lines.add(host + " all all all " + method);
        return lines;
    }

    private Map<String, String> parameters() {
        long disk = megabytes(settings.storageSize());
        Map<String, String> custom = custom(options);

        Map<String, String> all = new TreeMap<>();
        new PostgreSqlSizing(settings).parameters().forEach((name, megabytes) -> all.put(name, size(megabytes, 1)));
        all.put("max_wal_size", size(Math.min(disk / 10, 16_384), 80));
        // Without a limit, an inactive replication slot fills the volume.
        all.put("max_slot_wal_keep_size", size(disk / 4, 80));
        // A node may have huge pages that the pod must not use.
        all.put("huge_pages", "off");
        all.put("log_line_prefix", LOG_LINE_PREFIX);
        all.put("unix_socket_directories", RUN);
        if (mode.clientTls().acceptsTls()) {
            all.put("ssl", "on");
            all.put("ssl_cert_file", RUN + "/tls.crt");
            all.put("ssl_key_file", RUN + "/tls.key");
        }
        if (mode.hasMembersCertificate()) {
            all.put("ssl_ca_file", MEMBERS_CA);
        }
        if (settings.backup() != null) {
            PostgreSqlBackup.addTo(all);
        }
        if (settings.isExternal()) {
            // Load balancers drop a connection that is idle for some minutes.
            all.put("tcp_keepalives_idle", "60");
        }
        if (FailoverSlots.areIn(settings)) {
            all.putAll(FailoverSlots.parameters());
        }
        Extension.of(options).forEach(extension -> extension.addTo(all));
        all.putAll(custom);
        // Even if empty: the default image would load Timescale's extensions, and no other image could then start.
        all.put(Extension.PRELOAD, Extension.preloaded(options));
        return all;
    }

    /** Returns a parameter's name in lower case. PostgreSQL ignores the case, so checks and overrides must see one spelling. */
    public static @Nullable String canonicalName(@Nullable String parameter) {
        return parameter == null ? null : parameter.toLowerCase(Locale.ROOT);
    }

    /** Returns the parameters of {@code config}. */
    public static Map<String, String> custom(Options options) {
        Map<String, String> custom = new TreeMap<>();
        options.values(PostgreSqlOptions.CONFIG).forEach(line -> custom.put(line.key(), line.value()));
        return custom;
    }

    private static String size(long megabytes, long least) {
        return Math.max(least, megabytes) + "MB";
    }

    private static long megabytes(String quantity) {
        return Objects.requireNonNull(Quantities.parseBytes(quantity)) >> 20;
    }
}
