package dev.statefulstack.internal.ops.rotate;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.Guard;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.rollout.Evictions;
import dev.statefulstack.internal.ops.rollout.Roller;
import dev.statefulstack.internal.plan.StackSystems;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.action.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import javax.naming.Context;

/**
 * Restarts workloads, and waits until no pod of before is left.
 *
 * @param workloads one for a rolling restart; for a full stop, in the order in which they stop
 * @param system the StatefulSets that must be healthy first
 * @param scope what of them can be checked
 */
record WorkloadRestart(List<Workload> workloads, List<Document> system, Guard.Scope scope, boolean isFullStop)
        implements ReaderUpdate {

    @Override
    public String title() {
        String names =
                workloads.stream().map(each -> each.document().toString()).collect(Collectors.joining(" and "));
        if (isFullStop) {
            return "Stop and start all pods of " + names
                    + ". This is downtime: members with different values reject each other.";
        }
        boolean isSingle = workloads.getFirst().isStatefulSet()
                && system.size() <= 1
                && workloads.getFirst().replicas() == 1;
        return "Restart " + names + (isSingle ? ". It has one pod, so this is downtime." : ".");
    }

    @Override
    public List<Action> actions(String time) {
        return actions(workloads, time);
    }

    /** @param pending those of the workloads that have not got this time yet */
    private List<Action> actions(List<Workload> pending, String time) {
        List<Action> actions = new ArrayList<>();
        for (Workload set : isFullStop ? pending : List.<Workload>of()) {
            actions.add(Actions.scale(set, 0));
            actions.add(Actions.gone(set, set.pods()));
        }
        for (Workload workload : pending) {
            Integer replicas = isFullStop ? workload.replicas() : null;
            actions.add(Actions.of(workload, new Write.RestartAt(Selection.of(workload.document()), time, replicas)));
        }
        for (Workload workload : workloads) {
            actions.add(Actions.rolled(workload.document()));
            // The status of any other workload leaves out pods that are terminating, and these still have the old
            // value.
            if (!workload.isStatefulSet()) {
                actions.add(Actions.of(workload, new ActionKind.AwaitTerminated(Kube.selector(workload.document()))));
            }
        }
        return actions;
    }

    @Override
    public void run(Context context) {
        List<Workload> pending = workloads.stream()
                .filter(workload -> !isStamped(context.session().kube, workload, context))
                .toList();
        if (!pending.isEmpty() && !isFullStop && roll(pending.getFirst(), context)) {
            return;
        }
        // A full stop was checked before its Secret changed. Members that have restarted since are out of the cluster.
        if (!pending.isEmpty() && !system.isEmpty() && !isFullStop) {
            context.session().gate.pass(Guard.of(system).midway(scope));
        }
        actions(pending, context.time().toString()).forEach(context::run);
    }

    /** Replaces the members of a stack, and returns false for any other workload. It changes no template, so GitOps tools need no pause. */
    private boolean roll(Workload set, Context context) {
        ClusterSession session = context.session();
        Optional<LiveStack> stack = LiveStacks.in(system, StackSystems.among(context.systems())).stream()
                .filter(each -> each.sets().stream().anyMatch(own -> own.name().equals(set.name())))
                .findFirst();
        if (stack.isEmpty() || !LiveStacks.findsPods(set)) {
            return false;
        }
        Evictions evictions = new Evictions(session);
        if (!evictions.arePermitted(set.namespace())) {
            session.log.line(Roller.warning(set.document(), Evictions.LACKING));
            return false;
        }
        Set<String> old = context.oldPods().apply(set);
        Roller.run(
                session,
                List.of(new Roller(
                        session,
                        evictions,
                        new RunningStack(session.kube, stack.get()),
                        scope,
                        member -> member.set().name().equals(set.name()) && old.contains(member.uid()))));
        return true;
    }

    private static boolean isStamped(Kube kube, Workload workload, Context context) {
        return kube.get(workload.namespace(), WorkloadStatus.resource(workload.document())).stream()
                .anyMatch(live -> Write.restartedAt(live).equals(context.time().toString()));
    }
}
