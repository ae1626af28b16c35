package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The part of a file that is applied only when the servers have new passwords.
 *
 * @param documents empty if the file has no such clients, or no label distinguishes them from the servers
 * @param label empty where the whole file is deferred
 */
record DeferredClients(List<Document> documents, String label, Set<String> values) {
    private static final DeferredClients NONE = new DeferredClients(List.of(), "", Collections.emptySet());

    /**
     * @param clients by {@link Document#key}
     * @param servers likewise: what must not be deferred
     */
    static DeferredClients in(List<Document> file, Set<String> clients, Set<String> servers) {
        List<Document> first = those(file, servers);
        List<Document> last = those(file, clients).stream()
                .filter(document -> !servers.contains(document.key()))
                .toList();
        if (last.isEmpty()) {
            return NONE;
        }
        if (first.isEmpty()) {
            return new DeferredClients(file, "", Collections.emptySet());
        }
        Set<String> labels = new LinkedHashSet<>(List.of(Labels.INSTANCE));
        labels.addAll(new TreeSet<>(
                Nodes.strings(last.getFirst().root(), "metadata", "labels").keySet()));
        for (String label : labels) {
            Set<String> values = new TreeSet<>();
            last.forEach(document -> values.add(value(document, label)));
            if (!values.contains("") && first.stream().noneMatch(document -> values.contains(value(document, label)))) {
                return new DeferredClients(
                        file.stream()
                                .filter(document -> values.contains(value(document, label)))
                                .toList(),
                        label,
                        values);
            }
        }
        return NONE;
    }

    private static List<Document> those(List<Document> file, Set<String> keys) {
        return file.stream().filter(document -> keys.contains(document.key())).toList();
    }

    private static String value(Document document, String label) {
        return Nodes.text(document.root(), "metadata", "labels", label);
    }

    /** Whether the document of the file is applied with the clients. */
    boolean has(Document document) {
        return label.isEmpty() ? !documents.isEmpty() : values.contains(value(document, label));
    }

    /** The label selector for the clients; empty for the whole file. */
    String selector() {
        return selector(" in (");
    }

    /** The label selector for everything else; empty where none is needed. */
    String others() {
        return selector(" notin (");
    }

    private String selector(String operator) {
        return label.isEmpty() ? "" : label + operator + String.join(",", values) + ")";
    }
}
