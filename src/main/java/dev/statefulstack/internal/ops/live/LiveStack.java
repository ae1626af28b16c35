package dev.statefulstack.internal.ops.live;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.plan.RolloutHold;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A stack as it runs in a cluster. {@link LiveStacks} finds it.
 *
 * @param system the name in its labels, such as {@code postgresql}; {@code custom} or {@code deployment} for an unknown one
 * @param ops null for an unknown system
 * @param sets the StatefulSets of its members
 * @param others its other workloads: proxies, exporters, or the Deployment of an application
 * @param members one for each pod that the {@code sets} should have
 */
public record LiveStack(
        String namespace,
        String name,
        String system,
        @Nullable StackOps ops,
        List<Workload> sets,
        List<Workload> others,
        List<Member> members) {

    /** A pod of a StatefulSet. The object is null if the pod does not exist. */
    public record Member(
            Workload set, String name, @Nullable Document pod) {
        /** Returns the server's container. */
        public String container() {
            return Server.of(set).text("name");
        }

        public boolean isReady() {
            return pod != null && !isTerminating(pod) && pod.isReady();
        }

        /** Whether {@code kubectl exec} can work in the server's container. */
        public boolean isRunning() {
            return pod != null && !isTerminating(pod) && Nodes.find(status(), "state", "running") != null;
        }

        /** Returns {@code ready}, or why it is not, such as {@code CrashLoopBackOff}. */
        public String state() {
            if (pod == null || isTerminating(pod)) {
                return pod == null ? "missing" : "terminating";
            }
            if (isReady() || isRunning()) {
                return isReady() ? "ready" : "not ready";
            }
            String reason = Nodes.text(status(), "state", "waiting", "reason");
            return reason.isEmpty() ? "not running" : reason;
        }

        /** Whether the pod exists, and is not being deleted. */
        public boolean exists() {
            return pod != null && !isTerminating(pod);
        }

        /** Whether the pod lacks the present template of its StatefulSet. */
        public boolean isOutdated() {
            return pod != null && !hasRevision("updateRevision");
        }

        /** Whether the pod is from a rollout that was reverted or superseded before it had finished. */
        public boolean isOfAbandonedRollout() {
            return isOutdated() && !hasRevision("currentRevision");
        }

        /** Returns a sentence if the pod has the template of an unfinished rollout, and its server does not start with it. */
        public Optional<String> rolloutFailure() {
            return failsInRollout()
                    ? Optional.of(name + " fails with the template of an unfinished rollout.")
                    : Optional.empty();
        }

        private boolean failsInRollout() {
            return exists()
                    && !isReady()
                    && (!isRunning() || restarts() > 0)
                    && !hasRevision("currentRevision")
                    // Before Kubernetes 1.37, currentRevision never advances under the user's own OnDelete.
                    && (!set.isOnDelete() || RolloutHold.isOn(set.document()));
        }

        private boolean hasRevision(String field) {
            return pod != null && set.hasRevision(pod, field);
        }

        /** See {@link Workload#asStartedIn}. */
        public Workload asStarted() {
            return pod == null ? set : set.asStartedIn(pod);
        }

        /** Empty if the pod does not exist. */
        public String uid() {
            return pod == null ? "" : pod.uid();
        }

        public int restarts() {
            MapNode status = status();
            return status == null ? 0 : Nodes.integer(status, 0, "restartCount");
        }

        /** Returns the Kubernetes node; empty if the pod has none. */
        public String node() {
            return pod == null ? "" : Nodes.text(pod.root(), "spec", "nodeName");
        }

        private @Nullable MapNode status() {
            return pod == null ? null : Nodes.named(Nodes.maps(pod.root(), "status", "containerStatuses"), container());
        }

        private static boolean isTerminating(Document pod) {
            return Nodes.find(pod.root(), "metadata", "deletionTimestamp") != null;
        }
    }

    LiveStack withMembers(List<Member> present) {
        return new LiveStack(namespace, name, system, ops, sets, others, present);
    }

    /** Returns the workloads that are the stack itself: its {@link #sets}, or the Deployment of an application. */
    public List<Workload> main() {
        return sets.isEmpty() ? others : sets;
    }

    /** Returns what {@link LiveStacks#id} returns for each of its workloads. */
    public String id() {
        return LiveStacks.id(main().getFirst());
    }

    /** Whether it is scaled to zero. */
    public boolean isStopped() {
        return main().stream().allMatch(workload -> workload.replicas() == 0);
    }

    public Optional<Member> member(String pod) {
        return members.stream().filter(member -> member.name().equals(pod)).findFirst();
    }

    /** Returns the objects of its StatefulSets. */
    public List<Document> documents() {
        return sets.stream().map(Workload::document).toList();
    }

    /** {@code shop/db}. */
    @Override
    public String toString() {
        return namespace.isEmpty() ? name : namespace + "/" + name;
    }
}
