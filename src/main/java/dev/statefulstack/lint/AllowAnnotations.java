package dev.statefulstack.lint;

import dev.statefulstack.check.Rule;
import dev.statefulstack.check.Violation;
import dev.statefulstack.internal.analysis.rules.AllowRules;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.tree.MapNode;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Validates the annotations that silence rules. */
final class AllowAnnotations {
    private AllowAnnotations() {}

    /** Loads the rules only if an annotation names one. */
    static void check(List<Document> documents, Supplier<Map<String, Rule>> known) {
        for (Document document : documents) {
            if (Nodes.find(document.root(), "metadata", "annotations") instanceof MapNode annotations) {
                for (MapNode.Entry entry : annotations.entries()) {
                    if (entry.key().text().startsWith(Document.ALLOW)) {
                        check(document, entry, known.get());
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
