package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.model.action.KubectlText;
import dev.statefulstack.internal.model.health.Diagnostics;
import dev.statefulstack.internal.model.health.Rebuild;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.ops.doctor.Problem.Kind;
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
record Members(
        LiveObjects live,
        Workload set,
        List<Pod> pods,
        long ready,
        List<Diagnostics> systems,
        List<Selections.Backends> services,
        List<Document> budgets) {
    static Members of(LiveObjects live, Selections selections, List<Diagnostics> systems, Workload set) {
        List<Pod> pods = new ArrayList<>();
        for (int i = 0; i < set.replicas(); i++) {
            Document pod = live.find("Pod", set.namespace(), set.name() + "-" + (set.firstOrdinal() + i));
            if (pod != null) {
                pods.add(new Pod(pod));
            }
        }
        long ready = live.isReadable("Pod")
                ? pods.stream().filter(Pod::isReady).count()
                : Nodes.integer(set.document().root(), 0, "status", "readyReplicas");
        List<Diagnostics> owners =
                systems.stream().filter(system -> system.owns().test(set)).toList();
        return new Members(live, set, pods, ready, owners, selections.services(set), selections.budgets(set));
    }

    /** Whether an equality-based selector matches the pod template. */
    boolean isSelectedBy(Map<String, String> selector) {
        return Workload.selects(selector, set.podLabels());
    }

    boolean has(Pod pod) {
        return pod.name().lastIndexOf('-') == set.name().length() && pod.name().startsWith(set.name());
    }

    boolean isFullyReady() {
        return ready() >= set.replicas();
    }

    String field(String... path) {
        return Nodes.text(set.document().root(), path);
    }

    /** A reason that concerns the whole StatefulSet. */
    Problem problem(Kind kind, String what, String why, String... next) {
        return new Problem(kind, "", what, why, next.length == 0 ? "" : KubectlText.call(set.document(), next));
    }

    static Problem problem(Kind kind, Pod pod, String what, String why, String... next) {
        return new Problem(kind, pod.name(), what, why, KubectlText.call(pod.document(), next));
    }

    /** Returns the command that rebuilds a member after its own checks; empty if it cannot help a member that is down. */
    String replacement(String pod) {
        boolean isKnown =
                systems.stream().anyMatch(system -> system.isReplaceable().test(set));
        Rebuild.Obstacle obstacle = obstacle();
        return isKnown && (obstacle == null || obstacle.canFixWhileDown())
                ? KubectlText.statefulstack(set.namespace(), "replace", pod) + " --delete-data"
                : "";
    }

    /** Returns a sentence to append to advice with the {@link #replacement}, if that command would refuse now; otherwise empty. */
    String beforeReplacement() {
        Rebuild.Obstacle obstacle = obstacle();
        return obstacle == null ? "" : ". Before that, " + obstacle.fix();
    }

    /** Returns the separator and a sentence, if the manifests rule out the {@link #replacement}; otherwise empty. */
    String whyNoReplacement(String separator) {
        Rebuild.Obstacle obstacle = obstacle();
        return obstacle == null || obstacle.canFixWhileDown()
                ? ""
                : separator + "The member cannot be rebuilt automatically: " + obstacle.reason();
    }

    /** Returns null if nothing in the manifests prevents a rebuild. */
    private Rebuild.@Nullable Obstacle obstacle() {
        for (Diagnostics system : systems) {
            Rebuild rebuild = system.replacementSteps();
            if (rebuild != null && system.isReplaceable().test(set)) {
                return rebuild.obstacle(
                        set,
                        live.stackOf(set).stream()
                                .filter(system.isReplaceable())
                                .toList());
            }
        }
        return null;
    }
}
