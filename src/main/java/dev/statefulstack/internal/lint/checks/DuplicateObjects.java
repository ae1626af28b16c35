package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import java.util.HashMap;
import java.util.Map;

/** Checks for objects that are defined twice. */
public final class DuplicateObjects implements ManifestCheck {
    public static final Rule DUPLICATE = Rule.error(
            "object-duplicate",
            "when they are applied, the second one replaces the first",
            "Kubernetes API: an object is one kind, namespace and name");

    @Override
    public void check(Inventory all) {
        Map<String, Document> first = new HashMap<>();
        for (Document document : all.documents()) {
            if (document.name().isEmpty()) {
                continue;
            }
            Document earlier = first.putIfAbsent(document.toString(), document);
            if (earlier != null && !isFromSharedBase(document, earlier)) {
                document.report(
                        isInOtherFile(document, earlier) ? DUPLICATE.as(Severity.INFO) : DUPLICATE,
                        "",
                        document + " appears twice"
                                + (earlier.origin().isEmpty() ? "" : "; the first comes from " + earlier.origin())
                                + (earlier.isFromFile()
                                        ? "; the first is at " + earlier.root().position()
                                        : ""),
                        "give one of them another name or namespace");
            }
        }
    }

    /** Overlays that include the same base define its objects once. A shared Namespace does not split them into clusters. */
    private static boolean isFromSharedBase(Document document, Document earlier) {
        return document.isBuiltApartFrom(earlier)
                && document.root().position().equals(earlier.root().position());
    }

    /** Files of one folder may be variants, of which only one is applied. */
    private static boolean isInOtherFile(Document document, Document earlier) {
        return document.isFromFile()
                && !document.root()
                        .position()
                        .file()
                        .equals(earlier.root().position().file());
    }
}
