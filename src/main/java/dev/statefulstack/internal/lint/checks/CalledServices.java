package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.MemberAddresses;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.values.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Checks for references to Services and pods that do not exist. It reports one only if a similar name exists, because
 * operators and other repositories create Services too.
 */
public final class CalledServices implements ManifestCheck {
    private static final Rule UNKNOWN =
            Rule.warning("service-name-unknown", "the name does not resolve", "Kubernetes DNS specification");
    public static final Rule PORT = Rule.warning(
            "service-port-unknown",
            "a Service's cluster IP accepts connections only on the ports that the Service declares",
            "Kubernetes documentation: virtual IPs and Service proxies");
    private static final Rule POD =
            Rule.warning("peer-name-unknown", "no pod will ever have this name", "Kubernetes DNS specification");

    /** Characters of a name per tolerated typo: short names are often similar by accident. */
    private static final int CHARACTERS_PER_TYPO = 5;

    /** A lower value for names whose namespace and {@code svc} prove that they refer to a Service. */
    private static final int CHARACTERS_PER_TYPO_IF_QUALIFIED = 4;

    private static final Pattern NUMBER = Pattern.compile("[0-9]+");

    /** The names of all Services. Many pods mention the same unknown name, so each is looked up once. */
    private static final class Known {
        final Map<String, List<String>> byNamespace = new HashMap<>();
        private final Map<String, List<String>> byNameWithoutNumbers = new HashMap<>();
        private final Map<String, String> meant = new HashMap<>();

        Known(List<ServiceDocument> services) {
            for (ServiceDocument service : services) {
                String namespace = service.document().namespace();
                Groups.add(byNamespace, namespace, service.name());
                Groups.add(byNameWithoutNumbers, withoutNumbers(namespace, service.name()), service.name());
            }
        }

        /** Returns the probably intended name, or an empty string if no Service has a similar one. */
        String meant(String namespace, String name, boolean full) {
            List<String> siblings = byNameWithoutNumbers.getOrDefault(withoutNumbers(namespace, name), List.of());
            if (!siblings.isEmpty()) {
                // One Service per member: db-0-internal, db-1-internal. A single one may have a sibling elsewhere.
                return siblings.size() > 1 ? "one of " + String.join(", ", siblings) : "";
            }
            int most = Math.min(2, name.length() / (full ? CHARACTERS_PER_TYPO_IF_QUALIFIED : CHARACTERS_PER_TYPO));
            return meant.computeIfAbsent(
                    namespace + "/" + name + "/" + most,
                    key -> Nearest.to(name, byNamespace.getOrDefault(namespace, List.of()), most));
        }

        private static String withoutNumbers(String namespace, String name) {
            return namespace + "/" + NUMBER.matcher(name).replaceAll("0");
        }
    }

    @Override
    public void check(Inventory all) {
        Known known = new Known(all.services());
        Map<String, List<String>> governed = new HashMap<>();
        for (Workload set : all.sets()) {
            Groups.add(governed, set.namespace() + "/" + set.serviceName(), set.name());
        }
        for (MemberAddresses.Token token : all.addresses().others()) {
            List<String> labels = token.labels();
            boolean full = labels.size() > 2 && labels.get(2).equals("svc");
            if (full || labels.size() == 1) {
                String namespace = full ? labels.get(1) : token.use().workload().namespace();
                ServiceDocument service = all.service(namespace, labels.get(0));
                if (service == null) {
                    name(token, namespace, known, full);
                } else {
                    port(token, service);
                }
            } else {
                pod(token, governed);
            }
        }
    }

    private static void name(MemberAddresses.Token token, String namespace, Known known, boolean full) {
        String name = token.labels().getFirst();
        if (!Names.isLabel(name)) {
            return;
        }
        if (!known.byNamespace.containsKey(namespace)) {
            String other = Nearest.to(namespace, known.byNamespace.keySet(), Math.min(2, namespace.length() / 3));
            if (!other.isEmpty()
                    && known.byNamespace.getOrDefault(other, List.of()).contains(name)) {
                token.report(
                        UNKNOWN,
                        "the Service " + name + " is in the namespace " + other,
                        "write " + name + "." + other + ".svc");
            }
            return;
        }
        String meant = known.meant(namespace, name, full);
        if (!meant.isEmpty()) {
            token.report(UNKNOWN, "there is no Service '" + name + "'", "did you mean " + meant + "?");
        }
    }

    /** Behind a headless Service, clients connect to the pods' ports directly. Peer lists have their own rule. */
    private static void port(MemberAddresses.Token token, ServiceDocument service) {
        if (token.port().isEmpty()
                || token.listed()
                || !service.hasClusterIp()
                || service.ports().isEmpty()) {
            return;
        }
        List<String> ports = new ArrayList<>();
        service.ports().forEach(port -> ports.add(Nodes.text(port, "port")));
        if (!ports.contains(token.port())) {
            token.report(
                    PORT,
                    "the Service " + service.name() + " has no port " + token.port(),
                    "use its port " + String.join(" or ", ports));
        }
    }

    /** Detects {@code db-shrad1-0.db-headless} if the StatefulSets of that Service are db-shard1 and db-shard2. */
    private static void pod(MemberAddresses.Token token, Map<String, List<String>> governed) {
        List<String> labels = token.labels();
        String pod = labels.get(0);
        int dash = pod.lastIndexOf('-');
        if (dash < 1 || !Names.isDecimal(pod.substring(dash + 1), 9)) {
            return;
        }
        String namespace =
                labels.size() > 2 ? labels.get(2) : token.use().workload().namespace();
        List<String> sets = governed.getOrDefault(namespace + "/" + labels.get(1), List.of());
        String name = pod.substring(0, dash);
        String meant = Nearest.to(name, sets, Math.min(2, name.length() / 2));
        if (!meant.isEmpty()) {
            token.report(POD, "there is no StatefulSet " + name, "did you mean " + meant + pod.substring(dash) + "?");
        }
    }
}
