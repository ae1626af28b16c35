package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.plan.checks.StorageChange;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Both versions of all manifests. */
public final class Versions {
    private final Documents before;
    private final List<SystemComparison> systems;
    private final Documents after;
    private final List<Pair> pairs;
    private final Map<String, Pair> byKey = new HashMap<>();
    private final List<StatefulSetPair> sets;
    private final Map<String, List<StatefulSetPair>> setsByStack = new HashMap<>();
    private final Map<String, Integer> podsByService = new HashMap<>();
    private final Set<String> changedNamespaces = new HashSet<>();
    private final KubernetesVersion kubernetes;

    Versions(
            List<Document> before, List<Document> after, KubernetesVersion kubernetes, List<SystemComparison> systems) {
        this.systems = systems;
        this.before = new Documents(before);
        this.after = new Documents(after);
        this.kubernetes = kubernetes;
        pairs = List.copyOf(Matching.of(before, after));
        List<StatefulSetPair> found = new ArrayList<>();
        for (Pair pair : pairs) {
            byKey.put(pair.document().key(), pair);
            if (!pair.isUnchanged()) {
                changedNamespaces.add(pair.namespace());
                if (pair.before() != null) {
                    changedNamespaces.add(pair.before().namespace());
                }
            }
            if (pair.before() != null && pair.isRenamed()) {
                byKey.put(pair.before().key(), pair);
            }
            if (pair.before() != null && pair.after() != null && pair.kind().equals("StatefulSet")) {
                found.add(new StatefulSetPair(pair, new Workload(pair.before()), new Workload(pair.after())));
            }
        }
        found.sort(Comparator.comparing(set -> set.pair().document().key()));
        sets = List.copyOf(found);
        sets.forEach(set -> Groups.add(setsByStack, set.after().document().stackId(), set));
        sets.forEach(
                set -> podsByService.merge(service(set.after()), set.after().replicas(), Integer::sum));
    }

    private static String service(Workload set) {
        return set.namespace() + "/" + (set.serviceName().isEmpty() ? "/" + set.name() : set.serviceName());
    }

    /** Whether one of the {@link #sets} has a single pod, and no other rack or zone behind the same headless Service. */
    public boolean isSingleInstance(Workload set) {
        return set.replicas() == 1 && podsByService.getOrDefault(service(set), 1) == 1;
    }

    /** Null unless {@code replace} and {@code rebalance} work on this StatefulSet, so that steps can use them. */
    public @Nullable StackOps ops(Workload set) {
        return StackSystems.of(set, systems);
    }

    /** Returns the version of a StatefulSet's servers, or else that in its main container's tag; null for neither. */
    public @Nullable Version serverVersion(Workload set) {
        ImageReference image = Workload.image(set.mainContainer());
        return systems.stream()
                .map(system -> system.version(set))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(image == null ? null : image.version());
    }

    public Documents before() {
        return before;
    }

    public Documents after() {
        return after;
    }

    /** Every object of either version, in the order of the new one, followed by the removed objects. */
    public List<Pair> pairs() {
        return pairs;
    }

    /** Returns whether an object of the namespace is added, changed or removed. */
    public boolean hasChangeIn(String namespace) {
        return changedNamespaces.contains(namespace);
    }

    /** The version of the Kubernetes cluster that the new manifests are applied to. */
    public KubernetesVersion kubernetes() {
        return kubernetes;
    }

    /** The StatefulSets that are in both versions, sorted by name: a verdict about several is attached to the first. */
    public List<StatefulSetPair> sets() {
        return sets;
    }

    /** Returns those of the {@link #sets} with this {@link Document#stackId}. */
    public List<StatefulSetPair> setsOf(String stack) {
        return setsByStack.getOrDefault(stack, List.of());
    }

    /** Whether the members of this StatefulSet of the new version are rebuilt on new volumes. */
    public boolean movesVolumes(Workload set) {
        return setsOf(set.document().stackId()).stream()
                .anyMatch(each -> each.after().name().equals(set.name()) && StorageChange.moves(each, this));
    }

    /** The object in both versions, by either of its documents. */
    public Pair pairOf(Document document) {
        Pair pair = byKey.get(document.key());
        if (pair == null) {
            throw new IllegalArgumentException(document + " is in neither version");
        }
        return pair;
    }
}
