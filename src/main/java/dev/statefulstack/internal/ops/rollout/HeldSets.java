package dev.statefulstack.internal.ops.rollout;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStack.Member;
import dev.statefulstack.internal.plan.RolloutHold;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The {@linkplain RolloutHold held} StatefulSets of one stack. Their old pods are those that lack the present template. */
public final class HeldSets implements Roller.OldPods {
    private final ClusterSession session;
    private final List<String> all;

    /** Those that are not released yet. */
    private final Set<String> names;

    private final Map<String, String> revisions = new HashMap<>();

    public HeldSets(ClusterSession session, List<Document> sets) {
        this.session = session;
        all = sets.stream().map(Document::name).toList();
        names = new HashSet<>(all);
    }

    @Override
    public boolean has(Member member) {
        return names.contains(member.set().name()) && member.isOutdated();
    }

    @Override
    public boolean covers(Member member) {
        return all.contains(member.set().name());
    }

    /** Releases each StatefulSet that has nothing left to hold back, and throws if somebody else has taken one over. */
    @Override
    public void observe(LiveStack now) {
        for (Workload set :
                now.sets().stream().filter(each -> names.contains(each.name())).toList()) {
            Document live = set.document();
            String revision = Nodes.text(live.root(), "status", "updateRevision");
            List<Member> members = now.members().stream()
                    .filter(member -> member.set().equals(set))
                    .toList();
            boolean isUpdated = members.stream().noneMatch(Member::isOutdated);
            if (!revisions.computeIfAbsent(set.name(), first -> revision).equals(revision)
                    || (!RolloutHold.isOn(live) && !isUpdated)) {
                throw StoppedException.failed("somebody has changed the template or the update strategy of " + live);
            }
            // While the last pod fails, a rollback needs the hold to replace that pod first.
            boolean isReverted = revision.equals(Nodes.text(live.root(), "status", "currentRevision"));
            if (isUpdated
                    && (isReverted
                            || session.options.isRepair()
                            || members.stream().allMatch(Member::isReady))) {
                release(session, live);
                names.remove(set.name());
            }
        }
    }

    /** Gives the StatefulSet back to its controller. The annotation goes last, so that the next run completes an interrupted release. */
    public static void release(ClusterSession session, Document live) {
        session.lock.check();
        RolloutHold.correctedLastApplied(live)
                .ifPresent(manifest -> session.cluster.setLastApplied(
                        "record the last applied manifest of " + live,
                        () -> session.cluster.live(List.of(live)).stream()
                                .allMatch(now ->
                                        RolloutHold.correctedLastApplied(now).isEmpty()),
                        live.namespace(),
                        List.of(manifest)));
        session.runner()
                .run(RolloutHold.release(live), "returning " + WorkloadStatus.resource(live) + " to RollingUpdate");
    }
}
