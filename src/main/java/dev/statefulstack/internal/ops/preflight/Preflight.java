package dev.statefulstack.internal.ops.preflight;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.cluster.ReconcileRun;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Write;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds before a procedure's first write what would stop it halfway. It checks, in this order:
 *
 * <ol>
 *   <li>the user's permissions;
 *   <li>ResourceQuotas, and whether new volumes can be had;
 *   <li>with a probe pod, whether new images can be pulled, and a new StorageClass provisions;
 *   <li>before a server without authentication is installed, whether NetworkPolicies are enforced.
 * </ol>
 *
 * <p>It compares the remaining actions with the live cluster, so it also suits a procedure that continues. A check that the user may not
 * run is a warning.
 */
public final class Preflight {
    final ClusterSession session;
    final List<Action> actions;
    final List<Document> before;
    final List<Document> after;
    private final Set<String> obstacles = new LinkedHashSet<>();
    private final Map<List<String>, Optional<List<Document>>> lists = new HashMap<>();

    private Preflight(ClusterSession session, List<Action> actions, List<Document> before, List<Document> after) {
        this.session = session;
        this.actions = actions.stream().filter(action -> !action.isManual()).toList();
        this.before = before;
        this.after = after;
    }

    /**
     * Throws {@link StoppedException} if the actions cannot finish. An install or a plain change runs only the probes.
     *
     * @param actions those that have yet to run, in order
     * @param before the former manifests
     * @param after the new manifests
     */
    public static void check(
            ClusterSession session, List<Action> actions, List<Document> before, List<Document> after) {
        Preflight preflight = new Preflight(session, actions, before, after);
        String failed = "the preflight check has failed, so no step was run: ";
        if (preflight.actions.stream().anyMatch(Preflight::marksProcedure)) {
            StoppedException.within(failed, "", preflight::run);
        } else {
            StoppedException.within(failed, "", () -> preflight.probe(List.of()));
        }
    }

    /** Whether the action does more than apply, prune or await objects. */
    static boolean marksProcedure(Action action) {
        ActionKind kind = action.kind();
        return action.impact() != Action.Impact.NONE
                || kind instanceof ActionKind.InPod
                || kind instanceof ActionKind.SystemProcedure
                || kind instanceof ActionKind.RunJob
                || kind instanceof ActionKind.AwaitCapacity
                || kind instanceof Write.CreateJob
                || kind instanceof Write.Scale;
    }

    private void run() {
        new AccessCheck(this).run();
        stopAtObstacles();
        List<NewVolume> volumes = NewVolume.of(this);
        new VolumeCheck(this).run(volumes);
        namespaces().forEach(namespace -> new QuotaCheck(this, namespace).run(volumes));
        stopAtObstacles();
        probe(volumes);
    }

    private void probe(List<NewVolume> volumes) {
        ProbeJob.of(this, volumes).forEach(probe -> new ProbeRun(this, probe).run());
        PolicyProbe.check(this);
        stopAtObstacles();
    }

    private void stopAtObstacles() {
        if (!obstacles.isEmpty()) {
            throw StoppedException.failed(String.join("\n", obstacles));
        }
    }

    List<String> namespaces() {
        return actions.stream()
                .filter(action -> marksProcedure(action) && action.target() != null)
                .map(Action::namespace)
                .distinct()
                .toList();
    }

    /** Returns the manifests that the actions apply. */
    List<Document> applied() {
        return Actions.applied(actions);
    }

    /**
     * Whether this replaces a stack's resync CronJob, and runs in an image that no server has. No rollout would show that the image is
     * missing before the former program is gone.
     */
    boolean replacesReconciler(Workload workload) {
        if (!workload.document().kind().equals("CronJob")
                || !ReconcileRun.reconciles(workload.document())
                || former(workload.document()).isEmpty()) {
            return false;
        }
        String image = Nodes.text(workload.mainContainer(), "image");
        return Stream.concat(
                        Workload.in(before).stream(),
                        Workload.in(after).stream().filter(Workload::isStatefulSet))
                .flatMap(each -> each.allContainers().stream())
                .noneMatch(container -> Nodes.text(container, "image").equals(image));
    }

    Optional<Document> former(Document manifest) {
        return AppliedManifest.find(before, manifest);
    }

    /** Reports an obstacle. During a downtime it only warns, because a refusal would also hold back the step that ends it. */
    void refuse(String what, String fix) {
        String text = session.log.redacted(what) + "\n  fix: " + fix;
        if (!stacks().isEmpty() && stacks().stream().allMatch(this::isDown)) {
            warn(text);
        } else {
            obstacles.add(text);
        }
    }

    /** Returns the stacks that have a procedure. */
    Set<String> stacks() {
        return actions.stream()
                .filter(Preflight::marksProcedure)
                .map(Action::target)
                .filter(Objects::nonNull)
                .map(Document::stackId)
                .collect(Collectors.toSet());
    }

    /** Whether the next action that scales the stack starts it. */
    private boolean isDown(String stack) {
        for (Action action : actions) {
            Document target = action.target();
            if (action.kind() instanceof Write.Scale scale
                    && target != null
                    && target.stackId().equals(stack)) {
                return scale.replicas() > 0 && action.impact() == Action.Impact.NONE;
            }
        }
        return false;
    }

    void warn(String text) {
        ("warning: " + session.log.redacted(text)).lines().forEach(session.log::heading);
    }

    /** Lists objects, once for all checks. If the user may not, it warns, and returns nothing. */
    Optional<List<Document>> list(String namespace, String resource) {
        return lists.computeIfAbsent(List.of(namespace, resource), key -> {
            Read read = session.kube.read(namespace, resource).orThrowUnlessForbidden(resource);
            if (read.isUnknown()) {
                warn("the preflight check skips " + resource + ", because you may not list them");
                return Optional.empty();
            }
            return Optional.of(read.documents());
        });
    }
}
