package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.lint.fields.Format;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.values.Names;
import java.util.List;

/** Checks object names, and the names that Kubernetes derives from them. */
final class ObjectNames implements ManifestCheck {
    private static final Rule ILLEGAL = Rule.error(
            "object-name-illegal",
            "the API server rejects the object",
            "apimachinery pkg/util/validation/validation.go");

    @Override
    public List<Rule> rules() {
        return List.of(ILLEGAL, NameRules.SET_TOO_LONG, NameRules.POD_TOO_LONG);
    }

    @Override
    public void check(Inventory all) {
        for (Document document : all.documents()) {
            if (!isLegal(document)) {
                illegal(document);
            }
            if (!document.namespace().isEmpty() && !Names.isLabel(document.namespace())) {
                document.report(
                        ILLEGAL,
                        "metadata.namespace",
                        "'" + document.namespace() + "' is not a valid namespace",
                        "use lower-case letters, digits and dashes");
            }
            if (document.kind().equals("StatefulSet") && document.name().length() > Names.STATEFUL_SET) {
                set(document);
            }
        }
    }

    private static void set(Document document) {
        Workload set = new Workload(document, document.root());
        String last = document.name() + "-" + (set.firstOrdinal() + Math.max(0, set.replicas() - 1));
        if (last.length() > Names.LABEL) {
            document.report(
                    NameRules.POD_TOO_LONG,
                    "metadata.name",
                    "the pod " + last + " has " + last.length() + " characters",
                    shorten(document, Names.STATEFUL_SET));
        } else {
            document.report(
                    "metadata.name", NameRules.checkSetName(document.name(), shorten(document, Names.STATEFUL_SET)));
        }
    }

    private static void illegal(Document document) {
        boolean isTooLong = document.name().length() > longest(document);
        document.report(
                ILLEGAL,
                "metadata.name",
                isTooLong
                        ? "'" + document.name() + "' has " + document.name().length() + " characters"
                        : "'" + document.name() + "' is not a valid name for a " + document.kind(),
                isTooLong ? shorten(document, longest(document)) : "use lower-case letters, digits and dashes");
    }

    private static int longest(Document document) {
        return switch (document.kind()) {
            case "Service", "StatefulSet" -> Names.LABEL;
            default -> Names.SUBDOMAIN;
        };
    }

    /** Most names are derived from the stack's name, so the fix refers to that one. */
    private static String shorten(Document document, int most) {
        String stack = Nodes.text(document.root(), "metadata", "labels", Labels.INSTANCE);
        int rest = document.name().length() - stack.length();
        return stack.isEmpty() || rest == 0 || most <= rest || !document.name().startsWith(stack)
                ? "use at most " + Counts.of(most, "character")
                : "use at most " + Counts.of(most - rest, "character") + " for the prefix '" + stack + "'";
    }

    private static boolean isLegal(Document document) {
        if (document.isFromFile() && document.name().isEmpty()) {
            return true;
        }
        if (document.isFromFile() && (document.kind().startsWith("Role") || isCluster(document))) {
            return Format.SEGMENT.accepts(document.name());
        }
        return switch (document.kind()) {
            case "Service" -> Names.isServiceName(document.name());
            case "StatefulSet" -> Names.isLabel(document.name());
            default -> Names.isSubdomain(document.name());
        };
    }

    /** Names of these kinds may contain colons. */
    private static boolean isCluster(Document document) {
        return document.kind().startsWith("ClusterRole") || document.kind().equals("APIService");
    }
}
