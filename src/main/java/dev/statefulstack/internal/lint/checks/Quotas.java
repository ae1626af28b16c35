package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.QuotaNeeds;
import dev.statefulstack.internal.manifest.QuotaUsage;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Quantities;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;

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
            "the servers start, but a backup, a restore test or a rollout waits for a pod or an object that is never admitted",
            SOURCE);

    /** The manifests show only some of these objects, so no figure is advised. */
    private static final List<String> PARTLY_KNOWN = List.of("configmaps", "secrets");

    private record Shortage(Rule rule, String what) {}

    @Override
    public void check(Inventory all) {
        for (Document quota : all.documents()) {
            if (quota.kind().equals("ResourceQuota") && !QuotaUsage.isScoped(quota)) {
                List<Document> documents = all.documentsIn(quota.namespace());
                QuotaNeeds needs = QuotaNeeds.of(documents);
                Map<String, Shortage> shortages = new LinkedHashMap<>();
                Nodes.strings(quota.root(), "spec", "hard").forEach((key, hard) -> {
                    if (checkContainers(quota, QuotaUsage.key(key), documents)) {
                        shortage(key, hard, needs).ifPresent(found -> shortages.put(key, found));
                    }
                });
                // lint merges the findings of one place, and prints only the first fix.
                String fix = fix(shortages.keySet(), needs);
                shortages.values().forEach(each -> quota.report(each.rule(), "spec.hard", each.what(), fix));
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
            Workload first = rejected.getFirst();
            quota.report(
                    UNSET,
                    "spec.hard",
                    key + " is missing in " + Counts.of(rejected.size(), "pod template") + ", first in "
                            + Workload.containerName(
                                    QuotaUsage.lacking(key, first, defaults).getFirst()) + " of " + first.document(),
                    QuotaUsage.fixOfMissing(key, first));
        }
        return rejected.isEmpty();
    }

    private static Optional<Shortage> shortage(String key, String hard, QuotaNeeds needs) {
        BigDecimal allowed = Quantities.parse(hard);
        if (allowed == null || allowed.signum() < 0) {
            return Optional.empty();
        }
        BigDecimal free = allowed.subtract(needs.steady().get(key));
        String usage = "the manifests use " + QuotaUsage.text(needs.steady().get(key)) + " of " + key + included(key)
                + ", and the quota allows " + hard;
        if (free.signum() < 0) {
            return Optional.of(new Shortage(EXCEEDED, usage));
        }
        BigDecimal records = needs.records().get(key);
        if (records.compareTo(free) > 0) {
            return Optional.of(
                    new Shortage(HEADROOM, usage + ". The operation records of apply need " + records + " more"));
        }
        return needs.temporary().entrySet().stream()
                .filter(each -> each.getValue().get(key).compareTo(free) > 0)
                .max(Comparator.comparing(each -> each.getValue().get(key)))
                .map(each -> new Shortage(
                        HEADROOM,
                        usage + ". A new " + (key.equals("count/jobs.batch") ? "run" : "pod") + " of " + each.getKey()
                                + " needs " + QuotaUsage.text(each.getValue().get(key)) + " more"));
    }

    /** Explains a count that is higher than the number of objects in the manifests. */
    private static String included(String key) {
        return switch (QuotaUsage.key(key)) {
            case "count/jobs.batch", "count/pods" -> " with finished Jobs and the CronJobs' history";
            case "configmaps" -> " with kube-root-ca.crt and those that pods and Roles name";
            case "secrets" -> " with those that pods name";
            default -> "";
        };
    }

    private static String fix(Set<String> keys, QuotaNeeds needs) {
        StringJoiner figures =
                new StringJoiner(", ", "use less, or raise ", ", which includes Jobs and rollouts").setEmptyValue("");
        StringJoiner others = new StringJoiner(
                        " and ",
                        "remove or raise the limit on ",
                        ": operation records, CAs and former ConfigMaps need room too")
                .setEmptyValue("");
        for (String key : keys) {
            if (PARTLY_KNOWN.contains(QuotaUsage.key(key))) {
                others.add(key);
            } else {
                figures.add(key + " to " + QuotaUsage.text(needs.peak().get(key)));
            }
        }
        return figures + (figures.length() > 0 && others.length() > 0 ? "; " : "") + others;
    }
}
