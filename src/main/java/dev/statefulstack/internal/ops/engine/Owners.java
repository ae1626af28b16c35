package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.live.StackName;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells to which stack of some manifests an object belongs. Third-party manifests may lack the labels for that, so the first
 * third-party stack of a namespace also gets the objects that belong to no other.
 */
public final class Owners {
    private final Set<String> namespaces = new HashSet<>();

    /** By namespace and instance, and for stacks that took over one Helm release also by system. */
    private final Map<List<String>, StackName> byLabels = new HashMap<>();

    private final Map<String, StackName> thirdParty = new HashMap<>();

    /** By kind, namespace and name. A live object's own labels may be those of Helm or Argo CD. */
    private final Map<List<String>, StackName> byName = new HashMap<>();

    Owners(List<Document> manifests) {
        manifests.forEach(each -> namespaces.add(each.namespace()));
        for (Document each : manifests) {
            if (each.isGenerated() || WorkloadStatus.exists(each)) {
                StackName stack = new StackName(each.namespace(), each.stack());
                byLabels.putIfAbsent(List.of(each.namespace(), each.stack()), stack);
                if (!each.isGenerated()) {
                    thirdParty.putIfAbsent(each.namespace(), stack);
                } else if (each.kind().equals("StatefulSet")) {
                    byLabels.putIfAbsent(labels(each), StackName.of(new Workload(each)));
                }
            }
        }
        for (Document each : manifests) {
            of(each).or(() -> Optional.ofNullable(thirdParty.get(each.namespace())))
                    .ifPresent(stack -> byName.put(name(each), stack));
        }
    }

    /** Returns the stack of a manifest or a live object; empty for one that all stacks share, or that belongs to other manifests. */
    public Optional<StackName> of(@Nullable Document object) {
        if (object == null) {
            return Optional.empty();
        }
        List<String> labels = labels(object);
        return Optional.ofNullable(
                byName.getOrDefault(name(object), byLabels.getOrDefault(labels, byLabels.get(labels.subList(0, 2)))));
    }

    public Set<StackName> of(List<Document> objects) {
        return group(objects).keySet();
    }

    /** Whether the object belongs to one of the stacks. */
    public boolean isIn(@Nullable Document object, Set<StackName> stacks) {
        return of(object).filter(stacks::contains).isPresent();
    }

    /** Sorts objects by their stacks. It leaves out Secrets, which no plan compares and no record stores. */
    public Map<StackName, List<Document>> group(List<Document> objects) {
        Map<StackName, List<Document>> groups = new TreeMap<>();
        objects.stream()
                .filter(each -> !each.kind().equals("Secret"))
                .forEach(each -> of(each).ifPresent(stack -> Groups.add(groups, stack, each)));
        return groups;
    }

    private List<String> labels(Document object) {
        return List.of(namespace(object), object.stack(), object.system());
    }

    private List<String> name(Document object) {
        return List.of(object.kind(), namespace(object), object.name());
    }

    /** A live object has a namespace, which its manifest may leave out. */
    private String namespace(Document object) {
        return namespaces.contains(object.namespace()) ? object.namespace() : "";
    }
}
