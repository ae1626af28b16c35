package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The hosts that brokers advertise outside of Kubernetes, as their certificate needs them. */
final class ExternalNames {
    private static final String OWN_NAME = "$(" + Env.POD_NAME + ")";

    private ExternalNames() {}

    /** Reads from a manifest what {@link ExternalAddresses#certificateNames} computes from options. */
    static List<String> of(KafkaServer server, String stack) {
        Set<String> names = new LinkedHashSet<>();
        for (ListenerAddress listener : server.advertised()) {
            String host = listener.host();
            int dot = host.indexOf('.');
            if (("." + host + ".").contains(".svc.") || listener.isLoopbackOrWildcard()) {
                continue;
            }
            if (dot > 0 && host.contains("$") && host.lastIndexOf('$') < dot) {
                names.add("*" + host.substring(dot));
                continue;
            }
            names.add(fill(
                    host,
                    ExternalAddresses.BOOTSTRAP,
                    ExternalAddresses.bootstrapMember(stack).name()));
            for (int i = 0; i < server.replicas(); i++) {
                int ordinal = server.set().firstOrdinal() + i;
                names.add(fill(host, Integer.toString(ordinal), server.set().name() + "-" + ordinal));
            }
        }
        List<String> known = new ArrayList<>();
        names.stream().filter(name -> !name.contains("$")).forEach(name -> known.add(name.replaceAll("[\\[\\]]", "")));
        return known;
    }

    private static String fill(String host, String id, String pod) {
        return host.replace(ExternalAddresses.NODE_ID_REFERENCE, id).replace(OWN_NAME, pod);
    }
}
