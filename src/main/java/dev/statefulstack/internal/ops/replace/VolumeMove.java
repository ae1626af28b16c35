package dev.statefulstack.internal.ops.replace;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.MemberVolumes;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Takes the members of one StatefulSet to the class and size of its volume claim templates, one at a time and the leader last. */
public final class VolumeMove {
    private final ClusterSession session;
    private final RunningStack stack;

    private final Workload wanted;

    public VolumeMove(ClusterSession session, Workload manifest, StackOps system) {
        this.session = session;
        String label = manifest.document().system();
        LiveStack found =
                LiveStacks.read(session.kube, manifest.namespace(), Collections.singletonMap(label, system)).stream()
                        .filter(each ->
                                each.sets().stream().anyMatch(set -> set.name().equals(manifest.name())))
                        .findFirst()
                        .orElseThrow(() -> StoppedException.failed(manifest.document() + " has been deleted"));
        stack = new RunningStack(session.kube, found);
        wanted = manifest;
    }

    /** Returns the members on other volumes: those that are not ready first, then the highest ordinal. */
    private List<String> remaining() {
        LiveStack now = stack.now();
        return wanted.pods().stream()
                .flatMap(pod -> now.member(pod).stream())
                .sorted(Comparator.comparing(LiveStack.Member::isReady))
                .map(LiveStack.Member::name)
                .filter(pod -> volumes(pod).claims().stream().anyMatch(volumes(pod)::differs))
                .toList();
    }

    private MemberVolumes volumes(String pod) {
        return new MemberVolumes(session, wanted, pod);
    }

    /** Finds now what would stop the move halfway. Each member is checked again at its turn. */
    public void check() {
        List<LiveStack.Member> members = stack.found().members();
        for (String pod : remaining()) {
            ReplacementChecks checks = new ReplacementChecks(session, stack, pod);
            checks.checkRoom(volumes(pod));
            // The members to copy from may come with this change.
            if (checks.system()
                                    .replacementSteps()
                                    .obstacle(
                                            checks.member(stack.found()).set(),
                                            stack.found().sets())
                            == null
                    && members.stream().allMatch(LiveStack.Member::isReady)) {
                checks.checkCopies(false);
            }
        }
    }

    public void run() {
        Set<String> rebuilt = new HashSet<>();
        String unfinished = Replacement.unfinished(session, stack);
        if (wanted.pods().contains(unfinished) && remaining().contains(unfinished)) {
            replace(unfinished);
        } else if (wanted.pods().contains(unfinished)) {
            // After a revert, it may still have its old volumes, which are the right ones again.
            Replacement.settle(session, stack, "");
        }
        for (List<String> left = remaining(); !left.isEmpty(); left = remaining()) {
            List<String> leaders = left.size() == 1 || stack.leaderTerm().isEmpty()
                    ? List.of()
                    : new ReplacementChecks(session, stack, left.getFirst())
                            .awaitLeader(leader -> true)
                            .leaders();
            String next = left.get(leaders.contains(left.getFirst()) ? 1 : 0);
            if (!rebuilt.add(next)) {
                throw StoppedException.failed("the new PVCs of " + next + " differ from the volume claim templates"
                        + "\n  fix: look for an admission webhook that changes their class or size");
            }
            replace(next);
        }
    }

    private void replace(String pod) {
        session.log.line("replacing " + pod);
        new Replacement(session, stack, pod).move();
    }
}
