package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Env;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The connection details of a port besides its address, derived from the stack's options.
 *
 * @param protocol the protocol name in client configuration, such as {@code SASL_SSL} or {@code https}; null if not applicable
 * @param encrypted whether the port uses TLS
 * @param ca the CA certificate that verifies the server; null if no option names its Secret
 * @param users the users whose passwords are in Secrets, by name; null if the port has no authentication
 * @param options advice on which options enable TLS and authentication; null if the stack has none
 * @param sql null unless this is an SQL server
 */
public record ClientNeeds(
        @Nullable String protocol,
        boolean encrypted,
        Env.@Nullable SecretKey ca,
        @Nullable Map<String, User> users,
        @Nullable String options,
        @Nullable SqlAddresses sql) {
    /** No known requirements. */
    public static final ClientNeeds UNKNOWN = new ClientNeeds(null, false, null, null, null);

    /**
     * A user's credentials.
     *
     * @param mechanism the authentication mechanism's name in client configuration; null if there is only one
     * @param username where the server's user name is; null if it is the name by which the user is known here
     * @param isCertificate whether {@code password} is a private key followed by a client certificate, in PEM
     */
    public record User(
            @Nullable String mechanism,
            Env.SecretKey password,
            Env.@Nullable SecretKey username,
            boolean isCertificate) {
        /** Returns a user who authenticates with the client certificate in this Secret. */
        public static User ofCertificate(String secret) {
            return new User(null, new Env.SecretKey(secret, Certificate.COMBINED_PEM), null, true);
        }

        public User(@Nullable String mechanism, Env.SecretKey password, Env.@Nullable SecretKey username) {
            this(mechanism, password, username, false);
        }

        public User(@Nullable String mechanism, Env.SecretKey password) {
            this(mechanism, password, null);
        }
    }

    public ClientNeeds {
        users = users == null ? null : Collections.unmodifiableMap(new TreeMap<>(users));
    }

    /**
     * Creates the details of a port with optional TLS.
     *
     * @param tls the name of the TLS Secret; null without TLS
     */
    public static ClientNeeds of(
            String protocol, @Nullable String tls, @Nullable Map<String, User> users, @Nullable String options) {
        return new ClientNeeds(protocol, tls != null, Env.SecretKey.of(tls, Certificate.CA), users, options);
    }

    /** For a server that is not an SQL server. */
    public ClientNeeds(
            @Nullable String protocol,
            boolean encrypted,
            Env.@Nullable SecretKey ca,
            @Nullable Map<String, User> users,
            @Nullable String options) {
        this(protocol, encrypted, ca, users, options, null);
    }

    /** Returns a copy with SQL addresses. */
    public ClientNeeds with(SqlAddresses addresses) {
        return new ClientNeeds(protocol, encrypted, ca, users, options, addresses);
    }

    /** Returns the users of a system with a single user; empty if the password is null. */
    public static Map<String, User> only(String user, Env.@Nullable SecretKey password) {
        return password == null ? Collections.emptyMap() : Collections.singletonMap(user, new User(null, password));
    }

    /** Describes the requirements for a message; empty if clients need only the address. */
    public String text() {
        if (!encrypted) {
            return users == null ? "" : "a password" + named();
        }
        return (users == null ? "TLS" : hasCertificates() ? "TLS and a client certificate" : "TLS and a password")
                + named();
    }

    /** Returns whether users authenticate with certificates instead of passwords. */
    public boolean hasCertificates() {
        return users != null && users.values().stream().anyMatch(User::isCertificate);
    }

    /** Returns the names of the Secrets that clients must read. */
    public Set<String> secrets() {
        Set<String> secrets = new TreeSet<>();
        if (ca != null) {
            secrets.add(ca.secret());
        }
        if (users != null) {
            users.values().forEach(user -> secrets.add(user.password.secret()));
        }
        return secrets;
    }

    private String named() {
        return isDefaultProtocol() ? "" : " (" + protocol + ")";
    }

    /** Returns whether clients use this protocol by default. */
    private boolean isDefaultProtocol() {
        boolean hasMechanisms = users != null && users.values().stream().anyMatch(user -> user.mechanism != null);
        return protocol == null || (!encrypted && !hasMechanisms);
    }

    /** Returns whether the text contains the name of a non-default protocol. */
    public boolean isNamedIn(String text) {
        return protocol != null && !isDefaultProtocol() && text.contains(protocol);
    }
}
