package dev.statefulstack.internal.systems.etcd.ops;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.systems.etcd.EtcdGate;
import dev.statefulstack.internal.systems.etcd.plan.EtcdPlan;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** etcd rejects an empty member under its former ID, so the member is removed and added again while it has no pod. */
final class EtcdReplacementSteps implements ReplacementSteps {
    /** etcd keeps five WAL files of 64 MB, and allocates one ahead. */
    private static final long WAL_BYTES = 6 * 64_000_000L;

    private static final String SIZE = "\"dbSize\":(\\d{1,18}),";

    @Override
    public @Nullable ReplacementObstacle obstacle(Workload set, List<Workload> sets) {
        return set.replicas() < 3 || EtcdGate.joins(Server.of(set))
                ? ReplacementSteps.withoutQuorum(set.replicas())
                : new ReplacementObstacle(
                        "an empty member would not join, because the pods lack the bootstrap gate",
                        "apply the manifests of this release, with --repair if a member is down",
                        true);
    }

    /** The image has no du. */
    @Override
    public long usedBytes(ReplacementContext context, String path) {
        MemberPod member = context.member();
        String status = context.console().ask(member.exec(EtcdHealth.statusCheck(Server.of(member.set()))), SIZE);
        return WAL_BYTES + Long.parseLong(status.replaceFirst("(?s).*" + SIZE + ".*", "$1"));
    }

    @Override
    public boolean isHeld(Workload set) {
        return true;
    }

    /** A member that was added and has not started has no name in the list, so a second run removes nothing. */
    @Override
    public void whileHeld(ReplacementContext context) {
        Workload set = context.member().set();
        String pod = context.member().name();
        context.console()
                .run(EtcdPlan.removal(set, Server.of(set), context.peer().name(), pod));
        EtcdPlan.addition(set, Server.of(set), context.peer().name(), pod).forEach(context.console()::run);
    }
}
