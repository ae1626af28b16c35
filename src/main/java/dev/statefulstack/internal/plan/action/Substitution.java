package dev.statefulstack.internal.plan.action;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;

/**
 * Replaces a word in StatefulSets while they are applied. Jobs keep it, because no later apply could change their pods. Both words consist
 * of letters, digits and {@code .=-}.
 */
public record Substitution(String word, String replacement) {
    /** Returns a copy with the replacement in all values, or any other kind as it is. */
    public Document in(Document document) {
        if (!document.kind().equals("StatefulSet")) {
            return document;
        }
        return new Document(
                (MapNode) document.root().withScalars(this::in),
                document.origin(),
                document.namespace(),
                document.kustomized());
    }

    private Node in(ScalarNode scalar) {
        return scalar.text().contains(word) ? ScalarNode.string(scalar.text().replace(word, replacement)) : scalar;
    }

    /** Returns the shell filter with the same effect. */
    String filter() {
        return "sed " + KubectlText.word("/^kind: StatefulSet/,/^---/s/" + word + "/" + replacement + "/g");
    }
}
