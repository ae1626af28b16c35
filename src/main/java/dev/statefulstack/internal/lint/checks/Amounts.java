package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Quantities;
import java.math.BigDecimal;
import java.util.List;

/** Checks memory, CPU and storage quantities. */
final class Amounts implements ManifestCheck {
    @Override
    public List<Rule> rules() {
        return List.of(
                AmountRules.ILLEGAL, AmountRules.OVER_LIMIT, AmountRules.CORES, AmountRules.UNIT.as(Severity.WARNING));
    }

    @Override
    public void check(Inventory all) {
        for (Workload workload : all.workloads()) {
            for (MapNode container : workload.allContainers()) {
                check(workload.document(), Workload.containerName(container) + " resources", container);
            }
            for (MapNode claim : workload.claimTemplates()) {
                String path = "claim " + Nodes.text(claim, "metadata", "name");
                for (MapNode.Entry size : Nodes.entries(claim, "spec", "resources", "requests")) {
                    amount(workload.document(), path, size, true);
                }
            }
        }
        for (Document document : all.documents()) {
            if (document.kind().equals("PersistentVolumeClaim")) {
                for (MapNode.Entry size : Nodes.entries(document.root(), "spec", "resources", "requests")) {
                    BigDecimal amount = Quantities.parse(Nodes.text(size.value()));
                    if (amount != null && amount.signum() > 0) {
                        amount(document, "spec.resources", size, true);
                    }
                }
            }
        }
    }

    private static void check(Document document, String path, MapNode container) {
        for (MapNode.Entry limit : Nodes.entries(container, "resources", "limits")) {
            amount(document, path, limit, false);
        }
        for (MapNode.Entry request : Nodes.entries(container, "resources", "requests")) {
            amount(document, path, request, true);
            String resource = request.key().text();
            String limit = Nodes.text(container, "resources", "limits", resource);
            document.report(path, AmountRules.checkLimit(resource + ": ", Nodes.text(request.value()), limit));
        }
    }

    private static void amount(Document document, String path, MapNode.Entry resource, boolean isRequest) {
        Violation violation = AmountRules.checkQuantity(resource.key().text(), Nodes.text(resource.value()), isRequest);
        // A stack may have reported it at the user's line. After a fatal finding there would be no manifest.
        if (violation != null && (!violation.rule().canBeSilenced() || !document.isReportedByStack(violation.rule()))) {
            document.report(resource.value(), path, violation);
        }
    }
}
