package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerSideApply;
import java.util.stream.Stream;

/** Checks for objects that are too large for the API server, or for client-side apply. */
public final class Sizes implements ManifestCheck {
    private static final Rule LARGE = Rule.warning(
            "config-too-large",
            "client-side apply stores the whole object in an annotation, which has at most 262144 bytes; the API"
                    + " server rejects more than 1 MiB of values",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go ValidateConfigMap; apimachinery kubernetes/kubernetes pkg/api/validation/objectmeta.go");

    @Override
    public void check(Inventory all) {
        all.documents().forEach(Sizes::check);
    }

    private static void check(Document document) {
        boolean hasValues =
                document.kind().equals("ConfigMap") || document.kind().equals("Secret");
        long bytes = hasValues ? valueBytes(document) : 0;
        if (bytes > SizeRules.MAX_BYTES) {
            document.report(
                    LARGE.as(Severity.ERROR),
                    "data",
                    "the values have " + bytes + " bytes, and the limit is " + SizeRules.MAX_BYTES,
                    "split it, or put large files into the image");
        } else if (ServerSideApply.isNeeded(document)) {
            document.report(
                    LARGE,
                    hasValues ? "data" : "spec",
                    "client-side apply would write " + ServerSideApply.annotationBytes(document)
                            + " bytes of annotations",
                    "use statefulstack apply, Flux, kubectl apply --server-side, or Argo CD's ServerSideApply=true");
        }
    }

    private static long valueBytes(Document document) {
        return Stream.of("data", "stringData", "binaryData")
                .flatMap(field -> Nodes.strings(document.root(), field).values().stream())
                .mapToLong(SizeRules::bytes)
                .sum();
    }
}
