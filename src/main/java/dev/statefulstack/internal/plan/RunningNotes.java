package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Notes on settings that should change after a cluster has bootstrapped, and that the new manifests still lack. */
public final class RunningNotes {
    private RunningNotes() {}

    /** Whether most pods of a stored StatefulSet are ready. */
    public static boolean isRunning(Workload stored) {
        return Nodes.integer(stored.document().root(), 0, "status", "readyReplicas") * 2L > stored.replicas();
    }

    /** Appends one line per note to the other notes. */
    static String after(String others, List<Document> stored, List<Document> applied, List<SystemComparison> systems) {
        Set<String> running = new HashSet<>();
        for (Workload set : Workload.statefulSetsIn(stored)) {
            if (isRunning(set)) {
                running.add(set.namespace() + "/" + set.name());
                // A manifest without a namespace is applied to the namespace that was read.
                running.add("/" + set.name());
            }
        }
        List<String> lines = new ArrayList<>(others.isEmpty() ? List.of() : List.of(others));
        for (Workload set : Workload.statefulSetsIn(applied)) {
            if (running.contains(set.namespace() + "/" + set.name())) {
                Stream.concat(
                                systems.stream()
                                        .filter(system -> system.owns(set))
                                        .map(system -> system.onceRunning(set)),
                                Stream.of(BackupJobs.onceRestored(set)))
                        .filter(note -> !note.isEmpty())
                        .forEach(note -> lines.add("note: the " + set.document() + " is running: " + note));
            }
        }
        return String.join("\n", lines);
    }
}
