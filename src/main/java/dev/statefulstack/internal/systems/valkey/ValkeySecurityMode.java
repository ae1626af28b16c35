package dev.statefulstack.internal.systems.valkey;

import dev.statefulstack.internal.model.Security;

/**
 * What the servers and Sentinels accept in each state of {@code secure}. Their one port has TLS or plaintext, for clients and
 * replication alike, so the first phase changes nothing.
 *
 * @param hasMonitoringUser whether exporters and proxies have a read-only user and the CA. Otherwise they have the administrator's
 *     password and the servers' Secret
 * @param rotatesLive whether servers accept a second password of the administrator, and load a renewed certificate soon
 * @param closesMetrics whether the NetworkPolicy admits only declared scrapers
 */
public record ValkeySecurityMode(
        boolean hasTls, boolean hasMonitoringUser, boolean rotatesLive, boolean closesMetrics) {
    public static ValkeySecurityMode of(Security security) {
        return switch (security.state()) {
            case NONE, PREPARE ->
                new ValkeySecurityMode(
                        /* hasTls= */ security.givenTls() != null,
                        /* hasMonitoringUser= */ false,
                        /* rotatesLive= */ false,
                        /* closesMetrics= */ false);
            case SWITCH ->
                new ValkeySecurityMode(
                        /* hasTls= */ true,
                        /* hasMonitoringUser= */ true,
                        /* rotatesLive= */ true,
                        /* closesMetrics= */ false);
            case SECURE ->
                new ValkeySecurityMode(
                        /* hasTls= */ true,
                        /* hasMonitoringUser= */ true,
                        /* rotatesLive= */ true,
                        /* closesMetrics= */ true);
        };
    }
}
