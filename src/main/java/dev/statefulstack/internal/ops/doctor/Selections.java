package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.LabelIndex;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Which Services and PodDisruptionBudgets concern which StatefulSet. Each selector is evaluated once. */
final class Selections {
    /** A selector that is one label away from more StatefulSets than this points at none of them in particular. */
    private static final int MAX_NEAR_MISSES = 5;

    private final LiveObjects live;
    private final LabelIndex<Workload> sets = new LabelIndex<>();
    private final LabelIndex<LivePod> pods = new LabelIndex<>();
    private final Map<Document, List<Backends>> services = new HashMap<>();
    private final Map<Document, List<Document>> budgets = new HashMap<>();

    /**
     * A Service, and the pods that it selects now, of whichever workload.
     *
     * @param ready how many of these are ready
     */
    record Backends(ServiceDocument service, List<LivePod> pods, long ready) {}

    Selections(LiveObjects live, List<Workload> statefulSets) {
        this.live = live;
        statefulSets.forEach(set -> sets.add(set.namespace(), set.podLabels(), set));
        live.pods().forEach(pod -> pods.add(pod.document().namespace(), pod.labels(), pod));
        live.all("Service").forEach(service -> add(new ServiceDocument(service)));
        for (Document budget : live.all("PodDisruptionBudget")) {
            selectedBy(budget, Nodes.strings(budget.root(), "spec", "selector", "matchLabels"))
                    .forEach(set -> Groups.add(budgets, set.document(), budget));
        }
    }

    private void add(ServiceDocument service) {
        Document document = service.document();
        Map<String, String> selector = service.selector();
        List<LivePod> selected = pods.selectedBy(document.namespace(), selector, Integer.MAX_VALUE).stream()
                .filter(pod -> pod.hasLabels(selector))
                .toList();
        List<Document> owners = documents(selectedBy(document, selector));
        if (selector.isEmpty()) {
            owners = namesake(document, selector);
        } else if (owners.isEmpty()) {
            owners = selected.isEmpty() ? nearMisses(document) : live.setsOf(selected);
        }
        long ready = selected.stream()
                .filter(pod -> pod.isReady() && !pod.isBeingDeleted())
                .count();
        Backends backends = new Backends(service, selected, ready);
        owners.forEach(set -> Groups.add(services, set, backends));
    }

    /**
     * The Services that select the StatefulSet's pods, those that select nothing and miss them by one label, and those without a
     * selector that are named after it.
     */
    List<Backends> services(Workload set) {
        return services.getOrDefault(set.document(), List.of());
    }

    List<Document> budgets(Workload set) {
        return budgets.getOrDefault(set.document(), List.of());
    }

    private List<Workload> selectedBy(Document owner, Map<String, String> selector) {
        return sets.selectedBy(owner.namespace(), selector, Integer.MAX_VALUE);
    }

    private static List<Document> documents(List<Workload> sets) {
        return sets.stream().map(Workload::document).toList();
    }

    private List<Document> nearMisses(Document service) {
        Map<String, String> selector = new ServiceDocument(service).selector();
        if (!live.isReadable("Pod")) {
            return List.of();
        }
        List<Document> near = new ArrayList<>();
        for (String label : selector.keySet()) {
            Map<String, String> others = new HashMap<>(selector);
            others.remove(label);
            List<Workload> found = sets.selectedBy(service.namespace(), others, MAX_NEAR_MISSES + 1);
            near.addAll(found.size() > MAX_NEAR_MISSES ? namesake(service, others) : documents(found));
        }
        return near.stream().distinct().toList();
    }

    /** The StatefulSet {@code db} for the Service {@code db} or {@code db-read}, if its pods have these labels, which may be none. */
    private List<Document> namesake(Document service, Map<String, String> labels) {
        String name = service.name();
        for (int end = name.length(); end > 0; end = name.lastIndexOf('-', end - 1)) {
            Document set = live.find("StatefulSet", service.namespace(), name.substring(0, end));
            if (set != null
                    && Nodes.strings(set.root(), "spec", "template", "metadata", "labels")
                            .entrySet()
                            .containsAll(labels.entrySet())) {
                return List.of(set);
            }
        }
        return List.of();
    }
}
