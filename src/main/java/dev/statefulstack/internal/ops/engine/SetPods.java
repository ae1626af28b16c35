package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The pods of one StatefulSet, as the health gate has read them. It counts pods, because the StatefulSet's status lags behind,
 * and because the StatefulSet is missing while it is recreated.
 *
 * @param names the pods that should run, the highest ordinal first
 * @param pods those of them that exist
 */
public record SetPods(Workload set, List<String> names, List<Document> pods) {
    /** Returns the members of a stack that was just read. */
    public static List<SetPods> of(LiveStack stack) {
        return stack.sets().stream()
                .map(set -> new SetPods(
                        set,
                        set.pods(),
                        stack.members().stream()
                                .filter(member -> member.set().equals(set))
                                .flatMap(member -> Stream.ofNullable(member.pod()))
                                .toList()))
                .toList();
    }

    /** Reads all StatefulSets of the guard's system. */
    public static List<SetPods> read(Kube kube, Guard guard) {
        List<SetPods> all = new ArrayList<>();
        for (Document manifest : guard.sets()) {
            List<Document> found = new ArrayList<>(kube.get(manifest.namespace(), WorkloadStatus.resource(manifest)));
            guard.former().stream()
                    .filter(set -> AppliedManifest.isSame(set, manifest))
                    .forEach(found::add);
            if (found.isEmpty()) {
                continue;
            }
            Workload set = new Workload(found.getFirst());
            List<String> names = set.pods();
            if (guard.scope() != Guard.Scope.ALL) {
                names.retainAll(new HashSet<>(new Workload(manifest).pods()));
            }
            // By name: a changed selector has relabeled the pods.
            String[] pods = names.stream().map(name -> "pod/" + name).toArray(String[]::new);
            all.add(new SetPods(set, names, names.isEmpty() ? List.of() : kube.get(set.namespace(), pods)));
        }
        return all;
    }

    public static boolean isTerminating(Document object) {
        return Nodes.find(object.root(), "metadata", "deletionTimestamp") != null;
    }

    /** Returns the pods that are missing, terminating or not ready, the highest ordinal first. */
    List<String> unavailable() {
        List<String> unavailable = new ArrayList<>(names);
        pods.stream()
                .filter(pod -> pod.isReady() && !isTerminating(pod))
                .forEach(pod -> unavailable.remove(pod.name()));
        return unavailable;
    }

    /** Returns the StatefulSet as the health checks in a pod should expect it: with that pod's template, and without the members that leave. */
    Workload expectedBy(String name) {
        return pods.stream()
                .filter(pod -> pod.name().equals(name))
                .findFirst()
                .map(staying()::asStartedIn)
                .orElseGet(this::staying);
    }

    /** Whether the pod is one that a scale-down has removed. */
    boolean hasLost(String pod) {
        return !set.pods().contains(pod) && pod.matches(Pattern.quote(set.name()) + "-[0-9]+");
    }

    private Workload staying() {
        MapNode root = set.document().root();
        return names.size() == set.replicas() || !(root.get("spec") instanceof MapNode spec)
                ? set
                : new Workload(new Document(
                        root.with("spec", spec.with("replicas", ScalarNode.integer(names.size()))), ""));
    }

    public SetPods without(String pod) {
        return new SetPods(set, names.stream().filter(name -> !name.equals(pod)).toList(), pods);
    }

    /** Whether the pod is one of the StatefulSet's that leave. */
    boolean loses(String pod) {
        return !names.contains(pod) && set.pods().contains(pod);
    }

    /** Whether one of the pods that leave is not ready, given that all others are. */
    boolean lacksLeaver() {
        return names.size() < set.replicas() && new WorkloadStatus(set.document()).ready() < set.replicas();
    }

    int ready() {
        return names.size() - unavailable().size();
    }

    public boolean isHealthy() {
        return unavailable().isEmpty();
    }

    /** Whether each unavailable pod exists, and passes the test. */
    boolean explainsAll(Predicate<Document> cause) {
        return unavailable().stream()
                .allMatch(name -> pods.stream().anyMatch(pod -> pod.name().equals(name) && cause.test(pod)));
    }

    /** {@code statefulset/etcd: 2/3 ready, etcd-0 is not}. */
    @Override
    public String toString() {
        List<String> unavailable = unavailable();
        return WorkloadStatus.resource(set.document()) + ": " + ready() + "/" + names.size() + " ready"
                + (unavailable.size() == 1 ? ", " + unavailable.getFirst() + " is not" : "");
    }
}
