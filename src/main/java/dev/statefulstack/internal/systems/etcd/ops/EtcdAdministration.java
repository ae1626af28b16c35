package dev.statefulstack.internal.systems.etcd.ops;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.Administration;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.Handover;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.RoleCheck;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.systems.etcd.Etcd;
import dev.statefulstack.internal.systems.etcd.EtcdSecurity;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The image has only etcd's own programs. A stack configures etcdctl with variables. */
final class EtcdAdministration implements Administration {
    private static final int CLIENT_PORT = 2379;

    @Override
    public boolean isMember(Workload set) {
        return Etcd.SPEC.isMember(set);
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
