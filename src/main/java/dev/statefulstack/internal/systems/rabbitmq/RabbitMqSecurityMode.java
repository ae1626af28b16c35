package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.TlsMode;

/**
 * What RabbitMQ's listeners accept in each state of {@code secure}.
 *
 * @param clientTls the listeners for AMQP, the plugins and the management API. TLS and plaintext have separate ports
 * @param hasDistributionTls whether nodes and CLI tools use mutual TLS. A node cannot accept both protocols
 * @param alwaysHasJob whether the Job exists even without logins, so that it disables the last one
 */
public record RabbitMqSecurityMode(
        TlsMode clientTls, boolean hasDistributionTls, boolean refusesAnonymous, boolean alwaysHasJob) {
    public static RabbitMqSecurityMode of(Security security) {
        return switch (security.state()) {
            case NONE ->
                new RabbitMqSecurityMode(
                        security.tlsOr(TlsMode.OFF),
                        /* hasDistributionTls= */ false,
                        /* refusesAnonymous= */ false,
                        /* alwaysHasJob= */ false);
            case PREPARE ->
                new RabbitMqSecurityMode(
                        security.tlsOr(TlsMode.OPTIONAL),
                        /* hasDistributionTls= */ false,
                        /* refusesAnonymous= */ false,
                        /* alwaysHasJob= */ true);
            case SWITCH ->
                new RabbitMqSecurityMode(
                        security.tlsOr(TlsMode.OPTIONAL),
                        /* hasDistributionTls= */ true,
                        /* refusesAnonymous= */ false,
                        /* alwaysHasJob= */ true);
            case SECURE ->
                new RabbitMqSecurityMode(
                        TlsMode.REQUIRED,
                        /* hasDistributionTls= */ true,
                        /* refusesAnonymous= */ true,
                        /* alwaysHasJob= */ true);
        };
    }
}
