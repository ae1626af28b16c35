package dev.statefulstack.internal.ops.backups;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.plan.BackupPaths;
import dev.statefulstack.plan.Labels;
import dev.statefulstack.tree.ListNode;
import dev.statefulstack.tree.MapNode;
import dev.statefulstack.tree.Node;
import dev.statefulstack.tree.ScalarNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The Job that lists a stack's backups, with a copy of its scripts. It needs nothing of the stack but the Secrets of the store, so it
 * also runs in an empty cluster.
 */
record ListJob(MapNode job, MapNode scripts) {
    /** In case the command is killed before it deletes the Job, which owns the ConfigMap. */
    private static final int SECONDS = 600;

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

    /** The Job and its ConfigMap both get this name. */
    static ListJob of(Workload cronJob, List<Document> documents, String name) {
        MapNode pod = (MapNode) Objects.requireNonNull(cronJob.template().get("spec"));
        MapNode scripts = Objects.requireNonNull(Nodes.named(cronJob.volumes(), BackupPaths.SCRIPTS_VOLUME));
        Document configMap =
                find(documents, "ConfigMap", cronJob.namespace(), Nodes.text(scripts, "configMap", "name"));
        if (configMap == null) {
            throw new UnusableInputException("the manifests lack the ConfigMap of " + cronJob.document()
                    + "\n  fix: name all manifests of the stack");
        }
        List<Node> volumes = new ArrayList<>(named(pod, "volumes", BackupPaths.VOLUME));
        volumes.set(volumes.indexOf(scripts), scripts.with("configMap", map("name", text(name))));
        MapNode container = cronJob.containers().get(0);
        container = container
                .with("args", new ListNode(List.of(text("list"))))
                .with("env", null)
                .with(
                        "resources",
                        map(
                                "requests",
                                map("cpu", text("100m"), "memory", text("256Mi")),
                                "limits",
                                map("memory", text("256Mi"))))
                .with("volumeMounts", new ListNode(named(container, "volumeMounts", BackupPaths.VOLUME)));
        pod = pod.with("volumes", new ListNode(volumes))
                .with("initContainers", new ListNode(named(pod, "initContainers", "copy-" + BackupPaths.VOLUME)))
                .with("containers", new ListNode(List.of(container)));
        if (find(documents, "ServiceAccount", cronJob.namespace(), Nodes.text(pod, "serviceAccountName")) != null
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
                cronJob.template().with("spec", pod).with("metadata", withoutInstance(cronJob)));
        return new ListJob(
                map("apiVersion", text("batch/v1"), "kind", text("Job"), "metadata", metadata, "spec", spec),
                configMap.root());
    }

    /** Otherwise, the ServiceAccount is the identity. */
    private static boolean hasKeys(List<Node> volumes) {
        return volumes.stream().anyMatch(volume -> Nodes.text(volume, "name").endsWith("access-key-id"));
    }

    /** doctor must not take this pod for a backup of the stack. */
    private static MapNode withoutInstance(Workload cronJob) {
        MapNode metadata = (MapNode) Objects.requireNonNull(cronJob.template().get("metadata"));
        return metadata.with(
                "labels", ((MapNode) Objects.requireNonNull(metadata.get("labels"))).with(Labels.INSTANCE, null));
    }

    private static @Nullable Document find(List<Document> documents, String kind, String namespace, String name) {
        return documents.stream()
                .filter(each -> each.kind().equals(kind)
                        && each.namespace().equals(namespace)
                        && each.name().equals(name))
                .findFirst()
                .orElse(null);
    }

    private static List<Node> named(MapNode parent, String list, String prefix) {
        return Nodes.items(parent, list).stream()
                .filter(item -> Nodes.text(item, "name").startsWith(prefix))
                .toList();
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
