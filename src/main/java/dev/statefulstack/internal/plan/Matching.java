package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.diff.ConfigVersions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds each object of one version in the other: by group, kind, namespace and name, as the API server does. A ConfigMap that
 * is named by its content is paired with the one that it replaces.
 */
public final class Matching {
    private Matching() {}

    /** In the order of the new version, followed by the removed objects. */
    public static List<Pair> of(List<Document> before, List<Document> after) {
        Map<String, Document> old = new LinkedHashMap<>();
        for (Document document : before) {
            old.put(document.key(), document);
        }
        Map<String, Document> found = new LinkedHashMap<>(ConfigVersions.predecessors(before, after));
        found.values().forEach(predecessor -> old.remove(predecessor.key()));
        for (Document document : after) {
            Document match = old.remove(document.key());
            if (match != null) {
                found.putIfAbsent(document.key(), match);
            }
        }
        for (Document document : after) {
            if (!found.containsKey(document.key())) {
                Document match = old.remove(withoutNamespace(document, old));
                if (match != null) {
                    found.put(document.key(), match);
                }
            }
        }
        List<Pair> pairs = new ArrayList<>();
        for (Document document : after) {
            pairs.add(new Pair(found.get(document.key()), document));
        }
        for (Document document : old.values()) {
            pairs.add(new Pair(document, null));
        }
        return pairs;
    }

    /** The key of the only object with the same name, where either manifest omits the namespace; otherwise empty. */
    private static String withoutNamespace(Document document, Map<String, Document> others) {
        String found = "";
        for (Map.Entry<String, Document> other : others.entrySet()) {
            Document candidate = other.getValue();
            boolean open =
                    document.namespace().isEmpty() || candidate.namespace().isEmpty();
            if (open
                    && candidate.name().equals(document.name())
                    && candidate.kind().equals(document.kind())
                    && candidate.group().equals(document.group())) {
                if (!found.isEmpty()) {
                    return "";
                }
                found = other.getKey();
            }
        }
        return found;
    }
}
