package dev.statefulstack.kafka;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.model.stack.ServiceModel;
import dev.statefulstack.stack.CallText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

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
    private final String host;
    private final @Nullable Integer firstPort;
    private final boolean keepsClientAddress;
    private final Map<String, String> annotations;
    private final ServiceModel.@Nullable Gateway gateway;
    private final @Nullable String className;
    private final String expression;

    private ExternalAccess(
            String host,
            @Nullable Integer firstPort,
            boolean keepsClientAddress,
            Map<String, String> annotations,
            ServiceModel.@Nullable Gateway gateway,
            @Nullable String className,
            String typed) {
        this.className = className;
        this.gateway = gateway;
        this.host = host;
        this.firstPort = firstPort;
        this.keepsClientAddress = keepsClientAddress;
        this.annotations = Collections.unmodifiableMap(new TreeMap<>(annotations));
        this.expression = typed;
    }

    /**
     * Exposes the brokers through Services of type LoadBalancer: one per broker, and one for bootstrapping.
     *
     * @param hosts a pattern for the advertised host names, with <code>{id}</code> (the node id) or <code>{name}</code>
     *     (the pod name). The bootstrap host has {@code bootstrap} in place of the id:
     *     {@code broker-bootstrap.kafka.example.com}. The stack creates no DNS records; see {@link #annotation}.
     */
    public static ExternalAccess loadBalancers(String hosts) {
        return new ExternalAccess(
                textOf(hosts), null, false, new TreeMap<>(), null, null, "loadBalancers(" + quote(hosts) + ")");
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
        return new ExternalAccess(
                textOf(host),
                firstPort,
                false,
                new TreeMap<>(),
                null,
                null,
                "nodePorts(" + quote(host) + ", " + firstPort + ")");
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
        return gateway(hosts, namespace, name, 443, "");
    }

    /** Exposes the brokers through another port of a Gateway. They advertise that port, and listen on their own. */
    public static ExternalAccess gateway(String hosts, String namespace, String name, int port) {
        return gateway(hosts, namespace, name, port, ", " + port);
    }

    private static ExternalAccess gateway(String hosts, String namespace, String name, int port, String typedPort) {
        return new ExternalAccess(
                textOf(hosts),
                null,
                false,
                new TreeMap<>(),
                new ServiceModel.Gateway(textOf(namespace), textOf(name), port),
                null,
                "gateway(" + quote(hosts) + ", " + quote(namespace) + ", " + quote(name) + typedPort + ")");
    }

    /**
     * Adds an annotation to each external Service, or replaces an earlier value.
     *
     * @param key such as {@code external-dns.alpha.kubernetes.io/hostname}
     * @param text the value, in which <code>{host}</code> is the Service's external host name, <code>{id}</code> the node
     *     id and <code>{name}</code> the pod name; <code>{{</code> and <code>}}</code> are literal braces
     */
    public ExternalAccess annotation(String key, String text) {
        Map<String, String> more = new TreeMap<>(annotations);
        more.put(text == null ? "" : textOf(key), textOf(text));
        return new ExternalAccess(
                host,
                firstPort,
                keepsClientAddress,
                more,
                gateway,
                className,
                expression + ".annotation(" + quote(key) + ", " + quote(text) + ")");
    }

    /**
     * Sets {@code externalTrafficPolicy: Local}, which preserves the client's source IP and saves a network hop. Only the
     * Kubernetes node that runs a broker then accepts its traffic; load balancers detect this with health checks.
     */
    public ExternalAccess keepClientAddress() {
        return new ExternalAccess(
                host, firstPort, true, annotations, gateway, className, expression + ".keepClientAddress()");
    }

    /** Sets the {@code loadBalancerClass} of the Services of {@link #loadBalancers}, which selects their controller. */
    public ExternalAccess loadBalancerClass(String name) {
        return new ExternalAccess(
                host,
                firstPort,
                keepsClientAddress,
                annotations,
                gateway,
                textOf(name),
                expression + ".loadBalancerClass(" + quote(name) + ")");
    }

    /** Maps null to an empty string, so that validation reports it together with all other mistakes. */
    static String textOf(@Nullable String text) {
        return text == null ? "" : text;
    }

    static String quote(@Nullable String text) {
        return text == null ? "null" : "\"" + text + "\"";
    }

    /** The external host name, which may contain placeholders. */
    String host() {
        return host;
    }

    /** The first broker's node port; null for load balancers. */
    @Nullable
    Integer firstPort() {
        return firstPort;
    }

    /** Null unless the brokers are behind a Gateway. */
    ServiceModel.@Nullable Gateway parent() {
        return gateway;
    }

    @Nullable
    String className() {
        return className;
    }

    boolean keepsClientAddress() {
        return keepsClientAddress;
    }

    Map<String, String> annotations() {
        return annotations;
    }

    /** Returns the lines for the stack's record of calls. */
    List<String> calls() {
        List<String> links = new ArrayList<>();
        annotations.forEach((key, value) -> links.add(CallText.ofSetting("annotation", key, value)));
        if (keepsClientAddress) {
            links.add(CallText.of("keepClientAddress"));
        }
        if (className != null) {
            links.add(CallText.of("loadBalancerClass", className));
        }
        String factory = gateway != null
                ? CallText.of("gateway", host, gateway.namespace(), gateway.name(), gateway.port())
                : firstPort != null ? CallText.of("nodePorts", host, firstPort) : CallText.of("loadBalancers", host);
        return CallText.ofChain("external", "ExternalAccess." + factory, links);
    }

    /** The Java expression that built this object, for findings. */
    @Override
    public String toString() {
        return "ExternalAccess." + expression;
    }
}
