package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A document that creates pods, or is one.
 *
 * @param template holds the pods' metadata and spec
 */
public record Workload(Document document, MapNode template) {
    /** No cluster runs more pods of one StatefulSet. The limit keeps an absurd replica count from exhausting memory. */
    public static final int MAX_PODS = 10_000;

    private static final MapNode NOTHING = new MapNode(List.of());

    /** Wraps a document of a workload kind, even if its pod template is missing. */
    public Workload(Document document) {
        this(document, Objects.requireNonNullElse(templateOf(document.root()), NOTHING));
    }

    public static List<Workload> in(List<Document> documents) {
        List<Workload> workloads = new ArrayList<>();
        for (Document document : documents) {
            MapNode template = templateOf(document.root());
            if (template != null) {
                workloads.add(new Workload(document, template));
            }
        }
        return workloads;
    }

    public static List<Workload> statefulSetsIn(List<Document> documents) {
        List<Workload> sets = new ArrayList<>();
        for (Document document : documents) {
            MapNode template = document.kind().equals("StatefulSet") ? templateOf(document.root()) : null;
            if (template != null) {
                sets.add(new Workload(document, template));
            }
        }
        return sets;
    }

    /** Returns the object's pod template, or null if it has none. */
    public static @Nullable MapNode templateOf(MapNode root) {
        if (Nodes.find(root, "spec", "template", "spec") instanceof MapNode) {
            return (MapNode) Nodes.find(root, "spec", "template");
        }
        if (Nodes.find(root, "spec", "jobTemplate", "spec") instanceof MapNode job
                && Nodes.find(job, "template", "spec") instanceof MapNode) {
            return (MapNode) job.get("template");
        }
        return Nodes.text(root, "kind").equals("Pod") && root.get("spec") instanceof MapNode ? root : null;
    }

    public boolean isStatefulSet() {
        return document.kind().equals("StatefulSet");
    }

    public boolean isDeployment() {
        return document.kind().equals("Deployment");
    }

    /** Whether it is a Job or a CronJob. */
    public boolean isJob() {
        return document.kind().equals("Job") || document.kind().equals("CronJob");
    }

    /** Whether the API server generates the selector, or there is none. */
    public boolean isWithoutSelector() {
        return switch (document.kind()) {
            case "Job", "CronJob", "Pod", "ReplicationController" -> true;
            default -> false;
        };
    }

    public String name() {
        return document.name();
    }

    public String namespace() {
        return document.namespace();
    }

    public Map<String, String> selector() {
        return Nodes.strings(document.root(), "spec", "selector", "matchLabels");
    }

    /** Returns the option of kubectl that selects its pods. */
    public String selectorOption() {
        return "--selector=" + labelSelector();
    }

    /** Returns the label selector of its pods, such as {@code a=1,b=2}. */
    public String labelSelector() {
        return selector().entrySet().stream()
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(","));
    }

    /** Whether the selector has matchExpressions. */
    public boolean hasSelectorExpressions() {
        return !Nodes.items(document.root(), "spec", "selector", "matchExpressions")
                .isEmpty();
    }

    public Map<String, String> podLabels() {
        return Nodes.strings(template, "metadata", "labels");
    }

    public List<MapNode> containers() {
        List<MapNode> all = Nodes.maps(template, "spec", "containers");
        // The backup agent would count as a second server, because it has the same image.
        return all.size() < 2
                ? all
                : all.stream()
                        .filter(container -> !BackupJobs.isAgent(container))
                        .toList();
    }

    /** Returns the container of the server, or of a Job's program; an empty map if there is no container. */
    public MapNode mainContainer() {
        String name = document.description().pods().container();
        MapNode recorded = name.isEmpty() ? null : Nodes.named(Nodes.maps(template, "spec", "containers"), name);
        return recorded != null ? recorded : Objects.requireNonNullElse(Inference.container(this), NOTHING);
    }

    public boolean isMain(MapNode container) {
        return Nodes.text(container, "name").equals(Nodes.text(mainContainer(), "name"));
    }

    /** Returns the containers that may run a server. A sidecar of a generated pod does not, whatever its image is. */
    public List<MapNode> serverCandidates() {
        List<MapNode> all = containers();
        return all.size() > 1 && document.isGenerated() ? List.of(mainContainer()) : all;
    }

    /** Returns the names of the PVC templates that the {@link #mainContainer} mounts. */
    public List<String> serverVolumes() {
        List<MapNode> mounts = Nodes.maps(mainContainer(), "volumeMounts");
        return claimTemplates().stream()
                .map(claim -> Nodes.text(claim, "metadata", "name"))
                .filter(name -> Nodes.named(mounts, name) != null)
                .toList();
    }

    /** Returns the name of the PVC template with the server's data; empty if there is none. */
    public String dataVolume() {
        String recorded = document.description().pods().volume();
        return hasClaimTemplate(recorded) ? recorded : Inference.dataVolume(this);
    }

    /** Returns the DNS domain of the Kubernetes cluster; empty if neither it nor these objects of its stack show that. */
    public String clusterDomain(List<Document> stack) {
        String recorded = document.description().pods().clusterDomain();
        return recorded.isEmpty() ? Inference.clusterDomain(this, stack) : recorded;
    }

    /** Returns the namespace for which its stack, which has these objects, was generated. */
    public String generatedNamespace(List<Document> stack) {
        return document.description().exists() ? document.description().namespace() : Inference.namespace(this, stack);
    }

    /** Returns where its stack backs up to, given the settings that its pods mount; null if it takes no backups. */
    public @Nullable BackupLocation backup(BackupSettingsFile settings) {
        BackupLocation recorded = document.description().backup();
        return recorded != null && settings.names(recorded) ? recorded : Inference.backup(settings.store());
    }

    /** Whether the pods have no readiness or startup probe, so that they are ready as soon as their containers run. */
    public boolean isReadyAtOnce() {
        for (MapNode container : containers()) {
            if (container.get("readinessProbe") != null || container.get("startupProbe") != null) {
                return false;
            }
        }
        return true;
    }

    public List<MapNode> initContainers() {
        return Nodes.maps(template, "spec", "initContainers");
    }

    /** Returns the image of each of {@link #allContainers}. */
    public List<String> images() {
        return allContainers().stream().map(each -> Nodes.text(each, "image")).toList();
    }

    public List<MapNode> allContainers() {
        List<MapNode> first = initContainers();
        if (first.isEmpty()) {
            return containers();
        }
        List<MapNode> all = new ArrayList<>(first);
        all.addAll(containers());
        return all;
    }

    /** Returns {@link #allContainers} and the backup agent. */
    public List<MapNode> allContainersWithAgent() {
        List<MapNode> all = new ArrayList<>(initContainers());
        all.addAll(Nodes.maps(template, "spec", "containers"));
        return all;
    }

    /** Returns the templates of the PVCs that are created and deleted with each pod. */
    public List<MapNode> ephemeralClaims() {
        List<MapNode> claims = new ArrayList<>();
        for (MapNode volume : volumes()) {
            if (Nodes.find(volume, "ephemeral", "volumeClaimTemplate") instanceof MapNode claim) {
                claims.add(claim);
            }
        }
        return claims;
    }

    public List<MapNode> volumes() {
        return Nodes.maps(template, "spec", "volumes");
    }

    public List<MapNode> claimTemplates() {
        return Nodes.maps(document.root(), "spec", "volumeClaimTemplates");
    }

    public boolean hasClaimTemplate(String volume) {
        for (MapNode claim : claimTemplates()) {
            if (Nodes.text(claim, "metadata", "name").equals(volume)) {
                return true;
            }
        }
        return false;
    }

    /** Whether data outlives its pods. */
    public boolean hasPersistentVolumes() {
        return !claimTemplates().isEmpty()
                || volumes().stream()
                        .anyMatch(volume ->
                                volume.get("persistentVolumeClaim") != null || volume.get("hostPath") != null);
    }

    /** Whether Kubernetes deletes the PVCs together with the StatefulSet. */
    public boolean losesVolumesWhenDeleted() {
        return deletesClaims("whenDeleted");
    }

    /** Whether Kubernetes deletes the PVCs of the removed pods on scale-down. */
    public boolean losesVolumesWhenScaled() {
        return deletesClaims("whenScaled");
    }

    private boolean deletesClaims(String when) {
        return Nodes.text(document.root(), "spec", "persistentVolumeClaimRetentionPolicy", when)
                .equals("Delete");
    }

    /** Whether its stack calls {@code secure(Phase)}. */
    public boolean isInPhase() {
        return document.secureState().isPhase();
    }

    public String serviceName() {
        return Nodes.text(document.root(), "spec", "serviceName");
    }

    /** Defaults to 1, as in the API server. The value is capped, so that loops over the replicas stay fast. */
    public int replicas() {
        return Math.clamp(Nodes.integer(document.root(), 1, "spec", "replicas"), 0, Identity.MAX_REPLICAS);
    }

    /** Whether it is the manifest of a generated Deployment that leaves its size to an autoscaler. */
    public boolean isAutoscaled() {
        return isDeployment() && document.isGenerated() && Nodes.find(document.root(), "spec", "replicas") == null;
    }

    public int firstOrdinal() {
        return Nodes.integer(document.root(), 0, "spec", "ordinals", "start");
    }

    /** Returns the name of the pod with the lowest ordinal, which a scale-down removes last. */
    public String firstPod() {
        return name() + "-" + firstOrdinal();
    }

    /** Whether the StatefulSet will have a pod with that ordinal. */
    public boolean hasOrdinal(int ordinal) {
        return ordinal >= firstOrdinal() && ordinal - firstOrdinal() < replicas();
    }

    /** Whether podManagementPolicy is Parallel. */
    public boolean isParallel() {
        return Nodes.text(document.root(), "spec", "podManagementPolicy").equals("Parallel");
    }

    /** Returns the StatefulSet's pod names, the highest ordinal first. */
    public List<String> pods() {
        List<String> pods = new ArrayList<>();
        for (int i = Math.min(replicas(), MAX_PODS) - 1; i >= 0; i--) {
            pods.add(name() + "-" + (firstOrdinal() + i));
        }
        return pods;
    }

    /** Whether its controller replaces a pod only after somebody has deleted it. */
    public boolean isOnDelete() {
        return Nodes.text(document.root(), "spec", "updateStrategy", "type").equals("OnDelete");
    }

    /** Returns the names of the Secrets that its pods read. */
    public Set<String> secrets() {
        return PodReferences.in(template, "Secret").keySet();
    }

    /** Returns the revision of the template from which a StatefulSet has created this pod. */
    public static String revisionOf(Document pod) {
        return Nodes.text(pod.root(), "metadata", "labels", "controller-revision-hash");
    }

    /** Whether a pod has the revision that this field of the live StatefulSet's status names. */
    public boolean hasRevision(Document pod, String field) {
        return revisionOf(pod).equals(Nodes.text(document.root(), "status", field));
    }

    /** Returns the live StatefulSet with the template that a pod runs. In a rollout, its ports, TLS and credentials may be the former ones. */
    public Workload asStartedIn(Document pod) {
        return hasRevision(pod, "updateRevision") || pod.root().get("spec") == null
                ? this
                : new Workload(new Document(document.root().withAt(pod.root(), "spec", "template"), "", namespace()));
    }

    /** A value of the pods' spec. */
    @Nullable
    public Node pod(String key) {
        return Nodes.find(template, "spec", key);
    }

    /** Adds a finding about a field of the object. */
    public void report(Rule rule, String path, String what, String fix) {
        document.report(rule, path, what, fix);
    }

    /** Adds a finding about a given node. */
    public void report(Rule rule, Node value, String path, String what, String fix) {
        document.report(rule, value, path, what, fix);
    }

    /** Adds a finding about a part of a string. */
    public void report(Rule rule, Node text, int index, String path, String what, String fix) {
        document.report(rule, text, index, path, what, fix);
    }

    /** Returns the container's image, or null if it is missing or invalid. */
    public static @Nullable ImageReference image(Node container) {
        return ImageReference.parse(Nodes.text(container, "image"));
    }

    public static String containerName(Node container) {
        return "container " + Nodes.text(container, "name");
    }

    /** Whether equality-based {@code selector} selects pods with {@code labels}; an empty one selects none here. */
    public static boolean selects(Map<String, String> selector, Map<String, String> labels) {
        return !selector.isEmpty()
                && labels.entrySet()
                        .containsAll((labels.containsKey(Labels.STATE) ? selector : Labels.withoutState(selector))
                                .entrySet());
    }

    /** Returns the names of a pod's PVCs, in the order of {@link #claimTemplates}. */
    public List<String> claimsOf(String pod) {
        return claimTemplates().stream()
                .map(claim -> Nodes.text(claim, "metadata", "name") + "-" + pod)
                .toList();
    }
}
