package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.OpenFiles;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.model.TlsMode;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * PgBouncer, as a Deployment in front of the primary's Service. It looks up each user's SCRAM verifier in PostgreSQL, so it has no list of
 * logins. Source: pgbouncer/pgbouncer doc/config.md.
 */
public record Pooler(Settings settings) {
    public static final String COMPONENT = "pooler";
    static final int PORT = 6432;
    public static final String POOL_SIZE = "default_pool_size";

    public static final Option<Amount> CPU =
            Option.withOptionalArgument("poolerCpu", cpu -> cpu.limit() == null ? null : "the limit");
    public static final Option<Amount> MEMORY = Option.of("poolerMemory");

    /**
     * A request and its limit.
     *
     * @param limit null for the default: none for CPU, and the request for memory
     */
    public record Amount(String request, @Nullable String limit) {}

    /** The Job disables no role with a colon, so a removed pooler works until its clients have left. The function that it calls is in a schema of the same name. */
    public static final String USER = "pooler:auth";

    private static final String PASSWORD_FOLDER = SecurePaths.ROOT + COMPONENT;
    static final String PASSWORD = PASSWORD_FOLDER + "/" + SecurePaths.PASSWORD;

    private static final int METRICS_PORT = 9127;
    private static final String FOLDER = "/etc/pooler/";

    public static boolean isIn(Settings settings) {
        return settings.options().find(PostgreSqlOptions.POOLER) != null;
    }

    /** Returns the name of its Deployment, Service and Secret. */
    public static String name(String stack) {
        return stack + "-" + COMPONENT;
    }

    static Storage.Files passwordFile(Settings settings) {
        Env.SecretKey key = settings.options().get(PostgreSqlOptions.POOLER_PASSWORD);
        return new Storage.Files(
                "pooler-user", PASSWORD_FOLDER, Storage.Files.Source.WATCHED_SECRET, key.secret(), key.key());
    }

    public int replicas() {
        return settings.options().get(PostgreSqlOptions.POOLER);
    }

    public CustomStack pods(CustomStack component) {
        String script = Template.load("postgresql/pooler.py")
                .fill(
                        "run",
                        PostgreSqlConfig.RUN,
                        "password-file",
                        PASSWORD,
                        "tls",
                        PostgreSqlConfig.TLS_FOLDER,
                        "port",
                        Integer.toString(PORT),
                        "metrics-port",
                        Integer.toString(METRICS_PORT));
        CustomStack pod = withResources(component)
                .replicas(replicas())
                .user(settings.user(1000))
                .readOnlyRoot()
                .port("pgbouncer", PORT)
                .port("pooler-metrics", METRICS_PORT, Port.Role.METRICS)
                .file(FOLDER + "pooler.py", script)
                .file(FOLDER + "pgbouncer.ini", configuration())
                .command(OpenFiles.raisedFor("python3", FOLDER + "pooler.py"))
                .env("POD_IP", Env.Self.ADDRESS)
                .env("PGHOST", primary())
                .env("PGUSER", USER)
                // PgBouncer stops listening at once, before the Service has dropped the pod.
                .beforeStop("sleep", "5")
                .grace(60);
        if (verifiesServer()) {
            pod = pod.env("PGSSLMODE", "verify-full").env("PGSSLROOTCERT", PostgreSqlConfig.CLIENTS_CA);
        }
        String tls = settings.security().tlsSecret();
        return tls == null ? pod : pod.secretFolder(PostgreSqlConfig.TLS_FOLDER, tls);
    }

    private CustomStack withResources(CustomStack pod) {
        Amount cpu = Objects.requireNonNullElse(settings.options().find(CPU), new Amount("100m", null));
        Amount memory = Objects.requireNonNullElse(settings.options().find(MEMORY), new Amount("256Mi", null));
        return (cpu.limit == null ? pod.cpu(cpu.request) : pod.cpu(cpu.request, cpu.limit))
                .memory(memory.request, Objects.requireNonNullElse(memory.limit, memory.request));
    }

    public StackModel complete(StackModel pods) {
        Group group = pods.groups().getFirst();
        Storage more = new Storage(
                List.of(),
                List.of(Storage.Scratch.ofMemory("run", PostgreSqlConfig.RUN, "1Mi")),
                List.of(passwordFile(settings)));
        StackModel model = pods.withGroups(
                        List.of(group.withStorage(group.storage().with(more))))
                .stateless();
        return settings.monitoring() == null
                ? model
                : model.withService(new ServiceModel(
                        Identity.headless(name(settings.name())),
                        ServiceModel.Kind.BACKENDS,
                        group.identity().role(),
                        Port.withRole(group.ports(), Port.Role.METRICS)));
    }

    private String primary() {
        return settings.dns().service(settings.name());
    }

    /** Not in the first phase of {@code secure}, in which the pooler restarts before the primary has its certificate. */
    private boolean verifiesServer() {
        return PostgreSqlSecurityMode.of(settings.security()).membersUseTls();
    }

    /** Returns the settings that {@code poolerConfig} can change. */
    public Map<String, String> tuning() {
        Map<String, String> all = new TreeMap<>();
        all.put("pool_mode", "transaction");
        // Runs DISCARD ALL after each transaction. A lighter reset would leave the statements of PREPARE to the next
        // client.
        all.put("server_reset_query_always", "1");
        all.put(POOL_SIZE, "10");
        all.put("max_client_conn", "2000");
        // After a failover, the defaults would reject clients for 15 s, and wait minutes for a dead node.
        all.put("server_login_retry", "1");
        all.put("server_connect_timeout", "5");
        all.put("tcp_keepidle", "10");
        all.put("tcp_keepintvl", "5");
        all.put("tcp_user_timeout", "30000");
        // Older JDBC drivers send it.
        all.put("ignore_startup_parameters", "extra_float_digits");
        all.put("log_connections", "0");
        all.put("log_disconnections", "0");
        settings.options().values(PostgreSqlOptions.POOLER_CONFIG).forEach(line -> all.put(line.key(), line.value()));
        return all;
    }

    private String configuration() {
        Map<String, String> all = tuning();
        all.put("listen_addr", "*");
        all.put("listen_port", Integer.toString(PORT));
        all.put("unix_socket_dir", PostgreSqlConfig.RUN);
        // As in pg_hba.conf, md5 accepts SCRAM too.
        all.put("auth_type", settings.release() == null ? "scram-sha-256" : "md5");
        all.put("auth_file", PostgreSqlConfig.RUN + "/users");
        all.put("auth_user", USER);
        all.put("auth_dbname", "postgres");
        all.put("auth_query", "SELECT * FROM \"" + USER + "\".lookup($1)");
        TlsMode tls = PostgreSqlSecurityMode.of(settings.security()).clientTls();
        if (tls.acceptsTls()) {
            all.put("client_tls_sslmode", tls.acceptsPlaintext() ? "prefer" : "require");
            all.put("client_tls_cert_file", PostgreSqlConfig.TLS_FOLDER + "/tls.crt");
            all.put("client_tls_key_file", PostgreSqlConfig.TLS_FOLDER + "/tls.key");
        }
        all.put("server_tls_sslmode", verifiesServer() ? "verify-full" : "prefer");
        if (verifiesServer()) {
            all.put("server_tls_ca_file", PostgreSqlConfig.CLIENTS_CA);
        }
        StringBuilder text = new StringBuilder(
                "[databases]\n* = host=" + primary() + " port=" + Patroni.SQL_PORT + "\n\n[pgbouncer]\n");
        all.forEach((key, value) -> text.append(key + " = " + value + "\n"));
        return text.toString();
    }
}
