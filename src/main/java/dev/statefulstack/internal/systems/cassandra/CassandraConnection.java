package dev.statefulstack.internal.systems.cassandra;

import static dev.statefulstack.internal.model.Framework.QUARKUS;
import static dev.statefulstack.internal.model.Framework.SPRING_BOOT;

import dev.statefulstack.internal.generate.WriteLoss;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Connection;

/**
 * What an application gets from Cassandra: the first datacenter is its local one. Sources: Spring Boot 4.2.1 CassandraProperties;
 * Quarkus' Cassandra guide.
 */
public final class CassandraConnection {
    private static final String KEYSPACE = "KEYSPACE";
    private static final String DATACENTER = "LOCAL_DATACENTER";
    private static final String CONSISTENCY = "CONSISTENCY";

    private CassandraConnection() {}

    public static Connection of(Settings settings, Connection common) {
        Connection all = common.withHostAndPort()
                .with(KEYSPACE, CassandraLogins.keyspace(common.login().name()))
                .with(DATACENTER, RingLayout.of(settings).centers().getFirst().name())
                .pass(SPRING_BOOT, "spring.cassandra.contact-points", Connection.ADDRESS)
                .pass(SPRING_BOOT, "spring.cassandra.local-datacenter", DATACENTER)
                .pass(SPRING_BOOT, "spring.cassandra.keyspace-name", KEYSPACE)
                .passCredentials(SPRING_BOOT, "spring.cassandra.")
                .withSslBundle("spring.cassandra.ssl.bundle", "cassandra")
                .pass(QUARKUS, "quarkus.cassandra.contact-points", Connection.ADDRESS)
                .pass(QUARKUS, "quarkus.cassandra.local-datacenter", DATACENTER)
                .pass(QUARKUS, "quarkus.cassandra.keyspace", KEYSPACE)
                .passCredentials(QUARKUS, "quarkus.cassandra.auth.")
                .withoutCaProperty(
                        QUARKUS, "into a trust store, and set the driver's advanced.ssl-engine-factory to use it");
        if (!WriteLoss.isAccepted(settings.options())) {
            // With the Java driver's LOCAL_ONE, a write is acknowledged when one disk has it.
            all = all.with(CONSISTENCY, "LOCAL_QUORUM")
                    .pass(SPRING_BOOT, "spring.cassandra.request.consistency", CONSISTENCY)
                    .pass(QUARKUS, "quarkus.cassandra.request.consistency-level", CONSISTENCY);
        }
        // The driver reaches the nodes by their IP addresses, which no certificate has.
        return all.has(Connection.CA_FILE)
                ? all.with(SPRING_BOOT, "spring.cassandra.ssl.verify-hostname", "false")
                : all;
    }
}
