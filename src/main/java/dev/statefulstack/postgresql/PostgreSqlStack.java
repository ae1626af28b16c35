package dev.statefulstack.postgresql;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.custom.SystemStackBase;
import dev.statefulstack.monitoring.Signals;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.plan.ClientNeeds;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.plan.Plan;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Role;
import dev.statefulstack.plan.Version;
import dev.statefulstack.rules.SettingRules;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.KeyValue;
import dev.statefulstack.stack.Option;
import dev.statefulstack.stack.Options;
import dev.statefulstack.stack.Settings;
import java.util.ArrayList;
import java.util.List;

/**
 * PostgreSQL with a primary, replicas, and failover by Patroni. Services, rights and the settings for memory and disk are
 * computed.
 *
 * <p>It needs a Secret with the passwords of the superuser and of replication.
 */
@CheckReturnValue
public final class PostgreSqlStack extends SystemStackBase<PostgreSqlStack> {
    static final Option<Env.SecretKey> SUPERUSER = Option.of("superuserPassword");
    static final Option<Env.SecretKey> REPLICATION = Option.of("replicationPassword");
    static final Option<Database> DATABASE = Option.holding("database", "roles", database -> List.of(database.owner()));
    static final Option<KeyValue> CONFIG = Option.of("config");
    static final Option<String> HBA = Option.of("hba");
    static final Option<Env.SecretKey> TLS = Option.of("tls");
    static final Option<Boolean> SYNCHRONOUS_REPLICATION = Option.of("synchronousReplication");
    static final Option<ClientView> ETCD = Option.of("leaderIn");

    private static final String OF_SUPERUSER = "the password of the superuser postgres";
    private static final String OF_REPLICATION = "the password with which replicas log in";

    private PostgreSqlStack(Options options) {
        super(Patroni.SPEC, withSecrets(options));
    }

    private static Options withSecrets(Options options) {
        BitnamiRelease release = releaseOf(options);
        BitnamiChart chart = release == null ? null : BitnamiChart.of(release, options.stack());
        String secret = chart == null ? options.stack() : chart.secret(options.stack());
        return options.withDefault(
                        SUPERUSER,
                        new Env.SecretKey(secret, chart == null ? "password" : chart.superuserKey, OF_SUPERUSER))
                .withDefault(
                        REPLICATION,
                        new Env.SecretKey(
                                secret, chart == null ? "replication-password" : chart.replicationKey, OF_REPLICATION));
    }

    /** A cluster called {@code name}, which is also the name of its StatefulSet and of the primary's Service. */
    public static PostgreSqlStack named(String name) {
        return new PostgreSqlStack(options(name, Patroni.SPEC.defaultImage(), "10Gi", "500m", "2Gi"));
    }

    /**
     * Adds a database and the role that owns it, with the password in a key of a Secret. The primary creates what is missing,
     * and never drops anything.
     */
    public PostgreSqlStack database(String name, String owner, String secret, String key) {
        Env.SecretKey password = Env.SecretKey.of(secret, key, "the password of the role " + owner);
        return put(
                DATABASE,
                name == null || owner == null || password == null ? null : new Database(name, owner, password),
                name,
                owner,
                secret,
                key);
    }

    /** Sets the password of {@code postgres}. Default: the key {@code password} of the Secret with the stack's name. */
    public PostgreSqlStack superuserPassword(String secret, String key) {
        return record(SUPERUSER, Env.SecretKey.of(secret, key, OF_SUPERUSER), secret, key);
    }

    /**
     * Sets the password of {@code standby}, the role of the replicas. Default: the key {@code replication-password} of the
     * Secret with the stack's name.
     */
    public PostgreSqlStack replicationPassword(String secret, String key) {
        return record(REPLICATION, Env.SecretKey.of(secret, key, OF_REPLICATION), secret, key);
    }

    /** Sets a parameter of {@code postgresql.conf}, or replaces a computed or an earlier one. Write the value without quotes. */
    public PostgreSqlStack config(String key, String value) {
        return put(CONFIG, entry(key, value), key, value);
    }

    /**
     * Adds a line to {@code pg_hba.conf}: after those that members need, and before the last one, which lets every role in
     * with its password.
     *
     * @param line such as {@code host all reports all reject}
     */
    public PostgreSqlStack hba(String line) {
        return put(HBA, line, line);
    }

    /**
     * Enables synchronous replication: a commit returns only after a standby has flushed it to disk, and a failover promotes
     * only a standby that has every commit. Writes block while no standby is running. Default: asynchronous replication, where a
     * failover can lose minutes of commits.
     */
    public PostgreSqlStack synchronousReplication() {
        return record(SYNCHRONOUS_REPLICATION, true);
    }

    /** @deprecated use {@link #synchronousReplication()}, which generates the same manifests */
    @Deprecated
    public PostgreSqlStack noLostWrites() {
        return record(SYNCHRONOUS_REPLICATION.called("noLostWrites"), true);
    }

    /**
     * Encrypts the traffic of clients and replicas, and refuses connections without TLS. Servers load a renewed certificate
     * without a restart.
     *
     * @param secret an existing one of type {@code kubernetes.io/tls}, for the {@link #certificateNames}
     */
    public PostgreSqlStack tls(String secret) {
        return record(TLS, Env.SecretKey.of(secret, "tls.crt"), secret);
    }

    /**
     * Lets cert-manager make and renew the certificate of {@link #tls}. It replaces what the Secret holds.
     *
     * @param issuer of an authority of your own, since public ones sign no names of a cluster
     */
    public PostgreSqlStack certificateFrom(Issuer issuer) {
        return issuer(issuer);
    }

    /**
     * Keeps the leader lock in an etcd, so the pods need no Role and no token. There is no Service for the primary then:
     * drivers find it among all members. Default: in ConfigMaps.
     *
     * @param etcd the {@code clientView()} of an etcd stack
     */
    public PostgreSqlStack leaderIn(ClientView etcd) {
        return set(ETCD, etcd);
    }

    /**
     * Goes on with the volumes of a release of Bitnami's chart {@code postgresql} or {@code postgresql-ha}, after a stop. The
     * stack is called like the StatefulSet with the primary, and the {@link #image} has the major version that runs now.
     *
     * <p>User and Secret are those of the chart then. No member founds an empty cluster.
     */
    public PostgreSqlStack takesOver(BitnamiRelease release) {
        return takeOver(release);
    }

    /**
     * The DNS names that the certificate of {@link #tls} needs: a wildcard for all members, and both Services.
     *
     * @throws InvalidStackException if there is a finding of severity error
     */
    public List<String> certificateNames() {
        return new PostgreSqlPlanner(settings()).certificateNames();
    }

    @Override
    protected PostgreSqlStack copy(Options options) {
        return new PostgreSqlStack(options);
    }

    @Override
    protected CustomStack members(CustomStack members, Settings settings) {
        return new PostgreSqlPlanner(settings).members(members);
    }

    @Override
    protected Plan complete(Plan members, Settings settings) {
        return new PostgreSqlPlanner(settings).complete(members);
    }

    @Override
    protected ClientNeeds clientNeeds(Settings settings, Port port) {
        return new PostgreSqlPlanner(settings).clientNeeds();
    }

    @Override
    protected Role role(Settings settings) {
        BitnamiRelease release = settings.release();
        Role role = release == null
                ? Role.ALL
                : BitnamiChart.of(release, settings.name()).role();
        return role.with(Patroni.SCOPE_LABEL, Patroni.scope(settings.name()));
    }

    @Override
    protected List<String> namesOf(BitnamiRelease release, String system) {
        return BitnamiChart.names(release);
    }

    /** The store of the lock has the majority. */
    @Override
    protected boolean votes() {
        return false;
    }

    @Override
    protected Version oldest() {
        return Patroni.RELEASES.first();
    }

    @Override
    protected String otherImage(String last) {
        return "the image needs Patroni too: write " + Patroni.SPEC.defaultImage()
                + ", or build one whose name ends in /patroni, as the page of PostgreSQL shows";
    }

    @Override
    protected List<Rule> rules() {
        List<Rule> rules = new ArrayList<>(super.rules());
        rules.addAll(Rule.in(PostgreSqlChecks.class, HbaChecks.class, SettingRules.class));
        return rules;
    }

    @Override
    protected void check(Settings settings, Report report) {
        super.check(settings, report);
        new PostgreSqlChecks(settings, report).run();
        new HbaChecks(settings, report).run();
    }

    @Override
    protected Signals signals(Settings settings) {
        return PostgreSqlSignals.of(settings);
    }
}
