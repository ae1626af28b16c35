package dev.statefulstack.internal.ops.drift;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.ops.cluster.ReconcileRun;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How running stacks differ from their declarations, for {@code apply}, {@code plan --live}, {@code status} and {@code doctor}. It asks
 * no server: the reconcile Jobs have done that, and their reports are in the status of their pods.
 *
 * @param forbidden why kubectl refused each read for which the user has no permission
 */
public record Drift(List<StackDrift> stacks, List<String> forbidden) {
    public static final Drift NONE = new Drift(List.of(), List.of());

    /**
     * Compares the stacks among some StatefulSets, CronJobs, Jobs, pods and PVCs.
     *
     * @param kube reads long reports; null if the objects come from a file
     */
    public static Drift in(List<Document> objects, @Nullable Kube kube) {
        return new Drift(
                running(objects).stream()
                        .map(stack -> StackDrift.of(stack, objects, kube))
                        .toList(),
                List.of());
    }

    /**
     * Compares the live stacks of the StatefulSets among these documents, normally with two calls for each namespace.
     *
     * @throws UnusableInputException if a read fails for another reason than a missing permission
     */
    public static Drift read(Kube kube, List<Document> documents) {
        Map<String, List<String>> byNamespace = new TreeMap<>();
        running(documents).forEach(stack -> Groups.add(byNamespace, stack.namespace(), localId(stack)));
        List<StackDrift> stacks = new ArrayList<>();
        List<String> forbidden = new ArrayList<>();
        byNamespace.forEach((namespace, ids) -> {
            List<Document> objects = objects(kube, namespace, forbidden);
            running(objects).stream()
                    .filter(stack -> ids.contains(localId(stack)))
                    .forEach(stack -> stacks.add(StackDrift.of(stack, objects, kube)));
        });
        return new Drift(stacks, forbidden);
    }

    private static List<LiveStack> running(List<Document> objects) {
        return LiveStacks.in(objects, Collections.emptyMap()).stream()
                .filter(stack -> !stack.sets().isEmpty() && !stack.isStopped())
                .toList();
    }

    /** A manifest may leave the namespace to the context. */
    private static String localId(LiveStack stack) {
        return stack.id().substring(stack.namespace().length());
    }

    private static List<Document> objects(Kube kube, String namespace, List<String> forbidden) {
        List<Document> objects = new ArrayList<>();
        Read together = kube.read(namespace, "statefulsets,cronjobs,jobs,persistentvolumeclaims");
        objects.addAll(documents(together, forbidden));
        if (together.isUnknown()) {
            // The reports need no PVCs.
            objects.addAll(documents(kube.read(namespace, "statefulsets,cronjobs,jobs"), new ArrayList<>()));
        }
        String names = objects.stream()
                .filter(StackDrift::isResync)
                .flatMap(resync -> StackDrift.podNames(resync).stream())
                .distinct()
                .collect(Collectors.joining(","));
        if (!names.isEmpty()) {
            objects.addAll(documents(
                    kube.read(namespace, "pods", "--selector=" + Labels.NAME + " in (" + names + ")"), forbidden));
        }
        return objects;
    }

    private static List<Document> documents(Read read, List<String> forbidden) {
        if (read.orThrowUnlessForbidden("whether the stacks are as declared").isUnknown()) {
            forbidden.add(read.result().problem().strip());
            return List.of();
        }
        return read.documents();
    }

    /** Returns the part about one stack. */
    public Drift of(LiveStack stack) {
        return new Drift(
                stacks.stream()
                        .filter(each -> each.stack().id().equals(stack.id()))
                        .toList(),
                forbidden);
    }

    /** Whether a server has less than is declared. */
    public boolean hasErrors() {
        return stacks.stream().anyMatch(StackDrift::hasErrors);
    }

    /** Whether errors will outlast a change. One that replaces a stack's reconcile Job may be the fix. */
    public boolean hasErrorsDespite(Change change) {
        List<Workload> jobs = Workload.in(change.of(List.of(Effect.CREATED)).stream()
                .map(verdict -> verdict.spot().object().document())
                .filter(ReconcileRun::reconciles)
                .toList());
        return stacks.stream()
                .filter(StackDrift::hasErrors)
                .map(StackDrift::stack)
                .anyMatch(stack -> jobs.stream()
                        .map(LiveStacks::id)
                        .noneMatch(id -> id.equals(stack.id()) || id.equals(localId(stack))));
    }

    /** Returns each difference with its fix, as lines; empty if there is none. */
    public String text() {
        return String.join("", parts());
    }

    /** Returns the {@link #text} in one part for each stack, and one for each refused read. */
    public List<String> parts() {
        return Stream.concat(
                        stacks.stream().map(each -> each.text()),
                        forbidden.stream()
                                .map(why ->
                                        "warning: not compared with the declarations: " + Printable.line(why) + "\n"))
                .toList();
    }

    public List<Map<String, @Nullable Object>> json() {
        return stacks.stream().flatMap(each -> each.json().stream()).toList();
    }

    /** Returns the stacks whose differences a new run of their Job may no longer find. */
    public List<StackDrift> outdated() {
        return stacks.stream().filter(StackDrift::isWorthComparingAgain).toList();
    }
}
