package dev.statefulstack.internal.systems.zookeeper.ops;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.ops.health.RoleCheck;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeper;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeperTls;
import dev.statefulstack.internal.systems.zookeeper.plan.ZooKeeperCapacity;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * How to check, diagnose and administer ZooKeeper.
 *
 * <p>{@code srvr} reports the roles. A stack configures {@code zkCli.sh} for TLS with a variable.
 */
public record ZooKeeperOps(StackSpec spec) implements StackOps {
    private static final Pattern MODE = Pattern.compile("Mode: (\\S+)");
    private static final Pattern ZXID = Pattern.compile("Zxid: 0x(\\p{XDigit}{1,15})\\b");

    @Override
    public HealthCheck health(Server server) {
        return mode(server);
    }

    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
                // apache/zookeeper QuorumPeerConfig.checkValidity.
                new FatalMessage(
                        "myid file is missing",
                        "the dataDir of zoo.cfg has no myid file. The image writes that file to"
                                + " ZOO_DATA_DIR (/data), with the number in ZOO_MY_ID: set dataDir=/data, and"
                                + " ZOO_MY_ID to the pod's ordinal + 1"),
                // apache/zookeeper FileTxnSnapLog.restore.
                new FatalMessage(
                                "No snapshot found, but there are log entries. Something is broken",
                                "the snapshots in /data are gone: /data and /datalog both need a volume. After an"
                                        + " upgrade from 3.4: start once with JVMFLAGS=-Dzookeeper.snapshot.trust.empty=true",
                                "zkServer.sh",
                                "status")
                        .destructive("{copy} has the data: delete {pod} and its PVCs, and it syncs from the leader"));
    }

    @Override
    public boolean isReplicated(Workload set) {
        return true;
    }

    // apache/zookeeper Learner.registerWithLeader.
    @Override
    public List<LogMessage> logMessages() {
        return List.of(LogMessage.of(
                "Leaders epoch, \\w+ is less than accepted epoch",
                Fact.cause("it rejects a leader whose epoch is older than its own")
                        .why("servers that lost their volumes have formed a new ensemble, and this one may have"
                                + " the only copy of the data. Keep its volume, and see 'Most disks are lost' on"
                                + " the manual's page 'Lost disks'")));
    }

    // Only the bootstrap gate reports empty members, and it rebuilds the ensemble too.
    @Override
    public Recovery recovery() {
        return loss -> List.of();
    }

    /** A server without a quorum reports that it is not currently serving requests (tested on 3.9.4). */
    static HealthCheck mode(Server server) {
        return new HealthCheck(
                server.text("name"),
                ZooKeeper.command(server, "srvr"),
                "Mode: |not currently serving",
                answer -> problem(answer, server.replicas()));
    }

    /** A follower has that mode only once it has synced with the leader. */
    private static String problem(String answer, int replicas) {
        if (answer.contains("Mode: read-only")) {
            return "it is read-only, because it has no quorum";
        }
        if (answer.contains("Mode: standalone") && replicas > 1) {
            return "it runs in standalone mode, outside the ensemble";
        }
        return answer.contains("Mode: ") ? "" : answer;
    }

    @Override
    public List<UsageCheck> usage(Workload set) {
        return List.of(ZooKeeperCapacity.usage(set));
    }

    @Override
    public Leader leader() {
        return Leader.ELECTED;
    }

    @Override
    public RoleCheck roles(Workload set, String pod, List<Workload> sets) {
        return RoleCheck.ofMember(mode(Server.of(set)), ZooKeeperOps::role);
    }

    private static List<Role> role(String answer) {
        Matcher mode = MODE.matcher(answer);
        Matcher zxid = ZXID.matcher(answer);
        if (!mode.find()) {
            return List.of(Role.other("no quorum"));
        }
        Role role =
                mode.group(1).matches("leader|standalone") ? Role.leader(mode.group(1)) : Role.follower(mode.group(1));
        return List.of(zxid.find() ? role.at(Long.parseLong(zxid.group(1), 16)) : role);
    }

    @Override
    public String lagUnit() {
        return "transactions";
    }

    /** A zxid has the epoch in its upper half. A follower that has synced shows the former epoch until the next transaction. */
    @Override
    public long lag(long leader, long follower) {
        return Math.max(0, leader - Math.max(follower, leader >> Integer.SIZE << Integer.SIZE));
    }

    @Override
    public ReplacementSteps replacementSteps() {
        return ReplacementSteps.OF_VOTERS;
    }

    @Override
    public ClientShell shell(Workload set, String pod) {
        String host = ca(set).isEmpty() ? "localhost" : Server.of(set).host(pod);
        return ClientShell.withOptions(
                "zkCli.sh", List.of("-server", host + ":" + ZooKeeperTls.CLIENT_PORT), "ls", "/");
    }

    /** A login is a client certificate. Of two values for a system property, the JVM takes the last. */
    @Override
    public LoginShell shellAs(Workload set, String pod, Account account) {
        if (ca(set).isEmpty()) {
            throw new UnusableInputException(
                    "--login: " + pod + " has no TLS, so a login cannot present its certificate"
                            + "\n  fix: call .secure(), or leave out --login");
        }
        String flags = Server.of(set).env("CLIENT_JVMFLAGS")
                + " -Dzookeeper.ssl.keyStore.type=PEM -Dzookeeper.ssl.keyStore.location=" + LoginShell.FILE;
        return LoginShell.inPod(shell(set, pod)).with("CLIENT_JVMFLAGS", flags).withFile(account.proof());
    }

    /** The client verifies the name that it connects to, and has no option for another address. */
    @Override
    public Forwarding forwarding(Workload set, String pod, @Nullable Account account) {
        String host = ca(set).isEmpty() ? "" : Server.of(set).host(pod);
        String admin = BackupJobs.secretAt(set, SecurePaths.ADMIN_CERTIFICATE);
        List<Forwarding.SecretValue> keystore = admin.isEmpty()
                ? List.of()
                : List.of(new Forwarding.SecretValue("keystore", admin, Certificate.COMBINED_PEM));
        return Forwarding.of(
                ca(set),
                account == null ? keystore : List.of(account.key()),
                new Forwarding.Endpoint(
                        ZooKeeperTls.CLIENT_PORT,
                        (host.isEmpty() ? Forwarding.LOOPBACK : host) + ":" + Forwarding.PORT,
                        host.isEmpty() ? List.of("zkCli.sh", "-server", Forwarding.Endpoint.URL) : List.of(),
                        host));
    }

    private static String ca(Workload set) {
        return BackupJobs.secretAt(set, SecurePaths.TLS);
    }
}
