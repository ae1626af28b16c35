package dev.statefulstack.internal.importer;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodIndex;
import dev.statefulstack.internal.manifest.RemainingObjects;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The input manifests, and which of them no stack replaces yet. */
public final class Input {
    private final Set<Document> rest;
    private final RemainingObjects besides;

    // Indexes, because a folder may have thousands of StatefulSets.
    private final Map<String, List<Document>> byKind = new HashMap<>();
    private final Map<String, Document> byName = new HashMap<>();
    private final Map<String, List<Document>> byRelease = new HashMap<>();
    private final ServiceNames names;
    private final IdentityHashMap<Document, List<ServiceDocument>> services = new IdentityHashMap<>();

    Input(List<Document> documents) {
        this.rest = new LinkedHashSet<>(documents);
        this.besides = new RemainingObjects(documents);
        List<Workload> all = Workload.statefulSetsIn(documents);
        PodIndex pods = new PodIndex(all);
        names = new ServiceNames(all);
        for (Document document : documents) {
            Groups.add(byKind, document.namespace() + " " + document.kind(), document);
            byName.putIfAbsent(document.namespace() + " " + document.kind() + " " + document.name(), document);
            String release = Nodes.text(document.root(), "metadata", "labels", "app.kubernetes.io/instance");
            Groups.add(byRelease, document.namespace() + " " + release, document);
            if (document.kind().equals("Service")) {
                ServiceDocument service = new ServiceDocument(document);
                for (Workload set : pods.selectedBy(document.namespace(), service.selector())) {
                    Groups.add(services, set.document(), service);
                }
            }
        }
    }

    /** The objects of a kind in the StatefulSet's namespace. */
    public List<Document> inNamespaceOf(Workload set, String kind) {
        return byKind.getOrDefault(set.namespace() + " " + kind, List.of());
    }

    /** The old and new names of the headless Services. */
    ServiceNames names() {
        return names;
    }

    /** The Services that select its pods. */
    public List<ServiceDocument> servicesOf(Workload set) {
        return services.getOrDefault(set.document(), List.of());
    }

    /** The object of that name in the StatefulSet's namespace, or null if it is not in the input. */
    public @Nullable Document inNamespaceOf(Workload set, String kind, String name) {
        return byName.get(set.namespace() + " " + kind + " " + name);
    }

    /** Marks the object as replaced by a stack. */
    public void replace(@Nullable Document document) {
        if (document != null) {
            rest.remove(document);
        }
    }

    /** Whether the release has objects for the Prometheus Operator. */
    boolean isMonitored(Workload set, String release) {
        return !release.isEmpty()
                && byRelease.getOrDefault(set.namespace() + " " + release, List.of()).stream()
                        .anyMatch(Inventory::isForPrometheus);
    }

    /** Marks the release's objects as replaced if the stack generates them, or only the old pods needed them. */
    public void replaceRelease(Workload set, String release) {
        for (Document each : byRelease.getOrDefault(set.namespace() + " " + release, List.of())) {
            if (rest.contains(each) && (each.isGenerated() || !besides.keeps(each))) {
                rest.remove(each);
            }
        }
    }

    /** Returns a comment that lists the objects that no stack replaces. */
    String rest() {
        Map<String, TreeSet<String>> kept = new TreeMap<>();
        for (Document each : rest) {
            // Stacks generate these kinds, and every namespace has this ConfigMap.
            if (!each.kind().matches("StatefulSet|NetworkPolicy|PodDisruptionBudget")
                    && !each.name().equals("kube-root-ca.crt")) {
                kept.computeIfAbsent(each.kind(), kind -> new TreeSet<>()).add(each.name());
            }
        }
        StringBuilder out =
                new StringBuilder(kept.isEmpty() ? "" : "\n// Not part of any stack, so keep their YAML:\n");
        kept.forEach((kind, all) -> out.append(JavaText.comment("// - ", kind + " " + String.join(", ", all))));
        TreeSet<String> outdated = new TreeSet<>();
        rest.forEach(each -> outdated(each, each.root(), outdated));
        out.append(outdated.isEmpty() ? "" : "// Update the pod DNS names in these objects:\n");
        outdated.forEach(text -> out.append(JavaText.comment("// - ", text)));
        return out.toString();
    }

    private void outdated(Document document, Node node, Set<String> texts) {
        if (node instanceof MapNode map && document.kind().matches("ConfigMap|Deployment|DaemonSet|Job|CronJob")) {
            map.entries().stream()
                    .filter(entry -> !entry.key().text().equals("metadata"))
                    .forEach(entry -> outdated(document, entry.value(), texts));
        }
        Nodes.items(node).forEach(item -> outdated(document, item, texts));
        for (Workload set : names.outdatedIn(Nodes.text(node), document.namespace())) {
            texts.add(document + ": the first pod of " + set.name() + " will be " + set.firstPod() + "."
                    + names.newName(set));
        }
    }
}
