package dev.statefulstack.internal.ops.rollout;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.check.Printable;
import dev.statefulstack.internal.model.action.Actions;
import dev.statefulstack.internal.model.health.Administration;
import dev.statefulstack.internal.model.health.Diagnostics;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.Guard;
import dev.statefulstack.internal.ops.engine.Options;
import dev.statefulstack.internal.ops.engine.Premises;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.Session;
import dev.statefulstack.internal.ops.engine.User;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStack.Member;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.preflight.Preflight;
import dev.statefulstack.internal.ops.record.Notes;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Restarts a stack's members with a {@link Roller}. {@code kubectl rollout restart}
 * would wait only for ready pods, could move the leader at each pod, and changes a field that Flux reverts with a second restart.
 */
@Internal
public final class RollingRestart {
    /** The note with the UIDs of the pods that ran when the restart began. */
    private static final String PODS = "pods";

    private final RunningStack stack;
    private final Session session;

    /** The UIDs of the pods to replace. */
    private final Set<String> old;

    /** Whether an earlier run has disrupted the stack, so that it may take long to recover. */
    private final boolean hasBegun;

    private RollingRestart(RunningStack stack, Session session, Set<String> old, boolean hasBegun) {
        this.stack = stack;
        this.session = session;
        this.old = old;
        this.hasBegun = hasBegun;
    }

    /**
     * Returns when every member has a new pod, and the stack is healthy again.
     *
     * @throws StoppedException otherwise
     */
    public static void run(
            Cluster cluster,
            LiveStack found,
            List<Diagnostics> diagnostics,
            Options options,
            User user,
            PrintStream out) {
        if (found.sets().isEmpty()) {
            throw new UnusableInputException(found + " has no StatefulSet, and a Deployment needs no order\n  fix: run "
                    + Actions.printed(
                            List.of(Actions.restart(found.main().getFirst().document()))));
        }
        out.println(cluster.contextLine());
        RunningStack stack = new RunningStack(cluster.kube(), found);
        Premises premises = stack.premises();
        stack.check(found, OperationRecord.Section.RESTART, options);
        List<Member> left = left(found, stack.record());
        List<Member> pods = left.isEmpty() ? among(found, uids(found.members())) : left;
        if (pods.isEmpty()) {
            throw RunningStack.refusal(found + " has no pod", "run statefulstack doctor -n " + found.namespace());
        }
        print(stack, pods, !left.isEmpty(), out);
        out.print(stack.primaryLosses(premises, pod -> true));
        out.flush();
        if (!user.approves()) {
            throw StoppedException.paused("nothing was changed. To restart, answer yes or add --yes");
        }
        Session session = new Session(cluster, diagnostics, options, user, out);
        RollingRestart restart = new RollingRestart(stack, session, uids(pods), !left.isEmpty());
        session.locked(List.of(stack.name()), () -> {
            premises.check();
            StoppedException.within("stopped: ", "\nRun the same command to continue.", restart::execute);
        });
    }

    /** Returns the members that an unfinished restart has yet to reach. */
    public static List<Member> left(LiveStack stack, OperationRecord record) {
        return among(
                stack, record.get(OperationRecord.Section.RESTART, PODS).lines().collect(Collectors.toSet()));
    }

    private static Set<String> uids(List<Member> members) {
        return members.stream().map(Member::uid).filter(uid -> !uid.isEmpty()).collect(Collectors.toSet());
    }

    private static List<Member> among(LiveStack stack, Set<String> uids) {
        return stack.members().stream()
                .filter(member -> uids.contains(member.uid()))
                .toList();
    }

    private static void print(RunningStack stack, List<Member> pods, boolean isResumed, PrintStream out) {
        List<String> lines = new ArrayList<>();
        if (isResumed) {
            lines.add("An earlier restart stopped. This one continues with the pods that it has left.");
        }
        lines.add("Restart of " + stack.found() + ": delete "
                + pods.stream().map(Member::name).sorted().collect(Collectors.joining(", "))
                + (pods.size() > 1 ? ", one at a time." : "."));
        if (stack.found().members().size() == 1) {
            lines.add("It has one pod, so this is downtime.");
        } else if (!stack.leaderTerm().isEmpty()) {
            lines.add("The " + stack.leaderTerm() + " is last"
                    + (stack.handover() == null ? "." : ", and hands over first."));
        }
        Administration system = stack.found().administration();
        pods.stream()
                .map(Member::set)
                .distinct()
                .filter(set -> !set.hasPersistentVolumes() && (system == null || system.storesData()))
                .forEach(set -> lines.add(
                        "warning: " + set.document() + " has no persistent volume, so each pod starts empty"));
        lines.forEach(line -> out.println(Printable.line(line)));
    }

    private void execute() {
        Notes notes = new Notes(session.records, stack.name(), OperationRecord.Section.RESTART);
        stack.check(stack.now(), OperationRecord.Section.RESTART, session.options);
        Preflight.check(
                session,
                among(stack.found(), old).stream()
                        .flatMap(member -> Actions.replace(member.set(), List.of(member.name())).stream())
                        .toList(),
                stack.found());
        // A run that the gate stops at once leaves nothing to continue.
        if (!hasBegun && among(stack.now(), old).stream().allMatch(Member::isReady)) {
            session.gate.pass(stack.guard());
        }
        notes.put(PODS, String.join("\n", new TreeSet<>(old)));
        session.log.heading("restarting " + stack.found());
        Roller.run(
                session,
                List.of(new Roller(
                        session,
                        new Evictions(session),
                        stack,
                        Guard.Scope.ALL,
                        member -> old.contains(member.uid()))));
        notes.delete();
        session.log.heading("restarted");
    }
}
