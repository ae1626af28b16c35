package dev.statefulstack.internal.ops.status;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.live.LiveStack;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How a stack's workloads differ in size from its manifests.
 *
 * @param problems the workloads that are missing, have too few replicas, or run although they should be stopped
 * @param warnings those with surplus replicas, which an autoscaler may have added
 */
record ReplicaDifferences(List<String> problems, List<String> warnings) {
    static final ReplicaDifferences NOT_COMPARED = new ReplicaDifferences(List.of(), List.of());

    private static final String FIX = "; fix: run statefulstack apply with these manifests, or change them to match";

    static ReplicaDifferences of(LiveStack live, LiveStack declared) {
        ReplicaDifferences scale = new ReplicaDifferences(new ArrayList<>(), new ArrayList<>());
        Map<String, Workload> running = workloads(live);
        workloads(declared).forEach((name, wanted) -> {
            Workload found = running.remove(name);
            if (found == null) {
                scale.problems.add(name + " is in the manifests, but not in the cluster" + FIX);
            } else if (declaresReplicas(wanted) && found.replicas() != wanted.replicas()) {
                (found.replicas() < wanted.replicas() || wanted.replicas() == 0 ? scale.problems : scale.warnings)
                        .add(name + " has " + Counts.of(found.replicas(), "replica") + ", but the manifests declare "
                                + wanted.replicas() + FIX);
            }
        });
        running.keySet().forEach(name -> scale.warnings.add(name + " is in the cluster, but not in the manifests"));
        return scale;
    }

    /** Manifests without the field leave it to an autoscaler. */
    private static boolean declaresReplicas(Workload workload) {
        return Nodes.integer(workload.document().root(), -1, "spec", "replicas") >= 0;
    }

    private static Map<String, Workload> workloads(LiveStack stack) {
        Map<String, Workload> all = new LinkedHashMap<>();
        Stream.concat(stack.sets().stream(), stack.others().stream())
                .forEach(each -> all.put(WorkloadStatus.resource(each.document()), each));
        return all;
    }
}
