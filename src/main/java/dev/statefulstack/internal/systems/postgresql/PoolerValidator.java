package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.AmountRules;
import dev.statefulstack.internal.model.Framework;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.plan.Env;
import dev.statefulstack.postgresql.RoleAttribute;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Checks the pooler's options, and that the connections of the applications or of the pooler fit into {@code max_connections}. */
public final class PoolerValidator extends ChecksBase {
    static final Rule ILLEGAL = Rule.fatal(
            "postgres-pooler-illegal",
            "PgBouncer would not start, or would not serve the stack's logins",
            "pgbouncer/pgbouncer doc/config.md");
    static final Rule TOO_MANY = Rule.warning(
            "postgres-connections-short",
            "when the pools fill up, PostgreSQL rejects new connections",
            "PostgreSQL: max_connections, superuser_reserved_connections");
    static final Rule HIDDEN = Rule.warning(
            "postgres-pooler-hides-address",
            "PostgreSQL sees the address of the pooler, and not that of its client",
            "statefulstack");

    static final Rule PRIVILEGED = Rule.warning(
            "postgres-pooler-refuses-login",
            "the pooler gets no password hash of a superuser or a replication user",
            "statefulstack");

    /** The settings with a number that neither the stack nor its security depends on. */
    private static final String NUMBERS = """
            autodb_idle_timeout cancel_wait_timeout client_idle_timeout client_login_timeout default_pool_size
            idle_transaction_timeout listen_backlog log_connections log_disconnections log_pooler_errors log_stats
            max_client_conn max_db_client_connections max_db_connections max_prepared_statements
            max_user_client_connections max_user_connections min_pool_size query_timeout query_wait_timeout
            reserve_pool_size reserve_pool_timeout server_check_delay server_connect_timeout server_idle_timeout
            server_lifetime server_login_retry stats_period tcp_keepidle tcp_keepintvl tcp_user_timeout""";

    /** Those that are seconds, which may have a fraction. */
    private static final String SECONDS = "(?!tcp_).*_timeout|server_(check_delay|lifetime|login_retry)";

    /** For PgBouncer, the script that watches it, and its psql. */
    private static final long LEAST_MEMORY = 64L << 20;

    private static final String PER_DATABASE = "max_db_connections";
    private static final String PER_USER = "max_user_connections";
    private static final long UNLIMITED = Integer.MAX_VALUE;

    private record Pool(String user, String database) {}

    private final Options options;

    public PoolerValidator(Settings settings, Report report) {
        super(settings, report);
        options = settings.options();
    }

    public void run() {
        if (!Pooler.isIn(settings)) {
            for (Option<?> option : List.of(PostgreSqlOptions.POOLER_CONFIG, Pooler.CPU, Pooler.MEMORY)) {
                options.given(option)
                        .forEach(call -> reportNoEffect(call, "the stack has no pooler", "call .pooler()"));
            }
            if (settings.externalPoolerSetting() != null) {
                add(ILLEGAL, settings.externalPoolerSetting(), "the stack has no pooler", "call .pooler()");
            }
            applications();
            return;
        }
        options.given(PostgreSqlOptions.POOLER_CONFIG).forEach(this::setting);
        for (Setting<String> line : options.given(PostgreSqlOptions.HBA)) {
            List<List<HbaLine.Token>> fields = HbaLine.fields(line.get());
            // The superuser cannot use the pooler.
            if (fields != null
                    && fields.size() > 4
                    && !fields.get(3).getFirst().is("all")
                    && !fields.get(2).stream().allMatch(user -> user.is(PostgreSqlConfig.SUPERUSER))) {
                add(
                        HIDDEN,
                        line,
                        "the address in this line does not match the clients of the pooler",
                        "write all as the address, and limit the clients with .clientsFrom(...)");
            }
        }
        for (Setting<Database> database : options.given(PostgreSqlOptions.DATABASE)) {
            reserved(database, List.of(database.get().name(), database.get().owner()));
        }
        settings.loginSettings()
                .forEach(login -> reserved(login, List.of(login.get().name())));
        for (Setting<LoginOptions.Attribute> call : options.given(LoginOptions.ATTRIBUTE)) {
            if (List.of(RoleAttribute.SUPERUSER, RoleAttribute.REPLICATION)
                    .contains(call.get().attribute())) {
                add(
                        PRIVILEGED,
                        call,
                        "the login " + call.get().login() + " cannot connect through the pooler",
                        "connect it to the primary's Service, or give the attribute to a separate login");
            }
        }
        resources();
        pools();
    }

    private void resources() {
        if (new Pooler(settings).replicas() < 1) {
            add(
                    ILLEGAL,
                    options.setting(PostgreSqlOptions.POOLER),
                    "the pooler has no pod",
                    "write 1 or more, or call .withoutPooler()");
        }
        for (Setting<Pooler.Amount> call : options.given(Pooler.CPU)) {
            String limit = call.get().limit();
            BigDecimal request = cores(call, call.get().request(), true);
            if (limit != null) {
                checkLimit(call, request, cores(call, limit, false));
            }
        }
        for (Setting<Pooler.Amount> call : options.given(Pooler.MEMORY)) {
            long request = bytes(call, call.get().request());
            long limit = bytes(
                    call,
                    Objects.requireNonNullElse(call.get().limit(), call.get().request()));
            checkLimit(call, BigDecimal.valueOf(request), BigDecimal.valueOf(limit));
            if (limit > 0 && limit < LEAST_MEMORY) {
                add(
                        PostgreSqlValidator.MEMORY,
                        call,
                        "a Python script runs in the same container as PgBouncer",
                        "write \"64Mi\" or more");
            }
        }
    }

    /** Returns 0 for an invalid size. */
    private long bytes(Setting<?> call, String size) {
        Violation invalid = AmountRules.checkMebibytes(size, "256Mi");
        add(call, invalid);
        Long bytes = Quantities.parseBytes(size);
        return bytes == null || invalid != null ? 0 : bytes;
    }

    private void checkLimit(Setting<?> call, BigDecimal request, BigDecimal limit) {
        if (limit.signum() > 0 && limit.compareTo(request) < 0) {
            add(
                    AmountRules.ILLEGAL,
                    call,
                    "the limit is below the request",
                    "write the request first, and then the limit");
        }
    }

    private void reserved(Setting<?> call, List<String> names) {
        if (names.contains("pgbouncer") || names.contains(Pooler.USER)) {
            add(ILLEGAL, call, "the pooler reserves the names pgbouncer and " + Pooler.USER, "use another name");
        }
    }

    private void setting(Setting<KeyValue> line) {
        String key = line.get().key();
        List<String> known = new ArrayList<>(List.of(NUMBERS.split("\\s+", -1)));
        if (key.equals("max_client_conn") && number(line.get().value(), 1) == 0) {
            add(
                    ILLEGAL,
                    line,
                    "PgBouncer would refuse every client",
                    "write the most clients of one pod, such as 2000");
        } else if (known.contains(key) && key.matches(SECONDS)) {
            value(line, "[0-9]{1,9}(\\.[0-9]{1,6})?", "a number of seconds without a unit");
        } else if (known.contains(key)) {
            value(line, "[0-9]{1,9}", "a whole number without a unit");
        } else if (key.equals("server_reset_query_always")) {
            value(line, "[01]", "0 or 1");
        } else if (key.equals("pool_mode")) {
            value(line, "(?i)transaction|session|statement", "transaction, session or statement");
        } else if (key.matches("ignore_startup_parameters|track_extra_parameters")) {
            value(line, "[\\w., ]*", "parameter names, separated by commas");
        } else {
            known.addAll(List.of(
                    "pool_mode", "server_reset_query_always", "ignore_startup_parameters", "track_extra_parameters"));
            String meant = Nearest.to(key, known);
            add(
                    ILLEGAL,
                    line,
                    "'" + key + "' is not a setting of the pooler that you can change",
                    meant.isEmpty() ? "use one of " + String.join(", ", known) : "did you mean " + meant + "?");
        }
    }

    private void value(Setting<KeyValue> line, String regex, String expected) {
        if (!line.get().value().matches(regex)) {
            add(
                    ILLEGAL,
                    line,
                    "PgBouncer does not accept this value for " + line.get().key(),
                    "write " + expected);
        }
    }

    /** PgBouncer has a pool for each pair of user and database. */
    private void pools() {
        Pooler pooler = new Pooler(settings);
        Map<String, String> tuning = pooler.tuning();
        Set<Pool> pools = new LinkedHashSet<>();
        options.values(PostgreSqlOptions.DATABASE)
                .forEach(database -> pools.add(new Pool(database.owner(), database.name())));
        for (Login login : settings.security().logins()) {
            pools.add(new Pool(login.name(), login.name()));
            login.grants().forEach(grant -> pools.add(new Pool(login.name(), grant.name())));
        }
        Setting<?> call = options.setting(PostgreSqlOptions.POOLER);
        String option = ".poolerConfig(\"" + Pooler.POOL_SIZE + "\", n)";
        long size = poolSize(tuning);
        if (size >= UNLIMITED) {
            add(TOO_MANY, call, "a pool size of 0 means no limit", "set a limit with " + option);
            return;
        }
        fits(
                pooler.replicas() * connections(pools, tuning),
                call,
                Counts.of(pooler.replicas(), "pooler pod") + " with " + Counts.of(pools.size(), "pool") + " of " + size,
                "lower " + option);
        for (Setting<LoginOptions.Limit> limit : options.given(LoginOptions.LIMIT)) {
            List<Pool> own = pools.stream()
                    .filter(pool -> pool.user.equals(limit.get().login()))
                    .toList();
            long wanted = pooler.replicas() * connections(own, tuning);
            if (wanted > limit.get().connections()) {
                add(
                        TOO_MANY,
                        limit,
                        "the pooler can open " + wanted + " connections for this login",
                        "raise the limit, or lower " + option);
            }
        }
    }

    private static long poolSize(Map<String, String> tuning) {
        return Math.min(
                limit(tuning, Pooler.POOL_SIZE) + number(tuning.get("reserve_pool_size"), 0),
                Math.min(limit(tuning, PER_DATABASE), limit(tuning, PER_USER)));
    }

    /** Returns the most connections that one pod opens for these pools. */
    private static long connections(Collection<Pool> pools, Map<String, String> tuning) {
        return Math.min(
                capped(pools, Pool::database, poolSize(tuning), limit(tuning, PER_DATABASE)),
                capped(pools, Pool::user, poolSize(tuning), limit(tuning, PER_USER)));
    }

    private static long capped(Collection<Pool> pools, Function<Pool, String> group, long size, long limit) {
        Map<String, Long> sums = new TreeMap<>();
        pools.forEach(pool -> sums.merge(group.apply(pool), size, Long::sum));
        return sums.values().stream().mapToLong(sum -> Math.min(sum, limit)).sum();
    }

    /** An invalid value has its own finding, and counts as 1. */
    private static long limit(Map<String, String> tuning, String key) {
        long limit = number(tuning.getOrDefault(key, "0"), 1);
        return limit == 0 ? UNLIMITED : limit;
    }

    private void applications() {
        long total = 0;
        StringJoiner parts = new StringJoiner(", ", "the applications' pools (", ")");
        for (Settings application : settings.applications()) {
            Framework framework = application.framework();
            Setting<Integer> replicas = application.replicasSetting();
            if (framework != null && replicas != null) {
                long size = poolSize(application, framework);
                total += replicas.get() * size;
                parts.add(application.name() + ": " + replicas.get() + " x " + size);
            }
        }
        fits(total, null, parts.toString(), "call .pooler(), shrink the pools");
    }

    /** The defaults are those of HikariCP and of quarkus-agroal 3.33.2. A size in the image's own properties is unknown. */
    private static long poolSize(Settings application, Framework framework) {
        boolean isSpring = framework == Framework.SPRING_BOOT;
        String variable = framework.variable(
                isSpring ? "spring.datasource.hikari.maximum-pool-size" : "quarkus.datasource.jdbc.max-size");
        for (Setting<Env> setting : application.envSettings()) {
            if (framework.canonical(setting.get().name()).equals(framework.canonical(variable))) {
                return setting.get().source() instanceof Env.Text text ? number(text.text(), 0) : 0;
            }
        }
        return isSpring ? 10 : 50;
    }

    private void fits(long wanted, @Nullable Setting<?> call, String who, String fix) {
        Map<String, String> custom = PostgreSqlConfig.custom(options);
        long free = number(custom.get("max_connections"), 100)
                - number(custom.get("superuser_reserved_connections"), 3)
                - number(custom.get("reserved_connections"), 0);
        if (wanted > Math.max(0, free)) {
            add(
                    TOO_MANY,
                    call,
                    who + " can open " + wanted + " connections, and max_connections leaves " + free,
                    fix + ", or raise .config(\"max_connections\", n)");
        }
    }

    private static long number(@Nullable String text, long otherwise) {
        return text != null && Names.isDecimal(text, 9) ? Long.parseLong(text) : otherwise;
    }
}
