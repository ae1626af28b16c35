package dev.statefulstack.stack;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One address for clients outside the Kubernetes cluster, for systems whose clients need no particular member. Each call returns a copy.
 *
 * <pre>{@code
 * db.external(LoadBalancer.of("db.example.com", "10.20.0.0/16")
 *         .annotation("networking.gke.io/load-balancer-type", "Internal"))
 * }</pre>
 */
@CheckReturnValue
public final class LoadBalancer {
    static final Option<LoadBalancer> OPTION = Option.holding("external", "ranges", balancer -> balancer.ranges);
    static final Option<LoadBalancer> OF_POOLER =
            Option.holding("externalPooler", "ranges", balancer -> balancer.ranges);

    final String host;
    final List<String> ranges;
    final List<KeyValue> annotations;
    final @Nullable String className;

    /** Empty for the system's default. */
    final List<String> ports;

    private final String expression;

    private LoadBalancer(
            String host,
            List<String> ranges,
            List<KeyValue> annotations,
            @Nullable String className,
            List<String> ports,
            String expression) {
        this.host = host;
        this.ranges = ranges;
        this.annotations = annotations;
        this.className = className;
        this.ports = ports;
        this.expression = expression;
    }

    /**
     * Creates a load balancer that admits these address ranges.
     *
     * @param host the DNS name that clients connect to
     * @param ranges in CIDR notation, such as {@code 203.0.113.0/24}
     */
    public static LoadBalancer of(String host, String... ranges) {
        List<String> all = joined(strings(host), strings(ranges));
        return new LoadBalancer(
                all.getFirst(), strings(ranges), List.of(), null, List.of(), "LoadBalancer" + call("of", all));
    }

    /** Adds an annotation to the Service, or replaces its value. */
    public LoadBalancer annotation(String key, String value) {
        KeyValue entry = key == null || value == null ? new KeyValue("", "") : new KeyValue(key, value);
        return new LoadBalancer(
                host,
                ranges,
                joined(annotations, List.of(entry)),
                className,
                ports,
                expression + call("annotation", strings(key, value)));
    }

    /** Sets the Service's {@code loadBalancerClass}, which selects the controller. Changing it recreates the load balancer. */
    public LoadBalancer loadBalancerClass(String name) {
        return new LoadBalancer(
                host,
                ranges,
                annotations,
                Objects.requireNonNullElse(name, ""),
                ports,
                expression + call("loadBalancerClass", strings(name)));
    }

    /** Exposes only these ports of the client Service, such as {@code mqtts} and {@code management}. Calls add up. */
    public LoadBalancer ports(String... names) {
        List<String> given = strings(names).isEmpty() ? List.of("") : strings(names);
        return new LoadBalancer(
                host, ranges, annotations, className, joined(ports, given), expression + call("ports", strings(names)));
    }

    /** Returns the last value of each annotation. */
    Map<String, String> annotationsByKey() {
        Map<String, String> byKey = new TreeMap<>();
        annotations.forEach(entry -> byKey.put(entry.key(), entry.value()));
        return byKey;
    }

    /** Maps null to an empty string, so that validation reports it together with all other mistakes. */
    private static List<String> strings(String... arguments) {
        return arguments == null
                ? List.of("")
                : Stream.of(arguments)
                        .map(each -> Objects.requireNonNullElse(each, ""))
                        .toList();
    }

    private static <T> List<T> joined(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static String call(String method, List<String> arguments) {
        return arguments.stream()
                .map(each -> '"' + each + '"')
                .collect(Collectors.joining(", ", "." + method + "(", ")"));
    }

    /** Returns the Java expression that built this object, for findings. */
    @Override
    public String toString() {
        return expression;
    }
}
