package dev.statefulstack.stack;

import dev.statefulstack.plan.Labels;
import dev.statefulstack.plan.Plan;
import dev.statefulstack.plan.ServicePlan;
import java.util.Collections;
import java.util.List;
import java.util.TreeSet;

/**
 * One address for clients outside the Kubernetes cluster, for systems whose clients need no particular member.
 *
 * @param ranges the clients' addresses in CIDR notation
 */
record LoadBalancer(String host, List<String> ranges) {
    static final Option<LoadBalancer> OPTION = Option.holding("external", "ranges", LoadBalancer::ranges);

    /**
     * Adds a copy of the stack's client Service. It keeps the clients' addresses: they share their ports with the pods of the cluster, so
     * the NetworkPolicy must tell them apart.
     */
    static Plan addTo(Plan plan, ServerBase<?> stack, Settings settings) {
        LoadBalancer balancer = settings.options().find(OPTION);
        if (balancer == null) {
            return plan;
        }
        ServicePlan clients = plan.parts().services().stream()
                .filter(service -> service.name().equals(settings.name()))
                .findFirst()
                .orElseThrow();
        ServicePlan.ExternalExposure exposure = new ServicePlan.ExternalExposure(
                null,
                null,
                true,
                Collections.singletonMap(Labels.EXTERNAL_HOST, balancer.host),
                List.copyOf(new TreeSet<>(balancer.ranges)),
                null);
        return plan.withService(new ServicePlan(
                settings.name() + "-external",
                ServicePlan.Kind.EXTERNAL,
                clients.role(),
                clients.ports().stream().filter(stack::isExposed).toList(),
                exposure,
                false));
    }
}
