package dev.statefulstack.stack;

import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Adds the Services of a stack's {@link LoadBalancer}s. */
final class LoadBalancerModeler {
    private LoadBalancerModeler() {}

    static List<Setting<LoadBalancer>> calls(Settings settings) {
        List<Setting<LoadBalancer>> calls = new ArrayList<>(settings.options().given(LoadBalancer.OPTION));
        calls.addAll(settings.options().given(LoadBalancer.OF_POOLER));
        return calls;
    }

    /** Returns the client Service that the call exposes. */
    static ServiceModel target(Setting<LoadBalancer> call, StackModel model, Settings settings) {
        String name = settings.name() + (call.isCallOf(LoadBalancer.OF_POOLER) ? "-pooler" : "");
        return model.parts().services().stream()
                .filter(service -> service.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Adds a copy of each exposed client Service. It keeps the clients' addresses: they share their ports with the pods of the cluster, so
     * the NetworkPolicy must tell them apart.
     */
    static StackModel addTo(StackModel model, ServerBase<?> stack, Settings settings) {
        StackModel exposed = model;
        for (Setting<LoadBalancer> call : calls(settings)) {
            LoadBalancer balancer = call.get();
            ServiceModel clients = target(call, model, settings);
            Map<String, String> annotations = balancer.annotationsByKey();
            annotations.put(Labels.EXTERNAL_HOST, balancer.host);
            List<Port> named = clients.ports().stream()
                    .filter(port -> balancer.ports.contains(port.name()))
                    .toList();
            exposed = exposed.withService(new ServiceModel(
                    clients.name() + "-external",
                    ServiceModel.Kind.EXTERNAL,
                    clients.role(),
                    named.isEmpty()
                            ? clients.ports().stream().filter(stack::isExposed).toList()
                            : named,
                    new ServiceModel.ExternalExposure(
                            null,
                            null,
                            true,
                            annotations,
                            balancer.className,
                            List.copyOf(new TreeSet<>(balancer.ranges)),
                            null),
                    false));
        }
        return exposed;
    }
}
