package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.Node;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Stacks with one name in several namespaces of one file. They have the same labels, so no selector tells them apart. */
final class Namesakes {
    private static final int NAMESPACE_OFFSET = "  namespace: ".length();

    private Namesakes() {}

    /** Returns the files that have some, if a printed command can take one namespace from them. */
    static Set<String> files(List<Document> manifests) {
        Map<List<String>, String> namespaces = new HashMap<>();
        Set<String> files = new HashSet<>();
        Set<String> unfit = new HashSet<>(List.of(""));
        for (Document document : manifests) {
            if (document.namespace().isEmpty()) {
                continue;
            }
            String file = StepOrder.file(document);
            String instance = StepGroupOrder.instance(document);
            String first = namespaces.putIfAbsent(List.of(file, instance), document.namespace());
            if (!instance.isEmpty() && first != null && !first.equals(document.namespace())) {
                files.add(file);
            }
            if (!isInBlockStyle(document)) {
                unfit.add(file);
            }
        }
        files.removeAll(unfit);
        return files;
    }

    private static boolean isInBlockStyle(Document document) {
        Node namespace = Nodes.find(document.root(), "metadata", "namespace");
        return document.kustomized() != null
                || (namespace != null
                        && document.root().position().column() == 1
                        && namespace.position().column() == 1 + NAMESPACE_OFFSET);
    }
}
