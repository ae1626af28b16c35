package dev.statefulstack.lint;

import dev.statefulstack.check.Nearest;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.tree.MapNode;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Validates the annotations that silence rules. */
final class AllowAnnotations {
    private static final Rule UNKNOWN = Rule.warning(
            "allow-unknown-rule", "the id does not match any rule, so nothing is silenced", "statefulstack");
    private static final Rule IMPOSSIBLE = Rule.warning(
            "allow-impossible",
            "this rule cannot be silenced, because a manifest that violates it is unusable",
            "statefulstack");
    private static final Rule WITHOUT_REASON = Rule.warning(
            "allow-without-reason", "reviewers need to know why the rule does not apply here", "statefulstack");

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
        Rule rule = known.get(id);
        String path = "metadata.annotations " + entry.key().text();
        if (rule == null && document.isGenerated()) {
            // The stack has validated the id, also against the rules for options and environments.
            return;
        }
        if (rule == null) {
            String near = Nearest.to(id, known.keySet());
            document.report(
                    UNKNOWN,
                    entry.key(),
                    path,
                    "there is no rule '" + id + "'",
                    near.isEmpty() ? "use an id that 'statefulstack explain' lists" : "did you mean " + near + "?");
        } else if (!rule.canBeSilenced()) {
            document.report(
                    IMPOSSIBLE, entry.key(), path, "'" + id + "' cannot be silenced", "fix what the rule reports");
        }
        if (Nodes.text(entry.value()).isBlank()) {
            document.report(
                    WITHOUT_REASON, entry.key(), path, "the reason is empty", "write why the rule does not apply here");
        }
    }
}
