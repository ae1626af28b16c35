package dev.statefulstack.internal.systems.postgresql.plan;

import dev.statefulstack.internal.manifest.DerivedPods;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The Jobs that run {@code templates/postgresql/upgrade.py}. They are made from the members' pod template, so they have its user, nodes,
 * files and pull Secrets, and no stack needs them among its manifests.
 */
record UpgradeJobs(Server old, Server now) {
    private static final String WORK = "/upgrade";

    /** The pod of a Job that nobody has deleted would keep its PVC from being deleted. */
    private static final int KEPT_SECONDS = 24 * 3600;

    /** It has an empty volume, and runs beside the members. */
    Action rehearsal() {
        return run("check", "emptyDir", Json.object());
    }

    /** Checks the new image's libraries. Its pod is that of the running members, because the new one's ConfigMaps may not exist yet. */
    Action libraryCheck() {
        UpgradeJobs running = new UpgradeJobs(old, old);
        return running.job(
                "libs",
                running.pod("emptyDir", Json.object())
                        .with("initContainers", null)
                        .withEntry("imagePullSecrets", now.set().pod("imagePullSecrets"))
                        .withEntry("containers", new ListNode(List.of(running.container("libs", now)))));
    }

    /** Runs a command on the first member's volume. */
    Action onVolume(String command) {
        return run(
                command,
                "persistentVolumeClaim",
                Json.object("claimName", claim(now.set().firstPod())));
    }

    String claim(String pod) {
        return now.set().dataVolume() + "-" + pod;
    }

    private Action run(String command, String volumeKind, Object volumeSource) {
        return job(
                command,
                pod(volumeKind, volumeSource)
                        .withEntry("initContainers", new ListNode(List.of(container("copy", old))))
                        .withEntry("containers", new ListNode(List.of(container(command, now)))));
    }

    private MapNode pod(String volumeKind, Object volumeSource) {
        Workload set = now.set();
        List<Node> volumes = new ArrayList<>(set.volumes());
        volumes.add(tree("name", set.dataVolume(), volumeKind, volumeSource));
        volumes.add(tree("name", "upgrade", "emptyDir", Json.object()));
        return DerivedPods.spec(set).withEntry("volumes", new ListNode(volumes));
    }

    private Action job(String command, MapNode pod) {
        Workload set = now.set();
        // The NetworkPolicies admit the pod, but without the scope it is no member for Patroni or the Services.
        MapNode metadata = map(set.template(), "metadata");
        MapNode template = set.template()
                .with(
                        "metadata",
                        metadata.with(
                                "labels",
                                map(metadata, "labels")
                                        .with(Patroni.SCOPE_LABEL, null)
                                        .with(Labels.MANAGED_BY, null)))
                .with("spec", pod);
        MapNode job = tree(
                        "apiVersion",
                        "batch/v1",
                        "kind",
                        "Job",
                        "metadata",
                        Json.object("name", set.name() + "-pg-" + command, "namespace", set.namespace()))
                .withEntry(
                        "spec",
                        tree("backoffLimit", 0, "ttlSecondsAfterFinished", KEPT_SECONDS)
                                .withEntry("template", template));
        return Actions.of(set, new ActionKind.RunJob(new Document(job, "", set.namespace())));
    }

    private MapNode container(String command, Server version) {
        Workload set = now.set();
        List<String> hosts = new ArrayList<>();
        set.pods().forEach(pod -> hosts.addFirst(pod + "." + set.serviceName()));
        String script = UpgradeScripts.ofJobs(WORK);
        MapNode member = now.container();
        List<Node> mounts = new ArrayList<>(Nodes.items(member, "volumeMounts"));
        mounts.add(tree("name", "upgrade", "mountPath", WORK));
        // With the member's requests, the rehearsal might find no node.
        MapNode resources = tree("requests", Json.object("cpu", "50m", "memory", "128Mi"))
                .withEntry("limits", Nodes.find(member, "resources", "limits"));
        return DerivedPods.container(member)
                .withEntry("name", ScalarNode.string(command))
                .withEntry("image", ScalarNode.string(version.text("image")))
                .withEntry(
                        "command",
                        new ListNode(Stream.of("python3", "-u", "-c", script, command, String.join(",", hosts))
                                .<Node>map(ScalarNode::string)
                                .toList()))
                .withEntry("resources", resources)
                .withEntry("volumeMounts", new ListNode(mounts));
    }

    private static MapNode map(MapNode parent, String key) {
        return parent.get(key) instanceof MapNode found ? found : new MapNode(List.of());
    }

    private static MapNode tree(Object... keysAndValues) {
        return Objects.requireNonNull(Patroni.json(Json.write(Json.object(keysAndValues))));
    }
}
