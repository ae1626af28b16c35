package dev.statefulstack.stack;

import dev.statefulstack.internal.generate.ServiceName;
import dev.statefulstack.internal.manifest.IngressPolicy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An index of one environment's stacks by their Services. */
final class EnvironmentServices {
    private final String name;
    private final boolean isOnly;
    private final List<Links> stacks;
    private final Map<ServiceName, Links> owners = new LinkedHashMap<>();
    private final Map<String, List<ServiceName>> byName = new LinkedHashMap<>();
    private final Map<String, List<IngressPolicy>> policies = new HashMap<>();
    private final Map<String, Links> formerOwners = new HashMap<>();

    /** @param isOnly whether the project has no other environment */
    EnvironmentServices(String name, List<Links> stacks, boolean isOnly) {
        this.name = name;
        this.isOnly = isOnly;
        this.stacks = stacks;
        for (Links stack : stacks) {
            stack.removedHosts().forEach(host -> formerOwners.put(host, stack));
            if (!stack.policies().isEmpty()) {
                policies.computeIfAbsent(stack.stack().namespace(), first -> new ArrayList<>())
                        .addAll(stack.policies());
            }
            for (ServiceName service : stack.services()) {
                if (owners.putIfAbsent(service, stack) == null) {
                    byName.computeIfAbsent(service.name(), known -> new ArrayList<>(1))
                            .add(service);
                }
            }
        }
    }

    String name() {
        return name;
    }

    List<Links> stacks() {
        return stacks;
    }

    /** Returns the stack that has this Service, or null. */
    @Nullable
    Links owner(ServiceName service) {
        return owners.get(service);
    }

    /** The NetworkPolicies among the custom objects of a namespace. */
    List<IngressPolicy> policies(String namespace) {
        return policies.getOrDefault(namespace, List.of());
    }

    /** Returns the Services with this name, in all namespaces. */
    List<ServiceName> withName(String service) {
        return byName.getOrDefault(service, List.of());
    }

    /** Returns the stack from which {@code development()} removed this host, or null. */
    @Nullable
    Links formerOwner(String host) {
        return formerOwners.get(host);
    }

    /** Names the environment in a message. */
    @Override
    public String toString() {
        if (name.isEmpty()) {
            return isOnly ? "this environment" : Environments.title(name);
        }
        return "the environment " + name;
    }
}
