package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.TlsMode;

/**
 * What Cassandra's ports accept in each state of {@code secure}.
 *
 * @param clientTls the protocols of the CQL port
 * @param internodeTls the protocols that a node accepts from other nodes
 * @param internodeEncryption the connections that a node itself encrypts, as in {@code internode_encryption}
 */
public record CassandraSecurityMode(TlsMode clientTls, TlsMode internodeTls, String internodeEncryption, Roles roles) {
    /** Authentication cannot be optional, because drivers send their password only if a node asks for it. */
    enum Roles {
        /** The stack has no roles. The user may configure authentication. */
        UNMANAGED,

        /** The Job creates the roles, and authentication stays as it was. */
        PREPARED,

        /** Nodes require a password. */
        ENFORCED
    }

    public static CassandraSecurityMode of(Security security) {
        return switch (security.state()) {
            case NONE -> new CassandraSecurityMode(security.tlsOr(TlsMode.OFF), TlsMode.OFF, "none", Roles.UNMANAGED);
            case PREPARE ->
                new CassandraSecurityMode(security.tlsOr(TlsMode.OPTIONAL), TlsMode.OPTIONAL, "none", Roles.PREPARED);
            case SWITCH ->
                new CassandraSecurityMode(security.tlsOr(TlsMode.OPTIONAL), TlsMode.OPTIONAL, "all", Roles.PREPARED);
            case SECURE -> new CassandraSecurityMode(TlsMode.REQUIRED, TlsMode.REQUIRED, "all", Roles.ENFORCED);
        };
    }

    /** Returns whether the Job maintains the administrator and the logins' roles. */
    public boolean managesRoles() {
        return roles != Roles.UNMANAGED;
    }
}
