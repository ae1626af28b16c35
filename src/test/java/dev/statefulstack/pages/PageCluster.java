package dev.statefulstack.pages;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.model.Labels;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** The objects that a cluster has when it runs some manifests: those themselves, and their pods, PVCs and Secrets. */
final class PageCluster {
    /** @param source the manifest that is this object, or that creates or needs it */
    record Item(String kind, String name, Document source) {
        boolean isIn(String namespace) {
            return namespace.isEmpty() || source.namespace().equals(namespace);
        }
    }

    private final List<Item> items = new ArrayList<>();

    /** A page may show several variants of a stack. Then an object exists if any variant has it. */
    PageCluster(Collection<String> manifests) {
        manifests.forEach(yaml -> Snapshot.ofText("page", yaml).documents().forEach(this::add));
    }

    private void add(Document document) {
        items.add(new Item(document.kind().toLowerCase(Locale.ROOT), document.name(), document));
        items.add(new Item("namespace", document.namespace(), document));
        Map<String, String> labels = new TreeMap<>(Nodes.strings(document.root(), "metadata", "labels"));
        items.add(new Item("stack", labels.getOrDefault(Labels.INSTANCE, ""), document));
        SecretNeeds.in(List.of(document), List.of())
                .forEach(need -> items.add(new Item("secret", need.name(), document)));
        for (Workload set : Workload.statefulSetsIn(List.of(document))) {
            labels.putAll(set.podLabels());
            for (String pod : set.pods()) {
                items.add(new Item("pod", pod, document));
                Nodes.maps(document.root(), "spec", "volumeClaimTemplates")
                        .forEach(claim -> items.add(new Item(
                                "persistentvolumeclaim", Nodes.text(claim, "metadata", "name") + "-" + pod, document)));
            }
        }
        labels.forEach((key, value) -> items.add(new Item("label", key + "=" + value, document)));
    }

    /** Returns the objects of a kind, in lower case. An empty namespace stands for any. */
    List<Item> all(String namespace, String kind) {
        return items.stream()
                .filter(item -> item.isIn(namespace) && item.kind().equals(kind))
                .toList();
    }
}
