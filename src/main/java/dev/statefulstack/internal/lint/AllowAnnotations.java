package dev.statefulstack.internal.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.lint.checks.AllowRules;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Validates the annotations that silence rules. */
public final class AllowAnnotations {
    private AllowAnnotations() {}

    /** Loads the rules only if an annotation names one. */
    public static void check(List<Document> documents, Supplier<Map<String, Rule>> known) {
        Map<String, Rule> rules = null;
        for (Document document : documents) {
            if (Nodes.find(document.root(), "metadata", "annotations") instanceof MapNode annotations) {
                for (MapNode.Entry entry : annotations.entries()) {
                    if (entry.key().text().startsWith(Document.ALLOW)) {
                        rules = rules == null ? known.get() : rules;
                        check(document, entry, rules);
                    }
                }
            }
        }
    }

    private static void check(Document document, MapNode.Entry entry, Map<String, Rule> known) {
        String id = entry.key().text().substring(Document.ALLOW.length());
        if (!known.containsKey(id) && document.isGenerated()) {
            // The stack has validated the id, also against the rules for options and environments.
            return;
        }
        for (Violation violation : AllowRules.check(id, Nodes.text(entry.value()), known)) {
            document.report(entry.key(), "metadata.annotations " + entry.key().text(), violation);
        }
    }
}
