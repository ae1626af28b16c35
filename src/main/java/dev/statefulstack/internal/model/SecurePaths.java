package dev.statefulstack.internal.model;

/** Where pods mount the Secrets of {@link Security}. The commands recognize the credentials in manifests by these paths. */
public final class SecurePaths {
    public static final String ROOT = "/etc/statefulstack/";

    /** The certificate that clients see, in systems that have no older path for it. */
    public static final String TLS = ROOT + "tls";

    /** Only the {@code ca.crt} of that certificate, for Jobs and exporters. */
    public static final String CA = ROOT + "ca";

    /** The certificate that members present to each other. {@link MembersFile} has the directory {@code members}. */
    public static final String MEMBERS = ROOT + "members-tls";

    /** A file with the administrator's password. */
    public static final String ADMIN_PASSWORD = ROOT + "admin-password";

    /** The administrator's certificate. In a pod that has it, the {@link #LOGINS} have certificates too, and no passwords. */
    public static final String ADMIN_CERTIFICATE = ROOT + "admin-certificate";

    /** A directory whose {@link #PASSWORD} is that of the exporter's read-only user. */
    public static final String MONITORING = ROOT + "monitoring";

    /** Has a directory for each login, with the files {@link #USERNAME} and {@link #PASSWORD}. */
    public static final String LOGINS = ROOT + "logins";

    /** In a system that also has passwords: a directory for each login's certificate, named after its common name. */
    public static final String LOGIN_CERTIFICATES = ROOT + "login-certificates";

    /** A certificate that belongs to no login. Servers need only its {@code ca.crt}, and no pod may mount the CA's own Secret. */
    public static final String LOGINS_TRUST = ROOT + "logins-trust";

    /** The common name of that certificate. */
    public static final String NOBODY = "nobody";

    /** The files of a {@link DesiredState}. */
    public static final String DESIRED_STATE = ROOT + "desired-state";

    /** Has a directory for each server that an application uses. */
    public static final String SERVERS = ROOT + "servers";

    public static final String USERNAME = "username";
    public static final String PASSWORD = "password";

    /** The prefix of the keys that hold a second value during a rotation. Servers that can accept both do so. */
    public static final String SPARE = "spare-";

    /** A variable beside the {@link #LOGINS}: the users that exist already, separated by spaces. No login takes their names. */
    public static final String TAKEN_USERS = "TAKEN_USERS";

    private SecurePaths() {}
}
