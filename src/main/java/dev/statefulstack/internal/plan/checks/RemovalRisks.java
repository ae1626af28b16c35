package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.report.ShortList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Deletions in a live cluster that cut off clients or expose pods. No step makes them safe, so the user has to accept them. */
public final class RemovalRisks {
    private static final Rule SERVICE = Rule.warning(
            "service-deleted",
            "its DNS name and address go with it, so clients that still use them can no longer connect",
            "statefulstack");
    private static final Rule POLICY = Rule.warning(
            "network-policy-deleted", "pods that no NetworkPolicy selects accept all connections", "statefulstack");

    private final Versions versions;
    private final Verdicts verdicts;

    private RemovalRisks(Versions versions, Verdicts verdicts) {
        this.versions = versions;
        this.verdicts = verdicts;
    }

    /** Reads the verdicts, so it runs after {@link AddedAndRemoved}. */
    public static void check(Versions versions, Verdicts verdicts) {
        RemovalRisks risks = new RemovalRisks(versions, verdicts);
        for (Verdict verdict : verdicts.all()) {
            Pair pair = verdict.spot().object();
            if (verdict.isDeletion() && pair.kind().equals("Service")) {
                risks.service(pair, new ServiceDocument(pair.document()));
            } else if (verdict.isDeletion() && pair.kind().equals("NetworkPolicy")) {
                risks.policy(pair);
            }
        }
    }

    private void service(Pair pair, ServiceDocument service) {
        boolean isForMetrics = !service.ports().isEmpty()
                && service.ports().stream()
                        .allMatch(port -> Nodes.text(port, "name").contains("metrics"));
        if (!isForMetrics && !goesWithItsMembers(service.selector(), pair.namespace())) {
            verdicts.add(
                    Effect.AT_RISK,
                    SERVICE,
                    pair.spot(),
                    "clients lose the address " + pair.name() + "." + pair.namespace() + ".svc",
                    "keep the Service in the manifests until no client uses it");
        }
    }

    /** Removing a member or a StatefulSet has its own steps and flags, which cover the Service that only leads to it. */
    private boolean goesWithItsMembers(Map<String, String> selector, String namespace) {
        Documents after = versions.after();
        return !selector.isEmpty()
                && after.selected(namespace, selector).isEmpty()
                && (selector.containsKey(Documents.POD_NAME)
                        || versions.before().selected(namespace, selector).stream()
                                .allMatch(each -> each.isStatefulSet() && after.same(each) == null));
    }

    private void policy(Pair pair) {
        List<Document> remaining = versions.after().in(pair.namespace());
        List<String> exposed = new ArrayList<>();
        for (Workload workload : Workload.in(remaining)) {
            if (selects(pair.document(), workload) && remaining.stream().noneMatch(each -> selects(each, workload))) {
                exposed.add(workload.document().toString());
            }
        }
        if (!exposed.isEmpty()) {
            verdicts.add(
                    Effect.AT_RISK,
                    POLICY,
                    pair.spot(),
                    "no NetworkPolicy of these manifests protects the pods of " + ShortList.of(exposed) + " any more",
                    "keep the NetworkPolicy in the manifests, unless another one protects these pods");
        }
    }

    /** A policy with expressions counts as selecting no pod, so it never excuses a deletion. Stacks have such a policy only for Jobs. */
    private static boolean selects(Document policy, Workload workload) {
        return policy.kind().equals("NetworkPolicy")
                && Nodes.items(policy.root(), "spec", "podSelector", "matchExpressions")
                        .isEmpty()
                && workload.podLabels()
                        .entrySet()
                        .containsAll(Nodes.strings(policy.root(), "spec", "podSelector", "matchLabels")
                                .entrySet());
    }
}
