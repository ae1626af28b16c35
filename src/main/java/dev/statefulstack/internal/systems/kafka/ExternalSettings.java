package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.CallText;
import dev.statefulstack.internal.model.ServiceModel;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The state of an {@code ExternalAccess}: how clients outside Kubernetes reach each broker. */
public final class ExternalSettings {
    private final String host;
    private final @Nullable Integer firstPort;
    private final boolean keepsClientAddress;
    private final Map<String, String> annotations;
    private final ServiceModel.@Nullable Gateway gateway;
    private final @Nullable String className;
    private final String expression;

    private ExternalSettings(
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

    public static ExternalSettings loadBalancers(String hosts) {
        return new ExternalSettings(
                textOf(hosts), null, false, new TreeMap<>(), null, null, "loadBalancers(" + quote(hosts) + ")");
    }

    public static ExternalSettings nodePorts(String host, int firstPort) {
        return new ExternalSettings(
                textOf(host),
                firstPort,
                false,
                new TreeMap<>(),
                null,
                null,
                "nodePorts(" + quote(host) + ", " + firstPort + ")");
    }

    public static ExternalSettings gateway(String hosts, String namespace, String name) {
        return gateway(hosts, namespace, name, 443, "");
    }

    public static ExternalSettings gateway(String hosts, String namespace, String name, int port) {
        return gateway(hosts, namespace, name, port, ", " + port);
    }

    private static ExternalSettings gateway(String hosts, String namespace, String name, int port, String typedPort) {
        return new ExternalSettings(
                textOf(hosts),
                null,
                false,
                new TreeMap<>(),
                new ServiceModel.Gateway(textOf(namespace), textOf(name), port),
                null,
                "gateway(" + quote(hosts) + ", " + quote(namespace) + ", " + quote(name) + typedPort + ")");
    }

    public ExternalSettings annotation(String key, String text) {
        Map<String, String> more = new TreeMap<>(annotations);
        more.put(text == null ? "" : textOf(key), textOf(text));
        return new ExternalSettings(
                host,
                firstPort,
                keepsClientAddress,
                more,
                gateway,
                className,
                expression + ".annotation(" + quote(key) + ", " + quote(text) + ")");
    }

    public ExternalSettings keepClientAddress() {
        return new ExternalSettings(
                host, firstPort, true, annotations, gateway, className, expression + ".keepClientAddress()");
    }

    public ExternalSettings loadBalancerClass(String name) {
        return new ExternalSettings(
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
    public String host() {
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
