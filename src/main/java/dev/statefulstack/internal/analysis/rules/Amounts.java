package dev.statefulstack.internal.analysis.rules;

import dev.statefulstack.check.Rule;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Inventory;
import dev.statefulstack.internal.model.manifest.ManifestCheck;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.tree.MapNode;
import dev.statefulstack.tree.Node;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks memory, CPU and storage quantities. */
final class Amounts implements ManifestCheck {
    /** A warning, because a tiny request or PVC does not keep a pod from running. */
    private static final Rule TINY = AmountRules.UNIT.as(Severity.WARNING);

    @Override
    public List<Rule> rules() {
        return List.of(AmountRules.ILLEGAL, AmountRules.OVER_LIMIT, AmountRules.CORES, TINY);
    }

    @Override
    public void check(Inventory all) {
        for (Workload workload : all.workloads()) {
            for (MapNode container : workload.allContainers()) {
                check(workload.document(), Workload.containerName(container) + " resources", container);
            }
            for (MapNode claim : workload.claimTemplates()) {
                String path = "claim " + Nodes.text(claim, "metadata", "name");
                for (MapNode.Entry size : entries(claim, "spec", "resources", "requests")) {
                    amount(workload.document(), path, size, true);
                }
            }
        }
        for (Document document : all.documents()) {
            if (document.kind().equals("PersistentVolumeClaim")) {
                for (MapNode.Entry size : entries(document.root(), "spec", "resources", "requests")) {
                    BigDecimal amount = Quantities.parse(Nodes.text(size.value()));
                    if (amount != null) {
                        unit(document, "spec.resources", size, amount, true);
                    }
                }
            }
        }
    }

    private static List<MapNode.Entry> entries(MapNode from, String... path) {
        return Nodes.find(from, path) instanceof MapNode map ? map.entries() : List.of();
    }

    private static void check(Document document, String path, MapNode container) {
        Map<String, BigDecimal> limits = new HashMap<>();
        for (MapNode.Entry limit : entries(container, "resources", "limits")) {
            limits.put(limit.key().text(), amount(document, path, limit, false));
        }
        for (MapNode.Entry request : entries(container, "resources", "requests")) {
            String resource = request.key().text();
            BigDecimal wanted = amount(document, path, request, true);
            BigDecimal most = limits.getOrDefault(resource, BigDecimal.ZERO);
            if (most.signum() > 0 && wanted.compareTo(most) > 0) {
                document.report(
                        AmountRules.OVER_LIMIT,
                        path,
                        resource + ": the request " + Nodes.text(request.value()) + " is above the limit "
                                + Nodes.text(container, "resources", "limits", resource),
                        "raise the limit or lower the request");
            }
        }
    }

    /** Returns zero if the value is not a valid quantity. */
    private static BigDecimal amount(Document document, String path, MapNode.Entry resource, boolean isRequest) {
        Node value = resource.value();
        String text = Nodes.text(value);
        BigDecimal amount = Quantities.parse(text);
        if (amount == null || amount.signum() < 0) {
            String meant = resource.key().text().equals("cpu") ? null : Quantities.suggest(text);
            document.report(
                    AmountRules.ILLEGAL,
                    value,
                    path,
                    "'" + text + "' is not a valid quantity",
                    meant == null ? "write a quantity such as 500m, 2 or 4Gi" : "write " + meant);
            return BigDecimal.ZERO;
        }
        unit(document, path, resource, amount, isRequest);
        return amount;
    }

    /** Detects a valid quantity with an unintended suffix. */
    private static void unit(
            Document document, String path, MapNode.Entry resource, BigDecimal amount, boolean isRequest) {
        String name = resource.key().text();
        String text = Nodes.text(resource.value());
        Rule rule = name.equals("cpu") ? AmountRules.ofCores(amount, isRequest) : null;
        boolean isTiny = List.of("memory", "storage", "ephemeral-storage").contains(name)
                && text.matches("[\\d.]+m?")
                && amount.signum() > 0
                && amount.toBigInteger().bitLength() < Long.SIZE
                && Quantities.lacksUnit(amount.longValue());
        if (!document.isFromFile() && document.isReported(rule == null ? TINY : rule)) {
            // The stack has already reported it at the user's line.
            return;
        }
        if (rule != null) {
            document.report(
                    rule, resource.value(), path, AmountRules.tooManyCores(text, amount), AmountRules.fewerCores(text));
        } else if (isTiny) {
            document.report(
                    TINY,
                    resource.value(),
                    path,
                    name + ": '" + text + "' is " + amount.stripTrailingZeros().toPlainString() + " bytes",
                    AmountRules.sizeFix(text, name.equals("memory") ? "512Mi" : "10Gi"));
        }
    }
}
