package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What a plan has read from the cluster. A plan can wait at its prompt while a colleague changes the stack, so each command reads its
 * premises again under the lock, and runs no step unless they still hold.
 */
public final class Premises {
    /** Each reads the cluster again, and returns the names of what differs. */
    private final List<Supplier<List<String>>> comparisons = new ArrayList<>();

    /** Reads a value for the plan, and remembers it under a name such as {@code the operation record}. */
    public <T> T read(String name, Supplier<T> reading) {
        T planned = reading.get();
        value(name, planned, reading);
        return planned;
    }

    /** Remembers a value that the plan has read. */
    public <T> void value(String name, T planned, Supplier<T> again) {
        comparisons.add(() -> Objects.equals(planned, again.get()) ? List.of() : List.of(name));
    }

    /**
     * Remembers objects that the plan has read. One that appears or disappears is a change too, but its status is none.
     *
     * @param isAutoscaled selects the workloads whose replicas may change at any time
     */
    public void objects(List<Document> planned, Supplier<List<Document>> again, Predicate<Document> isAutoscaled) {
        comparisons.add(() -> {
            Map<String, Document> now = new HashMap<>();
            again.get().forEach(each -> now.put(each.key(), each));
            Set<String> changed = new TreeSet<>();
            for (Document before : planned) {
                Document after = now.remove(before.key());
                // Kubernetes deletes a finished Job at the end of its time to live.
                if (after == null
                        ? !WorkloadStatus.hasTtl(before)
                        : !declaration(before, isAutoscaled).equals(declaration(after, isAutoscaled))) {
                    changed.add(before.toString());
                }
            }
            now.values().forEach(added -> changed.add(added.toString()));
            return List.copyOf(changed);
        });
    }

    /** Reads everything again, and throws if anything differs. */
    public void check() {
        List<String> changed =
                comparisons.stream().flatMap(each -> each.get().stream()).toList();
        if (!changed.isEmpty()) {
            throw StoppedException.failed("the cluster has changed since the plan was made: " + Counts.first(5, changed)
                    + "\n  why: the plan could undo somebody else's change, and does not show that risk"
                    + "\n  fix: run the same command again, and read the new plan");
        }
    }

    /** Returns what users and tools declare of an object, without what controllers keep in it. */
    private static List<Object> declaration(Document live, Predicate<Document> isAutoscaled) {
        MapNode body = live.root().with("metadata", null).with("status", null);
        if (isAutoscaled.test(live) && body.get("spec") instanceof MapNode spec) {
            body = body.with("spec", spec.with("replicas", null));
        }
        MapNode applied = AppliedManifest.of(live);
        return List.of(
                live.uid(),
                YamlWriter.write(List.of(body)),
                declared(live, applied, "labels"),
                declared(live, applied, "annotations"));
    }

    private static Map<String, String> declared(Document live, MapNode applied, String field) {
        Set<String> keys = Nodes.strings(applied, "metadata", field).keySet();
        Map<String, String> values = new TreeMap<>(Nodes.strings(live.root(), "metadata", field));
        values.keySet().removeIf(key -> !keys.contains(key) && !key.startsWith(Labels.PREFIX));
        return values;
    }
}
