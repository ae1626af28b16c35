package dev.statefulstack.internal.ops.preflight;

import dev.statefulstack.internal.manifest.DerivedPods;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Sha256;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.internal.text.yaml.YamlReader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A Job whose pod pulls a workload's new images, and binds a volume of each new StorageClass. It has the workload's nodes, user and pull
 * Secrets, but no token, data or selected label, and only runs {@code true}. Its deadline and TTL remove it even after a kill.
 */
public record ProbeJob(Workload workload, List<String> images, List<NewVolume> volumes) {
    /** The time for pulling large images. */
    static final Duration DEADLINE = Duration.ofMinutes(10);

    private static final MapNode EMPTY = new MapNode(List.of());
    private static final int TTL_SECONDS = 60;

    /** Returns the probes for the stacks that have a procedure, and for reconcile Jobs with a new image. Each image is pulled once. */
    static List<ProbeJob> of(Preflight preflight, List<NewVolume> volumes) {
        Set<String> stacks = preflight.stacks();
        Set<String> known = new HashSet<>();
        Workload.in(preflight.before).forEach(workload -> known.addAll(workload.images()));
        List<ProbeJob> probes = new ArrayList<>();
        for (Workload workload : Workload.in(preflight.applied())) {
            if (!(stacks.contains(workload.document().stackId()) || preflight.replacesReconciler(workload))
                    || workload.replicas() == 0) {
                continue;
            }
            List<String> images = workload.images().stream().filter(known::add).toList();
            Set<String> classes = new HashSet<>();
            List<NewVolume> probed = volumes.stream()
                    .filter(volume -> AppliedManifest.isSame(volume.set().document(), workload.document())
                            && volume.changesClass()
                            && classes.add(volume.storageClass()))
                    // A retained volume would outlive the probe.
                    .filter(volume -> volume.provisioner(preflight)
                            .filter(each ->
                                    !Nodes.text(each.root(), "reclaimPolicy").equals("Retain"))
                            .isPresent())
                    .toList();
            if (!images.isEmpty() || !probed.isEmpty()) {
                probes.add(new ProbeJob(
                        workload, images.isEmpty() ? workload.images().subList(0, 1) : images, probed));
            }
        }
        return probes;
    }

    String name() {
        return "statefulstack-probe-" + Sha256.hex(WorkloadStatus.resource(workload.document()), 4);
    }

    public MapNode manifest() {
        return manifest(name(), images.stream().map(this::container).toList(), "");
    }

    /** Returns such a Job that runs a shell script in another image. Its pod has a label whose value is {@link #name}. */
    MapNode running(String name, String image, String script, String label) {
        MapNode container = restricted(workload.mainContainer())
                .with("env", null)
                .withEntry("name", ScalarNode.string("probe"))
                .withEntry("image", ScalarNode.string(image))
                .withEntry(
                        "command", tree("command", List.of("sh", "-c", script)).get("command"));
        return manifest(name, List.of(container), label);
    }

    private MapNode manifest(String name, List<Node> containers, String label) {
        Map<String, String> labels = new TreeMap<>(workload.podLabels());
        labels.keySet().removeIf(key -> workload.selector().containsKey(key) || Labels.isComputed(key));
        if (!label.isEmpty()) {
            labels.put(label, name());
        }
        MapNode template = EMPTY.withEntry(
                        "metadata", tree("labels", labels).withEntry("annotations", DerivedPods.annotations(workload)))
                .withEntry("spec", pod(containers));
        return tree("apiVersion", "batch/v1", "kind", "Job", "metadata", Json.object("name", name))
                .withEntry(
                        "spec",
                        tree(
                                        "backoffLimit",
                                        0,
                                        "activeDeadlineSeconds",
                                        (int) DEADLINE.toSeconds(),
                                        "ttlSecondsAfterFinished",
                                        TTL_SECONDS)
                                .withEntry("template", template));
    }

    private MapNode pod(List<Node> containers) {
        MapNode pod = DerivedPods.spec(workload)
                .withEntry("enableServiceLinks", ScalarNode.bool(false))
                .withEntry("terminationGracePeriodSeconds", ScalarNode.integer(1));
        List<Node> claims = volumes.stream()
                .<Node>map(volume -> tree("name", "volume-" + volumes.indexOf(volume))
                        .withEntry(
                                "ephemeral",
                                EMPTY.withEntry(
                                        "volumeClaimTemplate",
                                        EMPTY.withEntry(
                                                "spec", volume.template().get("spec")))))
                .toList();
        return pod.withEntry(
                        "affinity",
                        EMPTY.withEntry("nodeAffinity", Nodes.find(workload.pod("affinity"), "nodeAffinity")))
                .withEntry("containers", new ListNode(containers))
                .withEntry("volumes", new ListNode(claims));
    }

    String containerName(String image) {
        return "image-" + images.indexOf(image);
    }

    private Node container(String image) {
        return restricted(workload.allContainers().get(workload.images().indexOf(image)))
                .withEntry("name", ScalarNode.string(containerName(image)))
                .withEntry("command", new ListNode(List.of(ScalarNode.string("true"))));
    }

    private MapNode restricted(MapNode original) {
        MapNode amounts = tree("cpu", "100m", "memory", "64Mi")
                .withEntry("ephemeral-storage", Nodes.find(original, "resources", "limits", "ephemeral-storage"));
        MapNode security = original.get("securityContext") instanceof MapNode own
                        && workload.document().isGenerated()
                ? own
                : tree(
                        "runAsNonRoot",
                        true,
                        "allowPrivilegeEscalation",
                        false,
                        "readOnlyRootFilesystem",
                        true,
                        "capabilities",
                        Json.object("drop", List.of("ALL")),
                        "seccompProfile",
                        Json.object("type", "RuntimeDefault"));
        return DerivedPods.standaloneContainer(original)
                .withEntry("resources", EMPTY.withEntry("requests", amounts).withEntry("limits", amounts))
                .withEntry("securityContext", security);
    }

    static MapNode tree(Object... keysAndValues) {
        return YamlReader.read("probe", Json.write(Json.object(keysAndValues)))
                .documents()
                .getFirst()
                .root();
    }
}
