package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.ServiceAddress;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Which stack is a client of which: its workloads or ConfigMaps name the other's Services. Stacks are their {@link Document#stackId}. */
public final class StackDependencies {

    /** The stack of each Service. */
    private final Map<ServiceAddress, String> services = new HashMap<>();

    private final Map<String, Set<String>> needs = new HashMap<>();

    private StackDependencies() {}

    /** Reads each document once. */
    public static StackDependencies of(List<Document> documents) {
        StackDependencies found = new StackDependencies();
        documents.stream()
                .filter(each -> each.kind().equals("Service"))
                .forEach(service -> found.services.put(ServiceAddress.of(service), service.stackId()));
        documents.stream()
                .filter(each ->
                        List.of("StatefulSet", "Deployment", "ConfigMap").contains(each.kind()))
                .forEach(found::scan);
        return found;
    }

    private void scan(Document client) {
        String stack = client.stackId();
        ServiceAddress.in(client.runtimeTexts()).stream()
                .map(address -> services.getOrDefault(address, stack))
                .filter(server -> !server.equals(stack))
                .forEach(server ->
                        needs.computeIfAbsent(stack, first -> new TreeSet<>()).add(server));
    }

    /** Returns the other stacks whose Services this one names. */
    public Set<String> needs(String stack) {
        return needs.getOrDefault(stack, Collections.emptySet());
    }
}
