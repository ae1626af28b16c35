package dev.statefulstack.plan;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What clients need at a port besides its address, as far as the options of the stack say it.
 *
 * @param protocol the word by which clients choose it, such as {@code SASL_SSL} or {@code https}; null where there is none
 * @param encrypted whether it is TLS
 * @param ca the certificates that the server's is checked with; null where no option names their Secret
 * @param users those whose passwords are in Secrets, by name; null where nobody logs in
 * @param options what to call on the stack for TLS and users; null where it has no option for them
 * @param sql null where it is no SQL server
 */
public record ClientNeeds(
        @Nullable String protocol,
        boolean encrypted,
        Env.@Nullable SecretKey ca,
        @Nullable Map<String, User> users,
        @Nullable String options,
        @Nullable SqlAddresses sql) {
    /** Nothing, or nothing that the stack knows of. */
    public static final ClientNeeds UNKNOWN = new ClientNeeds(null, false, null, null, null);

    /**
     * Somebody who can log in.
     *
     * @param mechanism the word by which clients choose how; null where there is one way only
     */
    public record User(@Nullable String mechanism, Env.SecretKey password) {}

    public ClientNeeds {
        users = users == null ? null : Collections.unmodifiableMap(new TreeMap<>(users));
    }

    /**
     * Those of a port whose certificate is in a Secret.
     *
     * @param tls the Secret; null without TLS
     */
    public static ClientNeeds of(
            String protocol, @Nullable String tls, @Nullable Map<String, User> users, @Nullable String options) {
        return new ClientNeeds(protocol, tls != null, Env.SecretKey.of(tls, Certificate.CA), users, options);
    }

    /** Of a server that speaks no SQL. */
    public ClientNeeds(
            @Nullable String protocol,
            boolean encrypted,
            Env.@Nullable SecretKey ca,
            @Nullable Map<String, User> users,
            @Nullable String options) {
        this(protocol, encrypted, ca, users, options, null);
    }

    /** The same of an SQL server. */
    public ClientNeeds with(SqlAddresses addresses) {
        return new ClientNeeds(protocol, encrypted, ca, users, options, addresses);
    }

    /** The only user of a system, or none that is known where the password is null. */
    public static Map<String, User> only(String user, Env.@Nullable SecretKey password) {
        return password == null ? Collections.emptyMap() : Collections.singletonMap(user, new User(null, password));
    }

    /** In words; empty where the address is enough. */
    public String text() {
        if (!encrypted) {
            return users == null ? "" : "a password" + named();
        }
        return (users == null ? "TLS" : "TLS and a password") + named();
    }

    /** The names of the Secrets that clients need something of. */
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
        return isUsual() ? "" : " (" + protocol + ")";
    }

    /** Whether clients speak the protocol without being told. */
    private boolean isUsual() {
        boolean hasMechanisms = users != null && users.values().stream().anyMatch(user -> user.mechanism != null);
        return protocol == null || (!encrypted && !hasMechanisms);
    }

    /** Whether a text says how to connect, by the name of the protocol. */
    public boolean isNamedIn(String text) {
        return protocol != null && !isUsual() && text.contains(protocol);
    }
}
