package dev.statefulstack.postgresql;

import dev.statefulstack.check.Counts;
import dev.statefulstack.check.Nearest;
import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Framework;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Login;
import dev.statefulstack.plan.Names;
import dev.statefulstack.stack.ChecksBase;
import dev.statefulstack.stack.KeyValue;
import dev.statefulstack.stack.Options;
import dev.statefulstack.stack.Setting;
import dev.statefulstack.stack.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Checks the pooler's options, and that the connections of the applications or of the pooler fit into {@code max_connections}. */
final class PoolerValidator extends ChecksBase {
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

    /** The settings with a number that neither the stack nor its security depends on. */
    private static final String NUMBERS = """
            autodb_idle_timeout cancel_wait_timeout client_idle_timeout client_login_timeout default_pool_size
            idle_transaction_timeout listen_backlog log_connections log_disconnections log_pooler_errors log_stats
            max_client_conn max_db_client_connections max_db_connections max_prepared_statements
            max_user_client_connections max_user_connections min_pool_size query_timeout query_wait_timeout
            reserve_pool_size reserve_pool_timeout server_check_delay server_connect_timeout server_idle_timeout
            server_lifetime server_login_retry stats_period tcp_keepidle tcp_keepintvl tcp_user_timeout""";

    private final Options options;

    PoolerValidator(Settings settings, Report report) {
        super(settings, report);
        options = settings.options();
    }

    void run() {
        if (!Pooler.isIn(settings)) {
            options.given(PostgreSqlStack.POOLER_CONFIG)
                    .forEach(line -> reportNoEffect(line, "the stack has no pooler", "call .pooler()"));
            applications();
            return;
        }
        options.given(PostgreSqlStack.POOLER_CONFIG).forEach(this::setting);
        for (Setting<String> line : options.given(PostgreSqlStack.HBA)) {
            List<List<HbaLine.Token>> fields = HbaLine.fields(line.get());
            // The superuser cannot use the pooler.
            if (fields != null
                    && fields.size() > 4
                    && !fields.get(3).get(0).is("all")
                    && !fields.get(2).stream().allMatch(user -> user.is(PostgreSqlConfig.SUPERUSER))) {
                add(
                        HIDDEN,
                        line,
                        "the address in this line does not match the clients of the pooler",
                        "write all as the address, and limit the clients with .clientsFrom(...)");
            }
        }
        for (Setting<Database> database : options.given(PostgreSqlStack.DATABASE)) {
            reserved(database, List.of(database.get().name(), database.get().owner()));
        }
        settings.loginSettings()
                .forEach(login -> reserved(login, List.of(login.get().name())));
        pools();
    }

    private void reserved(Setting<?> call, List<String> names) {
        if (names.contains("pgbouncer") || names.contains(Pooler.USER)) {
            add(ILLEGAL, call, "the pooler reserves the names pgbouncer and " + Pooler.USER, "use another name");
        }
    }

    private void setting(Setting<KeyValue> line) {
        String key = line.get().key();
        List<String> known = new ArrayList<>(List.of(NUMBERS.split("\\s+", -1)));
        if (known.contains(key)) {
            value(line, "[0-9]{1,9}", "a whole number without a unit");
        } else if (key.equals("pool_mode")) {
            value(line, "transaction|session|statement", "transaction, session or statement");
        } else if (key.matches("ignore_startup_parameters|track_extra_parameters")) {
            value(line, "[\\w., ]*", "parameter names, separated by commas");
        } else {
            known.addAll(List.of("pool_mode", "ignore_startup_parameters", "track_extra_parameters"));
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
        long pools = options.values(PostgreSqlStack.DATABASE).size();
        for (Login login : settings.security().logins()) {
            pools += 1
                    + login.grants().stream()
                            .map(Grant::name)
                            .filter(name -> !name.equals(login.name()))
                            .distinct()
                            .count();
        }
        long size = number(pooler.tuning().get(Pooler.POOL_SIZE), 0);
        fits(
                pooler.replicas() * pools * size,
                options.setting(PostgreSqlStack.POOLER),
                Counts.of(pooler.replicas(), "pooler pod") + " with " + Counts.of(pools, "pool") + " of " + size,
                "lower .poolerConfig(\"" + Pooler.POOL_SIZE + "\", n)");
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
