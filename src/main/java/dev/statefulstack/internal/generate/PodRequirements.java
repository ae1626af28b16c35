package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Egress;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.QuotaNeeds;
import dev.statefulstack.internal.manifest.QuotaUsage;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.stack.Requirement;
import dev.statefulstack.stack.Requirement.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Finds what pods need to be scheduled, admitted and connected: Kubernetes nodes, quota and egress. */
public final class PodRequirements {
    private static final String REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution";
    private static final List<String> QUOTA_KEYS = List.of(
            "requests.cpu",
            "limits.cpu",
            "requests.memory",
            "limits.memory",
            "requests.ephemeral-storage",
            "requests.storage",
            "persistentvolumeclaims",
            "pods",
            "services.loadbalancers",
            "services.nodeports");

    private final Inventory all;
    private final List<Requirement> found = new ArrayList<>();

    private PodRequirements(Inventory all) {
        this.all = all;
    }

    public static List<Requirement> of(Inventory all) {
        PodRequirements requirements = new PodRequirements(all);
        for (Workload workload : all.workloads()) {
            requirements.addNodes(workload);
            if (workload.document().isGenerated()) {
                requirements.addEgress(workload);
            }
        }
        all.workloads().stream().map(Workload::namespace).distinct().forEach(requirements::addQuota);
        return requirements.found;
    }

    private void addNodes(Workload workload) {
        List<MapNode> alternatives =
                Nodes.maps(workload.pod("affinity"), "nodeAffinity", REQUIRED, "nodeSelectorTerms");
        for (MapNode label :
                Nodes.maps(alternatives.size() == 1 ? alternatives.getFirst() : null, "matchExpressions")) {
            if (Nodes.text(label, "operator").matches("In|Exists")) {
                add(
                        workload,
                        Kind.NODE_LABEL,
                        "",
                        Nodes.text(label, "key"),
                        Nodes.items(label, "values").stream().map(Nodes::text).collect(Collectors.joining(",")));
            }
        }
        for (MapNode term : Nodes.maps(workload.pod("affinity"), "podAntiAffinity", REQUIRED)) {
            Map<String, String> selector = Nodes.strings(term, "labelSelector", "matchLabels");
            if (Nodes.text(term, "topologyKey").equals("kubernetes.io/hostname")
                    && Workload.selects(selector, workload.podLabels())) {
                int members = all.pods().selectedBy(workload.namespace(), selector).stream()
                        .mapToInt(Workload::replicas)
                        .sum();
                add(workload, Kind.NODES, "", "", Integer.toString(members));
            }
        }
    }

    private void addEgress(Workload workload) {
        for (Egress destination : Egress.of(workload, all)) {
            boolean isBasic = destination.kind() == Egress.Kind.DNS
                    || destination.namespace().equals(workload.namespace());
            add(workload, Kind.EGRESS, workload.namespace(), isBasic ? "DNS and its own pods" : destination.name(), "");
        }
    }

    /** Leaves out a limit that some container lacks, because no quota on it would do. */
    private void addQuota(String namespace) {
        List<Document> documents = all.documentsIn(namespace);
        List<Workload> workloads = Workload.in(documents);
        List<MapNode> defaults = QuotaUsage.defaultsIn(documents);
        QuotaUsage peak = QuotaNeeds.of(documents).peak();
        String hard = QUOTA_KEYS.stream()
                .filter(key -> peak.get(key).signum() > 0
                        && workloads.stream()
                                .allMatch(each ->
                                        QuotaUsage.lacking(key, each, defaults).isEmpty()))
                .map(key -> key + "=" + QuotaUsage.text(peak.get(key)))
                .collect(Collectors.joining(","));
        workloads.forEach(workload -> add(workload, Kind.QUOTA, namespace, "", hard));
    }

    private void add(Workload workload, Kind kind, String namespace, String name, String value) {
        found.add(new Requirement(
                kind,
                namespace,
                name,
                value,
                Collections.emptyMap(),
                Collections.singleton(workload.document().stack())));
    }
}
