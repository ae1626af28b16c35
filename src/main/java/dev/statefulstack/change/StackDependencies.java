package dev.statefulstack.change;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.tree.ListNode;
import dev.statefulstack.tree.MapNode;
import dev.statefulstack.tree.Node;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Which stack is a client of which: its workloads or ConfigMaps name the other's Services. Stacks are their {@link Document#stackId}. */
@Internal
public final class StackDependencies {
    private static final Pattern ADDRESS = Pattern.compile("(?<![\\w-])([\\w-]++\\.[\\w-]++)\\.svc");

    /** The stack of each Service, by its name and namespace. */
    private final Map<String, String> services = new HashMap<>();

    private final Map<String, Set<String>> needs = new HashMap<>();

    private StackDependencies() {}

    /** Reads each document once. */
    public static StackDependencies of(List<Document> documents) {
        StackDependencies found = new StackDependencies();
        documents.stream()
                .filter(each -> each.kind().equals("Service"))
                .forEach(service -> found.services.put(service.name() + "." + service.namespace(), service.stackId()));
        documents.stream()
                .filter(each ->
                        List.of("StatefulSet", "Deployment", "ConfigMap").contains(each.kind()))
                .forEach(each -> found.scan(each.stackId(), each.root()));
        return found;
    }

    private void scan(String stack, Node node) {
        if (node instanceof MapNode map) {
            map.entries().forEach(entry -> scan(stack, entry.value()));
        } else if (node instanceof ListNode list) {
            list.items().forEach(item -> scan(stack, item));
        } else if (Nodes.text(node).contains(".svc")) {
            ADDRESS.matcher(Nodes.text(node))
                    .results()
                    .map(address -> services.getOrDefault(address.group(1), stack))
                    .filter(server -> !server.equals(stack))
                    .forEach(server -> needs.computeIfAbsent(stack, first -> new TreeSet<>())
                            .add(server));
        }
    }

    /** Returns the other stacks whose Services this one names. */
    public Set<String> needs(String stack) {
        return needs.getOrDefault(stack, Collections.emptySet());
    }
}
