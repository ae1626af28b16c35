package dev.statefulstack.internal.plan.action;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.text.values.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The objects of a kubectl call: those of one type with these names, or those that match a label selector.
 *
 * @param selector empty if there are names
 */
public record Selection(List<ResourceType> types, List<String> names, String selector) {
    public Selection {
        types = List.copyOf(types);
        names = List.copyOf(names);
    }

    public static Selection of(Document document) {
        return named(ResourceType.of(document), document.name());
    }

    public static Selection named(ResourceType type, String name) {
        return named(type, List.of(name));
    }

    public static Selection named(ResourceType type, List<String> names) {
        return new Selection(List.of(type), names, "");
    }

    public static Selection matching(String selector, ResourceType... types) {
        return new Selection(List.of(types), List.of(), selector);
    }

    /** Returns the arguments of {@code kubectl get} that read them. */
    public List<String> query() {
        return names.isEmpty() ? List.of(type(), "--selector=" + selector) : paths();
    }

    /** Returns {@code pod a b}, or {@code pod -l app=a}. */
    List<String> words() {
        return names.isEmpty() ? List.of(type(), "-l", selector) : Lists.concat(List.of(type()), names);
    }

    /** Returns {@code pod/a pod/b}. */
    List<String> paths() {
        return names.stream().map(name -> type() + "/" + name).toList();
    }

    private String type() {
        return types.stream().map(ResourceType::word).collect(Collectors.joining(","));
    }

    /** Whether none is missing among those that were read, and each passes the test. */
    public boolean allMatch(List<Document> found, Predicate<Document> test) {
        return found.size() >= Math.max(1, names.size()) && found.stream().allMatch(test);
    }

    /** Returns the permissions to read them, and those for the verbs. */
    List<Permission> permissions(String namespace, String... verbs) {
        List<Permission> all = new ArrayList<>();
        for (ResourceType type : types) {
            all.addAll(type.permissions(namespace, names.isEmpty() ? "list" : "get"));
            all.addAll(type.permissions(namespace, verbs));
        }
        return all;
    }
}
