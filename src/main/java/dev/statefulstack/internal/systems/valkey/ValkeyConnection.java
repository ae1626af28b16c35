package dev.statefulstack.internal.systems.valkey;

import static dev.statefulstack.internal.model.Framework.QUARKUS;
import static dev.statefulstack.internal.model.Framework.SPRING_BOOT;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Connection;

/**
 * What an application gets from Valkey or Redis. Its address is that of the only server, of the proxies, or else of the Sentinels.
 * Sources: Spring Boot 4.2.1 DataRedisProperties; Quarkus 3.33.2 RedisClientConfig and VertxRedisClientFactory.
 */
public final class ValkeyConnection {
    private static final String KEY_PREFIX = "KEY_PREFIX";
    private static final String MASTER = "SENTINEL_MASTER";
    private static final String SPRING = "spring.data.redis.";

    private ValkeyConnection() {}

    public static Connection of(Settings settings, Connection common) {
        boolean asksSentinel = settings.replicas() > 1 && settings.options().find(ValkeyOptions.PROXY) == null;
        Connection plain = common.withHostAndPort()
                .with(KEY_PREFIX, ValkeyUsers.prefix(common.login().name()));
        return withQuarkus(withSpringBoot(asksSentinel ? plain.with(MASTER, settings.name()) : plain));
    }

    private static Connection withSpringBoot(Connection plain) {
        Connection located = plain.has(MASTER)
                ? plain.pass(SPRING_BOOT, SPRING + "sentinel.nodes", Connection.ADDRESS)
                        .pass(SPRING_BOOT, SPRING + "sentinel.master", MASTER)
                        .passCredentials(SPRING_BOOT, SPRING + "sentinel.")
                : plain.pass(SPRING_BOOT, SPRING + "host", Connection.HOST)
                        .pass(SPRING_BOOT, SPRING + "port", Connection.PORT);
        Connection all = located.passCredentials(SPRING_BOOT, SPRING)
                .withSslBundle(SPRING + "ssl.bundle", "redis")
                .pass(SPRING_BOOT, "spring.cache.redis.key-prefix", KEY_PREFIX);
        // Indexed sessions run CONFIG by default, which a login cannot. Their namespace stays unset: a variable would
        // override a working one in application.properties, and end all sessions.
        return all.with(SPRING_BOOT, "spring.session.data.redis.configure-action", "none");
    }

    /** Only the URL can have a user name. */
    private static Connection withQuarkus(Connection plain) {
        String url = plain.reference(Connection.PROTOCOL) + "://" + plain.reference(Connection.USERNAME) + ":"
                + plain.reference(Connection.PASSWORD) + "@" + plain.reference(Connection.ADDRESS);
        Connection all = plain.with(QUARKUS, "quarkus.redis.hosts", url);
        if (all.has(MASTER)) {
            all = all.with(QUARKUS, "quarkus.redis.client-type", "sentinel")
                    .pass(QUARKUS, "quarkus.redis.master-name", MASTER)
                    .with(QUARKUS, "quarkus.redis.auto-failover", "true");
        }
        return all.withTlsConfiguration("quarkus.redis.tls-configuration-name", "redis");
    }
}
