package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds namespace-qualified Service names in manifests: in environment variables, arguments and files. */
public final class ServiceReferences {
    /** Follows the namespace in a Service's DNS name. Source: Kubernetes DNS specification, 2.3. */
    private static final String SVC_SUFFIX = ".svc";

    /** The domain of multi-cluster Services. Source: KEP-1645, Multi-Cluster Services API. */
    private static final String CLUSTERSET_DOMAIN = ".clusterset.local";

    private final Set<ServiceName> full = new LinkedHashSet<>();
    private final Set<ServiceName> maybe = new LinkedHashSet<>();
    private final Map<ServiceName, Set<String>> ports = new LinkedHashMap<>();

    /** The pods that are addressed through a Service, such as {@code kafka-1}. */
    private final Map<ServiceName, Set<String>> pods = new LinkedHashMap<>();

    public ServiceReferences(Iterable<? extends Node> documents) {
        for (Node document : documents) {
            // A certificate connects to nothing, and may list Services that exist only with more replicas.
            if (!Nodes.text(document, "kind").equals("Certificate")) {
                check(document);
            }
        }
    }

    /** Searches a single string. */
    public ServiceReferences(String text) {
        check(text);
    }

    /** Returns names such as {@code kafka.production.svc}, with or without the cluster domain. */
    public Set<ServiceName> full() {
        return full;
    }

    public boolean names(ServiceName service) {
        return full.contains(service) || maybe.contains(service);
    }

    /** Returns the ports that are used with a Service of {@link #full()}. */
    public Set<String> ports(ServiceName service) {
        return ports.getOrDefault(service, Collections.emptySet());
    }

    /** Returns names such as {@code kafka.production:9092}, which are external hosts unless that namespace exists. */
    public Set<ServiceName> maybe() {
        return maybe;
    }

    /** Returns the host names that use the Service, without {@code .svc}: its own, then those of pods. */
    public List<String> hosts(ServiceName service) {
        List<String> hosts = new ArrayList<>(List.of(service.toString()));
        pods.getOrDefault(service, Collections.emptySet()).forEach(pod -> hosts.add(pod + "." + service));
        return hosts;
    }

    private void addPod(String text, int dot, ServiceName service) {
        if (dot > 0 && text.charAt(dot) == '.') {
            pods.computeIfAbsent(service, first -> new LinkedHashSet<>(1))
                    .add(text.substring(beginOfLabel(text, dot), dot));
        }
    }

    private void check(Node node) {
        if (node instanceof MapNode map) {
            for (MapNode.Entry entry : map.entries()) {
                // Skip metadata: labels and annotations, such as the reason for allowing a rule, can mention any name.
                if (!(entry.value() instanceof MapNode) || !entry.key().text().equals("metadata")) {
                    check(entry.value());
                }
            }
        } else if (node instanceof ListNode list) {
            for (Node item : list.items()) {
                check(item);
            }
        } else if (node instanceof ScalarNode scalar) {
            check(scalar.text());
        }
    }

    private void check(String text) {
        for (int end = text.indexOf(SVC_SUFFIX); end >= 0; end = text.indexOf(SVC_SUFFIX, end + 1)) {
            if (!text.startsWith(CLUSTERSET_DOMAIN, end + SVC_SUFFIX.length())) {
                ServiceName service = add(text, end, full);
                if (service != null) {
                    addPod(text, end - service.toString().length() - 1, service);
                }
                String port = port(text, end + SVC_SUFFIX.length());
                if (service != null && !port.isEmpty()) {
                    ports.computeIfAbsent(service, first -> new LinkedHashSet<>(1))
                            .add(port);
                }
            }
        }
        for (int end = text.indexOf(':'); end >= 0; end = text.indexOf(':', end + 1)) {
            if (end + 1 < text.length() && Character.isDigit(text.charAt(end + 1))) {
                add(text, end, maybe);
            }
        }
    }

    /** Returns the port after the cluster domain; empty if there is none. */
    private static String port(String text, int start) {
        int colon = start;
        while (colon < text.length() && (isOfLabel(text.charAt(colon)) || text.charAt(colon) == '.')) {
            colon++;
        }
        int end = colon + 1;
        while (end < text.length() && Character.isDigit(text.charAt(end))) {
            end++;
        }
        return colon < text.length() && text.charAt(colon) == ':' ? text.substring(colon + 1, end) : "";
    }

    /** Adds and returns the Service whose namespace ends at {@code end}; null if there is none. */
    private static @Nullable ServiceName add(String text, int end, Set<ServiceName> names) {
        int namespace = beginOfLabel(text, end);
        int service = beginOfLabel(text, namespace - 1);
        if (namespace < end
                && service < namespace - 1
                && text.charAt(namespace - 1) == '.'
                && !followsVariable(text, service)) {
            ServiceName name = new ServiceName(text.substring(service, namespace - 1), text.substring(namespace, end));
            names.add(name);
            return name;
        }
        return null;
    }

    /** Returns the start of the DNS label that ends at {@code end}; {@code end} if there is none. */
    private static int beginOfLabel(String text, int end) {
        int start = end;
        while (start > 0 && isOfLabel(text.charAt(start - 1))) {
            start--;
        }
        return start;
    }

    /** Matches names such as {@code $(CLUSTER)-kafka}, which are known only at run time. */
    private static boolean followsVariable(String text, int start) {
        return text.charAt(start) == '-' || (start > 0 && ")}".indexOf(text.charAt(start - 1)) >= 0);
    }

    private static boolean isOfLabel(char c) {
        return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
    }
}
