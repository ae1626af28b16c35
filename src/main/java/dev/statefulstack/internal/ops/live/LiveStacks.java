package dev.statefulstack.internal.ops.live;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.health.StackOps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds running stacks by their descriptions, or by the labels that every version of statefulstack has written. */
public final class LiveStacks {
    /** Any value counts, because an overlay may have changed it. */
    private static final String MANAGED = "--selector=" + Labels.MANAGED_BY;

    private static final String WORKLOADS = "statefulsets,deployments";

    private LiveStacks() {}

    /**
     * Reads all stacks of a namespace with one call.
     *
     * @param namespace empty for that of the context
     * @throws UnusableInputException if they are unknown
     */
    public static List<LiveStack> read(Kube kube, String namespace, Map<String, StackOps> systems) {
        return in(objects(kube, namespace, WORKLOADS + ",pods"), systems);
    }

    /** The same without pods, which take most of the time. Every member is missing until {@link #withPods}. */
    public static List<LiveStack> readWithoutPods(Kube kube, String namespace, Map<String, StackOps> systems) {
        return in(objects(kube, namespace, WORKLOADS), systems);
    }

    /** Whether {@link #read} finds the workload and its pods. */
    public static boolean findsPods(Workload workload) {
        return workload.document().isGenerated()
                && workload.podLabels().containsKey(Labels.MANAGED_BY)
                && Nodes.find(workload.document().root(), "metadata", "labels", Labels.MANAGED_BY) != null;
    }

    /**
     * Returns the stacks with their present pods, after one call for each namespace.
     *
     * @throws UnusableInputException if those are unknown
     */
    public static List<LiveStack> withPods(Kube kube, List<LiveStack> stacks) {
        Map<String, Document> pods = new HashMap<>();
        stacks.stream()
                .map(LiveStack::namespace)
                .distinct()
                .forEach(namespace -> pods.putAll(pods(objects(kube, namespace, "pods"))));
        return stacks.stream()
                .map(stack -> stack.withMembers(members(stack.sets(), pods)))
                .toList();
    }

    /**
     * Returns the stack in which the pod is a member.
     *
     * @throws UnusableInputException unless there is exactly one
     */
    public static LiveStack ownerOf(List<LiveStack> stacks, String pod) {
        List<LiveStack> owners =
                stacks.stream().filter(stack -> stack.member(pod).isPresent()).toList();
        if (owners.size() == 1) {
            return owners.getFirst();
        }
        String fix = "\n  fix: select the namespace with -n, and name a pod that statefulstack status STACK lists";
        if (pod.isEmpty() || !owners.isEmpty()) {
            throw new UnusableInputException(
                    (pod.isEmpty() ? "no pod was named" : "several stacks have a pod '" + pod + "'") + fix);
        }
        String set = pod.replaceFirst("-[0-9]+$", "");
        Optional<LiveStack> withSet = stacks.stream()
                .filter(stack ->
                        stack.sets().stream().anyMatch(each -> each.name().equals(set)))
                .findFirst();
        if (withSet.isPresent() && withSet.get().isStopped()) {
            throw new UnusableInputException(withSet.get() + " is stopped, so it has no pod '" + pod + "'\n"
                    + "  fix: remove .stopped() and apply, or finish the operation that statefulstack status shows");
        }
        boolean lacksSet = withSet.isEmpty() && !set.equals(pod);
        throw new UnusableInputException("no running stack has a pod '" + pod + "'" + fix
                + (lacksSet ? "\n  If an interrupted apply has deleted its StatefulSet, finish that first." : ""));
    }

    private static Map<String, Document> pods(List<Document> objects) {
        Map<String, Document> pods = new HashMap<>();
        objects.stream()
                .filter(object -> object.kind().equals("Pod"))
                .forEach(pod -> pods.put(pod.namespace() + "/" + pod.name(), pod));
        return pods;
    }

    private static List<Document> objects(Kube kube, String namespace, String kinds) {
        return kube.read(namespace, kinds, MANAGED)
                .orThrow("the stacks in " + describe(namespace))
                .documents();
    }

    /**
     * Reads the present state of a stack.
     *
     * @throws UnusableInputException if it is unknown, or the stack is gone
     */
    public static LiveStack again(Kube kube, LiveStack stack) {
        Map<String, StackOps> system = new HashMap<>();
        Optional.ofNullable(stack.ops()).ifPresent(known -> system.put(stack.system(), known));
        return read(kube, stack.namespace(), system).stream()
                .filter(each -> each.id().equals(stack.id()))
                .findFirst()
                .orElseThrow(() -> new UnusableInputException("the stack " + stack + " no longer exists"));
    }

    /** Returns the stacks of these objects or manifests, sorted by namespace and name. */
    public static List<LiveStack> in(List<Document> objects, Map<String, StackOps> systems) {
        Map<String, List<Workload>> byStack = new LinkedHashMap<>();
        Map<String, Document> pods = pods(objects);
        for (Document object : objects) {
            if (object.isGenerated() && object.kind().matches("StatefulSet|Deployment")) {
                Groups.add(byStack, id(new Workload(object)), new Workload(object));
            }
        }
        return byStack.values().stream()
                .map(workloads -> stack(workloads, pods, systems))
                .sorted(Comparator.comparing(LiveStack::toString))
                .toList();
    }

    /**
     * Returns what all workloads, Jobs and CronJobs of one stack share. Without a description, the instance is that of the pods, because Argo CD's label
     * tracking overwrites the object's own. Stacks that took over one Helm release differ only in their system.
     */
    public static String id(Workload workload) {
        return workload.namespace() + "/" + instance(workload) + "/" + system(workload);
    }

    private static String instance(Workload workload) {
        Document object = workload.document();
        return object.description().exists()
                ? object.stack()
                : workload.podLabels().getOrDefault(Labels.INSTANCE, object.stack());
    }

    private static String system(Workload workload) {
        return workload.document().system();
    }

    private static LiveStack stack(
            List<Workload> workloads, Map<String, Document> pods, Map<String, StackOps> systems) {
        Workload first = workloads.getFirst();
        List<Workload> all = workloads.stream()
                .filter(Workload::isStatefulSet)
                .sorted(Comparator.comparing(Workload::name))
                .toList();
        StackOps known = systems.get(system(first));
        List<Workload> ofSystem =
                known == null ? List.of() : all.stream().filter(known::isMember).toList();
        List<Workload> sets = ofSystem.isEmpty() ? all : ofSystem;
        String unknown = sets.isEmpty() ? "deployment" : "custom";
        return new LiveStack(
                first.namespace(),
                name(sets.isEmpty() ? first : sets.getFirst()),
                ofSystem.isEmpty() ? unknown : system(first),
                ofSystem.isEmpty() ? null : known,
                sets,
                workloads.stream().filter(each -> !sets.contains(each)).toList(),
                members(sets, pods));
    }

    private static List<LiveStack.Member> members(List<Workload> sets, Map<String, Document> pods) {
        List<LiveStack.Member> members = new ArrayList<>();
        for (Workload set : sets) {
            for (String pod : set.pods().reversed()) {
                members.add(new LiveStack.Member(set, pod, pods.get(set.namespace() + "/" + pod)));
            }
        }
        return members;
    }

    /** After a takeover, the instance is the Helm release, and the stack has the name of the chart's objects. */
    public static String name(Workload workload) {
        String ofChart = instance(workload) + "-" + system(workload);
        boolean takesOver =
                Nodes.find(workload.document().root(), "metadata", "annotations", Labels.TAKES_OVER) != null;
        return takesOver && workload.name().startsWith(ofChart) ? ofChart : instance(workload);
    }

    /**
     * Returns the stack with this name, or else the one with a StatefulSet of this name.
     *
     * @param where the place that was searched, such as {@code the namespace shop}
     * @throws UnusableInputException unless there is exactly one
     */
    public static LiveStack named(String name, List<LiveStack> stacks, String where) {
        List<LiveStack> found =
                stacks.stream().filter(stack -> stack.name().equals(name)).toList();
        if (found.isEmpty()) {
            found = stacks.stream()
                    .filter(stack ->
                            stack.sets().stream().anyMatch(set -> set.name().equals(name)))
                    .toList();
        }
        if (found.size() == 1) {
            return found.getFirst();
        }
        if (found.size() > 1) {
            throw new UnusableInputException("several stacks are named '" + name
                    + "'\n  fix: select a namespace with -n, or name a StatefulSet: "
                    + found.stream()
                            .map(stack -> stack.main().getFirst().name() + " -n " + stack.namespace())
                            .collect(Collectors.joining(", ")));
        }
        throw new UnusableInputException("there is no stack '" + name + "' in " + where + "\n  fix: "
                + (stacks.isEmpty()
                        ? ""
                        : stacks.stream()
                                .map(LiveStack::name)
                                .collect(Collectors.joining(", ", "name one of ", ", or ")))
                + "select another namespace with -n");
    }

    /** Returns a namespace for a message. */
    public static String describe(String namespace) {
        return namespace.isEmpty() ? "the namespace of the kubectl context" : "the namespace " + namespace;
    }
}
