package dev.statefulstack.stack;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.generate.BackupGap;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.DeclaredValues;
import dev.statefulstack.internal.generate.GrantTargets;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.credential.CredentialSource;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.GrantKind;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.PermissionBase;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.model.backup.Encryption;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.plan.DeclaredBackup;
import dev.statefulstack.plan.DeclaredDatabase;
import dev.statefulstack.plan.DeclaredLogin;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.OptionValues;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The options for TLS and authentication that all built-in systems share.
 *
 * @param <S> the concrete stack type, which each option returns
 */
@CheckReturnValue
public abstract class ServerBase<S extends ServerBase<S>> extends BuiltInBase<S> {
    private final SystemLint lint;

    protected ServerBase(SystemLint lint, Options options) {
        super(options);
        this.lint = lint;
    }

    @Override
    protected final List<Releases> releases() {
        return lint.spec().releases();
    }

    @Override
    protected final CredentialSource credentials() {
        return lint.spec();
    }

    @Override
    protected final List<ManifestCheck> systems() {
        return List.of(lint);
    }

    @Override
    protected List<ManifestCheck> checks() {
        return systems();
    }

    /** The limits of a system that cannot always serve the former and the secure connections at once. */
    @Internal
    public enum Preparation {
        /** {@link Phase#PREPARE} changes no server. */
        NONE,

        /** It changes only servers that have TLS already. */
        ONLY_WITH_TLS
    }

    /** For the constructor of a system that has such limits. */
    protected static Options withPreparation(Options options, Preparation preparation) {
        return options.orElse(CommonOptions.PREPARATION, preparation);
    }

    /** For the constructor of a system whose defaults depend on {@link #secure()}. */
    protected static SecureState secureState(Options options) {
        return Settings.secureState(options);
    }

    /** For the constructor of a system that has its own default for {@link #adminPassword}. */
    protected static Options withDefaultAdminPassword(Options options, Env.SecretKey password) {
        return options.withDefault(CommonOptions.ADMIN_PASSWORD, password);
    }

    // ---- implemented by each system

    /** Returns what the system requires of its certificates. */
    protected abstract Encryption encryption(Settings settings);

    /** Returns what the stack needs from the values of {@code config}. Called only with valid options. */
    protected abstract ConfigContract configContract(Settings settings);

    /** Returns whether clients must authenticate on every port that serves data. Default: only in a secure stack. */
    protected boolean authenticates(Settings settings) {
        return settings.security().hasSecureCredentials();
    }

    /** Returns whether the servers limit each login to its data and its grants. */
    protected boolean enforcesGrants(Settings settings) {
        return authenticates(settings);
    }

    /** Returns the content that a Job maintains in the servers, given the model of their pods; null if there is none. */
    protected @Nullable DesiredState desiredState(Settings settings, StackModel model) {
        return null;
    }

    /** Adds to the common part what an application needs for this system: further variables, and the frameworks' properties. */
    protected abstract Connection connection(Settings settings, Connection common);

    /** Returns what a grant can name, given the names of the logins. Default: also what a login may write, which creates it. */
    protected GrantTargets grantTargets(Settings settings, Set<String> logins) {
        return GrantTargets.createdByWriters(settings);
    }

    /** Returns whether the system has this kind of grant. Every system has {@code read} and {@code write}; see also {@link #permission}. */
    protected boolean hasGrant(GrantKind kind) {
        return false;
    }

    /** Parses the argument of {@link Grant#permission}; null if the system has no such grant. */
    protected @Nullable PermissionBase permission(String text) {
        return null;
    }

    /** Returns the names that no login can have, because the system uses them. */
    protected Set<String> reservedLogins() {
        return Collections.emptySet();
    }

    /** Returns how the system is backed up, given the model of its pods; null if it cannot be. Called only for a backup or a restore. */
    protected @Nullable BackupMethod backupMethod(Settings settings, StackModel model) {
        return null;
    }

    /** Returns what backups leave out of this stack; null if nothing. */
    protected @Nullable BackupGap backupGap(Settings settings) {
        return null;
    }

    /** Returns why the system's tools cannot use this store; null if they can. */
    protected @Nullable BackupGap storeGap(Settings settings, BackupStore store) {
        return null;
    }

    /** Returns whether the store's passphrase encrypts the data in the backups. */
    protected boolean encryptsBackups() {
        return true;
    }

    /** Returns the DNS names of a proxy that shows clients the servers' certificate. */
    protected List<String> proxyNames(Settings settings) {
        return List.of();
    }

    /** Returns whether the {@linkplain #loadBalancer load balancer} has this client port by default. */
    protected boolean isExposed(Port port) {
        return true;
    }

    /** Returns whether the options forbid the members to form a new cluster. */
    protected boolean forbidsBootstrap(Settings settings) {
        return false;
    }

    /** Returns whether a restore can replay a log up to its end. */
    protected boolean archivesLog() {
        return false;
    }

    /** Returns whether the members have persistent volumes. */
    protected boolean keepsData(Settings settings) {
        return true;
    }

    /** Returns the system's equivalent of databases; the options may be invalid. Default: it has none. */
    protected List<DeclaredDatabase> declaredDatabases(Settings settings) {
        return List.of();
    }

    @Override
    final StackModel completeModel(Settings settings) {
        return ServerModeler.complete(this, model(settings), settings);
    }

    // ---- what was declared

    @Override
    public boolean hasData() {
        return keepsData(new Settings(options()));
    }

    @Override
    public Optional<DeclaredBackup> backup() {
        Settings settings = new Settings(options());
        return DeclaredValues.backup(settings, namespace(), backupGap(settings));
    }

    @Override
    public List<DeclaredLogin> logins() {
        return DeclaredValues.logins(new Settings(options()));
    }

    @Override
    public List<DeclaredDatabase> databases() {
        return declaredDatabases(new Settings(options()));
    }

    // ---- TLS

    /**
     * Enables TLS for clients with the certificate in this Secret, which must cover the {@link #certificateNames}. {@link #secure} uses
     * the Secret {@code <name>-tls} by default, and also encrypts all traffic between the members.
     *
     * @param secret a Secret of type {@code kubernetes.io/tls} with the keys {@code tls.crt}, {@code tls.key} and {@code ca.crt}
     */
    public S tls(String secret) {
        return tls("tls", secret);
    }

    /** The same for a system's own name of the option. */
    protected final S tls(String method, @Nullable String secret) {
        return record(CommonOptions.TLS.called(method), Env.SecretKey.of(secret, "tls.crt"), secret);
    }

    /**
     * Uses cert-manager to issue and renew the certificate that clients see. It overwrites the Secret's contents. The members of a
     * {@linkplain #secure secure} stack do not trust this issuer.
     *
     * @param issuer a private CA, because public CAs do not sign cluster-internal names
     */
    public S certificateFrom(Issuer issuer) {
        return set(CommonOptions.ISSUER, issuer);
    }

    /** Undoes {@link #certificateFrom}. */
    public S withoutCertificateFrom() {
        return unset(CommonOptions.ISSUER);
    }

    /** Undoes {@link #tls} and {@link #certificateFrom}. A secure stack keeps TLS, with its default Secret. */
    public S withoutTls() {
        return unset(CommonOptions.TLS).unset(CommonOptions.ISSUER);
    }

    /**
     * Returns the DNS names that the certificate of {@link #tls} must cover. The certificate stays valid when you scale the stack.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    public List<String> certificateNames() {
        return namesForClients(settings());
    }

    /** The members' certificate needs only the names of {@link #encryption}. */
    final List<String> namesForClients(Settings settings) {
        List<String> names = new ArrayList<>(encryption(settings).names());
        names.addAll(proxyNames(settings));
        for (Setting<LoadBalancer> call : LoadBalancerModeler.calls(settings)) {
            names.add(call.get().host);
        }
        return List.copyOf(names);
    }

    /** Records {@code external} for a system whose clients need only one address. */
    protected final S loadBalancer(String host, String... ranges) {
        List<@Nullable Object> arguments = new ArrayList<>();
        arguments.add(host);
        arguments.addAll(ranges == null ? Collections.singletonList(null) : Arrays.asList(ranges));
        return record(
                LoadBalancer.OPTION,
                arguments.contains(null) ? null : LoadBalancer.of(host, ranges),
                arguments.toArray());
    }

    protected final S loadBalancer(LoadBalancer balancer) {
        return set(LoadBalancer.OPTION, balancer);
    }

    /** Records {@code externalPooler} for a system that has the Service {@code <name>-pooler}. */
    protected final S poolerLoadBalancer(LoadBalancer balancer) {
        return set(LoadBalancer.OF_POOLER, balancer);
    }

    protected final S withoutPoolerLoadBalancer() {
        return unset(LoadBalancer.OF_POOLER);
    }

    /** Undoes {@link #loadBalancer}. */
    protected final S withoutLoadBalancer() {
        return unset(LoadBalancer.OPTION);
    }

    // ---- authentication

    /** Reads the administrator's password from this key of a Secret. Default with {@link #secure}: {@code password} in {@code <name>-admin}. */
    public S adminPassword(String secret, String key) {
        return adminPassword(secret, key, "the administrator's password");
    }

    /** Undoes {@link #adminPassword}. */
    public S withoutAdminPassword() {
        return unset(CommonOptions.ADMIN_PASSWORD);
    }

    /**
     * Sets the administrator's password with a system's own description.
     *
     * @param holds the description of the key in the list of prerequisites
     */
    protected final S adminPassword(@Nullable String secret, @Nullable String key, String holds) {
        return record(CommonOptions.ADMIN_PASSWORD, Env.SecretKey.of(secret, key, holds), secret, key);
    }

    /** The same for another option, which has further arguments. */
    protected final S recordAdminPassword(
            String method, Env.@Nullable SecretKey password, @Nullable Object... arguments) {
        return record(CommonOptions.ADMIN_PASSWORD.called(method), password, arguments);
    }

    /**
     * Declares a user who can use only the data that bears its name, such as its database or topics, and what the grants add. Calls add up.
     * Its user name and password are in the Secret {@code <name>-login-<login>}. A removed login is disabled, and its data stays.
     *
     * @param name up to 48 lower-case letters, digits and dashes, starting with a letter
     */
    public S login(String name, Grant... grants) {
        List<@Nullable Object> arguments = new ArrayList<>();
        arguments.add(name);
        arguments.addAll(grants == null ? Collections.singletonList(null) : Arrays.asList(grants));
        Login login = arguments.contains(null) ? null : new Login(name, Arrays.asList(grants));
        return add(CommonOptions.LOGIN, login, arguments.toArray());
    }

    /** Records {@code certificateLogin} for a system whose logins have passwords by default. */
    protected final S addCertificateLogin(@Nullable String name, int generation, @Nullable Object... arguments) {
        return add(
                CommonOptions.LOGIN.called("certificateLogin"),
                name == null ? null : new Login(name, List.of(), generation),
                arguments);
    }

    /** Undoes {@link #addCertificateLogin}. */
    protected final S removeCertificateLogin(@Nullable String name) {
        return unsetMatching(
                CommonOptions.LOGIN,
                login -> login.hasCertificate() && login.name().equals(name),
                "withoutCertificateLogin",
                name);
    }

    /** Removes a login and the grants that {@link #login} added. */
    public S withoutLogin(String name) {
        return unset(CommonOptions.LOGIN, name, "withoutLogin");
    }

    /** Declares that the servers need no authentication. It opens no NetworkPolicy. */
    public S insecure() {
        return record(CommonOptions.INSECURE, true);
    }

    // ---- backups

    /** Takes no backups of this stack, even if its environment does, and silences the info about it. */
    public S withoutBackup() {
        return record(CommonOptions.BACKUP.called("withoutBackup"), Optional.empty());
    }

    /**
     * Lets the stack start without data although its store has backups of it. By default, such a stack waits for a restore. Adding or
     * removing it restarts no pod.
     */
    public S startsEmpty() {
        return record(CommonOptions.STARTS_EMPTY, true);
    }

    /** Undoes {@link #startsEmpty}, also that of the stack's environment. */
    public S withoutStartsEmpty() {
        return record(CommonOptions.STARTS_EMPTY.called("withoutStartsEmpty"), false);
    }

    /** Undoes {@code restoredFrom} and its variants. */
    public S withoutRestore() {
        return unset(CommonOptions.RESTORE);
    }

    /** Records a backup under the system's name of the option. */
    protected final S backup(String method, @Nullable Backup store) {
        return record(CommonOptions.BACKUP.called(method), CommonOptions.backup(store), store);
    }

    /** Records a restore under the system's name of the option. */
    protected final S restoredFrom(String method, @Nullable BackupSource source) {
        return record(CommonOptions.RESTORE.called(method), OptionValues.restore(source), source);
    }

    /** {@linkplain #cancel Cancels} {@link #insecure}. */
    protected final S cancelInsecure(String by) {
        return cancel(CommonOptions.INSECURE, by);
    }

    /** {@linkplain #cancel Cancels} {@link #tls}, {@link #certificateFrom} and {@link #adminPassword}. */
    protected final S cancelCredentials(String by) {
        return cancel(CommonOptions.TLS, by).cancel(CommonOptions.ISSUER, by).cancel(CommonOptions.ADMIN_PASSWORD, by);
    }
}
