package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.internal.model.TlsMode;

/**
 * What PostgreSQL and Patroni accept in each state of {@code secure}.
 *
 * @param clientTls the protocols that {@code pg_hba.conf} admits
 * @param restrictsAccess whether replication needs the members' certificate, and all databases are closed to logins without a grant
 */
public record PostgreSqlSecurityMode(TlsMode clientTls, MembersTls members, boolean restrictsAccess) {
    /** How Patroni and replication use the members' certificate. */
    enum MembersTls {
        OFF,

        /** Patroni's REST API serves HTTP, but Patroni can call the members that serve HTTPS already. */
        PREPARED,

        /** The REST API serves HTTPS, and members verify each other. */
        SECURED
    }

    public static PostgreSqlSecurityMode of(Security security) {
        return switch (security.state()) {
            case NONE ->
                new PostgreSqlSecurityMode(security.tlsOr(TlsMode.OFF), MembersTls.OFF, /* restrictsAccess= */ false);
            case PREPARE ->
                new PostgreSqlSecurityMode(
                        security.tlsOr(TlsMode.OPTIONAL), MembersTls.PREPARED, /* restrictsAccess= */ false);
            case SWITCH ->
                new PostgreSqlSecurityMode(
                        security.tlsOr(TlsMode.OPTIONAL), MembersTls.SECURED, /* restrictsAccess= */ false);
            case SECURE ->
                new PostgreSqlSecurityMode(TlsMode.REQUIRED, MembersTls.SECURED, /* restrictsAccess= */ true);
        };
    }

    public boolean hasMembersCertificate() {
        return members != MembersTls.OFF;
    }

    public boolean membersUseTls() {
        return members == MembersTls.SECURED;
    }

    /** Returns the protocol of Patroni's REST API. */
    String apiScheme() {
        return membersUseTls() ? "https" : "http";
    }

    /** Returns whether the Job exists even without logins, and gives the exporter a read-only role. */
    public boolean managesRoles() {
        return members != MembersTls.OFF;
    }

    /** Returns whether the Job and the exporter verify the server. With {@code tls} alone, the Secret need not contain the CA. */
    public boolean verifiesServer() {
        return members != MembersTls.OFF;
    }

    /** Whether a member with a certificate may serve HTTP. It does from PREPARE on, until it restarts in SWITCH. */
    public static boolean mayStillServeHttp(Workload set) {
        SecureState state = set.document().secureState();
        return state == SecureState.PREPARE || state == SecureState.SWITCH;
    }
}
