package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Counts;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.live.OperationRecords;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.tree.MapNode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What the cluster has now. */
@Internal
public record Survey(Target target, List<String> missingNamespaces, Snapshot objects, OperationRecords records) {
    public static Survey of(Cluster cluster, Target target) {
        Snapshot objects = cluster.stored(target.manifests());
        List<String> missing =
                target.namespaces().stream().filter(cluster::lacksNamespace).toList();
        List<String> existing = new ArrayList<>(target.namespaces());
        existing.removeAll(missing);
        return new Survey(target, missing, objects, OperationRecords.read(cluster.kube(), existing));
    }

    /** The live objects that the manifests name. Other stacks of the namespace are not among them. */
    public List<Document> managedObjects() {
        Set<List<String>> named = new HashSet<>();
        target.documents().forEach(each -> named.add(List.of(each.kind(), each.namespace(), each.name())));
        return objects.documents().stream()
                .filter(each -> named.contains(List.of(each.kind(), each.namespace(), each.name()))
                        || named.contains(List.of(each.kind(), "", each.name())))
                .toList();
    }

    /** Throws if somebody has changed the spec of a workload in these stacks since, or another run has made progress. */
    public void checkUnchanged(Session session, Set<StackName> stacks) {
        List<Document> now = session.cluster.live(workloads(target.documents(), stacks));
        if (!versions(now).equals(versions(workloads(managedObjects(), stacks)))
                || stacks.stream()
                        .anyMatch(stack -> !session.records
                                .of(stack)
                                .data()
                                .equals(records.of(stack).data()))) {
            throw StoppedException.failed("the cluster has changed since the plan was made, so no step was run for "
                    + Counts.first(5, stacks.stream().map(StackName::toString).toList())
                    + "\n  fix: run the same command again");
        }
    }

    private List<Document> workloads(List<Document> objects, Set<StackName> stacks) {
        return objects.stream()
                .filter(each -> WorkloadStatus.exists(each) && target.owners().isIn(each, stacks))
                .toList();
    }

    /** An autoscaler raises the generation at any time, so the rest of the spec stands for its Deployment. */
    private Set<String> versions(List<Document> workloads) {
        Set<String> autoscaled = Workload.in(target.documents()).stream()
                .filter(Workload::isAutoscaled)
                .map(each -> each.document().key())
                .collect(Collectors.toSet());
        return workloads.stream()
                .map(each -> each.uid() + " "
                        + (autoscaled.contains(each.key()) && each.root().get("spec") instanceof MapNode spec
                                ? YamlWriter.write(List.of(spec.with("replicas", null)))
                                : Nodes.text(each.root(), "metadata", "generation")))
                .collect(Collectors.toSet());
    }
}
