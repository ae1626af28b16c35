package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Port;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One Service for the pods of a role.
 *
 * @param external the external access; null for a cluster-internal Service
 * @param isIpv6Only whether it has only IPv6 addresses, also in a cluster whose primary IP family is IPv4
 */
public record ServiceModel(
        String name,
        Kind kind,
        PodRole role,
        List<Port> ports,
        @Nullable ExternalExposure external,
        boolean isIpv6Only) {
    public enum Kind {
        /** Headless, with a DNS name for each member. It includes unready members, which must find each other to become ready. */
        MEMBERS,
        /** Headless, with the addresses of all ready pods, for client-side load balancing. */
        BACKENDS,
        /** ClusterIP: one address for all ready pods. */
        CLIENTS,
        /** LoadBalancer, NodePort or the backend of a Gateway, for one member or for all ready pods. */
        EXTERNAL
    }

    /**
     * Access from outside the Kubernetes cluster.
     *
     * @param member the only pod behind the Service, or null for all
     * @param nodePort the node port; null for a LoadBalancer
     * @param keepsClientAddress whether to preserve the client's source IP; nodes without a member then drop the traffic
     * @param annotations the Service's annotations, such as those for load balancer and DNS controllers
     * @param loadBalancerClass selects the load balancer's controller; null for the cluster's default
     * @param sourceRanges the only addresses that may connect, in CIDR notation; empty for all
     * @param route the way through a Gateway, in place of a load balancer; null for none
     */
    public record ExternalExposure(
            @Nullable String member,
            @Nullable Integer nodePort,
            boolean keepsClientAddress,
            Map<String, String> annotations,
            @Nullable String loadBalancerClass,
            List<String> sourceRanges,
            @Nullable Route route) {
        public ExternalExposure {
            annotations = Collections.unmodifiableMap(new TreeMap<>(annotations));
        }
    }

    /** The listeners of a Gateway on one port, which pass TLS through. */
    public record Gateway(String namespace, String name, int port) {}

    /** A TLSRoute for one host name. */
    public record Route(Gateway gateway, String host) {
        public static final String API_VERSION = "gateway.networking.k8s.io/v1";
        public static final String KIND = "TLSRoute";
    }

    public ServiceModel {
        ports = List.copyOf(ports);
        if ((kind == Kind.EXTERNAL) != (external != null)) {
            throw new IllegalArgumentException(name + " must have external access if and only if its kind is OUTSIDE");
        }
    }

    /** Creates a cluster-internal Service. */
    public ServiceModel(String name, Kind kind, PodRole role, List<Port> ports) {
        this(name, kind, role, ports, null, false);
    }

    /** Returns the only addresses outside the Kubernetes cluster that may connect; empty if the Service sets no such limit. */
    public List<String> sourceRanges() {
        return external == null ? List.of() : external.sourceRanges();
    }

    public ServiceModel ipv6Only() {
        return new ServiceModel(name, kind, role, ports, external, true);
    }

    public static ServiceModel external(String name, PodRole role, Port port, ExternalExposure outside) {
        return new ServiceModel(name, Kind.EXTERNAL, role, List.of(port), outside, false);
    }
}
