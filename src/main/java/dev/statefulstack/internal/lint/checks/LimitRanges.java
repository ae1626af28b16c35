package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.QuotaUsage;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Quantities;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Compares each LimitRange with the containers, pods and PVCs of its namespace. It reports the first violation of each bound. */
final class LimitRanges implements ManifestCheck {
    private static final Rule VIOLATED = Rule.warning(
            "limit-range-violated",
            "the API server accepts the workload, but rejects its pods or PVCs",
            "kubernetes/kubernetes plugin/pkg/admission/limitranger/admission.go");

    /** What a LimitRange's item of this type applies to, with the defaults filled in. */
    private record Subject(String type, String name, QuotaUsage usage) {}

    @Override
    public void check(Inventory all) {
        for (Document range : all.documents()) {
            if (range.kind().equals("LimitRange")) {
                List<Subject> subjects = subjects(all.documentsIn(range.namespace()));
                for (MapNode item : Nodes.maps(range.root(), "spec", "limits")) {
                    check(
                            range,
                            item,
                            subjects.stream()
                                    .filter(each -> each.type().equals(Nodes.text(item, "type")))
                                    .toList());
                }
            }
        }
    }

    private static List<Subject> subjects(List<Document> documents) {
        List<MapNode> defaults = QuotaUsage.defaultsIn(documents);
        List<Subject> subjects = new ArrayList<>();
        for (Workload workload : Workload.in(documents)) {
            String owner = " of " + workload.document();
            subjects.add(new Subject("Pod", "a pod" + owner, QuotaUsage.ofPod(workload.template(), defaults)));
            for (MapNode container : workload.allContainersWithAgent()) {
                subjects.add(new Subject(
                        "Container",
                        Workload.containerName(container) + owner,
                        QuotaUsage.ofContainer(container, defaults)));
            }
            Stream.concat(workload.claimTemplates().stream(), workload.ephemeralClaims().stream())
                    .forEach(claim -> subjects.add(new Subject(
                            "PersistentVolumeClaim", "a PVC" + owner, QuotaUsage.ofClaims(List.of(claim)))));
        }
        documents.stream()
                .filter(each -> each.kind().equals("PersistentVolumeClaim"))
                .forEach(claim -> subjects.add(new Subject(claim.kind(), claim.toString(), QuotaUsage.ofClaim(claim))));
        return subjects;
    }

    private static void check(Document range, MapNode item, List<Subject> subjects) {
        for (String field : List.of("default", "min", "max", "maxLimitRequestRatio")) {
            Nodes.strings(item, field).forEach((resource, text) -> {
                BigDecimal bound = Quantities.parse(text);
                subjects.stream()
                        .filter(each -> bound != null && violates(each.usage(), resource, field, bound))
                        .findFirst()
                        .ifPresent(each -> range.report(
                                VIOLATED,
                                item,
                                "spec.limits",
                                field + "." + resource + " is " + text + ", and " + each.name() + " gets "
                                        + describe(each.usage(), resource),
                                "change the LimitRange, or set a request and a limit that fit it"));
            });
        }
    }

    private static boolean violates(QuotaUsage usage, String resource, String field, BigDecimal bound) {
        BigDecimal request = usage.get("requests." + resource);
        BigDecimal limit = resource.equals("storage") ? request : usage.get("limits." + resource);
        return switch (field) {
            case "default" -> limit.compareTo(bound) == 0 && request.compareTo(limit) > 0;
            case "min" -> request.compareTo(bound) < 0;
            case "max" -> limit.signum() == 0 || limit.max(request).compareTo(bound) > 0;
            default -> limit.signum() == 0 || limit.compareTo(request.multiply(bound)) > 0;
        };
    }

    private static String describe(QuotaUsage usage, String resource) {
        BigDecimal limit = usage.get("limits." + resource);
        return "the request " + QuotaUsage.text(usage.get("requests." + resource))
                + (limit.signum() == 0 ? " and no limit" : " and the limit " + QuotaUsage.text(limit));
    }
}
