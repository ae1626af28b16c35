package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Builds in-cluster DNS names. No other class does.
 *
 * <p>Manifests always use fully qualified names. They have five dots, so resolvers skip the search list; they work from every
 * namespace; and certificates can contain them. Source: Kubernetes DNS specification; kubelet {@code ndots:5}.
 */
public record Dns(TargetCluster target) {
    /** {@code kafka.production.svc.cluster.local}. */
    public String service(String service) {
        return shortService(service) + "." + target.clusterDomain();
    }

    /** {@code kafka.production.svc}: certificates list this name in addition to the full one. */
    public String shortService(String service) {
        return service + "." + target.namespace() + ".svc";
    }

    /** {@code kafka-0.kafka-headless.production.svc.cluster.local}. */
    public String member(String member, String headless) {
        return shortMember(member, service(headless));
    }

    /** {@code kafka-0.kafka-headless}, which resolves only in the same namespace. */
    public String shortMember(String member, String headless) {
        return member + "." + headless;
    }

    /**
     * Returns the names that the members' certificate needs. A wildcard matches one DNS label, here the pod name.
     *
     * @param headless the headless Services
     * @param services the client Services
     */
    public List<String> certificateNames(List<String> headless, String... services) {
        List<String> names = new ArrayList<>();
        for (String members : headless) {
            names.add(member("*", members));
            names.add(shortMember("*", shortService(members)));
        }
        for (String service : services) {
            String inOtherNamespaces = service + "." + target.namespace();
            names.addAll(List.of(service(service), shortService(service), inOtherNamespaces, service));
        }
        return names;
    }

    /** {@code _kafka._tcp.kafka-headless.production.svc.cluster.local}. */
    public String srv(Port port, String service) {
        return "_" + port.name() + "._" + port.protocol().toString().toLowerCase(Locale.ROOT) + "." + service(service);
    }
}
