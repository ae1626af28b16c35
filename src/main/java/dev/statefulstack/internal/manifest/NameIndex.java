package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the objects whose strings have one of the {@link Documents#names}. A namespace is indexed on first use: most never are. */
final class NameIndex {
    private final Map<String, List<Document>> byNamespace;
    private final Function<Document, @Nullable Node> searched;
    private final Map<String, Map<String, Set<Document>>> indexes = new HashMap<>();

    /** @param searched returns the part of an object to search; null for none */
    NameIndex(Map<String, List<Document>> byNamespace, Function<Document, @Nullable Node> searched) {
        this.byNamespace = byNamespace;
        this.searched = searched;
    }

    Set<Document> naming(String namespace, String name) {
        return indexes.computeIfAbsent(namespace, this::index).getOrDefault(name, Collections.emptySet());
    }

    private Map<String, Set<Document>> index(String namespace) {
        Map<String, Set<Document>> index = new HashMap<>();
        for (Document document : byNamespace.getOrDefault(namespace, List.of())) {
            Node from = searched.apply(document);
            if (from != null) {
                Set<String> names = new HashSet<>();
                for (ScalarNode scalar : from.scalars()) {
                    names.addAll(Documents.names(scalar.text()));
                }
                for (String name : names) {
                    index.computeIfAbsent(name, first -> new LinkedHashSet<>()).add(document);
                }
            }
        }
        return index;
    }
}
