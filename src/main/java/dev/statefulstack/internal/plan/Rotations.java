package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.ContainerValues;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.StoredValues;
import dev.statefulstack.internal.manifest.credential.ValueSource;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds the credentials whose values differ between two versions, whether their Secret changed or the reference to it. */
public final class Rotations {
    /** A credential as a container has it. */
    private record Use(MapNode container, Credential credential, String variable, List<ValueSource> sources) {}

    private final Versions versions;
    private final List<SystemComparison> systems;
    private final StoredValues before;
    private final StoredValues after;
    private final Map<String, List<Rotation>> byWorkload = new LinkedHashMap<>();

    /** Jobs that are gone, by namespace and pod labels: a Job with another template gets another name. */
    private final Map<String, Workload> goneJobs = new HashMap<>();

    Rotations(Versions versions, List<SystemComparison> systems) {
        this.versions = versions;
        this.systems = systems;
        before = new StoredValues(versions.before());
        after = new StoredValues(versions.after());
        for (Pair pair : versions.pairs()) {
            if (pair.after() == null && pair.kind().equals("Job")) {
                Workload job = new Workload(pair.document());
                goneJobs.put(identity(job), job);
            }
        }
        for (Workload workload : Workload.in(versions.after().all())) {
            // A pod reads only the Secrets and ConfigMaps of its own namespace.
            if (versions.hasChangeIn(workload.namespace())) {
                compare(versions.pairOf(workload.document()), workload);
            }
        }
    }

    private static String identity(Workload job) {
        return job.namespace() + "/" + new TreeMap<>(job.podLabels());
    }

    /** The workload in the old version, or the Job that it replaces; null where it is new. */
    public @Nullable Workload predecessor(Pair pair) {
        if (pair.before() != null) {
            return new Workload(pair.before());
        }
        return pair.kind().equals("Job") ? goneJobs.get(identity(new Workload(pair.document()))) : null;
    }

    public List<Rotation> all() {
        return byWorkload.values().stream().flatMap(List::stream).toList();
    }

    public List<Rotation> of(Document workload) {
        return byWorkload.getOrDefault(workload.key(), List.of());
    }

    /** Whether the Secret is among the new manifests, or an object from which a controller creates it. */
    public boolean isProvided(String namespace, String secret) {
        return provider(namespace, ValueSource.of(ValueSource.SECRET, secret, "")) != null;
    }

    public @Nullable Document provider(String namespace, ValueSource source) {
        return after.provider(namespace, source.kind(), source.name());
    }

    /** The keys that the servers read, by Secret. A pod template does not show those of a mounted directory. */
    public Map<String, Set<String>> secretKeys(Workload workload) {
        Map<String, Set<String>> keys = new TreeMap<>();
        for (Use use : uses(workload, after).values()) {
            for (ValueSource source : use.sources()) {
                if (source.kind().equals(ValueSource.SECRET) && !source.key().isEmpty()) {
                    keys.computeIfAbsent(source.name(), name -> new TreeSet<>()).add(source.key());
                }
            }
        }
        return keys;
    }

    private Map<String, Use> uses(Workload workload, StoredValues stored) {
        Map<String, Use> uses = new LinkedHashMap<>();
        List<MapNode> containers = new ArrayList<>(workload.containers());
        containers.addAll(workload.initContainers());
        for (MapNode container : containers) {
            List<Credential> credentials = Credential.in(workload, container, systems);
            if (credentials.isEmpty()) {
                continue;
            }
            ContainerValues values = new ContainerValues(workload, container, stored);
            for (Credential credential : credentials) {
                // Each variable with an initial password is that of another user.
                boolean isPerVariable = credential.read() == Credential.Read.BOOTSTRAP;
                values.of(credential)
                        .forEach((variable, sources) -> uses.computeIfAbsent(
                                        credential.name() + (isPerVariable ? " " + variable : ""),
                                        name -> new Use(container, credential, variable, new ArrayList<>()))
                                .sources()
                                .addAll(sources));
            }
        }
        return uses;
    }

    private void compare(Pair pair, Workload workload) {
        Workload predecessor = predecessor(pair);
        if (predecessor == null && !pair.kind().equals("Job")) {
            return;
        }
        Map<String, Use> now = uses(workload, after);
        Map<String, Use> old = now.isEmpty() || predecessor == null ? new HashMap<>() : uses(predecessor, before);
        now.forEach((name, use) -> {
            Use was = old.get(name);
            if (was != null && predecessor != null) {
                compare(pair, predecessor.namespace(), was, use);
            } else if (use.credential().read() == Credential.Read.JOB) {
                use.sources().forEach(source -> add(pair, use, null, source, false));
            }
        });
    }

    private void compare(Pair pair, String oldNamespace, Use was, Use use) {
        List<ValueSource> gone = new ArrayList<>(was.sources());
        gone.removeAll(use.sources());
        for (ValueSource source : use.sources().stream().distinct().toList()) {
            StoredValues.Value value = after.of(pair.namespace(), source);
            boolean isKept = was.sources().contains(source);
            List<ValueSource> candidates = isKept ? List.of(source) : gone;
            boolean isSame = candidates.isEmpty();
            boolean isCompatible = false;
            for (ValueSource candidate : candidates) {
                StoredValues.Value old = before.of(oldNamespace, candidate);
                if (old == null || value == null || !old.isComparableTo(value)) {
                    // Without the values, another reference is taken for another value.
                    isSame |= isKept;
                } else {
                    isSame |= old.text().equals(value.text());
                    isCompatible |= value.isPlain() && use.credential().areCompatible(old.text(), value.text());
                }
            }
            if (!isSame) {
                add(pair, use, closest(candidates, source), source, !isCompatible);
            }
        }
    }

    private static ValueSource closest(List<ValueSource> candidates, ValueSource source) {
        return candidates.stream()
                .filter(candidate -> candidate.key().equals(source.key()))
                .findFirst()
                .orElse(candidates.getFirst());
    }

    private void add(Pair pair, Use use, @Nullable ValueSource old, ValueSource now, boolean conflicts) {
        Document provider = now.equals(old) ? provider(pair.namespace(), now) : null;
        byWorkload
                .computeIfAbsent(pair.document().key(), key -> new ArrayList<>())
                .add(new Rotation(
                        pair,
                        use.container(),
                        use.credential(),
                        use.variable(),
                        old,
                        now,
                        provider == null ? null : versions.pairOf(provider),
                        conflicts));
    }
}
