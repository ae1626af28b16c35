package dev.statefulstack.internal.systems.etcd.ops;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Administration;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.plan.RunningNotes;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;

/** How to check, diagnose and administer etcd. */
public record EtcdOps(SystemSpec spec) implements SystemOps {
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

    @Override
    public Administration administration() {
        return new EtcdAdministration();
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
}
