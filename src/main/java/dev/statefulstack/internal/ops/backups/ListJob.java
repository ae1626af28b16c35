package dev.statefulstack.internal.ops.backups;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.DerivedPods;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.model.backup.BackupStore;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Job that lists a stack's backups or those of its source, with a copy of its scripts. It needs nothing of the stack but the Secrets
 * of the store, so it also runs in an empty cluster.
 */
record ListJob(MapNode job, MapNode scripts) {
    /** In case the command does not delete the Job, which owns the ConfigMap. */
    private static final int SECONDS = 600;

    /** Where a stack backs up to, or what it is restored from. */
    enum Store {
        OWN("list", BackupPaths.STORE),
        SOURCE("preview", BackupPaths.SOURCE);

        private final String command;
        private final String secrets;

        Store(String command, String secrets) {
            this.command = command;
            this.secrets = secrets;
        }

        /** Leaves out the Secrets of the other store, which may not exist yet. */
        private boolean needs(Node mount) {
            String path = Nodes.text(mount, "mountPath");
            return path.startsWith(secrets + "/")
                    || (Nodes.text(mount, "name").startsWith(BackupPaths.VOLUME)
                            && !path.startsWith(BackupPaths.STORE + "/"));
        }
    }

    /** Returns the ConfigMap as a dependent of the Job with this UID, so that Kubernetes deletes both. */
    MapNode configMapOf(String uid) {
        MapNode name = (MapNode) Objects.requireNonNull(job.get("metadata"));
        MapNode owner = map(
                "apiVersion",
                text("batch/v1"),
                "kind",
                text("Job"),
                "name",
                text(Nodes.text(name, "name")),
                "uid",
                text(uid));
        return scripts.with("metadata", name.withEntry("ownerReferences", new ListNode(List.of(owner))));
    }

    MapNode pod() {
        return (MapNode) Objects.requireNonNull(Nodes.find(job, "spec", "template", "spec"));
    }

    /**
     * @param reader a CronJob, Job or StatefulSet whose main container can read the store
     * @param name that of the Job and of its ConfigMap
     */
    static ListJob of(Workload reader, Store store, List<Document> documents, String name) {
        MapNode pod = DerivedPods.spec(reader);
        MapNode scripts = Objects.requireNonNull(Nodes.named(reader.volumes(), BackupPaths.SCRIPTS_VOLUME));

        MapNode original = reader.mainContainer();
        List<Node> mounts = Nodes.items(original, "volumeMounts").stream()
                .filter(store::needs)
                .toList();
        List<Node> volumes = new ArrayList<>(reader.volumes());
        volumes.removeIf(volume ->
                mounts.stream().noneMatch(mount -> Nodes.text(mount, "name").equals(Nodes.text(volume, "name"))));
        volumes.set(
                volumes.indexOf(scripts),
                map("name", text(BackupPaths.SCRIPTS_VOLUME), "configMap", map("name", text(name))));
        MapNode resources = resources(original);
        MapNode container = DerivedPods.standaloneContainer(original)
                .withEntry(
                        "command",
                        new ListNode(List.of(text(BackupPaths.BUSYBOX), text("sh"), text(BackupPaths.SCRIPT))))
                .withEntry("args", new ListNode(List.of(text(store.command))))
                .withEntry("resources", resources)
                .withEntry("volumeMounts", new ListNode(mounts));
        List<Node> copies = reader.initContainers().stream()
                .filter(each -> Nodes.text(each, "name").startsWith("copy-" + BackupPaths.VOLUME))
                .<Node>map(each -> each.with("resources", resources))
                .toList();
        pod = pod.with("volumes", new ListNode(volumes))
                .withEntry("initContainers", new ListNode(copies))
                .with("containers", new ListNode(List.of(container)));
        if (find(documents, "ServiceAccount", reader.namespace(), Nodes.text(pod, "serviceAccountName")) != null
                && hasKeys(volumes)) {
            pod = pod.with("serviceAccountName", null);
        }
        MapNode metadata = map("name", text(name));
        MapNode spec = map(
                "backoffLimit",
                number(0),
                "activeDeadlineSeconds",
                number(SECONDS),
                "ttlSecondsAfterFinished",
                number(SECONDS),
                "template",
                reader.template().with("spec", pod).with("metadata", podMetadata(reader)));
        return new ListJob(
                map("apiVersion", text("batch/v1"), "kind", text("Job"), "metadata", metadata, "spec", spec),
                map(
                        "apiVersion",
                        text("v1"),
                        "kind",
                        text("ConfigMap"),
                        "metadata",
                        metadata,
                        "data",
                        files(scripts, reader, documents)));
    }

    /** Returns the files of all ConfigMaps of a volume. */
    private static MapNode files(MapNode volume, Workload reader, List<Document> documents) {
        List<MapNode.Entry> files = new ArrayList<>();
        for (String name : ConfigNames.ofVolume(volume)) {
            Document configMap = find(documents, "ConfigMap", reader.namespace(), name);
            if (configMap == null) {
                throw new UnusableInputException("the manifests lack the ConfigMap of " + reader.document()
                        + "\n  fix: name all manifests of the stack");
            }
            if (configMap.root().get("data") instanceof MapNode data) {
                files.addAll(data.entries());
            }
        }
        return new MapNode(files);
    }

    /** Otherwise, the ServiceAccount is the identity. */
    private static boolean hasKeys(List<Node> volumes) {
        return volumes.stream()
                .map(volume -> Nodes.text(volume, "name"))
                .anyMatch(name -> Stream.of(BackupStore.Key.values()).anyMatch(key -> name.endsWith(key.inSecret)));
    }

    /** Keeps the limits on CPU and disk, which a ResourceQuota may demand. */
    private static MapNode resources(MapNode container) {
        Node limit = Nodes.find(container, "resources", "limits", "cpu");
        Node request = limit == null ? text("100m") : Nodes.find(container, "resources", "requests", "cpu");
        MapNode memory = map("memory", text("256Mi"));
        return map(
                "requests",
                memory.withEntry("cpu", request),
                "limits",
                memory.withEntry("cpu", limit)
                        .withEntry(
                                "ephemeral-storage",
                                Nodes.find(container, "resources", "limits", "ephemeral-storage")));
    }

    /** No selector may take this pod for a member, and doctor must not take it for a backup of the stack. */
    private static MapNode podMetadata(Workload reader) {
        MapNode metadata = (MapNode) Objects.requireNonNull(reader.template().get("metadata"));
        MapNode labels = ((MapNode) Objects.requireNonNull(metadata.get("labels"))).with(Labels.INSTANCE, null);
        if (!reader.isStatefulSet()) {
            return metadata.with("labels", labels);
        }
        for (String key : reader.selector().keySet()) {
            labels = labels.with(key, null);
        }
        return map(
                "annotations",
                DerivedPods.annotations(reader),
                "labels",
                labels.with(Labels.MANAGED_BY, null)
                        .withEntry(Labels.NAME, text(reader.podLabels().get(Labels.NAME) + "-" + BackupPaths.RESTORE)));
    }

    private static @Nullable Document find(List<Document> documents, String kind, String namespace, String name) {
        return documents.stream()
                .filter(each -> each.kind().equals(kind)
                        && each.namespace().equals(namespace)
                        && each.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    private static Node text(String text) {
        return ScalarNode.string(text);
    }

    private static Node number(int number) {
        return ScalarNode.integer(number);
    }

    private static MapNode map(Object... keysAndValues) {
        List<MapNode.Entry> entries = new ArrayList<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            entries.add(new MapNode.Entry((String) keysAndValues[i], (Node) keysAndValues[i + 1]));
        }
        return new MapNode(entries);
    }
}
