package dev.statefulstack.internal.ops.preflight;

import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.QuotaUsage;
import dev.statefulstack.internal.ops.engine.MemberVolumes;
import dev.statefulstack.internal.text.tree.MapNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Checks that each new PVC can get a PersistentVolume while the old one is still retained. */
record VolumeCheck(Preflight preflight) {
    void run(List<NewVolume> volumes) {
        if (volumes.isEmpty() || preflight.list("", "storageclasses").isEmpty()) {
            return;
        }
        List<NewVolume> fixed = new ArrayList<>();
        for (NewVolume volume : volumes) {
            volume.provisioner(preflight).ifPresentOrElse(found -> checkZone(volume, found), () -> fixed.add(volume));
        }
        if (!fixed.isEmpty()) {
            preflight.list("", "persistentvolumes").ifPresent(live -> checkSpares(fixed, live));
        }
    }

    /** Members move one at a time, and a local provisioner offers a disk again once its PV is deleted. So one spare can serve all. */
    private void checkSpares(List<NewVolume> volumes, List<Document> live) {
        List<Document> free = new ArrayList<>(live.stream()
                .filter(each -> Nodes.text(each.root(), "status", "phase").equals("Available"))
                .toList());
        preflight.applied().stream()
                .filter(each -> each.kind().equals("PersistentVolume"))
                .forEach(free::add);
        List<Document> released = new ArrayList<>();
        String previous = "";
        for (NewVolume volume : volumes) {
            if (!volume.pod().equals(previous)) {
                free.addAll(released);
                released.clear();
                previous = volume.pod();
            }
            free.stream()
                    .filter(each -> fits(each, volume))
                    .min(Comparator.comparing(VolumeCheck::capacity))
                    .ifPresentOrElse(free::remove, () -> lacksSpare(volume));
            Document old = volume.replaced();
            live.stream()
                    .filter(each -> old != null
                            && each.name().equals(MemberVolumes.volume(old))
                            && MemberVolumes.policy(each).equals("Delete"))
                    .forEach(released::add);
        }
    }

    private static boolean fits(Document candidate, NewVolume volume) {
        String reserved = Nodes.text(candidate.root(), "status", "phase").equals("Available")
                ? Nodes.text(candidate.root(), "spec", "claimRef", "name")
                : "";
        return Nodes.text(candidate.root(), "spec", "storageClassName").equals(volume.storageClass())
                && capacity(candidate).compareTo(volume.bytes()) >= 0
                && (reserved.isEmpty() || reserved.equals(volume.name()));
    }

    private static BigDecimal capacity(Document volume) {
        return QuotaUsage.amount(Nodes.text(volume.root(), "spec", "capacity", "storage"));
    }

    private void lacksSpare(NewVolume volume) {
        String what = "the new " + volume.name() + " would stay Pending: the class '" + volume.storageClass()
                + "' has no provisioner, and no Available PV of " + Claims.size(volume.template());
        // While a member is down or copies, a refusal would only keep it down, and its old PV may become the spare.
        if (volume.replaced() != null
                && !volume.set().pods().stream()
                        .allMatch(name ->
                                pod(volume, name).filter(Document::isReady).isPresent())) {
            preflight.warn(what);
        } else {
            preflight.refuse(
                    what,
                    "add such a PV on a Kubernetes node where " + volume.pod() + " may run"
                            + (volume.replaced() == null
                                    ? ""
                                    : ". The old PV is retained until the member has caught up"));
        }
    }

    private Optional<Document> pod(NewVolume volume, String name) {
        return preflight.list(volume.set().namespace(), "pods").orElse(List.of()).stream()
                .filter(pod -> pod.name().equals(name))
                .findFirst();
    }

    /** Whether the member can move to another zone is the scheduler's decision, so this only warns. */
    private void checkZone(NewVolume volume, Document storageClass) {
        List<MapNode> terms = Nodes.maps(storageClass.root(), "allowedTopologies");
        if (terms.isEmpty() || !volume.changesClass()) {
            return;
        }
        String name = pod(volume, volume.pod())
                .map(pod -> Nodes.text(pod.root(), "spec", "nodeName"))
                .orElse("");
        for (Document node : preflight.list("", "nodes").orElse(List.of())) {
            if (node.name().equals(name) && terms.stream().noneMatch(term -> admits(term, node))) {
                preflight.warn(
                        "the allowedTopologies of the class " + storageClass.name() + " exclude the Kubernetes node "
                                + name + ", so " + volume.pod() + " needs room in another zone");
            }
        }
    }

    private static boolean admits(MapNode term, Document node) {
        return Nodes.maps(term, "matchLabelExpressions").stream()
                .allMatch(label -> Nodes.items(label, "values").stream()
                        .anyMatch(value -> Nodes.text(value)
                                .equals(Nodes.text(node.root(), "metadata", "labels", Nodes.text(label, "key")))));
    }
}
