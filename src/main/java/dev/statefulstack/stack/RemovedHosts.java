package dev.statefulstack.stack;

import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.model.Dns;
import dev.statefulstack.internal.model.StackModel;
import java.util.HashSet;
import java.util.Set;

/** Finds the DNS names that a stack loses in a development environment. Clients may have taken them from the full-size stack. */
final class RemovedHosts {
    private RemovedHosts() {}

    /** Returns names such as {@code cache-sentinel.dev} and {@code kafka-1.kafka-headless.dev}. */
    static Set<String> of(AnyStack stack) {
        Set<String> removed = new HashSet<>();
        if (stack instanceof StackBase<?> small) {
            StackBase<?> full = small.options().find(CommonOptions.FULL_SIZE);
            if (full != null) {
                removed.addAll(hosts(full));
                removed.removeAll(hosts(small));
            }
        }
        return removed;
    }

    private static Set<String> hosts(StackBase<?> stack) {
        Set<String> hosts = new HashSet<>();
        // An invalid stack has no model, and has given out no address.
        StackModel model = Pipeline.untilModel(stack).computedModel();
        if (model != null) {
            Dns dns = new Dns(model.target());
            model.parts().services().forEach(service -> hosts.add(withoutDomain(dns.service(service.name()))));
            model.groups()
                    .forEach(group ->
                            group.identity().members(dns).forEach(member -> hosts.add(withoutDomain(member.host()))));
        }
        return hosts;
    }

    private static String withoutDomain(String host) {
        return host.substring(0, host.lastIndexOf(".svc."));
    }
}
