package dev.statefulstack.internal.ops.replace;

import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.MemberVolumes;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.SetPods;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.Roles;
import dev.statefulstack.internal.ops.switchover.LeaderTransfer;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.action.ResourceType;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.action.Write.Deletion.Flag;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Rebuilds one member on new volumes. The notes name the old PVCs by their UIDs, and the cluster shows the rest: while an old PVC
 * exists, all checks run again before anything is deleted.
 */
public final class Replacement {
    private static final String MEMBER = OperationRecord.MEMBER;

    private static final String LOSS = "loss";

    /** The note of another member, whose replacement continues after this one. */
    private static final String POSTPONED = "postponed";

    private final ClusterSession session;
    private final RunningStack stack;
    private final String pod;
    private final Workload set;
    private final ReplacementChecks checks;
    private final Console console;
    private final ReplacementSteps rebuild;
    private final MemberVolumes volumes;

    /** The PersistentVolume of each old PVC, by the PVC's UID. */
    private final Map<String, String> old = new TreeMap<>();

    private boolean isInMove;

    Replacement(ClusterSession session, RunningStack stack, String pod) {
        this.session = session;
        this.stack = stack;
        this.pod = pod;
        checks = new ReplacementChecks(session, stack, pod);
        set = checks.member(stack.now()).set();
        console = checks.console();
        rebuild = checks.system().replacementSteps();
        volumes = new MemberVolumes(session, set, pod);
    }

    /** Returns the member whose replacement was interrupted; empty for none. */
    static String unfinished(ClusterSession session, RunningStack stack) {
        return session.records.of(stack.name()).replacedPod();
    }

    /**
     * Ends an interrupted replacement before something else. It is abandoned if it has deleted no PVC yet, and otherwise finishes.
     *
     * @param ignored another member that may be unavailable; empty for none
     */
    public static void settle(ClusterSession session, RunningStack stack, String ignored) {
        String pod = unfinished(session, stack);
        if (stack.now().member(pod).isEmpty()) {
            session.log.line(
                    "warning: " + pod + " is no longer a member, so its retained PVs stay until you remove them");
            session.records.clear(List.of(stack.name()), Section.REPLACE);
            return;
        }
        Replacement earlier = new Replacement(session, stack, pod);
        earlier.load();
        List<Document> claims = earlier.volumes.claims();
        if (claims.size() == earlier.old.size()
                && claims.stream().allMatch(claim -> earlier.isOld(claim) && !SetPods.isTerminating(claim))) {
            session.log.line("abandoning the replacement of " + pod + ", which still has its volumes");
            claims.stream().filter(MemberVolumes::isHeld).forEach(earlier.volumes::endHold);
            earlier.close(false);
        } else {
            session.log.line("finishing the replacement of " + pod);
            earlier.rebuild(earlier::isOld, ignored);
        }
    }

    /** Replaces the member as a part of a {@link VolumeMove}. */
    void move() {
        isInMove = true;
        run(true);
    }

    /**
     * Replaces the member, after the interrupted replacement of any member.
     *
     * @param onlyOnce whether an interrupted replacement of this member is enough, even if that has finished by itself
     */
    void run(boolean onlyOnce) {
        String other = unfinished(session, stack);
        if (other.equals(pod)) {
            load();
            LiveStack.Member member = checks.member(stack.now());
            boolean hasFailedAgain = !onlyOnce
                    && !member.isReady()
                    && volumes.claims().stream().noneMatch(this::isOld)
                    && (session.options.isRepair() || (!member.isRunning() && member.restarts() > 0));
            // New PVCs differ from the templates if the user has reverted to a class that works.
            boolean hadFinished = session.findsDone(
                    () -> rebuild(claim -> hasFailedAgain || isOld(claim) || volumes.differs(claim), ""));
            if (onlyOnce || !hadFinished) {
                return;
            }
            console.say("the earlier replacement had finished, so this is a new one");
            old.clear();
        } else if (!other.isEmpty() && mustPrecede(other)) {
            console.say("the replacement of " + other + " needs " + pod + ", so it continues afterwards");
            console.remember(POSTPONED, console.recall(MEMBER));
        } else if (!other.isEmpty()) {
            settle(session, stack, pod);
        }
        rebuild(claim -> true, "");
    }

    /**
     * Whether this member is down while the other still runs on a terminating PVC. That replacement can be neither abandoned nor finished
     * now, but its member has all its data.
     */
    private boolean mustPrecede(String other) {
        LiveStack now = stack.now();
        if (checks.member(now).isReady()
                || now.member(other).filter(LiveStack.Member::isReady).isEmpty()) {
            return false;
        }
        Replacement earlier = new Replacement(session, stack, other);
        return earlier.postponed().isEmpty()
                && earlier.volumes.claims().stream().anyMatch(SetPods::isTerminating);
    }

    /** Returns the note of the replacement that waits for this one; empty for none. */
    private String postponed() {
        String note = console.recall(POSTPONED);
        return note.startsWith(pod + "\n") ? "" : note;
    }

    private void rebuild(Predicate<Document> isDiscarded, String ignored) {
        List<Document> claims = volumes.claims().stream().filter(isDiscarded).toList();
        if (old.isEmpty() || !claims.isEmpty()) {
            session.hadWork();
            discard(claims);
        }
        boolean hasLostData = !console.recall(LOSS).isEmpty();
        console.say("waiting until " + pod + " has caught up");
        checks.awaitCaughtUp(hasLostData, ignored, old.values());
        close(hasLostData);
    }

    private void close(boolean keepsVolumes) {
        old.values().forEach(volume -> volumes.release(volume, keepsVolumes));
        if (postponed().isEmpty()) {
            session.records.clear(List.of(stack.name()), Section.REPLACE);
        } else {
            console.remember(MEMBER, postponed());
            console.remember(LOSS, "");
            settle(session, stack, "");
        }
    }

    private void load() {
        console.recall(MEMBER)
                .lines()
                .map(line -> line.split(" ", -1))
                .filter(words -> words.length == 2)
                .forEach(words -> old.put(words[0], words[1]));
    }

    private boolean isOld(Document claim) {
        return old.containsKey(claim.uid());
    }

    private void discard(List<Document> claims) {
        if (claims.isEmpty()) {
            throw console.failure(pod + " has no PVC yet", "wait until its StatefulSet has created one");
        }
        boolean hasStopped = claims.stream().allMatch(claim -> isOld(claim) && SetPods.isTerminating(claim))
                && checks.member(stack.now()).pod() == null;
        if (!hasStopped) {
            prepare(claims);
            stop(claims);
        }
        List<Document> held =
                volumes.claims().stream().filter(MemberVolumes::isHeld).toList();
        if (!held.isEmpty()) {
            console.say("holding " + pod + " back until the others have the " + stack.leaderTerm() + "'s log");
            checks.awaitLeader(leader -> !leader.equals(pod));
            ReplacementSteps.ReplacementContext context = checks.context();
            checks.awaitLog(context.others().stream()
                    .map(ReplacementSteps.MemberPod::name)
                    .toList());
            if (hasStopped) {
                checks.checkHealth();
            }
            rebuild.whileHeld(context);
            held.forEach(volumes::endHold);
        }
        console.await(() -> volumes.claims().stream()
                .filter(this::isOld)
                .map(claim -> "pvc/" + claim.name() + " is terminating")
                .findFirst()
                .orElse(""));
    }

    private void prepare(List<Document> claims) {
        if (rebuild.isHeld(set)
                && claims.stream().anyMatch(claim -> SetPods.isTerminating(claim) && !MemberVolumes.isHeld(claim))) {
            throw console.failure(
                    "a PVC of " + pod + " is terminating already, so the empty member cannot be held back",
                    "when the pod has started on a new PVC, run this command again");
        }
        for (Document claim : claims) {
            if (isOld(claim) && SetPods.isTerminating(claim)) {
                console.say(
                        "warning: " + claim.name() + " is terminating, and goes with its pod. Its data stays on the PV "
                                + MemberVolumes.volume(claim));
            } else if (volumes.differs(claim)) {
                console.say("the new " + claim.name() + " gets " + Claims.size(volumes.template(claim))
                        + " of the class '" + volumes.wantedClass(claim) + "'");
            }
        }
        checks.checkRoom(volumes);
        checks.checkHealth();
        // A member that the user cannot replace should not cost a switchover or a repair.
        boolean losesData = checks.checkCopies(isInMove);
        Duration checked = session.cluster.timer().now();
        boolean hasMoved = handOver();
        rebuild.prepare(checks.context());
        if (hasMoved || session.cluster.timer().hasPassed(Duration.ofMinutes(1), checked)) {
            checks.checkHealth();
            losesData = checks.checkCopies(isInMove);
        }
        claims.forEach(claim -> old.put(claim.uid(), MemberVolumes.volume(claim)));
        StringBuilder note = new StringBuilder(pod);
        old.forEach((uid, volume) -> note.append("\n" + uid + " " + volume));
        console.remember(MEMBER, note.toString());
        if (losesData) {
            console.remember(LOSS, "accepted");
        }
    }

    /** Moves the leader away if the system can, and returns whether it has. A member that is down must have been failed over. */
    private boolean handOver() {
        if (stack.leaderTerm().isEmpty()) {
            return false;
        }
        LiveStack now = stack.now();
        Roles roles = checks.awaitLeader(leader -> checks.member(now).isReady() || !leader.equals(pod));
        LeaderTransfer transfer = LeaderTransfer.of(stack).orElse(null);
        if (transfer == null || !roles.leaders().contains(pod)) {
            return false;
        }
        // A standby may need a moment to copy a slot.
        console.await(() -> transfer.lackOfSuccessor(stack.now()));
        String successor = transfer.successor(now, stack.roles(now), "")
                .orElseThrow(() -> console.failure(
                        "no other member is ready and following " + pod,
                        "run " + KubectlText.statefulstack(now.namespace(), "status", now.name())));
        transfer.move(session, pod, successor);
        session.gate.awaitRecovery(stack.guard());
        return true;
    }

    private void stop(List<Document> claims) {
        claims.forEach(volumes::retain);
        List<Document> intact = volumes.claims().stream()
                .filter(claim -> isOld(claim) && !SetPods.isTerminating(claim))
                .toList();
        if (rebuild.isHeld(set)) {
            intact.forEach(volumes::hold);
        }
        intact.forEach(claim -> session.run(Actions.deleteClaim(set, claim.name(), Flag.NO_WAIT)));
        // kubectl can miss the deletion of a pod that is recreated at once, and then waits forever.
        String uid = checks.member(stack.now()).uid();
        session.run(Actions.delete(set.document(), Selection.named(ResourceType.POD, pod), Flag.NO_WAIT));
        console.await(
                () -> !uid.isEmpty() && checks.member(stack.now()).uid().equals(uid) ? pod + " is terminating" : "");
    }
}
