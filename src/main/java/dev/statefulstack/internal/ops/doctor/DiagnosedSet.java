package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.doctor.DiagnosedProblem.Kind;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A StatefulSet and its current pods.
 *
 * @param pods by ordinal
 * @param ready the number of ready pods; from the StatefulSet's status if pods cannot be read
 * @param systems the systems that recognize the StatefulSet
 * @param services see {@link Selections#services}
 */
record DiagnosedSet(
        LiveObjects live,
        Workload set,
        List<LivePod> pods,
        long ready,
        List<SystemOps> systems,
        List<Selections.Backends> services,
        List<Document> budgets) {
    static DiagnosedSet of(LiveObjects live, Selections selections, List<SystemOps> systems, Workload set) {
        List<LivePod> pods = new ArrayList<>();
        for (int i = 0; i < set.replicas(); i++) {
            Document pod = live.find("Pod", set.namespace(), set.name() + "-" + (set.firstOrdinal() + i));
            if (pod != null) {
                pods.add(new LivePod(pod));
            }
        }
        long ready = live.isReadable("Pod")
                ? pods.stream().filter(LivePod::isReady).count()
                : Nodes.integer(set.document().root(), 0, "status", "readyReplicas");
        List<SystemOps> owners =
                systems.stream().filter(system -> system.spec().owns(set)).toList();
        return new DiagnosedSet(live, set, pods, ready, owners, selections.services(set), selections.budgets(set));
    }

    /** Whether an equality-based selector matches the pod template. */
    boolean isSelectedBy(Map<String, String> selector) {
        return Workload.selects(selector, set.podLabels());
    }

    boolean has(LivePod pod) {
        return pod.name().lastIndexOf('-') == set.name().length() && pod.name().startsWith(set.name());
    }

    boolean isFullyReady() {
        return ready() >= set.replicas();
    }

    String field(String... path) {
        return Nodes.text(set.document().root(), path);
    }

    /** A reason that concerns the whole StatefulSet. */
    DiagnosedProblem problem(Kind kind, String what, String why, String... next) {
        return new DiagnosedProblem(
                kind, "", what, why, next.length == 0 ? "" : KubectlText.call(set.document(), next));
    }

    static DiagnosedProblem problem(Kind kind, LivePod pod, String what, String why, String... next) {
        return new DiagnosedProblem(kind, pod.name(), what, why, KubectlText.call(pod.document(), next));
    }

    /** Returns the command that rebuilds a member after its own checks; empty if it cannot help a member that is down. */
    String replacement(String pod) {
        boolean isKnown = systems.stream().anyMatch(system -> system.isReplaceable(set));
        ReplacementSteps.ReplacementObstacle obstacle = obstacle();
        return isKnown && (obstacle == null || obstacle.canFixWhileDown())
                ? KubectlText.statefulstack(set.namespace(), "replace", pod) + " --delete-data"
                : "";
    }

    /** Returns a sentence to append to advice with the {@link #replacement}, if that command would refuse now; otherwise empty. */
    String beforeReplacement() {
        ReplacementSteps.ReplacementObstacle obstacle = obstacle();
        return obstacle == null ? "" : ". Before that, " + obstacle.fix();
    }

    /** Returns the separator and a sentence, if the manifests rule out the {@link #replacement}; otherwise empty. */
    String whyNoReplacement(String separator) {
        ReplacementSteps.ReplacementObstacle obstacle = obstacle();
        return obstacle == null || obstacle.canFixWhileDown()
                ? ""
                : separator + "The member cannot be rebuilt automatically: " + obstacle.reason();
    }

    /** Returns null if nothing in the manifests prevents a rebuild. */
    private ReplacementSteps.@Nullable ReplacementObstacle obstacle() {
        for (SystemOps system : systems) {
            if (system instanceof StackOps stack && system.isReplaceable(set)) {
                return stack.replacementSteps()
                        .obstacle(
                                set,
                                live.stackOf(set).stream()
                                        .filter(system::isReplaceable)
                                        .toList());
            }
        }
        return null;
    }
}
