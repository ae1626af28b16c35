package dev.statefulstack.internal.analysis.rules;

import dev.statefulstack.check.Counts;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Inventory;
import dev.statefulstack.internal.model.manifest.ManifestCheck;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.QuotaNeeds;
import dev.statefulstack.internal.model.manifest.QuotaUsage;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.plan.Quantities;
import dev.statefulstack.tree.MapNode;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;

/** Compares each ResourceQuota without scopes with the manifests of its namespace. */
final class Quotas implements ManifestCheck {
    private static final String SOURCE = "kubernetes/kubernetes pkg/quota/v1/evaluator/core/pods.go";
    private static final Rule UNSET = Rule.warning(
            "quota-requires-resources",
            "a quota on CPU or memory rejects each pod with a container that does not set the value, unless the cluster adds a default",
            SOURCE);
    private static final Rule EXCEEDED =
            Rule.warning("quota-exceeded", "the API server rejects the pods and objects beyond the quota", SOURCE);
    private static final Rule HEADROOM = Rule.warning(
            "quota-without-headroom",
            "the servers start, but a backup, a restore test or a rollout waits for a pod that is never admitted",
            SOURCE);

    @Override
    public void check(Inventory all) {
        for (Document quota : all.documents()) {
            if (quota.kind().equals("ResourceQuota") && !QuotaUsage.isScoped(quota)) {
                List<Document> documents = all.documentsIn(quota.namespace());
                QuotaNeeds needs = QuotaNeeds.of(documents);
                Nodes.strings(quota.root(), "spec", "hard").forEach((key, hard) -> {
                    if (checkContainers(quota, QuotaUsage.key(key), documents)) {
                        checkAmount(quota, key, hard, needs);
                    }
                });
            }
        }
    }

    /** Returns whether all containers set the value. Until then, its sum is unknown. */
    private static boolean checkContainers(Document quota, String key, List<Document> documents) {
        List<MapNode> defaults = QuotaUsage.defaultsIn(documents);
        List<Workload> rejected = Workload.in(documents).stream()
                .filter(each -> !QuotaUsage.lacking(key, each, defaults).isEmpty())
                .toList();
        if (!rejected.isEmpty()) {
            Workload first = rejected.get(0);
            quota.report(
                    UNSET,
                    "spec.hard",
                    key + " is missing in " + Counts.of(rejected.size(), "pod template") + ", first in "
                            + Workload.containerName(
                                    QuotaUsage.lacking(key, first, defaults).get(0)) + " of " + first.document(),
                    QuotaUsage.fixOfMissing(key, first));
        }
        return rejected.isEmpty();
    }

    private static void checkAmount(Document quota, String key, String hard, QuotaNeeds needs) {
        BigDecimal allowed = Quantities.parse(hard);
        if (allowed == null || allowed.signum() < 0) {
            return;
        }
        BigDecimal free = allowed.subtract(needs.steady().get(key));
        String usage = "the manifests use " + QuotaUsage.text(needs.steady().get(key)) + " of " + key
                + ", and the quota allows " + hard;
        String fix = "use less, or raise the quota to "
                + QuotaUsage.text(needs.peak().get(key)) + ", which includes Jobs and rollouts";
        if (free.signum() < 0) {
            quota.report(EXCEEDED, "spec.hard", usage, fix);
            return;
        }
        needs.temporary().entrySet().stream()
                .filter(each -> each.getValue().get(key).compareTo(free) > 0)
                .max(Comparator.comparing(each -> each.getValue().get(key)))
                .ifPresent(each -> quota.report(
                        HEADROOM,
                        "spec.hard",
                        usage + ". A new pod of " + each.getKey() + " needs "
                                + QuotaUsage.text(each.getValue().get(key)) + " more",
                        fix));
    }
}
