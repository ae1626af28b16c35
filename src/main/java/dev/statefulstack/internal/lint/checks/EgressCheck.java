package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Egress;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Policies;
import dev.statefulstack.internal.manifest.Workload;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that egress policies can allow what generated pods connect to. It reports each destination once for each namespace. */
final class EgressCheck implements ManifestCheck {
    private static final Rule BLOCKED = Rule.warning(
            "policy-blocks-egress",
            "a pod that an egress policy selects sends only explicitly allowed traffic, so elections, Jobs or backups time out",
            PolicyCheck.NO_DNS.source());

    @Override
    public void check(Inventory all) {
        // A network plugin's own policies may allow more.
        if (Stream.concat(all.customResources().stream(), all.documents().stream())
                .anyMatch(each ->
                        each.kind().endsWith("NetworkPolicy") && !each.group().equals("networking.k8s.io"))) {
            return;
        }
        List<Workload> generated = all.workloads().stream()
                .filter(each -> each.document().isGenerated())
                .toList();
        Map<Document, List<Document>> selecting = Policies.selecting(generated, all);
        Set<List<String>> reported = new HashSet<>();
        for (Workload workload : generated) {
            Policies policies = Policies.egress(workload, selecting.getOrDefault(workload.document(), List.of()));
            policies.restricting().ifPresent(policy -> {
                for (Egress destination : Egress.of(workload, all)) {
                    boolean isKnown = destination.kind() == Egress.Kind.DNS && policy.isReported(PolicyCheck.NO_DNS);
                    if (!isKnown
                            && !policies.mayReach(destination)
                            && reported.add(List.of(workload.namespace(), destination.name()))) {
                        policy.report(
                                BLOCKED,
                                "spec",
                                "no rule lets the pods of " + workload.document() + " reach " + destination.name(),
                                fix(destination));
                    }
                }
            });
        }
    }

    private static String fix(Egress destination) {
        return "add an egress rule "
                + switch (destination.kind()) {
                    case DNS -> "for UDP and TCP port 53 to the pods k8s-app=kube-dns in the namespace kube-system";
                    case API_SERVER ->
                        "with an ipBlock for the addresses and the port that this lists: kubectl -n default get endpointslice kubernetes";
                    case SERVICE -> "to its pods in the namespace " + destination.namespace();
                    case EXTERNAL -> "with an ipBlock for its addresses, and the port " + destination.port();
                };
    }
}
