package dev.statefulstack.internal.systems.postgresql.ops;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.ContainerUsage;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.Handover;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LocalHost;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.RoleCheck;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.systems.postgresql.FailoverSlots;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlConfig;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlModeler;
import dev.statefulstack.internal.systems.postgresql.plan.MajorUpgrade;
import dev.statefulstack.internal.systems.postgresql.plan.SlotChange;
import dev.statefulstack.internal.systems.postgresql.plan.SlotCopies;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.plan.Env;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How to check, diagnose and administer PostgreSQL with Patroni.
 *
 * <p>Patroni reports the roles, and {@code psql} uses the member's Unix socket.
 */
public record PatroniOps(StackSpec spec) implements StackOps {
    /** With the leader lock in etcd, no pod has a role label, so no Service leads to the primary. */
    @Override
    public List<String> clientServices(Workload set, String stack) {
        Server server = Patroni.ofStack(set);
        if (server == null) {
            return List.of();
        }
        String reads = PostgreSqlModeler.readService(stack);
        return server.variable(Patroni.ETCD) == null ? List.of(stack, reads) : List.of(reads);
    }

    @Override
    public HealthCheck health(Server server) {
        return Patroni.runsIn(server.container()) ? PatroniHealth.of(server) : PostgreSqlOps.isReady(server);
    }

    @Override
    public List<HealthCheck> healthChecks(Workload set, String pod) {
        return Stream.concat(PostgreSqlSessions.of(set, pod).stream(), SlotHealth.checks(set).stream())
                .toList();
    }

    @Override
    public List<LogMessage> logMessages() {
        return List.of(PostgreSqlLogs.ofPatroni());
    }

    @Override
    public boolean isReplicated(Workload set) {
        return Patroni.ofStack(set) != null;
    }

    @Override
    public Recovery recovery() {
        return PatroniRecovery::commands;
    }

    // patroni/patroni patroni/ha.py _run_cycle. The other members have another database, so they are no copy of
    // this one.
    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
                new FatalMessage(
                        "system ID mismatch, node .* belongs to a different cluster",
                        "the volume holds a different database than the one registered in Patroni's DCS, and may be its only copy. Keep it,"
                                + " and do not run patronictl reinit. 'Most disks are lost' on the manual's page 'Lost disks' shows how"
                                + " to recover it"),
                // member.py exits with it.
                new FatalMessage(
                        "data directory was initialized by PostgreSQL version [0-9]+, and the image has",
                        MajorUpgrade.WRONG_IMAGE));
    }

    @Override
    public UserComparison users() {
        return new PostgreSqlUserComparison();
    }

    @Override
    public Leader leader() {
        return Leader.PRIMARY;
    }

    @Override
    public RoleCheck roles(Workload set, String pod, List<Workload> sets) {
        RoleCheck check =
                RoleCheck.ofMember(PatroniHealth.of(Server.of(set)), answer -> PatroniHealth.role(answer, pod));
        return FailoverSlots.areIn(set) ? SlotCopies.addTo(check) : check;
    }

    @Override
    public List<UsageCheck> usage(Workload set) {
        return Stream.concat(
                        Stream.of(ContainerUsage.of(set)),
                        PostgreSqlSessions.of(set, set.firstPod()).stream()
                                .map(check -> new UsageCheck(check, PostgreSqlSessions::usage)))
                .toList();
    }

    @Override
    public String lagUnit() {
        return "bytes";
    }

    /** In other deployments, psql may need a password. */
    @Override
    public Handover handover() {
        return (set, primary, successor) -> Patroni.ofStack(set) == null
                ? List.of(switchover(set, primary, successor))
                : List.of(checkpoint(set, primary), switchover(set, primary, successor));
    }

    /** Shortens Patroni's own checkpoint, so that few buffers are dirty again when the server stops. */
    private static Action checkpoint(Workload set, String primary) {
        return Actions.exec(
                        set,
                        primary,
                        Server.of(set).text("name"),
                        "psql",
                        "-Xq",
                        "-c",
                        "SET statement_timeout = 0",
                        "-c",
                        "CHECKPOINT")
                // The switchover works without it.
                .doneIf("FATAL: ");
    }

    /**
     * With --leader, Patroni refuses a second switchover. patronictl exits with 0 after a refusal of the server. Source:
     * patroni/patroni patroni/ctl.py.
     */
    private static Action switchover(Workload set, String primary, String successor) {
        return Actions.exec(
                        set,
                        primary,
                        Server.of(set).text("name"),
                        "patronictl",
                        "switchover",
                        "--force",
                        "--leader",
                        primary,
                        "--candidate",
                        successor)
                .disrupting()
                .doneIf("is not the leader of cluster|is already the leader")
                .failedIf("Switchover failed, details: 4");
    }

    @Override
    public HealthCheck lostWithPrimary(Workload set) {
        return SlotHealth.lostWithPrimary(set);
    }

    @Override
    public boolean mayLoseWithPrimary(Workload set, Documents manifests) {
        return SlotChange.isLogical(Patroni.file(set, manifests));
    }

    @Override
    public ClientShell shell(Workload set, String pod) {
        // The home directory is read-only, and a history could keep a typed password.
        return ClientShell.configured(List.of("psql", "--set=HISTFILE=/dev/null"), "psql", "-c", "SELECT version()");
    }

    /** The socket needs no password. In its own database, the user's sessions have the role of the owner, as the application's do. */
    @Override
    public LoginShell shellAs(Workload set, String pod, Account account) {
        return LoginShell.inPod(
                shell(set, pod).startedBy("env", "PGUSER=" + account.user(), "PGDATABASE=" + account.login()));
    }

    /** libpq connects to hostaddr, and verifies host. After a switchover, target_session_attrs rejects the former primary. */
    @Override
    public String frameworkVariables() {
        return "(SPRING|QUARKUS)_(DATASOURCE|FLYWAY|LIQUIBASE)_.*";
    }

    @Override
    public List<Document> local(List<Document> stack, LocalHost host) {
        return LocalLockStore.addTo(stack, host);
    }

    @Override
    public Forwarding forwarding(Workload set, String pod, @Nullable Account account) {
        String ca = BackupJobs.secretAt(set, PostgreSqlConfig.TLS_FOLDER);
        String user = account == null ? "postgres" : account.user();
        String database = account == null ? "postgres" : account.login();
        String url = "postgresql://" + user + "@"
                + (ca.isEmpty() ? Forwarding.LOOPBACK : Server.of(set).host(pod)) + ":"
                + Forwarding.PORT + "/" + database + "?target_session_attrs=read-write"
                + (ca.isEmpty()
                        ? ""
                        : "&hostaddr=" + Forwarding.LOOPBACK + "&sslmode=verify-full&sslrootcert=" + Forwarding.CA);
        // pgJDBC has no hostaddr, and the certificate does not name the loopback address. kubectl has already chosen
        // the pod.
        String jdbcUrl = "jdbc:postgresql://" + Forwarding.LOOPBACK + ":" + Forwarding.PORT + "/" + database + "?user="
                + user + "&targetServerType=primary"
                + (ca.isEmpty() ? "" : "&sslmode=verify-ca&sslrootcert=" + Forwarding.CA);
        Env.SecretKey password = Patroni.password(set, 0);
        return Forwarding.of(
                ca,
                List.of(
                        account != null
                                ? account.key()
                                : new Forwarding.SecretValue("password", password.secret(), password.key())),
                new Forwarding.Endpoint(Patroni.SQL_PORT, url, List.of("psql", Forwarding.Endpoint.URL), "", jdbcUrl));
    }

    @Override
    public DenialCheck denials(Workload set) {
        return PostgreSqlDenials.CHECK;
    }
}
