package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What the manifests of one namespace need from its ResourceQuota. Pods of other kinds, such as DaemonSets, are not counted.
 *
 * @param steady the usage while no Job and no rollout runs, with the finished Jobs that stay
 * @param temporary what each Job, and the rollout of each Deployment, adds while it runs
 * @param records what the operation records of {@code apply} add
 * @param reserve for the Job of a command, which is at most as large as the pod that it is made from, and for the volumes and pods that failed Jobs keep
 */
public record QuotaNeeds(
        QuotaUsage steady, Map<Document, QuotaUsage> temporary, QuotaUsage records, QuotaUsage reserve) {
    public static QuotaNeeds of(List<Document> documents) {
        List<MapNode> defaults = QuotaUsage.defaultsIn(documents);
        QuotaUsage steady = documents.stream()
                .map(QuotaNeeds::ofObject)
                .reduce(QuotaCounts.configuration(documents), QuotaUsage::plus);
        Map<Document, QuotaUsage> temporary = new LinkedHashMap<>();
        QuotaUsage largest = QuotaUsage.NONE;
        QuotaUsage ofFailures = QuotaUsage.NONE;
        for (Workload workload : Workload.in(documents)) {
            QuotaUsage containers = QuotaUsage.ofPod(workload.template(), defaults);
            QuotaUsage volumes = QuotaUsage.ofClaims(workload.ephemeralClaims());
            QuotaUsage pod = containers.plus(volumes);
            if (workload.isDeployment()) {
                temporary.put(workload.document(), pod.times(surge(workload)));
            }
            if (workload.isJob()) {
                QuotaUsage finished = QuotaCounts.finished(workload);
                QuotaUsage run = pod.plus(QuotaCounts.JOB);
                steady = steady.plus(finished);
                temporary.put(workload.document(), QuotaCounts.runsAgain(workload) ? run : run.minus(finished));
                ofFailures = ofFailures.plus(volumes).plus(QuotaCounts.retries(workload));
            } else if (workload.document().kind().matches("StatefulSet|Deployment|Pod")) {
                steady = steady.plus(
                        pod.plus(QuotaUsage.ofClaims(workload.claimTemplates())).times(workload.replicas()));
            }
            largest = largest.max(containers);
        }
        return new QuotaNeeds(
                steady,
                temporary,
                QuotaCounts.records(documents),
                largest.plus(QuotaCounts.JOB).plus(ofFailures));
    }

    private static QuotaUsage ofObject(Document document) {
        return switch (document.kind()) {
            case "PersistentVolumeClaim" -> QuotaUsage.ofClaim(document);
            case "Service" -> ofService(document.root().get("spec"));
            case "StatefulSet", "Deployment", "CronJob" ->
                QuotaUsage.one("count/" + document.kind().toLowerCase(Locale.ROOT) + "s." + document.group());
            default -> QuotaUsage.NONE;
        };
    }

    private static QuotaUsage ofService(@Nullable Node spec) {
        boolean isBalanced = Nodes.text(spec, "type").equals("LoadBalancer");
        boolean allocatesPorts = Nodes.text(spec, "type").equals("NodePort")
                || (isBalanced
                        && !Nodes.text(spec, "allocateLoadBalancerNodePorts").equals("false"));
        long nodePorts = Nodes.maps(spec, "ports").stream()
                .filter(port -> allocatesPorts || port.get("nodePort") != null)
                .count();
        return QuotaUsage.one("services")
                .plus(QuotaUsage.one("services.loadbalancers").times(isBalanced ? 1 : 0))
                .plus(QuotaUsage.one("services.nodeports").times((int) nodePorts));
    }

    /** Returns the additional pods without which a rollout cannot advance: one, unless it may stop an old pod first. */
    private static int surge(Workload deployment) {
        Node strategy = Nodes.find(deployment.document().root(), "spec", "strategy");
        Amount unavailable = Objects.requireNonNullElse(
                Amount.of(Nodes.find(strategy, "rollingUpdate", "maxUnavailable")), new Amount(25, true));
        boolean stopsFirst = Nodes.text(strategy, "type").equals("Recreate")
                || Nodes.text(strategy, "rollingUpdate", "maxSurge").matches("0%?")
                || (unavailable.percent()
                        ? (long) unavailable.value() * deployment.replicas() >= 100
                        : unavailable.value() > 0);
        return stopsFirst || deployment.replicas() == 0 ? 0 : 1;
    }

    /** Returns a quota with which nothing waits, even if everything runs at once. */
    public QuotaUsage peak() {
        return temporary.values().stream().reduce(steady.plus(records).plus(reserve), QuotaUsage::plus);
    }
}
