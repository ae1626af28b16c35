package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.lint.checks.GeneralChecks;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validation errors that {@code lint} can detect, and that make the API server reject a manifest whatever was applied before. */
public final class Invalid {
    public static final Rule RULE = Rule.fatal(
            "manifest-invalid",
            "the API server rejects the object, including all other changes to it",
            "kubernetes/kubernetes pkg/apis/*/validation/validation.go");

    /** The lint rules for such errors. The API server accepts manifests that break the other rules. */
    private static final List<String> REJECTED = List.of(
            "container-duplicate",
            "env-name-illegal",
            "fields-conflict",
            "item-duplicate",
            "kind-misspelt",
            "name-illegal",
            "object-name-illegal",
            "port-duplicate",
            "port-name-illegal",
            "port-out-of-range",
            "quantity-illegal",
            "requests-over-limits",
            "required-field-missing",
            "sts-selector-template-mismatch",
            "value-illegal",
            "volume-mount-undefined");

    /** The first version that validates the pod template of a StatefulSet. */
    private static final KubernetesVersion VALIDATES = new KubernetesVersion(34);

    private Invalid() {}

    static List<Finding> in(Document document, KubernetesVersion version) {
        Report report = Report.unredacted();
        GeneralChecks.runAll(new Inventory(List.of(document.reportingTo(report)), version));
        List<Finding> refused = new ArrayList<>();
        for (Finding finding : report.findings()) {
            if (REJECTED.contains(finding.id())) {
                refused.add(finding);
            }
        }
        return refused;
    }

    private static Position place(Finding finding, Pair pair) {
        return finding.position().equals(Position.NONE) ? pair.spot().after() : finding.position();
    }

    /** Reports only errors that the old version did not have: an existing object was evidently accepted. */
    public static void check(Pair pair, KubernetesVersion version, Verdicts verdicts) {
        List<Finding> refused = pair.after() == null ? List.of() : in(pair.after(), version);
        if (refused.isEmpty()) {
            return;
        }
        Set<String> known = new HashSet<>();
        if (pair.before() != null) {
            for (Finding finding : in(pair.before(), version)) {
                known.add(finding.id() + finding.what());
            }
        }
        for (Finding finding : refused) {
            // No existing object can have such a name or kind.
            boolean impossible = List.of("object-name-illegal", "kind-misspelt").contains(finding.id());
            if (impossible || !known.contains(finding.id() + finding.what())) {
                String object = pair.document().toString();
                String path = finding.path().substring(Math.min(finding.path().length(), object.length() + 1));
                boolean taken = pair.kind().equals("StatefulSet")
                        && !version.isAtLeast(VALIDATES)
                        && (path.startsWith("spec.template") || path.startsWith("container "));
                verdicts.add(
                        taken ? Effect.IGNORED : Effect.REJECTED,
                        RULE,
                        new Spot(pair, path, pair.spot().before(), place(finding, pair)),
                        Report.redacted(finding, pair.document().redactor()).what()
                                + (taken
                                        ? "; before Kubernetes " + VALIDATES + ", the API server accepts the"
                                                + " StatefulSet but rejects its pods"
                                        : ""),
                        finding.fix());
            }
        }
    }
}
