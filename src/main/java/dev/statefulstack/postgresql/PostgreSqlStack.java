package dev.statefulstack.postgresql;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.custom.SystemStackBase;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.BackupGap;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.DeclaredValues;
import dev.statefulstack.internal.generate.GrantTargets;
import dev.statefulstack.internal.generate.Sizing;
import dev.statefulstack.internal.generate.WriteLoss;
import dev.statefulstack.internal.generate.monitoring.Signals;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.backup.BackupMethod;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.model.backup.Encryption;
import dev.statefulstack.internal.systems.postgresql.BitnamiChart;
import dev.statefulstack.internal.systems.postgresql.ContentValidator;
import dev.statefulstack.internal.systems.postgresql.Database;
import dev.statefulstack.internal.systems.postgresql.DatabaseLocale;
import dev.statefulstack.internal.systems.postgresql.Extension;
import dev.statefulstack.internal.systems.postgresql.ExtensionValidator;
import dev.statefulstack.internal.systems.postgresql.FailoverSlots;
import dev.statefulstack.internal.systems.postgresql.HbaValidator;
import dev.statefulstack.internal.systems.postgresql.LoginOptions;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.Pooler;
import dev.statefulstack.internal.systems.postgresql.PoolerValidator;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlBackup;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlConfig;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlConnection;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlContract;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlLogins;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlModeler;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlOptions;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlSecurityValidator;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlSignals;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlSizing;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlValidator;
import dev.statefulstack.internal.systems.postgresql.PreloadValidator;
import dev.statefulstack.internal.systems.postgresql.ReadLag;
import dev.statefulstack.internal.systems.postgresql.SlotValidator;
import dev.statefulstack.internal.systems.postgresql.lint.PatroniLint;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.DeclaredDatabase;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Port;
import dev.statefulstack.stack.DevelopmentShape;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.LoadBalancer;
import dev.statefulstack.stack.SupportsBackup;
import dev.statefulstack.stack.SupportsWriteLoss;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A PostgreSQL cluster with one primary, synchronous standbys and automatic failover by Patroni. The stack generates the Services
 * and RBAC permissions, and derives the memory and WAL parameters from the pod's resources.
 *
 * <p>It needs an existing Secret with the superuser password and the replication password.
 */
@CheckReturnValue
public final class PostgreSqlStack extends SystemStackBase<PostgreSqlStack>
        implements SupportsBackup<PostgreSqlStack>, SupportsWriteLoss<PostgreSqlStack> {

    private static final String OF_SUPERUSER = "the password of the superuser postgres";
    private static final String OF_REPLICATION = "the replication password";

    private PostgreSqlStack(Options options) {
        super(new PatroniLint(Patroni.SPEC), withSecrets(options));
    }

    private static Options withSecrets(Options options) {
        BitnamiRelease release = releaseOf(options);
        BitnamiChart chart = release == null ? null : BitnamiChart.of(release, options.stack());
        String secret = chart == null ? options.stack() : chart.secret(options.stack());
        return withDefaultAdminPassword(
                        options,
                        new Env.SecretKey(secret, chart == null ? "password" : chart.superuserKey, OF_SUPERUSER))
                .withDefault(
                        PostgreSqlOptions.REPLICATION,
                        new Env.SecretKey(
                                secret, chart == null ? "replication-password" : chart.replicationKey, OF_REPLICATION));
    }

    /** Creates a cluster named {@code name}, which is also the name of its StatefulSet and of the primary's Service. */
    public static PostgreSqlStack named(String name) {
        return new PostgreSqlStack(options(name, Patroni.SPEC.defaultImage(), "10Gi", "500m", "2Gi"));
    }

    /**
     * Adds a database and its owner role, whose password is read from a Secret key. The primary creates missing databases and
     * roles, and never drops any.
     */
    public PostgreSqlStack database(String name, String owner, String secret, String key) {
        Env.SecretKey password = Env.SecretKey.of(secret, key, "the password of the role " + owner);
        return put(
                PostgreSqlOptions.DATABASE,
                name == null || owner == null || password == null ? null : new Database(name, owner, password),
                name,
                owner,
                secret,
                key);
    }

    /** Removes the declaration of a {@link #database} and of its locale and extensions. A running cluster keeps the data. */
    public PostgreSqlStack withoutDatabase(String name) {
        return discard(PostgreSqlOptions.EXTENSION, name)
                .discard(DatabaseLocale.OPTION, name)
                .unset(PostgreSqlOptions.DATABASE, name, "withoutDatabase");
    }

    /**
     * Creates a database with this locale of the C library, such as {@code C} or {@code en_US.UTF-8}. An existing database keeps its locale.
     *
     * @param database that of a login or of {@link #database}
     */
    public PostgreSqlStack locale(String database, String locale) {
        return put(DatabaseLocale.OPTION, DatabaseLocale.of(database, DatabaseLocale.LIBC, locale), database, locale);
    }

    /** Like {@link #locale}, with an ICU language tag such as {@code de-DE}. It needs no locale in the image. */
    public PostgreSqlStack icuLocale(String database, String locale) {
        return put(
                DatabaseLocale.OPTION.called("icuLocale"),
                DatabaseLocale.of(database, DatabaseLocale.ICU, locale),
                database,
                locale);
    }

    /** Undoes {@link #locale} and {@link #icuLocale}. */
    public PostgreSqlStack withoutLocale(String database) {
        return unset(DatabaseLocale.OPTION, database, "withoutLocale");
    }

    /** Gives a login an attribute, such as {@code RoleAttribute.CREATEDB}. Calls add up, and removing one revokes its attribute. */
    public PostgreSqlStack loginAttribute(String login, RoleAttribute attribute) {
        return add(
                LoginOptions.ATTRIBUTE,
                login == null || attribute == null ? null : new LoginOptions.Attribute(login, attribute),
                login,
                attribute);
    }

    /** Removes an attribute that {@link #loginAttribute} added. */
    public PostgreSqlStack withoutLoginAttribute(String login, RoleAttribute attribute) {
        return unsetMatching(
                LoginOptions.ATTRIBUTE,
                new LoginOptions.Attribute(login, attribute)::equals,
                "withoutLoginAttribute",
                login,
                attribute);
    }

    /** Limits the connections of a login to each member. Default: no limit. */
    public PostgreSqlStack connectionLimit(String login, int connections) {
        return put(
                LoginOptions.LIMIT,
                login == null ? null : new LoginOptions.Limit(login, connections),
                login,
                connections);
    }

    /** Undoes {@link #connectionLimit}. */
    public PostgreSqlStack withoutConnectionLimit(String login) {
        return unset(LoginOptions.LIMIT, login, "withoutConnectionLimit");
    }

    /**
     * Reads the password of the superuser {@code postgres} from a Secret key. Default: the key {@code password} of the Secret named
     * after the stack.
     */
    @Override
    public PostgreSqlStack adminPassword(String secret, String key) {
        return adminPassword(secret, key, OF_SUPERUSER);
    }

    /**
     * Reads the password of the replication role {@code standby} from a Secret key. Default: the key {@code replication-password}
     * of the Secret named after the stack.
     */
    public PostgreSqlStack replicationPassword(String secret, String key) {
        return record(PostgreSqlOptions.REPLICATION, Env.SecretKey.of(secret, key, OF_REPLICATION), secret, key);
    }

    /**
     * Creates an extension in a database, with the extensions that it requires. Only one that needs a preloaded library restarts the
     * pods. Removing the call drops nothing.
     *
     * @param database that of a login or of {@link #database}, or {@code postgres}
     * @param name as in {@code CREATE EXTENSION}, such as {@code vector}
     */
    public PostgreSqlStack extension(String database, String name) {
        return add(
                PostgreSqlOptions.EXTENSION,
                database == null || name == null ? null : new Extension(database, name),
                database,
                name);
    }

    /** Removes the declaration of an {@link #extension}. A running cluster does not drop it. */
    public PostgreSqlStack withoutExtension(String database, String name) {
        return unsetMatching(
                PostgreSqlOptions.EXTENSION, new Extension(database, name)::equals, "withoutExtension", database, name);
    }

    /**
     * Runs two PgBouncer pods in front of the primary, in transaction mode. Applications that use the stack then connect to the Service
     * {@code <name>-pooler}.
     */
    public PostgreSqlStack pooler() {
        return record(PostgreSqlOptions.POOLER, 2).withPoolerPassword();
    }

    /** Like {@link #pooler()}, with this number of pods. Each opens its own connections to the primary. */
    public PostgreSqlStack pooler(int replicas) {
        return set(PostgreSqlOptions.POOLER, replicas).withPoolerPassword();
    }

    private PostgreSqlStack withPoolerPassword() {
        return record(
                PostgreSqlOptions.POOLER_PASSWORD,
                new Env.SecretKey(Pooler.name(name()), SecurePaths.PASSWORD, "the password of the pooler's user"));
    }

    /** Sets the CPU request of each pooler pod, without a limit. PgBouncer uses one core at most. Default: {@code 100m}. */
    public PostgreSqlStack poolerCpu(String request) {
        return record(Pooler.CPU, request == null ? null : new Pooler.Amount(request, null), request);
    }

    /** Sets the CPU request and limit of each pooler pod. */
    public PostgreSqlStack poolerCpu(String request, String limit) {
        return poolerAmount(Pooler.CPU, request, limit);
    }

    /** Sets the memory of each pooler pod, as both request and limit. Default: {@code 256Mi}. */
    public PostgreSqlStack poolerMemory(String memory) {
        return record(Pooler.MEMORY, memory == null ? null : new Pooler.Amount(memory, null), memory);
    }

    /** Sets the memory request and limit of each pooler pod. */
    public PostgreSqlStack poolerMemory(String request, String limit) {
        return poolerAmount(Pooler.MEMORY, request, limit);
    }

    private PostgreSqlStack poolerAmount(Option<Pooler.Amount> option, String request, String limit) {
        return record(
                option, request == null || limit == null ? null : new Pooler.Amount(request, limit), request, limit);
    }

    /** Undoes {@link #pooler} and all options of the pooler. */
    public PostgreSqlStack withoutPooler() {
        return unset(PostgreSqlOptions.POOLER)
                .unset(PostgreSqlOptions.POOLER_PASSWORD)
                .unset(PostgreSqlOptions.POOLER_CONFIG)
                .unset(Pooler.CPU)
                .unset(Pooler.MEMORY)
                .withoutExternalPooler();
    }

    /** Sets the mode, a limit or a timeout in {@code pgbouncer.ini}, such as {@code default_pool_size}. It restarts only the pooler. */
    public PostgreSqlStack poolerConfig(String key, String value) {
        return put(PostgreSqlOptions.POOLER_CONFIG, entry(key, value), key, value);
    }

    /** Removes a setting that {@link #poolerConfig} added. */
    public PostgreSqlStack withoutPoolerConfig(String key) {
        return unset(PostgreSqlOptions.POOLER_CONFIG, key, "withoutPoolerConfig");
    }

    /**
     * Exposes the primary to these address ranges, through the LoadBalancer Service {@code <name>-external}. It adds the host name to
     * the certificate, and needs {@link #secure}.
     *
     * @param host the DNS name that clients connect to
     * @param ranges in CIDR notation, such as {@code 203.0.113.0/24}
     */
    public PostgreSqlStack external(String host, String... ranges) {
        return loadBalancer(host, ranges);
    }

    /** Exposes the primary through a load balancer with annotations or a class. */
    public PostgreSqlStack external(LoadBalancer balancer) {
        return loadBalancer(balancer);
    }

    /** Exposes the {@link #pooler} through the LoadBalancer Service {@code <name>-pooler-external}. It needs {@link #secure}. */
    public PostgreSqlStack externalPooler(LoadBalancer balancer) {
        return poolerLoadBalancer(balancer);
    }

    /** Undoes {@link #externalPooler}. */
    public PostgreSqlStack withoutExternalPooler() {
        return withoutPoolerLoadBalancer();
    }

    /** Undoes {@link #external}. */
    public PostgreSqlStack withoutExternal() {
        return withoutLoadBalancer();
    }

    /** Sets a {@code postgresql.conf} parameter, overriding a computed or earlier value. Write the value without quotes. */
    public PostgreSqlStack config(String key, String value) {
        String name = PostgreSqlConfig.canonicalName(key);
        return put(PostgreSqlOptions.CONFIG, entry(name, value), name, value);
    }

    /** Removes a setting that {@link #config} added. */
    public PostgreSqlStack withoutConfig(String key) {
        return unset(PostgreSqlOptions.CONFIG, PostgreSqlConfig.canonicalName(key), "withoutConfig");
    }

    /**
     * Adds a client authentication rule to {@code pg_hba.conf}. It comes after the rules that the members need, and before the
     * final rule, which allows every role with password authentication.
     *
     * @param line such as {@code host all reports all reject}
     */
    public PostgreSqlStack hba(String line) {
        return put(PostgreSqlOptions.HBA, line, line);
    }

    /** Removes a line that {@link #hba} added. */
    public PostgreSqlStack withoutHba(String line) {
        return unset(PostgreSqlOptions.HBA, line, "withoutHba");
    }

    /**
     * Replicates asynchronously, so commits are faster, and a failover can lose minutes of them. Default: with two or more members, a
     * commit returns only after a standby has flushed it to disk.
     */
    @Override
    public PostgreSqlStack mayLoseWrites() {
        return cancel(PostgreSqlOptions.SYNCHRONOUS_REPLICATION, "mayLoseWrites()")
                .record(WriteLoss.ACCEPTED, true);
    }

    /** Undoes {@link #mayLoseWrites}, also that of the environment. */
    @Override
    public PostgreSqlStack withoutMayLoseWrites() {
        return record(WriteLoss.REFUSED, false);
    }

    /**
     * Makes commits wait for a standby even in a new, restored or upgraded cluster, until the first standby has copied the data. It needs
     * three members, and overrides {@link #mayLoseWrites}. Default: the primary commits alone until then.
     */
    public PostgreSqlStack synchronousReplication() {
        return record(PostgreSqlOptions.SYNCHRONOUS_REPLICATION, true);
    }

    /** Replicates asynchronously, as {@link #mayLoseWrites} does, and cancels {@link #synchronousReplication} without a warning. */
    public PostgreSqlStack withoutSynchronousReplication() {
        return unset(PostgreSqlOptions.SYNCHRONOUS_REPLICATION)
                .record(WriteLoss.ACCEPTED.called("withoutSynchronousReplication"), true);
    }

    /**
     * Sets how much WAL a standby may have left to replay, such as {@code 1Gi}. Above that, it becomes unready, and leaves the read
     * Service. Default: {@code 64Mi}.
     */
    public PostgreSqlStack maxReadLag(String size) {
        return set(ReadLag.OPTION, size);
    }

    /** Undoes {@link #maxReadLag}. */
    public PostgreSqlStack withoutMaxReadLag() {
        return unset(ReadLag.OPTION);
    }

    /**
     * Enables logical replication, and lets the slots that have the option {@code failover} follow the primary. It needs PostgreSQL 17, and
     * excludes {@link #mayLoseWrites}. From that version on, {@code .config("wal_level", "logical")} implies it.
     */
    public PostgreSqlStack failoverSlots() {
        return record(FailoverSlots.OPTION, true);
    }

    /** Undoes {@link #failoverSlots}, also where {@code wal_level} implies it, and so accepts that a failover loses logical slots. */
    public PostgreSqlStack withoutFailoverSlots() {
        return record(FailoverSlots.OPTION.called("withoutFailoverSlots"), false);
    }

    /**
     * Enables TLS for client and replication traffic, and rejects connections without TLS. Servers reload a renewed certificate
     * without a restart.
     *
     * @param secret an existing Secret of type {@code kubernetes.io/tls} whose certificate covers the {@link #certificateNames}
     */
    @Override
    public PostgreSqlStack tls(String secret) {
        return super.tls(secret);
    }

    /**
     * Uses cert-manager to issue and renew the certificate of {@link #tls}. It overwrites the Secret's contents.
     *
     * @param issuer a private CA, because public CAs do not sign cluster-internal names
     */
    @Override
    public PostgreSqlStack certificateFrom(Issuer issuer) {
        return super.certificateFrom(issuer);
    }

    /**
     * Uses etcd as Patroni's DCS, which holds the leader lock, so the pods need no Role and no ServiceAccount token. There is then
     * no Service for the primary: drivers find it among all members. Default: ConfigMaps.
     *
     * @param etcd the {@code clientView()} of an etcd stack. A secure one needs a login with the name of this stack
     */
    public PostgreSqlStack leaderIn(ClientView etcd) {
        return set(PostgreSqlOptions.ETCD, etcd);
    }

    /** Undoes {@link #leaderIn}. */
    public PostgreSqlStack withoutLeaderIn() {
        return unset(PostgreSqlOptions.ETCD);
    }

    /**
     * Migrates from a release of Bitnami's {@code postgresql} or {@code postgresql-ha} chart by reusing its volumes, with downtime.
     * Name the stack after the primary's StatefulSet, and set {@link #image} to the major version that is running.
     *
     * <p>The stack keeps the chart's user id and Secret. No member initializes an empty cluster.
     */
    public PostgreSqlStack takesOver(BitnamiRelease release) {
        return takeOver(release);
    }

    /**
     * Returns the DNS names that the certificate of {@link #tls} must cover: a wildcard for all members, the Services, and the host of {@link #external}.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    @Override
    public List<String> certificateNames() {
        return super.certificateNames();
    }

    @Override
    protected ConfigContract configContract(Settings settings) {
        return PostgreSqlContract.of(settings);
    }

    @Override
    protected List<DeclaredDatabase> declaredDatabases(Settings settings) {
        return DeclaredValues.databases(
                settings,
                PostgreSqlLogins::database,
                settings.options().values(PostgreSqlOptions.DATABASE).stream()
                        .map(database -> new DeclaredDatabase(database.name(), database.owner()))
                        .toList());
    }

    @Override
    protected GrantTargets grantTargets(Settings settings, Set<String> logins) {
        return GrantTargets.of(
                "database",
                settings.options().values(PostgreSqlOptions.DATABASE).stream()
                        .map(Database::name)
                        .toList(),
                ".login(\"%s\") or .database(...)");
    }

    @Override
    protected Encryption encryption(Settings settings) {
        return new Encryption(
                new PostgreSqlModeler(settings).certificateNames(), EnumSet.noneOf(Certificate.Need.class), true);
    }

    @Override
    protected List<String> proxyNames(Settings settings) {
        return Pooler.isIn(settings)
                ? settings.dns().certificateNames(List.of(), Pooler.name(settings.name()))
                : List.of();
    }

    @Override
    protected boolean authenticates(Settings settings) {
        return true;
    }

    @Override
    protected @Nullable DesiredState desiredState(Settings settings, StackModel model) {
        return new PostgreSqlLogins(settings).desiredState(model);
    }

    @Override
    protected Set<String> reservedLogins() {
        return PostgreSqlLogins.RESERVED;
    }

    @Override
    public PostgreSqlStack backup(Backup store) {
        return backup("backup", store);
    }

    @Override
    public PostgreSqlStack restoredFrom(BackupSource source) {
        return restoredFrom("restoredFrom", source);
    }

    @Override
    protected BackupMethod backupMethod(Settings settings, StackModel model) {
        return PostgreSqlBackup.method(settings, model.groups().getFirst());
    }

    @Override
    protected @Nullable BackupGap storeGap(Settings settings, BackupStore store) {
        return PostgreSqlBackup.gap(store);
    }

    @Override
    protected boolean archivesLog() {
        return true;
    }

    @Override
    protected PostgreSqlStack copy(Options options) {
        return new PostgreSqlStack(options);
    }

    @Override
    protected Sizing sizing(Settings settings) {
        return new PostgreSqlSizing(settings);
    }

    @Override
    protected DevelopmentShape development(DevelopmentShape shape) {
        // The address of etcd lists members that are removed too, so the leader lock moves to the Kubernetes API.
        return (shape.options().find(PostgreSqlOptions.POOLER) == null ? shape : shape.set(PostgreSqlOptions.POOLER, 1))
                .size("512Mi")
                .reset(PostgreSqlOptions.SYNCHRONOUS_REPLICATION, PostgreSqlOptions.ETCD, Pooler.CPU, Pooler.MEMORY)
                .resetKeys(
                        PostgreSqlOptions.CONFIG,
                        "(shared|wal)_buffers|effective_cache_size|.*work_mem|huge_pages|.*wal_(keep_)?size");
    }

    @Override
    protected CustomStack members(CustomStack members, Settings settings) {
        return new PostgreSqlModeler(settings).members(members);
    }

    @Override
    protected StackModel complete(StackModel members, Settings settings) {
        StackModel model = new PostgreSqlModeler(settings).complete(members);
        if (!Pooler.isIn(settings)) {
            return model;
        }
        Pooler pooler = new Pooler(settings);
        return model.with(pooler.complete(planOf(pooler.pods(componentStack(settings, Pooler.COMPONENT)))));
    }

    @Override
    protected ClientNeeds clientNeeds(Settings settings, Port port) {
        return new PostgreSqlModeler(settings).clientNeeds();
    }

    @Override
    protected PodRole role(Settings settings) {
        BitnamiRelease release = settings.release();
        PodRole role = release == null
                ? PodRole.ALL
                : BitnamiChart.of(release, settings.name()).role();
        return role.with(Patroni.SCOPE_LABEL, Patroni.scope(settings.name()));
    }

    @Override
    protected List<String> namesOf(BitnamiRelease release, String system) {
        return BitnamiChart.names(release);
    }

    /** Returns false: Patroni's DCS elects the primary, so the members need no quorum. */
    @Override
    protected boolean hasQuorum() {
        return false;
    }

    @Override
    protected Version oldestVersion() {
        return Patroni.RELEASES.first();
    }

    @Override
    protected String unsupportedImageFix(String last) {
        return "the image must include Patroni: write " + Patroni.SPEC.defaultImage()
                + ", or build an image whose name ends in /patroni, as the PostgreSQL page shows";
    }

    @Override
    protected Connection connection(Settings settings, Connection common) {
        return Pooler.isIn(settings) ? PostgreSqlConnection.pooled(common) : PostgreSqlConnection.of(common);
    }

    @Override
    protected List<Rule> rules() {
        return Lists.concat(
                super.rules(),
                Rule.in(
                        PostgreSqlValidator.class,
                        PostgreSqlSecurityValidator.class,
                        HbaValidator.class,
                        ExtensionValidator.class,
                        PreloadValidator.class,
                        PoolerValidator.class,
                        SlotValidator.class,
                        SettingRules.class));
    }

    @Override
    protected void check(Settings settings, Report report) {
        super.check(settings, report);
        new PostgreSqlValidator(settings, report).run();
        new PostgreSqlSecurityValidator(settings, report).run();
        new HbaValidator(settings, report).run();
        new ExtensionValidator(settings, report).run();
        new PreloadValidator(settings, report).run();
        new PoolerValidator(settings, report).run();
        new ContentValidator(settings, report).run();
        new SlotValidator(settings, report).run();
    }

    @Override
    protected Signals signals(Settings settings) {
        return PostgreSqlSignals.of(settings);
    }
}
