package dev.statefulstack.internal.systems.postgresql;

import static dev.statefulstack.internal.model.Framework.QUARKUS;
import static dev.statefulstack.internal.model.Framework.SPRING_BOOT;

import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.plan.ClientView;
import java.util.Locale;
import java.util.function.UnaryOperator;

/**
 * What an application gets from PostgreSQL. The URLs always lead to the primary. Sources: the configuration metadata of
 * spring-boot-jdbc 4.2.1 and quarkus-agroal 3.33.2.
 */
public final class PostgreSqlConnection {
    /** Without it, libpq waits for a dead node until the kernel gives up. asyncpg would send it to the server, which rejects it. */
    static final String LIBPQ_TIMEOUT = "&connect_timeout=5";

    private static final String URL_WITH_CREDENTIALS = "URL_WITH_CREDENTIALS";
    private static final String JDBC_URL = "JDBC_URL";
    private static final String DIRECT = "DIRECT_";
    private static final String SPRING_URL = "spring.datasource.url";
    private static final String QUARKUS_URL = "quarkus.datasource.jdbc.url";

    private PostgreSqlConnection() {}

    public static Connection of(Connection common) {
        String login = common.login().name();
        Connection plain = withUrls(
                common.withHostAndPort().with("DATABASE", PostgreSqlLogins.database(login)), common.view(), "", login);
        for (String name : common.sharedData()) {
            plain = withUrls(plain, common.view(), prefix(name), name);
        }
        UnaryOperator<String> url = name -> "$(" + common.variable(prefix(name) + JDBC_URL) + ")";
        return plain.pass(SPRING_BOOT, SPRING_URL, JDBC_URL)
                .passCredentials(SPRING_BOOT, "spring.datasource.")
                .withOwnDataIn(SPRING_BOOT, SPRING_URL, url)
                .pass(QUARKUS, QUARKUS_URL, JDBC_URL)
                .passCredentials(QUARKUS, "quarkus.datasource.")
                .withOwnDataIn(QUARKUS, QUARKUS_URL, url);
    }

    /**
     * Migrations get the primary's own address, because their locks and settings outlast a transaction. Quarkus has no such property for
     * Liquibase, which locks with a table.
     */
    public static Connection pooled(Connection common) {
        Connection pooled =
                of(Connection.of(common.server(), common.login(), common.view().pooled()));
        return withUrls(pooled, common.view(), DIRECT, common.login().name())
                .pass(SPRING_BOOT, "spring.flyway.url", DIRECT + JDBC_URL)
                .pass(SPRING_BOOT, "spring.flyway.user", Connection.USERNAME)
                .pass(SPRING_BOOT, "spring.flyway.password", Connection.PASSWORD)
                .pass(SPRING_BOOT, "spring.liquibase.url", DIRECT + JDBC_URL)
                .pass(SPRING_BOOT, "spring.liquibase.user", Connection.USERNAME)
                .pass(SPRING_BOOT, "spring.liquibase.password", Connection.PASSWORD)
                .pass(QUARKUS, "quarkus.flyway.jdbc-url", DIRECT + JDBC_URL)
                .passCredentials(QUARKUS, "quarkus.flyway.");
    }

    /** The URLs of a granted database have this before their suffix. */
    private static String prefix(String name) {
        return "GRANT_" + name.replaceAll("[^A-Za-z0-9]", "_").toUpperCase(Locale.ROOT) + "_";
    }

    private static Connection withUrls(Connection connection, ClientView view, String prefix, String name) {
        String database = PostgreSqlLogins.database(name);
        String ca =
                connection.has(Connection.CA_FILE) ? "&sslrootcert=" + connection.reference(Connection.CA_FILE) : "";
        String url = view.libpqUrl(database) + ca;
        Connection plain =
                connection.with(prefix + Connection.URL, url).with(prefix + JDBC_URL, view.jdbcUrl(database) + ca);
        if (!plain.has(Connection.PASSWORD)) {
            return plain;
        }
        String credentials = plain.reference(Connection.USERNAME) + ":" + plain.reference(Connection.PASSWORD);
        return plain.with(
                prefix + URL_WITH_CREDENTIALS,
                url.replace(LIBPQ_TIMEOUT, "").replace("://", "://" + credentials + "@"));
    }
}
