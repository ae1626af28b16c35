package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.plan.action.ShellLine;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The PVCs of one member, and their PersistentVolumes. */
public record MemberVolumes(ClusterSession session, Workload set, String pod) {
    /** On a PersistentVolume that we retain: its own reclaim policy. */
    private static final String POLICY = Labels.PREFIX + "reclaim-policy";

    private static final String WAKE = Labels.PREFIX + "wake";

    /** Returns the name of a PVC's PersistentVolume; empty if it is not bound. */
    public static String volume(Document claim) {
        return Nodes.text(claim.root(), "spec", "volumeName");
    }

    /** Reads those PVCs that exist. */
    public List<Document> claims() {
        return claims(session.kube, set, pod);
    }

    /** Returns those of a member's PVCs that exist. */
    public static List<Document> claims(Kube kube, Workload set, String pod) {
        return kube.get(
                set.namespace(),
                set.claimsOf(pod).stream().map(name -> "pvc/" + name).toArray(String[]::new));
    }

    /** Returns a warning for each PVC whose successor has another size, as after an expansion by hand. */
    public static List<String> resizes(List<Document> claims, Workload set, String pod) {
        List<String> warnings = new ArrayList<>();
        for (Document claim : claims) {
            String wanted =
                    Claims.size(set.claimTemplates().get(set.claimsOf(pod).indexOf(claim.name())));
            if (!Quantities.isEqual(Claims.size(claim.root()), wanted)) {
                warnings.add("warning: " + claim.name() + " has " + Claims.size(claim.root())
                        + ", and the new PVC gets the StatefulSet's " + wanted + ".");
            }
        }
        return warnings;
    }

    /** Returns how to free the retained disk for a new PVC that has none; empty if all are bound. */
    public String adviceIfPending(Collection<String> retained) {
        if (claims().stream().noneMatch(claim -> volume(claim).isEmpty())) {
            return "";
        }
        return "\n  fix: the new PVC of " + pod
                + " is Pending. Add a PV for it. If the old disk is the only one, erase it for reuse; the other members are healthy, and have its data: "
                + new ShellLine(session.cluster.context(), UnaryOperator.identity())
                        .kubectl(
                                "",
                                Lists.concat(
                                        List.of("patch", "pv"),
                                        retained.stream()
                                                .filter(Names::isSubdomain)
                                                .toList(),
                                        List.of("-p", "{\"spec\":{\"persistentVolumeReclaimPolicy\":\"Delete\"}}")));
    }

    public MapNode template(Document claim) {
        return set.claimTemplates().get(set.claimsOf(pod).indexOf(claim.name()));
    }

    /** Whether a new PVC would have another class or size. Throws if that class does not exist. */
    public boolean differs(Document claim) {
        return !wantedClass(claim).equals(Claims.storageClass(claim.root()))
                || !Quantities.isEqual(Claims.size(claim.root()), Claims.size(template(claim)));
    }

    /** Statically provisioned volumes can name a class that is no object, so only a new class must be one. */
    public String wantedClass(Document claim) {
        String present = Claims.storageClass(claim.root());
        String named = Claims.storageClass(template(claim));
        boolean isDefault = Nodes.find(template(claim), "spec", "storageClassName") == null;
        if (!isDefault && (named.isEmpty() || named.equals(present))) {
            return named;
        }
        List<Document> classes = session.kube.get("", "storageclasses");
        String found = isDefault
                ? defaultClass(classes)
                : classes.stream()
                        .map(Document::name)
                        .filter(named::equals)
                        .findFirst()
                        .orElse("");
        if (found.isEmpty() && !named.equals(present)) {
            throw StoppedException.failed(
                    "the cluster has no " + (isDefault ? "default StorageClass" : "StorageClass " + named)
                            + "\n  fix: create it, or name one of these in .storage: "
                            + classes.stream().map(Document::name).collect(Collectors.joining(", ")));
        }
        return found;
    }

    /** Returns the name of the default class; empty for none. Of several, Kubernetes takes the newest. */
    public static String defaultClass(List<Document> classes) {
        return classes.stream()
                .filter(each -> Nodes.text(
                                each.root(), "metadata", "annotations", "storageclass.kubernetes.io/is-default-class")
                        .equals("true"))
                .max(Comparator.comparing(each -> Nodes.text(each.root(), "metadata", "creationTimestamp")))
                .map(Document::name)
                .orElse("");
    }

    /** Keeps the PersistentVolume when its PVC is deleted. */
    public void retain(Document claim) {
        for (Document volume : read(volume(claim))) {
            if (!policy(volume).equals("Retain")) {
                setPolicy(volume, "Retain", policy(volume));
            }
            session.log.line("retaining the PV " + volume.name());
        }
    }

    /** Gives a former volume of this member its own reclaim policy back, unless it is to be kept. */
    public void release(String name, boolean keeps) {
        for (Document volume : read(name)) {
            String own = Nodes.text(volume.root(), "metadata", "annotations", POLICY);
            if (!set.claimsOf(pod).contains(Nodes.text(volume.root(), "spec", "claimRef", "name"))
                    || !set.namespace().equals(Nodes.text(volume.root(), "spec", "claimRef", "namespace"))) {
                continue;
            }
            String policy = keeps || own.isEmpty() ? policy(volume) : own;
            if (!own.isEmpty()) {
                setPolicy(volume, policy, null);
            }
            session.log.line(
                    "the old PV " + name + (policy.equals("Retain") ? " stays until you remove it" : " is released"));
        }
    }

    private List<Document> read(String volume) {
        return Names.isSubdomain(volume) ? session.kube.get("", "persistentvolume/" + volume) : List.of();
    }

    public static String policy(Document volume) {
        return Nodes.text(volume.root(), "spec", "persistentVolumeReclaimPolicy");
    }

    private void setPolicy(Document volume, String policy, @Nullable String own) {
        patch(
                volume,
                "set the reclaim policy of",
                each -> policy(each).equals(policy),
                Json.object(
                        "metadata",
                        Json.object("annotations", Json.object(POLICY, own)),
                        "spec",
                        Json.object("persistentVolumeReclaimPolicy", policy)));
    }

    public static boolean isHeld(Document claim) {
        return Nodes.items(claim.root(), "metadata", "finalizers").stream()
                .anyMatch(each -> Nodes.text(each).equals(Labels.HOLD));
    }

    /** The StatefulSet creates no pod while its PVC is terminating, so a finalizer holds the member back without a running command. */
    public void hold(Document claim) {
        patch(
                claim,
                "add a finalizer to",
                MemberVolumes::isHeld,
                Json.object("metadata", Json.object("finalizers", List.of(Labels.HOLD))));
    }

    public void endHold(Document claim) {
        patch(
                claim,
                "remove the finalizer of",
                each -> !isHeld(each),
                Json.object("metadata", Json.object("$deleteFromPrimitiveList/finalizers", List.of(Labels.HOLD))));
    }

    /**
     * Makes the StatefulSet controller create the pod now. It backs off for up to 1,000 s after its attempts beside a terminating PVC,
     * and does not watch PVCs. Any change of the StatefulSet ends that wait.
     */
    public void wakeController() {
        for (boolean isSet : List.of(true, false)) {
            patch(
                    set.document(),
                    "wake the controller of",
                    each -> Nodes.text(each.root(), "metadata", "annotations", WAKE)
                                    .isEmpty()
                            != isSet,
                    Json.object("metadata", Json.object("annotations", Json.object(WAKE, isSet ? pod : null))));
        }
    }

    private void patch(Document object, String purpose, Predicate<Document> effect, Object patch) {
        String name = WorkloadStatus.resource(object);
        session.lock.check();
        session.kube.write(
                purpose + " " + name,
                () -> session.kube.get(object.namespace(), name).stream().allMatch(effect),
                object.namespace(),
                "",
                "patch",
                name,
                "-p",
                Json.write(patch).replaceAll("\\s", ""));
    }
}
