package dev.statefulstack.internal.ops.rollout;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.LabelSelectors;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.RawPaths;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.SetPods;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Removes pods through the Eviction API. It counts each against its PodDisruptionBudget at once, so a concurrent drain cannot take a second
 * member.
 */
public final class Evictions {
    /** The end of a warning for a user without the permissions. */
    public static final String LACKING = "you lack create on pods/eviction, or delete on pods";

    private final ClusterSession session;
    private final RawPaths paths;
    private final Map<String, Boolean> permitted = new HashMap<>();

    public Evictions(ClusterSession session) {
        this.session = session;
        paths = new RawPaths(session.kube);
    }

    /**
     * Whether the user may evict and delete pods.
     *
     * @throws UnusableInputException if that is unknown
     */
    public boolean arePermitted(String namespace) {
        return permitted.computeIfAbsent(namespace, each -> may(each, "create", "eviction") && may(each, "delete", ""));
    }

    private boolean may(String namespace, String verb, String subresource) {
        Kube.Result result =
                session.kube.call(namespace, "", "auth", "can-i", verb, "pods", "--subresource=" + subresource);
        if (!result.out().matches("(?s)(yes|no)\\b.*")) {
            throw new UnusableInputException("kubectl cannot read your permissions: " + result.problem());
        }
        return result.out().startsWith("yes");
    }

    /** Returns true when the pod is terminating or gone, and false while its PodDisruptionBudget allows no eviction. */
    boolean remove(LiveStack.Member member) {
        if (!arePermitted(member.set().namespace())) {
            return delete(member);
        }
        Kube.Result result = evict(member);
        if (session.kube.get(member.set().namespace(), "pod/" + member.name()).stream()
                .noneMatch(pod -> pod.uid().equals(member.uid()) && !SetPods.isTerminating(pod))) {
            return true;
        }
        boolean overlaps = result.err().contains("more than one PodDisruptionBudget");
        if (!overlaps && !result.err().contains("disruption budget")) {
            throw StoppedException.failed(
                    "kubectl cannot evict pod/" + member.name() + ": " + Kube.withoutEffect(result));
        }
        if (!member.isReady() || session.options.isRepair()) {
            return delete(member);
        }
        // A rolling update ignores such a PodDisruptionBudget too, and it blocks every drain.
        if (overlaps || allowsNone(member)) {
            session.log.line("warning: the PodDisruptionBudgets of " + member.name()
                    + " never allow an eviction, so it is deleted");
            return delete(member);
        }
        return false;
    }

    /** The UID spares a pod that has replaced this one since it was read. */
    private Kube.Result evict(LiveStack.Member member) {
        String namespace = member.set().namespace();
        Object eviction = Json.object(
                "apiVersion",
                "policy/v1",
                "kind",
                "Eviction",
                "metadata",
                Json.object("name", member.name()),
                "deleteOptions",
                Json.object("preconditions", Json.object("uid", member.uid())));
        String path = paths.option("/api/v1/namespaces/" + namespace + "/pods/" + member.name() + "/eviction");
        session.lock.check();
        return session.kube.call(namespace, Json.write(eviction), "create", path, "-f", "-");
    }

    private boolean delete(LiveStack.Member member) {
        session.run(Actions.deletePod(member.set(), member.name()));
        return true;
    }

    /** Whether a PodDisruptionBudget needs all of its pods. */
    private boolean allowsNone(LiveStack.Member member) {
        return session.kube.get(member.set().namespace(), "poddisruptionbudgets").stream()
                .filter(Document::isObserved)
                .map(Document::root)
                .filter(budget -> LabelSelectors.selectsAny(
                        Nodes.find(budget, "spec", "selector"),
                        List.of(member.asStarted().podLabels())))
                .anyMatch(budget -> Nodes.integer(budget, 0, "status", "desiredHealthy")
                        >= Math.max(member.set().replicas(), Nodes.integer(budget, 0, "status", "expectedPods")));
    }
}
