package dev.statefulstack.internal.compose;

import dev.statefulstack.internal.ops.health.LocalHost;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Replaces the addresses of local servers in an application's variables with those on the host. */
final class LocalAddresses {
    /** The groups are what precedes the host in a URL, the host, and the port. */
    private static final Pattern ADDRESS =
            Pattern.compile("(://(?:[^/@\\s]*+@)?)?(?<![\\w.-])([a-z0-9][a-z0-9.-]*+)(?::(\\d{1,5})\\b)?");

    private static final Pattern IN_CLUSTER = Pattern.compile("[a-z0-9.-]+\\.svc(\\.[a-z0-9.-]+)?");

    private final Map<String, LocalPod> pods = new HashMap<>();

    LocalAddresses(List<LocalPod> all) {
        all.forEach(pod -> pod.aliases().forEach(alias -> pods.putIfAbsent(alias, pod)));
    }

    /**
     * Returns the variables with local addresses. A host changes only together with its port, because another server may have the usual
     * port on this machine.
     *
     * @param namespace the application's
     * @param unreachable is told the name of each variable that keeps an address in the cluster. Its value may be a secret
     */
    Map<String, String> in(String namespace, Map<String, String> variables, Consumer<String> unreachable) {
        Map<String, String> local = new LinkedHashMap<>();
        variables.forEach((name, value) -> {
            String host = name.endsWith("PORT") ? name.replaceFirst("PORT$", "HOST") : "";
            String port = published(find(namespace, variables.getOrDefault(host, "")), value);
            if (port != null) {
                local.put(host, LocalHost.NAME);
                local.put(name, port);
            }
        });
        variables.forEach((name, value) -> local.computeIfAbsent(
                name,
                _ -> ADDRESS.matcher(value)
                        .replaceAll(found -> Matcher.quoteReplacement(
                                replacement(namespace, found, () -> unreachable.accept(name))))));
        return local;
    }

    private String replacement(String namespace, MatchResult address, Runnable unreachable) {
        String inUrl = address.group(1);
        String host = address.group(2);
        String port = address.group(3);
        // Without a port, a short name may be any word, such as a database's name.
        LocalPod pod = port == null && !host.contains(".") ? null : find(namespace, host);
        if (port == null && inUrl != null && pod != null && pod.published().size() == 1) {
            port = pod.published().firstKey().toString();
        }
        String local = port == null ? null : published(pod, port);
        if (local != null) {
            return (inUrl == null ? "" : inUrl) + LocalHost.NAME + ":" + local;
        }
        if (IN_CLUSTER.matcher(host).matches() || (pod != null && (port != null || inUrl != null))) {
            unreachable.run();
        }
        return address.group();
    }

    /** Resolves a name as a pod in this namespace does. */
    private @Nullable LocalPod find(String namespace, String host) {
        LocalPod inNamespace = pods.get(host + "." + namespace);
        return inNamespace == null && host.contains(".") ? pods.get(host) : inNamespace;
    }

    /** Returns the host's port; null unless the pod publishes this one. */
    private static @Nullable String published(@Nullable LocalPod pod, String port) {
        LocalPod.PublishedPort published = pod == null || !port.matches("\\d{1,5}")
                ? null
                : pod.published().get(Integer.valueOf(port));
        return published == null ? null : Integer.toString(published.host());
    }
}
