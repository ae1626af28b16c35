package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.List;

/** Recognizes the containers that back up or restore a stack. */
public final class BackupJobs {
    private BackupJobs() {}

    /** Returns the purpose of a CronJob, a Job or its pod, as in {@link BackupPaths}; empty if it has nothing to do with backups. */
    public static String purpose(Workload workload) {
        MapNode main = workload.mainContainer();
        return runsScript(main) ? Nodes.text(main, "name") : "";
    }

    /** Returns the CronJobs with this purpose. */
    public static List<Workload> cronJobs(List<Document> documents, String purpose) {
        return Workload.in(documents.stream()
                        .filter(document -> document.kind().equals("CronJob"))
                        .toList())
                .stream()
                .filter(job -> purpose(job).equals(purpose))
                .toList();
    }

    /** Whether the pods can read the store that a stack is restored from. */
    public static boolean restores(Workload workload) {
        return !secretAt(workload, BackupPaths.passphraseIn(BackupPaths.SOURCE)).isEmpty();
    }

    /** What to change in a StatefulSet after its restore; empty for nothing. */
    public static String onceRestored(Workload set) {
        return restores(set)
                ? "remove .restoredFrom from the stack. Until then, members that lose their disks can return to the old backup"
                : "";
    }

    /** Whether the pods have the agent, which {@link Workload#containers} leaves out. */
    public static boolean hasAgent(Workload set) {
        return Nodes.maps(set.template(), "spec", "containers").stream().anyMatch(BackupJobs::isAgent);
    }

    static boolean isAgent(MapNode container) {
        return Nodes.text(container, "name").equals(BackupPaths.AGENT) && runsScript(container);
    }

    private static boolean runsScript(MapNode container) {
        List<Node> command = Nodes.items(container, "command");
        return command.size() > 2 && Nodes.text(command.get(2)).equals(BackupPaths.SCRIPT);
    }

    /** Returns the Secret that the pods mount at this path; empty if there is none. */
    public static String secretAt(Workload workload, String path) {
        for (MapNode container : workload.allContainers()) {
            for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
                if (Nodes.text(mount, "mountPath").equals(path)) {
                    return Nodes.text(
                            Nodes.named(workload.volumes(), Nodes.text(mount, "name")), "secret", "secretName");
                }
            }
        }
        return "";
    }
}
