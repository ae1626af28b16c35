package dev.statefulstack.kafka;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.systems.kafka.ExternalSettings;

/**
 * How clients outside the Kubernetes cluster reach the brokers. Kafka clients connect to each broker directly, so each
 * broker gets its own Service and advertised address. An additional Service is the bootstrap address.
 *
 * <pre>
 * {@code .external(ExternalAccess.loadBalancers("broker-{id}.kafka.example.com"))
 * .external(ExternalAccess.nodePorts("kafka.example.com", 31090))
 * }</pre>
 */
@CheckReturnValue
public final class ExternalAccess {
    final ExternalSettings value;

    ExternalAccess(ExternalSettings value) {
        this.value = value;
    }

    /**
     * Exposes the brokers through Services of type LoadBalancer: one per broker, and one for bootstrapping.
     *
     * @param hosts a pattern for the advertised host names, with <code>{id}</code> (the node id) or <code>{name}</code>
     *     (the pod name). The bootstrap host has {@code bootstrap} in place of the id:
     *     {@code broker-bootstrap.kafka.example.com}. The stack creates no DNS records; see {@link #annotation}.
     */
    public static ExternalAccess loadBalancers(String hosts) {
        return new ExternalAccess(ExternalSettings.loadBalancers(hosts));
    }

    /**
     * Exposes the brokers through Services of type NodePort: one per broker, and one for bootstrapping.
     *
     * @param host a host name that resolves to the Kubernetes nodes
     * @param firstPort the first broker's node port, which must end in its node id. The other brokers get the next ports,
     *     and the bootstrap Service the previous one: 31090 to 31092 and 31089 for ids 0 to 2, 31100 to 31102 and 31099
     *     for ids 100 to 102
     */
    public static ExternalAccess nodePorts(String host, int firstPort) {
        return new ExternalAccess(ExternalSettings.nodePorts(host, firstPort));
    }

    /**
     * Exposes the brokers through a Gateway's port 443, with a TLSRoute for each broker and one for bootstrapping. The stack needs TLS,
     * and the Gateway a TLS listener in the mode {@code Passthrough}.
     *
     * @param hosts a pattern for the host names, as in {@link #loadBalancers}. They must resolve to the Gateway
     * @param namespace the Gateway's namespace
     * @param name the Gateway's name
     */
    public static ExternalAccess gateway(String hosts, String namespace, String name) {
        return new ExternalAccess(ExternalSettings.gateway(hosts, namespace, name));
    }

    /** Exposes the brokers through another port of a Gateway. They advertise that port, and listen on their own. */
    public static ExternalAccess gateway(String hosts, String namespace, String name, int port) {
        return new ExternalAccess(ExternalSettings.gateway(hosts, namespace, name, port));
    }

    /**
     * Adds an annotation to each external Service, or replaces an earlier value.
     *
     * @param key such as {@code external-dns.alpha.kubernetes.io/hostname}
     * @param text the value, in which <code>{host}</code> is the Service's external host name, <code>{id}</code> the node
     *     id and <code>{name}</code> the pod name; <code>{{</code> and <code>}}</code> are literal braces
     */
    public ExternalAccess annotation(String key, String text) {
        return new ExternalAccess(value.annotation(key, text));
    }

    /**
     * Sets {@code externalTrafficPolicy: Local}, which preserves the client's source IP and saves a network hop. Only the
     * Kubernetes node that runs a broker then accepts its traffic; load balancers detect this with health checks.
     */
    public ExternalAccess keepClientAddress() {
        return new ExternalAccess(value.keepClientAddress());
    }

    /** Sets the {@code loadBalancerClass} of the Services of {@link #loadBalancers}, which selects their controller. */
    public ExternalAccess loadBalancerClass(String name) {
        return new ExternalAccess(value.loadBalancerClass(name));
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
