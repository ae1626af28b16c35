package dev.statefulstack.internal.model;

import dev.statefulstack.internal.model.Storage.Files;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.plan.SecretKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A stack's TLS and credentials: the names of their Secrets, and the mounts of these.
 *
 * <p>A system reads the state only in its {@code XSecurityMode}, which maps it to listeners, TLS and authentication.
 *
 * @param hasSecureCredentials whether the servers have the certificates and users of {@code secure()}. Some systems get them only with
 *     {@link Phase#SWITCH}
 * @param givenTls the argument of {@code tls}; null if there is none
 * @param givenAdminPassword the arguments of {@code adminPassword}; null if there are none
 * @param logins sorted by name
 */
public record Security(
        String stack,
        SecureState state,
        boolean hasSecureCredentials,
        @Nullable String givenTls,
        Env.@Nullable SecretKey givenAdminPassword,
        List<Login> logins)
        implements SecretKeys {
    /** The name of the exporter's read-only user. No login can have it. */
    public static final String MONITORING_USER = "monitoring";

    public Security {
        logins = List.copyOf(logins);
    }

    /** Returns {@link TlsMode#REQUIRED} if the stack calls {@code tls}, which no phase weakens, and otherwise the argument. */
    public TlsMode tlsOr(TlsMode otherwise) {
        return givenTls == null ? otherwise : TlsMode.REQUIRED;
    }

    /** Returns the Secret with the certificate that clients see, or null without TLS. */
    public @Nullable String tlsSecret() {
        return givenTls == null && hasSecureCredentials ? stack + "-tls" : givenTls;
    }

    /** Returns the Secret with the members' certificate, whose CA signs nothing else. Only a secure stack has it. */
    public String membersSecret() {
        return stack + "-members";
    }

    /** Returns the administrator's password: the given one, or else that in {@code <stack>-admin}. */
    public Env.SecretKey adminPassword() {
        return givenAdminPassword != null
                ? givenAdminPassword
                : new Env.SecretKey(stack + "-admin", SecurePaths.PASSWORD, "the administrator's password");
    }

    public Env.SecretKey monitoringPassword() {
        return new Env.SecretKey(stack + "-monitoring", SecurePaths.PASSWORD, "the password of the exporter's user");
    }

    public String loginSecret(String login) {
        return loginSecret(stack, login);
    }

    public static String loginSecret(String stack, String login) {
        return stack + "-login-" + login;
    }

    /** Returns the Secret of a login that {@linkplain Login#hasCertificate has a certificate}. Each generation has its own key. */
    public String certificateSecret(Login login) {
        return certificateSecret(stack, login.commonName());
    }

    public static String certificateSecret(String stack, String commonName) {
        return stack + "-certificate-" + commonName;
    }

    /** Returns the logins whose credentials are in their {@link #loginSecret}. */
    public List<Login> ordinaryLogins() {
        List<Login> ordinary = new ArrayList<>();
        for (Login login : logins) {
            if (!login.hasCertificate()) {
                ordinary.add(login);
            }
        }
        return ordinary;
    }

    /** The server's user name is in the Secret, so that a rotation can replace the user while the old one still works. */
    public Env.SecretKey username(String login) {
        return new Env.SecretKey(
                loginSecret(login),
                SecurePaths.USERNAME,
                "the user name " + login + ", or " + login + ".2 if another user has that name");
    }

    public Env.SecretKey password(String login) {
        return new Env.SecretKey(loginSecret(login), SecurePaths.PASSWORD, "the password of " + login);
    }

    /**
     * Returns the logins for {@link ClientNeeds}, in a new map to which a system can add its other users.
     *
     * @param mechanism null if the system has only one
     */
    public Map<String, ClientNeeds.User> users(@Nullable String mechanism) {
        Map<String, ClientNeeds.User> users = new TreeMap<>();
        for (Login login : ordinaryLogins()) {
            users.put(login.name(), new ClientNeeds.User(mechanism, password(login.name()), username(login.name())));
        }
        return users;
    }

    @Override
    public List<Env.SecretKey> secretKeys() {
        List<Env.SecretKey> keys = new ArrayList<>();
        if (hasSecureCredentials) {
            keys.addAll(List.of(adminPassword(), monitoringPassword()));
        }
        for (Login login : ordinaryLogins()) {
            keys.addAll(List.of(username(login.name()), password(login.name())));
        }
        return keys;
    }

    // ---- mounts

    /** The certificate and key that clients see, at {@link SecurePaths#TLS}. */
    public Files tlsFiles() {
        return new Files("tls", SecurePaths.TLS, Files.Source.SECRET, Objects.requireNonNull(tlsSecret()));
    }

    /** The CA without the private key, at {@link SecurePaths#CA}. */
    public Files caFiles() {
        return new Files(
                "ca", SecurePaths.CA, Files.Source.WATCHED_SECRET, Objects.requireNonNull(tlsSecret()), Certificate.CA);
    }

    public Files membersFiles() {
        return new Files("members-tls", SecurePaths.MEMBERS, Files.Source.SECRET, membersSecret());
    }

    /** Mounts the key at {@link SecurePaths#ADMIN_PASSWORD}. It is a parameter, because some systems have an older default. */
    public static Files adminPasswordFile(Env.SecretKey key) {
        return new Files("admin-password", SecurePaths.ADMIN_PASSWORD, Files.Source.SECRET, key.secret(), key.key());
    }

    public Files monitoringFiles() {
        return new Files(
                "monitoring-user",
                SecurePaths.MONITORING,
                Files.Source.SECRET,
                monitoringPassword().secret());
    }

    /** The Secret of each login, below {@link SecurePaths#LOGINS} or {@link SecurePaths#LOGIN_CERTIFICATES}. */
    public List<Files> loginFiles() {
        List<Files> files = new ArrayList<>();
        for (Login login : logins) {
            String name = login.name();
            files.add(
                    login.hasCertificate()
                            ? new Files(
                                    "login-" + name,
                                    SecurePaths.LOGIN_CERTIFICATES + "/" + login.commonName(),
                                    Files.Source.SECRET,
                                    certificateSecret(login))
                            : new Files(
                                    "login-" + name,
                                    SecurePaths.LOGINS + "/" + name,
                                    Files.Source.SECRET,
                                    loginSecret(name)));
        }
        return files;
    }
}
