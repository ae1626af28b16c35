package dev.statefulstack.internal.systems.kafka;

import static dev.statefulstack.internal.model.Framework.QUARKUS;
import static dev.statefulstack.internal.model.Framework.SPRING_BOOT;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.plan.Grant;
import java.util.List;

/**
 * What an application gets from Kafka. Sources: Spring Boot 4.2.1 KafkaProperties; Quarkus 3.33.2 KafkaRuntimeConfigProducer. Quarkus
 * passes every variable that begins with {@code KAFKA_} to its clients, which ignore the plain ones.
 */
public final class KafkaConnection {
    private static final String MECHANISM = "SASL_MECHANISM";
    private static final String JAAS = "SASL_JAAS_CONFIG";

    private static final String GROUP = "GROUP_ID";

    /** Without it, a listener that starts before its user or ACLs exist stops for good, while its pod keeps running. */
    private static final String RETRY = "spring.kafka.listener.auth-exception-retry-interval";

    private KafkaConnection() {}

    public static Connection of(Settings settings, Connection common) {
        boolean hasCertificate =
                CertificateLogins.users(settings).containsKey(common.login().name());
        Connection plain = withGroup(
                hasCertificate
                        ? Connection.of(
                                common.server(), common.login(), common.view().at(CertificateLogins.PORT.name()))
                        : common);
        plain = hasCertificate ? withKeystore(plain) : withSasl(plain);
        if (!hasCertificate && settings.options().find(KafkaOptions.CLIENT_CERTIFICATES) != null) {
            plain = plain.with(new Connection.Gap(
                    null,
                    "",
                    settings.name() + " has .clientCertificates(), and the application gets no certificate",
                    "remove .clientCertificates(), and let .secure() authenticate clients with SCRAM; or mount your own"
                            + " certificate with .secretFile(...), and configure the client's key store"));
        }
        Connection all = plain.pass(SPRING_BOOT, "spring.kafka.bootstrap-servers", Connection.ADDRESS)
                .pass(SPRING_BOOT, "spring.kafka.security.protocol", Connection.PROTOCOL)
                .pass(SPRING_BOOT, "spring.kafka.consumer.group-id", GROUP)
                .pass(SPRING_BOOT, "spring.kafka.properties.sasl.mechanism", MECHANISM)
                .pass(SPRING_BOOT, "spring.kafka.properties.sasl.jaas.config", JAAS)
                .pass(QUARKUS, "kafka.bootstrap.servers", Connection.ADDRESS)
                .pass(QUARKUS, "kafka.security.protocol", Connection.PROTOCOL)
                .pass(QUARKUS, "kafka.group.id", GROUP)
                .pass(QUARKUS, "kafka.sasl.mechanism", MECHANISM)
                .pass(QUARKUS, "kafka.sasl.jaas.config", JAAS);
        if (!all.has(Connection.CA_FILE)) {
            return all;
        }
        return all.with(SPRING_BOOT, "spring.kafka.ssl.trust-store-type", "PEM")
                .with(SPRING_BOOT, "spring.kafka.ssl.trust-store-location", "file:" + all.reference(Connection.CA_FILE))
                .with(QUARKUS, "kafka.ssl.truststore.type", "PEM")
                .pass(QUARKUS, "kafka.ssl.truststore.location", Connection.CA_FILE);
    }

    /** Adds the login's own group, or else the one that the application is granted. Among several, the application chooses. */
    private static Connection withGroup(Connection connection) {
        List<Grant> groups =
                connection.login().grants().stream().filter(Grant::isOfGroup).toList();
        if (groups.isEmpty()) {
            return connection.with(GROUP, connection.login().name());
        }
        return groups.size() == 1 && !groups.getFirst().isPrefix()
                ? connection.with(GROUP, groups.getFirst().name())
                : connection;
    }

    private static Connection withKeystore(Connection connection) {
        return connection
                .with(SPRING_BOOT, RETRY, "10s")
                .with(SPRING_BOOT, "spring.kafka.ssl.key-store-type", "PEM")
                .with(
                        SPRING_BOOT,
                        "spring.kafka.ssl.key-store-location",
                        "file:" + connection.reference(Connection.CERTIFICATE_FILE))
                .with(QUARKUS, "kafka.ssl.keystore.type", "PEM")
                .pass(QUARKUS, "kafka.ssl.keystore.location", Connection.CERTIFICATE_FILE);
    }

    private static Connection withSasl(Connection connection) {
        return connection.has(Connection.PASSWORD)
                ? withSasl(
                        connection,
                        connection.view().mechanism(connection.login().name()))
                : connection;
    }

    static Connection withSasl(Connection connection, String mechanism) {
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        return connection
                .with(SPRING_BOOT, RETRY, "10s")
                .with(MECHANISM, mechanism)
                .with(
                        JAAS,
                        "org.apache.kafka.common.security." + module + " required username=\""
                                + connection.reference(Connection.USERNAME) + "\" password=\""
                                + connection.reference(Connection.PASSWORD) + "\";");
    }
}
