package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Reports the names that an existing certificate must gain. It adds no step, because only the cluster has the certificate. */
public final class CertificateChange {
    public static final Rule NAMES = Rule.warning(
            "certificate-needs-names",
            "clients and members reject a certificate that lacks the name that they connect to",
            "statefulstack");

    private CertificateChange() {}

    public static void check(Versions versions, List<SystemComparison> systems, Verdicts verdicts) {
        Map<String, List<String>> before = new HashMap<>();
        for (SecretNeed need : certificates(versions.before(), versions, systems)) {
            if (need.certificate() != null) {
                before.put(need.toString(), need.certificate().names());
            }
        }
        if (before.isEmpty()) {
            return;
        }
        for (SecretNeed need : certificates(versions.after(), versions, systems)) {
            List<String> old = before.get(need.toString());
            // cert-manager follows the names of a Certificate.
            if (old == null || need.certificate() == null || need.provider().equals("Certificate")) {
                continue;
            }
            List<String> added = new ArrayList<>(need.certificate().required());
            added.removeAll(old);
            if (!added.isEmpty()) {
                Workload server = need.readers().stream()
                        .filter(Workload::isStatefulSet)
                        .findFirst()
                        .orElse(need.readers().getFirst());
                verdicts.add(
                        Effect.IN_PLACE,
                        NAMES,
                        versions.pairOf(server.document()).spot(),
                        "the certificate in the Secret " + need + " must also cover: " + String.join(", ", added),
                        "if it lacks these names, renew it before the rollout. statefulstack apply does that for one from the stack's CA;"
                                + " with another tool, first run statefulstack secrets --renew with the new manifests");
            }
        }
    }

    /** A certificate's names come from the objects of its own namespace. */
    private static List<SecretNeed> certificates(Documents version, Versions versions, List<SystemComparison> systems) {
        return SecretNeeds.certificates(
                version.all().stream()
                        .filter(document -> versions.hasChangeIn(document.namespace()))
                        .toList(),
                systems);
    }

    /** Returns the plan with this warning only for the servers whose stored certificate lacks a name. */
    public static Change confirmed(Change change, Predicate<Document> lacksNames) {
        return change.without(verdict -> verdict.rule().equals(NAMES)
                && !lacksNames.test(verdict.spot().object().document()));
    }
}
