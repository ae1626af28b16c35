package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.live.OperationRecords;
import dev.statefulstack.internal.ops.live.StackName;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What the cluster has now. */
public record LiveState(
        TargetManifests target, List<String> missingNamespaces, Snapshot objects, OperationRecords records) {
    public static LiveState of(Cluster cluster, TargetManifests target) {
        Snapshot objects = cluster.stored(target.manifests());
        List<String> missing =
                target.namespaces().stream().filter(cluster::lacksNamespace).toList();
        List<String> existing = new ArrayList<>(target.namespaces());
        existing.removeAll(missing);
        return new LiveState(target, missing, objects, OperationRecords.read(cluster.kube(), existing));
    }

    /** The live objects that the manifests name. Other stacks of the namespace are not among them. */
    public List<Document> managedObjects() {
        Set<List<String>> named = names();
        return objects.documents().stream().filter(each -> isIn(named, each)).toList();
    }

    /**
     * Throws unless these stacks have the objects and operation records of this survey.
     *
     * @param withShared whether to compare the objects that belong to no stack too
     */
    public void checkUnchanged(ClusterSession session, Set<StackName> stacks, boolean withShared) {
        Set<List<String>> named = names();
        Predicate<Document> isCompared = each -> !isTransient(each)
                && target.owners()
                        .of(each)
                        .map(stack -> stacks.contains(stack) && (each.isGenerated() || isIn(named, each)))
                        .orElseGet(() -> withShared && isIn(named, each));
        List<Document> manifests =
                target.documents().stream().filter(isCompared).toList();
        Set<String> autoscaled = Workload.in(manifests).stream()
                .filter(Workload::isAutoscaled)
                .map(each -> each.document().key())
                .collect(Collectors.toSet());
        Premises premises = new Premises();
        premises.objects(
                objects.documents().stream().filter(isCompared).toList(),
                () -> session.cluster.stored(manifests).documents().stream()
                        .filter(isCompared)
                        .toList(),
                each -> autoscaled.contains(each.key()));
        for (StackName stack : stacks) {
            premises.value(
                    "the operation record of " + stack,
                    records.of(stack).data(),
                    () -> session.records.of(stack).data());
        }
        premises.check();
    }

    /** A pod, or a Job of a CronJob, comes and goes. Each step that depends on one has a precondition. */
    private static boolean isTransient(Document object) {
        return object.kind().matches("Pod|Job") && Nodes.find(object.root(), "metadata", "ownerReferences") != null;
    }

    private Set<List<String>> names() {
        Set<List<String>> named = new HashSet<>();
        target.documents().forEach(each -> named.add(List.of(each.kind(), each.namespace(), each.name())));
        return named;
    }

    private static boolean isIn(Set<List<String>> names, Document object) {
        return names.contains(List.of(object.kind(), object.namespace(), object.name()))
                || names.contains(List.of(object.kind(), "", object.name()));
    }
}
