package dev.statefulstack.internal.systems.zookeeper.ops;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.Administration;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.ops.health.RoleCheck;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeper;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeperTls;
import dev.statefulstack.internal.systems.zookeeper.plan.ZooKeeperCapacity;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@code srvr} reports the roles. A stack configures {@code zkCli.sh} for TLS with a variable. */
final class ZooKeeperAdministration implements Administration {
    private static final Pattern MODE = Pattern.compile("Mode: (\\S+)");
    private static final Pattern ZXID = Pattern.compile("Zxid: 0x(\\p{XDigit}{1,15})\\b");

    @Override
    public boolean isMember(Workload set) {
        return ZooKeeper.SPEC.isMember(set);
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
        return RoleCheck.ofMember(ZooKeeperOps.mode(Server.of(set)), ZooKeeperAdministration::role);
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
