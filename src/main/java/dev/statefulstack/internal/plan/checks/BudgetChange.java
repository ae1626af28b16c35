package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Amount;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.diff.StoredObject;
import dev.statefulstack.internal.plan.diff.Values;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How many evictions a PodDisruptionBudget allows after the change, which depends on its fields and on the number of
 * replicas. Source: pkg/controller/disruption/disruption.go getExpectedPodCount, updatePdbStatus.
 */
public final class BudgetChange {
    private static final Rule BLOCKS = Rule.warning(
            "pdb-blocks-drains",
            "the PodDisruptionBudget blocks every eviction, so no node that runs one of its pods can be drained",
            "kubernetes/kubernetes pkg/controller/disruption/disruption.go getExpectedPodCount");
    private static final Rule MAJORITY = Rule.error(
            "pdb-allows-loss-of-majority",
            "draining nodes can evict so many members at the same time that the cluster loses its quorum",
            "kubernetes/kubernetes pkg/controller/disruption/disruption.go getExpectedPodCount");

    private static final Rule OF_HELM = Rule.fatal(
            "pdb-made-by-helm",
            "Helm writes no last-applied annotation, so kubectl apply keeps the field that the new manifest omits; the API"
                    + " server rejects a PodDisruptionBudget with both minAvailable and maxUnavailable",
            "kubernetes/kubernetes pkg/apis/policy/validation/validation.go ValidatePodDisruptionBudgetSpec; Kubernetes"
                    + " documentation: declarative management of objects");

    /** Mutually exclusive. */
    private static final List<String> LIMITS = List.of("minAvailable", "maxUnavailable");

    private BudgetChange() {}

    /** Checks the fields of a PodDisruptionBudget that is in both versions. */
    public static void check(ChangedObject subject) {
        List<Difference> others = new ArrayList<>(subject.differences());
        for (Difference difference : subject.below("spec")) {
            String field = difference.segment(1);
            Node old = difference.before();
            if (LIMITS.contains(field)
                    && old != null
                    && difference.after() == null
                    && lacksLastApplied(subject.pair())) {
                String other = LIMITS.get(1 - LIMITS.indexOf(field));
                Node now = Nodes.find(subject.pair().document().root(), "spec", other);
                if (now != null) {
                    others.remove(difference);
                    subject.add(
                            Effect.REJECTED,
                            OF_HELM,
                            difference,
                            "Helm created the PodDisruptionBudget, and " + field + ": " + Values.show(old)
                                    + " would stay next to " + other + ": " + Values.show(now),
                            Fix.steps().recreate(subject.pair().document()));
                }
            }
        }
        OtherChange.check(new ChangedObject(subject.pair(), others, subject.versions(), subject.verdicts()));
    }

    /** Whether Helm created the object, and kubectl applies it for the first time. */
    private static boolean lacksLastApplied(Pair pair) {
        Document before = pair.before();
        return before != null
                && StatefulSetPair.isOfHelm(before)
                && !StatefulSetPair.isOfHelm(pair.document())
                && !StoredObject.hasLastApplied(before);
    }

    public static void check(Versions versions, Verdicts verdicts) {
        for (Pair pair : versions.pairs()) {
            if (pair.kind().equals("PodDisruptionBudget") && pair.after() != null) {
                check(
                        pair,
                        budget(pair.before(), versions.before()),
                        Budget.of(pair.after(), versions.after()),
                        verdicts);
            }
        }
    }

    private static @Nullable Budget budget(@Nullable Document document, Documents documents) {
        return document == null ? null : Budget.of(document, documents);
    }

    private static void check(Pair pair, @Nullable Budget old, @Nullable Budget now, Verdicts verdicts) {
        if (now == null || now.equals(old)) {
            return;
        }
        boolean blockedBefore = old != null && old.isBlocking();
        if (now.isBlocking() && !blockedBefore) {
            verdicts.add(
                    Effect.AT_RISK,
                    BLOCKS,
                    pair.spot("spec"),
                    now.healthy() + " of " + Counts.of(now.pods(), "pod")
                            + " must stay available, so none can be evicted",
                    "set maxUnavailable: 1, or omit the PodDisruptionBudget for a single replica");
        }
        boolean allowedBefore = old != null && old.allowsLoss();
        if (now.allowsLoss() && !allowedBefore) {
            verdicts.add(
                    Effect.AT_RISK,
                    MAJORITY,
                    pair.spot("spec"),
                    "only " + now.healthy() + " of " + now.pods() + " voting members must stay available",
                    "set maxUnavailable: 1");
        }
    }

    /** How many pods it selects, how many of them must be healthy, and whether the others can be a majority of voters. */
    private record Budget(int pods, int healthy, boolean allowsLoss) {
        static @Nullable Budget of(Document document, Documents documents) {
            Map<String, String> selector = Nodes.strings(document.root(), "spec", "selector", "matchLabels");
            List<Workload> workloads = new ArrayList<>();
            int pods = 0;
            for (Workload workload : documents.selected(document.namespace(), selector)) {
                if (!workload.isWithoutSelector()) {
                    workloads.add(workload);
                    pods += workload.replicas();
                }
            }
            if (pods == 0) {
                return null;
            }
            Amount most = Amount.of(Nodes.find(document.root(), "spec", "maxUnavailable"));
            Node least = Nodes.find(document.root(), "spec", "minAvailable");
            int healthy = pods;
            if (most != null) {
                healthy = Math.max(0, pods - most.up(pods));
            } else if (least != null) {
                Amount amount = Amount.of(least);
                healthy = amount == null ? 0 : amount.up(pods);
            }
            // Two voters are a majority only together, but a budget that keeps both would block all drains.
            boolean allowsLoss = healthy < Math.min(pods / 2 + 1, pods - 1)
                    && workloads.size() == 1
                    && VoterList.isOf(workloads.getFirst(), documents);
            return new Budget(pods, healthy, allowsLoss);
        }

        boolean isBlocking() {
            return healthy >= pods;
        }
    }
}
