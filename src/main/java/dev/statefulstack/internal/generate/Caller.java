package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.ExternalPods;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.PodReferences;
import dev.statefulstack.internal.manifest.Workload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A stack or a custom object that references the address of a Service.
 *
 * @param title its name in findings
 * @param origin its source location; empty if unknown
 * @param pods the labels of its pods; empty if unknown, as for a custom resource
 * @param ports the ports in the address; empty if it has none
 */
public record Caller(String title, String origin, String namespace, List<Map<String, String>> pods, Set<String> ports) {
    /** Groups custom objects by the Services that they reference. A ConfigMap or Secret is replaced by the workloads that read it. */
    public static Map<ServiceName, List<Caller>> byService(List<Document> documents) {
        Map<String, List<Document>> readers = new HashMap<>();
        for (Workload workload : Workload.in(documents)) {
            for (String kind : List.of("ConfigMap", "Secret")) {
                for (String name : PodReferences.in(workload.template(), kind).keySet()) {
                    Groups.add(readers, kind + " " + name, workload.document());
                }
            }
        }
        Map<ServiceName, List<Caller>> callers = new HashMap<>();
        for (Document document : documents) {
            ServiceReferences named = new ServiceReferences(List.of(document.root()));
            Set<ServiceName> services = new LinkedHashSet<>(named.full());
            services.addAll(named.maybe());
            for (Document user : readers.getOrDefault(document.kind() + " " + document.name(), List.of(document))) {
                for (ServiceName service : services) {
                    Groups.add(
                            callers,
                            service,
                            new Caller(
                                    CustomObject.title(user),
                                    user.origin(),
                                    user.namespace(),
                                    podsOf(List.of(user)),
                                    named.ports(service)));
                }
            }
        }
        return callers;
    }

    /** The labels of the pods of each workload. */
    public static List<Map<String, String>> podsOf(List<Document> documents) {
        List<Map<String, String>> pods = new ArrayList<>(1);
        for (Workload workload : ExternalPods.andWorkloadsIn(documents)) {
            pods.add(workload.podLabels());
        }
        return pods;
    }
}
