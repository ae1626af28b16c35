package dev.statefulstack.internal.compose;

import dev.statefulstack.internal.ops.health.LocalHost;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Replaces the addresses of local servers in an application's variables with those on the host. */
final class LocalAddresses {
    private static final Pattern ADDRESS = Pattern.compile("(?<![\\w.-])([a-z0-9][a-z0-9.-]*+)(?::(\\d{1,5})\\b)?");
    private static final Pattern IN_CLUSTER = Pattern.compile("[a-z0-9.-]+\\.svc(\\.[a-z0-9.-]+)?");

    private final Map<String, LocalPod> pods = new HashMap<>();

    LocalAddresses(List<LocalPod> all) {
        all.forEach(pod -> pod.aliases().forEach(alias -> pods.putIfAbsent(alias, pod)));
    }

    /** Returns the variables with local addresses, and reports each Service whose address stays. */
    Map<String, String> in(Map<String, String> variables, Consumer<String> unreachable) {
        Map<String, String> local = new LinkedHashMap<>();
        variables.forEach((name, value) -> {
            String host = name.endsWith("PORT") ? variables.get(name.replaceFirst("PORT$", "HOST")) : null;
            String port = host == null ? null : port(host, value);
            local.put(
                    name,
                    port != null ? port : ADDRESS.matcher(value).replaceAll(found -> replacement(found, unreachable)));
        });
        return local;
    }

    private String replacement(MatchResult address, Consumer<String> unreachable) {
        String host = address.group(1);
        String port = address.group(2) == null ? null : port(host, address.group(2));
        if (port != null) {
            return LocalHost.NAME + ":" + port;
        }
        // Without a port, a short name may be any word, such as a database's name.
        if (IN_CLUSTER.matcher(host).matches()) {
            if (address.group(2) == null && pods.containsKey(host)) {
                return LocalHost.NAME;
            }
            unreachable.accept(address.group());
        }
        return address.group();
    }

    /** Returns null unless that port is published. */
    private @Nullable String port(String host, String port) {
        LocalPod pod = pods.get(host);
        LocalPod.PublishedPort published = pod == null || !port.matches("\\d{1,5}")
                ? null
                : pod.published().get(Integer.valueOf(port));
        return published == null ? null : Integer.toString(published.host());
    }
}
