package dev.statefulstack.internal.systems.zookeeper;

import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.TlsMode;

/**
 * What ZooKeeper's ports accept in each state of {@code secure}.
 *
 * @param clientTls the protocols of the client port
 * @param sslQuorum whether servers connect to each other with TLS
 * @param portUnification whether the quorum's ports accept both TLS and plaintext
 */
public record ZooKeeperSecurityMode(
        TlsMode clientTls, ClientAuth clientAuth, boolean sslQuorum, boolean portUnification) {
    /** Whether clients present a certificate, as in {@code ssl.clientAuth}. */
    public enum ClientAuth {
        NONE,
        WANT,
        NEED
    }

    public static ZooKeeperSecurityMode of(Security security) {
        return switch (security.state()) {
            case NONE ->
                new ZooKeeperSecurityMode(
                        security.tlsOr(TlsMode.OFF),
                        ClientAuth.NONE,
                        /* sslQuorum= */ false,
                        /* portUnification= */ false);
            case PREPARE ->
                new ZooKeeperSecurityMode(
                        security.tlsOr(TlsMode.OPTIONAL),
                        ClientAuth.WANT,
                        /* sslQuorum= */ false,
                        /* portUnification= */ true);
            case SWITCH ->
                new ZooKeeperSecurityMode(
                        security.tlsOr(TlsMode.OPTIONAL),
                        ClientAuth.WANT,
                        /* sslQuorum= */ true,
                        /* portUnification= */ true);
            case SECURE ->
                new ZooKeeperSecurityMode(
                        TlsMode.REQUIRED, ClientAuth.NEED, /* sslQuorum= */ true, /* portUnification= */ false);
        };
    }

    /** Returns whether the administrator and the logins exist. Each is a client certificate. */
    public boolean hasUsers() {
        return clientAuth != ClientAuth.NONE;
    }

    boolean hasQuorumTls() {
        return sslQuorum || portUnification;
    }

    /** The AdminServer has neither TLS nor authentication, so it is off as soon as there are users. */
    public boolean disablesAdminServer() {
        return hasUsers();
    }

    /** Returns whether no port of the server accepts plaintext from other pods. */
    public boolean isEnforced() {
        return clientAuth == ClientAuth.NEED;
    }
}
