package dev.statefulstack.internal.systems.etcd.ops;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.Handover;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.RoleCheck;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.plan.RunningNotes;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.systems.etcd.EtcdSecurity;
import dev.statefulstack.internal.systems.spec.StackSpec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How to check, diagnose and administer etcd.
 *
 * <p>The image has only etcd's own programs. A stack configures etcdctl with variables.
 */
public record EtcdOps(StackSpec spec) implements StackOps {
    private static final int CLIENT_PORT = 2379;

    /**
     * The messages of a member that lost its data. With {@code --initial-cluster-state=new}, each start can leave files behind
     * (etcd-io/etcd server/etcdserver/bootstrap.go). With {@code existing}, it logs the second message (etcd-io/raft log.go).
     */
    private static final String DATA_GONE = EtcdHealth.BOOTSTRAPPED + "|raft log corrupted, truncated, or lost";

    /** Source: etcd-io/etcd server/etcdserver/bootstrap.go recoverSnapshot, openWALFromSnapshot. */
    private static final String DAMAGED =
            "failed to recover v3 backend from snapshot|failed to read WAL, cannot be repaired";

    @Override
    public HealthCheck health(Server server) {
        return EtcdHealth.serves(server);
    }

    // etcdctl member remove times out without a quorum.
    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
                new FatalMessage(
                                DATA_GONE,
                                "this member has lost its data, but is still in the cluster's member list",
                                "etcdctl",
                                "member",
                                "list")
                        .destructive("{copy} has the data: remove {pod} with etcdctl member remove, apply"
                                + " --initial-cluster-state=existing (a stack does so by itself), add it with"
                                + " etcdctl member add, and delete the pod and its PVC")
                        .when(RunningNotes::isRunning),
                // etcd-io/etcd server/etcdserver/api/membership/cluster.go ValidateClusterAndAssignIDs.
                new FatalMessage(
                        "member count is unequal",
                        "--initial-cluster must list exactly the cluster's members. Add this one"
                                + " with etcdctl member add <pod> --peer-urls=<its address>, one member at a"
                                + " time, and list the same members with --initial-cluster-state=existing",
                        "etcdctl",
                        "member",
                        "list"),
                new FatalMessage(DAMAGED, "this member's data files are corrupt", "etcdctl", "member", "list")
                        .destructive("{copy} has the data: use etcdctl member remove and member add for {pod}, set"
                                + " --initial-cluster-state=existing, and delete the pod and its PVC")
                        .when(RunningNotes::isRunning));
    }

    @Override
    public List<HealthCheck> healthChecks(Workload set, String pod) {
        return EtcdHealth.questions(set, pod);
    }

    @Override
    public List<LogMessage> logMessages() {
        return List.of(EtcdHealth.logMessages());
    }

    @Override
    public Recovery recovery() {
        return EtcdRecovery::commands;
    }

    @Override
    public boolean isReplicated(Workload set) {
        return true;
    }

    @Override
    public UserComparison users() {
        return new EtcdUserComparison();
    }

    @Override
    public Leader leader() {
        return Leader.ELECTED;
    }

    @Override
    public RoleCheck roles(Workload set, String pod, List<Workload> sets) {
        return RoleCheck.ofMember(EtcdHealth.statusCheck(Server.of(set)), EtcdHealth::role);
    }

    @Override
    public List<UsageCheck> usage(Workload set) {
        return List.of(new UsageCheck(EtcdHealth.statusCheck(Server.of(set)), EtcdHealth::usage));
    }

    @Override
    public String lagUnit() {
        return "entries";
    }

    @Override
    public boolean measuresDisks() {
        return false;
    }

    /** Only the leader accepts the command, which takes a hexadecimal member id. Source: etcd-io/etcd move_leader_command.go. */
    @Override
    public Handover handover() {
        return (set, leader, successor) -> {
            String container = Server.of(set).text("name");
            ActionKind move = new ActionKind.ExecWithId(
                    new ActionKind.Exec(leader, container, List.of("etcdctl", "move-leader"), List.of()),
                    new ActionKind.Exec(leader, container, List.of("etcdctl", "member", "list"), List.of()),
                    ", " + successor + ",",
                    false);
            return List.of(Actions.of(set, move).disrupting().doneIf("no leader endpoint given"));
        };
    }

    @Override
    public ReplacementSteps replacementSteps() {
        return new EtcdReplacementSteps();
    }

    @Override
    public ClientShell shell(Workload set, String pod) {
        return ClientShell.configured(List.of(), "etcdctl", "member", "list");
    }

    /** In the pod, variables make etcdctl the root user. It rejects flags that shadow them, and no program there can unset them. */
    @Override
    public LoginShell shellAs(Workload set, String pod, Account account) {
        return LoginShell.local(
                        ClientShell.configured(List.of(), "etcdctl", "get", "--prefix", "/" + account.login() + "/"))
                .with("ETCDCTL_ENDPOINTS", Forwarding.Endpoint.URL)
                .with("ETCDCTL_CACERT", Forwarding.CA)
                .with("ETCDCTL_DIAL_TIMEOUT", "10s")
                .with("ETCDCTL_USER", account.user())
                .with(EtcdSecurity.PASSWORD_VARIABLE, account.proof());
    }

    /** The certificate covers 127.0.0.1, for etcdctl in the pods. */
    @Override
    public Forwarding forwarding(Workload set, String pod, @Nullable Account account) {
        String ca = BackupJobs.secretAt(set, SecurePaths.TLS);
        List<Forwarding.SecretValue> password =
                Forwarding.passwordIn(Server.of(set), EtcdSecurity.PASSWORD_VARIABLE, account);
        List<String> client = new ArrayList<>(List.of("etcdctl", "--endpoints", Forwarding.Endpoint.URL));
        client.addAll(ca.isEmpty() ? List.of() : List.of("--cacert", Forwarding.CA));
        client.addAll(
                password.isEmpty()
                        ? List.of()
                        : List.of("--user", account == null ? EtcdSecurity.ROOT : account.user()));
        client.addAll(
                account == null ? List.of("member", "list") : List.of("get", "--prefix", "/" + account.login() + "/"));
        String url = (ca.isEmpty() ? "http://" : "https://") + Forwarding.LOOPBACK + ":" + Forwarding.PORT;
        return Forwarding.of(ca, password, new Forwarding.Endpoint(CLIENT_PORT, url, client, ""));
    }

    @Override
    public DenialCheck denials(Workload set) {
        return EtcdDenials.CHECK;
    }
}
