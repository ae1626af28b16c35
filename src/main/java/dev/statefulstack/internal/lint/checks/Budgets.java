package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Amount;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks PodDisruptionBudgets against the pods that they select. */
final class Budgets implements ManifestCheck {
    private static final Rule MISSING = Rule.info(
            "pdb-missing",
            "draining several nodes at once may evict all members",
            "kubernetes/kubernetes pkg/controller/disruption/disruption.go");
    private static final Rule BLOCKS = Rule.warning(
            "pdb-blocks-all-drains",
            "no pod can ever be evicted, so node drains and node upgrades hang",
            "kubernetes/kubernetes pkg/controller/disruption/disruption.go updatePdbStatus");
    private static final Rule QUORUM = Rule.error(
            "pdb-allows-quorum-loss",
            "node drains may evict so many voters at once that the quorum is lost",
            "kubernetes/kubernetes pkg/controller/disruption/disruption.go updatePdbStatus");
    private static final Rule OVERLAP = Rule.error(
            "pdb-overlap",
            "a pod with two PodDisruptionBudgets cannot be evicted: the API server returns error 500",
            "kubernetes/kubernetes pkg/registry/core/pod/storage/eviction.go Create");
    private static final Rule NO_BOUND = Rule.error(
            "pdb-no-bound",
            "the API server accepts the PodDisruptionBudget and then rejects every eviction",
            "kubernetes/kubernetes pkg/controller/disruption/disruption.go getExpectedPodCount");
    private static final Rule NOTHING = Rule.warning(
            "pdb-matches-nothing",
            "the PodDisruptionBudget protects no pod",
            "kubernetes/kubernetes pkg/controller/disruption/disruption.go");
    private static final Rule POLICY = Rule.info(
            "pdb-unhealthy-policy-default",
            "members that never become ready block node drains; whether it is safe to evict them depends on the system",
            "kubernetes/kubernetes pkg/registry/core/pod/storage/eviction.go");

    @Override
    public void check(Inventory all) {
        Map<Document, Inventory.Budget> owners = new HashMap<>();
        List<Inventory.Budget> idle = new ArrayList<>();
        boolean legible = true;
        for (Inventory.Budget budget : all.budgets()) {
            if (budget.hasExpressions()) {
                legible = false;
                continue;
            }
            List<Workload> counted = withoutOtherOverlays(budget.document(), counted(budget, all));
            check(budget, counted, all);
            if (counted.isEmpty() && all.seesPodsOf(budget.document().namespace()) && !isPatch(budget)) {
                idle.add(budget);
            }
            for (Workload workload : counted) {
                Inventory.Budget other = owners.putIfAbsent(workload.document(), budget);
                if (other != null) {
                    budget.document()
                            .report(
                                    OVERLAP,
                                    "spec.selector",
                                    "this PodDisruptionBudget and " + other.document() + " both select the pods of "
                                            + workload.document(),
                                    "keep only one PodDisruptionBudget per pod");
                }
            }
        }
        for (Inventory.Budget budget : idle) {
            idle(budget, owners.keySet(), all);
        }
        for (Workload set : all.sets()) {
            if (legible && set.replicas() > 1 && !owners.containsKey(set.document())) {
                set.report(
                        MISSING,
                        "spec.replicas",
                        "no PodDisruptionBudget covers the " + set.replicas() + " pods of " + set.name(),
                        "add one with maxUnavailable: 1");
            }
        }
    }

    private static List<Workload> counted(Inventory.Budget budget, Inventory all) {
        String namespace = budget.document().namespace();
        if (!budget.selector().isEmpty()) {
            return withoutTasks(all.pods().servedBy(namespace, budget.selector()));
        }
        if (Nodes.find(budget.root(), "spec", "selector") == null) {
            return List.of();
        }
        // An empty selector counts all pods of the namespace.
        List<Workload> here = new ArrayList<>();
        for (Workload workload : all.workloads()) {
            if (workload.namespace().equals(namespace)) {
                here.add(workload);
            }
        }
        return withoutTasks(here);
    }

    /**
     * Drops the copies that other overlays make of the workloads in the PodDisruptionBudget's own overlay. Overlays of one base
     * usually go to different clusters, and {@link SelectorOverlap} mentions their common labels.
     */
    private static List<Workload> withoutOtherOverlays(Document budget, List<Workload> workloads) {
        Set<Position> ownSources = new HashSet<>();
        for (Workload workload : workloads) {
            if (!budget.isBuiltApartFrom(workload.document())) {
                ownSources.add(workload.document().root().position());
            }
        }
        List<Workload> left = new ArrayList<>();
        for (Workload workload : workloads) {
            Document document = workload.document();
            if (!budget.isBuiltApartFrom(document)
                    || !ownSources.contains(document.root().position())) {
                left.add(workload);
            }
        }
        return left;
    }

    private static List<Workload> withoutTasks(List<Workload> workloads) {
        List<Workload> left = new ArrayList<>();
        for (Workload workload : workloads) {
            if (!workload.isWithoutSelector()) {
                left.add(workload);
            }
        }
        return left;
    }

    private static void check(Inventory.Budget budget, List<Workload> counted, Inventory all) {
        Document document = budget.document();
        Node least = Nodes.find(budget.root(), "spec", "minAvailable");
        Node most = Nodes.find(budget.root(), "spec", "maxUnavailable");
        if (isPatch(budget)) {
            return;
        }
        if (least == null && most == null) {
            document.report(
                    NO_BOUND, "spec", "neither minAvailable nor maxUnavailable is set", "set maxUnavailable: 1");
            return;
        }
        // Stacks omit it on purpose: a member that is not ready for clients may still vote.
        if (!document.isGenerated() && Nodes.find(budget.root(), "spec", "unhealthyPodEvictionPolicy") == null) {
            document.report(
                    POLICY,
                    "spec",
                    "unhealthyPodEvictionPolicy is not set",
                    "set AlwaysAllow if evicting an unready member is safe, otherwise IfHealthyBudget");
        }
        if (!counted.isEmpty()) {
            amounts(document, least, most, counted, all);
        }
    }

    /** Whether it is a patch for another manifest. */
    private static boolean isPatch(Inventory.Budget budget) {
        return Nodes.find(budget.root(), "spec", "minAvailable") == null
                && Nodes.find(budget.root(), "spec", "maxUnavailable") == null
                && Nodes.find(budget.root(), "spec", "selector") == null;
    }

    /** Only an info unless the selector nearly matches some pods: it probably belongs to a disabled component. */
    private static void idle(Inventory.Budget budget, Set<Document> covered, Inventory all) {
        Document document = budget.document();
        boolean needed = false;
        for (Workload workload : all.workloads()) {
            needed |= !workload.isWithoutSelector()
                    && workload.namespace().equals(document.namespace())
                    && ServiceCheck.isNearMiss(
                            budget.selector(), workload.podLabels(), () -> !covered.contains(workload.document()));
        }
        document.report(
                needed ? NOTHING : NOTHING.as(Severity.INFO),
                "spec.selector",
                "no pod in these manifests has the labels " + budget.selector(),
                "use the labels of the pods that it should protect");
    }

    private static void amounts(
            Document document, @Nullable Node least, @Nullable Node most, List<Workload> counted, Inventory all) {
        int pods = 0;
        for (Workload workload : counted) {
            // An autoscaler may control the replica count.
            if (workload.isDeployment() && Nodes.find(workload.document().root(), "spec", "replicas") == null) {
                return;
            }
            if (workload.document().kind().equals("DaemonSet")) {
                return;
            }
            pods += workload.replicas();
        }
        Amount amount = Amount.of(least == null ? most : least);
        if (amount == null || pods == 0) {
            return;
        }
        String path = least == null ? "spec.maxUnavailable" : "spec.minAvailable";
        int healthy = least == null ? Math.max(0, pods - amount.up(pods)) : amount.up(pods);
        if (healthy >= pods) {
            document.report(
                    BLOCKS,
                    path,
                    healthy + " of " + Counts.of(pods, "pod") + " must always be available",
                    pods == 1
                            ? "remove the PodDisruptionBudget: it cannot protect a single member"
                            : "set maxUnavailable: 1");
        }
        Quorum.Voters voters = counted.size() == 1 ? Quorum.votersOf(counted.getFirst(), all) : null;
        if (voters != null && pods > 2 && healthy < pods / 2 + 1) {
            document.report(
                    QUORUM,
                    path,
                    (pods - healthy) + " of " + pods + " voters may be evicted at the same time",
                    "set maxUnavailable: 1");
        }
    }
}
