package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import java.util.List;
import java.util.function.Supplier;

/** Reports that clients outside the Kubernetes cluster need another address. No manifest shows those clients, so no step moves them. */
public final class ExternalAddressChange {
    static final Rule MOVED = Rule.warning(
            "external-address-changed",
            "clients outside the cluster cannot connect until they use the new address",
            "statefulstack");

    private ExternalAddressChange() {}

    public static void check(Versions versions, List<SystemComparison> systems, Verdicts verdicts) {
        for (Pair pair : versions.pairs()) {
            if (pair.before() == null || pair.after() == null || !pair.kind().equals("Service")) {
                continue;
            }
            String old = address(pair.before(), () -> versions.before().in(pair.namespace()), systems);
            String now = address(pair.after(), () -> versions.after().in(pair.namespace()), systems);
            if (!old.isEmpty() && !now.isEmpty() && !old.equals(now)) {
                verdicts.add(
                        Effect.AT_RISK,
                        MOVED,
                        pair.spot(),
                        old + " -> " + now,
                        "keep the address, or change the clients and DNS records together with this change");
            }
        }
    }

    /** Returns the address that a stack's external clients are configured with; empty unless this Service has it. */
    public static String address(Document service, Supplier<List<Document>> manifests, List<SystemComparison> systems) {
        if (!service.kind().equals("Service") || !service.isGenerated()) {
            return "";
        }
        return systems.stream()
                .map(system -> system.externalAddress(service, manifests))
                .filter(address -> !address.isEmpty())
                .findFirst()
                .orElseGet(() -> service.name().endsWith("-external")
                        ? Nodes.text(service.root(), "metadata", "annotations", Labels.EXTERNAL_HOST)
                        : "");
    }
}
