package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter.Poll;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.health.Handover;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.OperationRecords;
import dev.statefulstack.internal.ops.live.PrimaryLosses;
import dev.statefulstack.internal.ops.live.Roles;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.plan.RolloutHold;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ShellLine;
import dev.statefulstack.internal.text.redact.Redactor;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the commands share that work on a live stack. They change no field of its manifests. */
public record RunningStack(Kube kube, LiveStack found) {
    /** Reads the stack again. */
    public LiveStack now() {
        StackOps system = found.ops();
        return LiveStacks.read(
                        kube,
                        found.namespace(),
                        system == null ? Collections.emptyMap() : Collections.singletonMap(found.system(), system))
                .stream()
                .filter(each ->
                        each.name().equals(found.name()) && each.system().equals(found.system()))
                .findFirst()
                .orElseThrow(() -> StoppedException.failed("the stack " + found + " has been deleted"));
    }

    public Roles roles(LiveStack stack) {
        return Roles.ask(kube, stack, Kube.QUICK);
    }

    /** Null if the system cannot move its leader. */
    @Nullable
    public Handover handover() {
        StackOps system = found.ops();
        return system == null ? null : system.handover();
    }

    /** Returns {@code primary} or {@code leader}; empty if all members are equal. */
    public String leaderTerm() {
        StackOps system = found.ops();
        return switch (system == null ? StackOps.Leader.NONE : system.leader()) {
            case NONE -> "";
            case ELECTED -> "leader";
            case PRIMARY -> "primary";
        };
    }

    /** Returns why the roles show no single leader. */
    public String noLeader(Roles roles) {
        if (roles.leaders().size() > 1) {
            return String.join(" and ", roles.leaders()) + " each claim to be the " + leaderTerm();
        }
        return roles.failures().isEmpty()
                ? "no member is the " + leaderTerm()
                : roles.failures().getFirst();
    }

    public Guard guard() {
        return Guard.of(found.documents());
    }

    public StackName name() {
        return StackName.of(found);
    }

    /** Reads the stack's operation record. */
    public OperationRecord record() {
        return OperationRecords.read(kube, List.of(found.namespace())).of(name(), found.sets());
    }

    /** Returns the premises of every plan for this stack: its StatefulSets, and its operation record. */
    public Premises premises() {
        Premises premises = new Premises();
        premises.objects(found.documents(), () -> now().documents(), set -> false);
        premises.read("the operation record of " + found, () -> record().data());
        return premises;
    }

    /** Returns the warnings about what the primary loses if it is among the pods that stop, and makes them a premise. */
    public String primaryLosses(Premises premises, Predicate<String> stops) {
        return premises.read(
                "what the primary of " + found + " would lose", () -> PrimaryLosses.warnings(kube, found, stops));
    }

    /** Throws if another operation than the command's own is unfinished. The pods that a restart has left hinder nobody. */
    public static void checkRecord(OperationRecord record, OperationRecord.Section own, ProcedureFlags options) {
        if (!options.isRepair()
                && record.operation()
                        .filter(each -> each != own && each != OperationRecord.Section.RESTART)
                        .isPresent()) {
            throw unfinished(record);
        }
    }

    public static StoppedException unfinished(OperationRecord record) {
        return refusal(
                record.problem(), record.fix() + "\n  If this command is the repair that it needs, add --repair.");
    }

    /** Returns the pods that are not ready, and lack the present template of their StatefulSet. */
    public static List<String> stuckPods(ClusterSession session, Workload manifest) {
        session.waiter.untilAll(session.options.timeout(), List.of(manifest.document()), WorkloadStatus::isObserved);
        return LiveStacks.read(session.kube, manifest.namespace(), Collections.emptyMap()).stream()
                .flatMap(stack -> stack.members().stream())
                .filter(member ->
                        member.set().name().equals(manifest.name()) && !member.isReady() && awaitsRollout(member))
                .map(LiveStack.Member::name)
                .toList();
    }

    /** Throws unless the stack runs, and nothing else is changing it. */
    public void check(LiveStack stack, OperationRecord.Section own, ProcedureFlags options) {
        checkRecord(record(), own, options);
        checkNotStopped(stack);
        for (LiveStack.Member member : stack.members()) {
            if (awaitsRollout(member)) {
                throw refusal(
                        "the rollout of " + member.set().document() + " has not reached " + member.name(),
                        RolloutHold.isOn(member.set().document())
                                ? RolloutHold.FIX
                                : "wait until it has finished, or revert it with statefulstack apply");
            }
        }
    }

    public static void checkNotStopped(LiveStack stack) {
        if (stack.isStopped()) {
            throw refusal(stack + " is stopped", "remove .stopped(), and run statefulstack apply");
        }
    }

    /** With the user's own OnDelete, deleting the pods is the rollout. */
    private static boolean awaitsRollout(LiveStack.Member member) {
        Document set = member.set().document();
        return member.pod() != null
                && (!member.set().isOnDelete() || RolloutHold.isOn(set))
                && (!set.isObserved() || member.isOutdated());
    }

    public static StoppedException refusal(String reason, String fix) {
        return StoppedException.failed("nothing was changed, because " + reason + "\n  fix: " + fix);
    }

    /** Honors {@code minReadySeconds} as a rolling update does: the other members may need that long to find a new pod. */
    public void awaitAvailable(ClusterSession session) {
        session.waiter.until(session.options.timeout(), List.of(found.namespace()), () -> availability(now()));
    }

    /** Returns whether each ready pod has been ready for {@code minReadySeconds}. */
    public static Poll availability(LiveStack stack) {
        for (Workload set : stack.sets()) {
            long ready = stack.members().stream()
                    .filter(member -> member.set().equals(set) && member.isReady())
                    .count();
            if (Nodes.integer(set.document().root(), 0, "status", "availableReplicas") < ready) {
                return Poll.pending("waiting for minReadySeconds of " + WorkloadStatus.resource(set.document()));
            }
        }
        return Poll.DONE;
    }

    public static String line(String context, Action action) {
        return new ShellLine(context, Redactor::text).of(action);
    }
}
