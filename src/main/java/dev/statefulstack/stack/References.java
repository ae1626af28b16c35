package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.Caller;
import dev.statefulstack.internal.generate.ServiceName;
import dev.statefulstack.internal.lint.checks.CalledServices;
import dev.statefulstack.internal.manifest.Document;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds addresses that point outside their environment. For example, {@code KAFKA.clientView()} on a base stack that all environments
 * share returns {@code kafka.default}.
 *
 * <p>Strings may reference Services from operators and other repositories. So a Service that no stack has is reported only if the address
 * came from a client view, or if another environment has a Service with that name.
 */
final class References {
    private static final String DNS = "Kubernetes documentation: DNS for Services and Pods";

    private static final Rule OTHER_NAMESPACE = Rule.error(
                    "service-of-other-namespace", "the address points to a different cluster, or does not resolve", DNS)
            .replacing("peer-wrong-namespace");
    private static final Rule OTHER_ENVIRONMENT = Rule.warning(
            "service-of-other-environment", "clients in one environment would read and write the data of another", DNS);
    private static final Rule NOT_THERE = Rule.warning(
            "service-not-in-environment", "the name does not resolve, unless the Service is created elsewhere", DNS);

    private static final Rule REMOVED = Rule.error(
            "address-not-in-development",
            "the address belongs to the full-size stack, and does not resolve in a development environment",
            DNS);
    private static final Rule OUTDATED_VIEW = Rule.error(
            "client-view-before-secure",
            "the client has the port and protocol of the open server, and neither its CA nor credentials",
            "statefulstack");
    private static final Rule CLIENT_BLOCKED = Rule.warning(
            "client-kept-out",
            "the NetworkPolicy drops the client's connections, which then time out",
            "Kubernetes documentation: Network Policies");

    private final List<EnvironmentServices> environments;
    private final boolean areAll;
    private final List<Finding> findings = new ArrayList<>();

    /** @param areAll whether these are all environments of the project */
    private References(List<EnvironmentServices> environments, boolean areAll) {
        this.environments = environments;
        this.areAll = areAll;
    }

    static List<Finding> check(List<EnvironmentServices> environments, boolean areAll) {
        References references = new References(environments, areAll);
        Set<String> namespaces = new HashSet<>();
        namespaces.add("default");
        for (EnvironmentServices environment : environments) {
            for (Links stack : environment.stacks()) {
                namespaces.add(stack.stack().namespace());
            }
        }
        for (EnvironmentServices environment : environments) {
            for (Links stack : environment.stacks()) {
                for (ServiceName service : stack.named().full()) {
                    references.check(environment, stack, service);
                }
                for (ServiceName service : stack.named().maybe()) {
                    if (namespaces.contains(service.namespace())
                            && !stack.named().full().contains(service)) {
                        references.check(environment, stack, service);
                    }
                }
            }
        }
        return references.findings;
    }

    private void check(EnvironmentServices environment, Links stack, ServiceName service) {
        if (isRemoved(environment, stack, service)) {
            return;
        }
        Links owner = environment.owner(service);
        if (owner == null) {
            leavesEnvironment(environment, stack, service);
            return;
        }
        if (owner != stack && stack.hasOutdatedView(service, owner)) {
            add(
                    OUTDATED_VIEW,
                    stack,
                    service,
                    "the address was taken before the environment secured "
                            + owner.stack().name(),
                    "call .secure() on that stack before .clientView(), and pass its .ca(), .username(login) and"
                            + " .password(login)");
            return;
        }
        for (Caller caller : stack.callers(service)) {
            if (owner != stack && !owner.admits(caller, environment.policies(service.namespace()))) {
                reportBlockedClient(stack, caller, owner.stack().name(), service);
            }
        }
        Set<String> open = owner.ports(service);
        for (String port : stack.named().ports(service)) {
            if (!open.isEmpty() && !open.contains(port)) {
                add(
                        CalledServices.PORT,
                        stack,
                        service,
                        service + " has no port " + port + "; it has " + String.join(", ", open),
                        "take the address from this environment's fully configured stack: options such as .tls(secret) change"
                                + " the port");
            }
        }
    }

    private void reportBlockedClient(Links stack, Caller caller, String server, ServiceName service) {
        String what = "the NetworkPolicy of " + server + " blocks this client";
        if (!stack.isCustom()) {
            add(
                    CLIENT_BLOCKED,
                    stack,
                    service,
                    what,
                    "call .clientsFrom(...) with this stack, or with its namespace, on " + server);
        } else if (!stack.allows(CLIENT_BLOCKED)) {
            String label = caller.pods().stream()
                    .flatMap(labels -> labels.entrySet().stream())
                    .min(Map.Entry.comparingByKey())
                    .map(first -> "\"" + first.getKey() + "\", \"" + first.getValue() + "\")")
                    .orElse("key, value), with a label of the pods,");
            findings.add(stack.finding(
                    CLIENT_BLOCKED,
                    caller,
                    what,
                    "call .clientsFrom(\"" + caller.namespace() + "\", " + label + " on " + server
                            + ", or allow the pods with a NetworkPolicy in .with(...)"));
        }
    }

    /** Reports an address that {@code development()} removed, and returns whether there is one. */
    private boolean isRemoved(EnvironmentServices environment, Links stack, ServiceName service) {
        for (String host : stack.named().hosts(service)) {
            Links former = environment.formerOwner(host);
            if (former != null && former != stack) {
                add(
                        REMOVED,
                        stack,
                        service,
                        "development() shrinks " + former.stack().name() + " to one member, which removes " + host,
                        "take the address from the small stack:"
                                + " Environment.only(stack).development().stacks().get(0).clientView()");
                return true;
            }
        }
        return false;
    }

    private void leavesEnvironment(EnvironmentServices environment, Links stack, ServiceName service) {
        ServiceName meant = intendedService(environment, stack, service);
        EnvironmentServices other = meant == null ? other(service) : null;
        if (meant != null) {
            Links owner = Objects.requireNonNull(environment.owner(meant));
            add(
                    OTHER_NAMESPACE,
                    stack,
                    service,
                    environment + " has no " + service + "; it has " + meant,
                    "take the address from the stack that has .namespace(\"" + meant.namespace() + "\")"
                            + (owner.place().isEmpty() ? "" : " (" + owner.place() + ")") + ", or write " + meant
                            + ".svc");
        } else if (other != null) {
            if (Objects.requireNonNull(other.owner(service)).allows(OTHER_ENVIRONMENT)) {
                // A stack that several environments share needs to allow the rule only once.
                return;
            }
            add(
                    OTHER_ENVIRONMENT,
                    stack,
                    service,
                    environment + " has no " + service + "; " + other + " has it",
                    "add a stack with this Service to " + environment + ", and take the address from that one");
        } else if (areAll && (stack.isFromStack(service) || isForgotten(environment, service))) {
            add(
                    NOT_THERE,
                    stack,
                    service,
                    "no stack of " + environment + " has the Service " + service,
                    "add the stack that the address comes from to " + environment);
        }
    }

    private void add(Rule rule, Links stack, ServiceName service, String what, String fix) {
        if (!stack.allows(rule)) {
            String allow = stack.isCustom()
                    ? "add the annotation " + Document.ALLOW + rule.id()
                    : ".allow(\"" + rule.id() + "\", reason)";
            findings.addAll(stack.findings(rule, service, what, fix + "; if " + service + " is intended, " + allow));
        }
    }

    /** Returns the Service with the same name in this environment, preferring the caller's namespace. */
    private static @Nullable ServiceName intendedService(
            EnvironmentServices environment, Links stack, ServiceName service) {
        ServiceName near = new ServiceName(service.name(), stack.stack().namespace());
        if (stack.services().contains(near)) {
            // A reference to the stack's own name in another namespace is intentional: a mirror, or a forwarding
            // collector.
            return null;
        }
        List<ServiceName> called = environment.withName(service.name());
        return environment.owner(near) != null ? near : called.isEmpty() ? null : called.getFirst();
    }

    /** Whether the other environments have a Service of that name, and this one has none. */
    private boolean isForgotten(EnvironmentServices environment, ServiceName service) {
        return environment.withName(service.name()).isEmpty()
                && environments.stream()
                        .anyMatch(other -> !other.withName(service.name()).isEmpty());
    }

    private @Nullable EnvironmentServices other(ServiceName service) {
        for (EnvironmentServices environment : environments) {
            if (environment.owner(service) != null) {
                return environment;
            }
        }
        return null;
    }
}
