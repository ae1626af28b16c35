package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.plan.DnsRecord;
import dev.statefulstack.stack.AnyStack;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import javax.naming.NamingException;

/**
 * What a stack says of its names in DNS, to be held against the DNS of a cluster in which the stack runs.
 *
 * @param stack what a failure calls it
 */
record SaidNames(String stack, String namespace, List<DnsRecord> records) {
    static SaidNames of(String name, AnyStack stack) {
        return new SaidNames(name, stack.namespace(), stack.dns());
    }

    /** The full names with their types. */
    List<String> names() {
        return full().stream()
                .map(record -> record.name() + " " + record.type())
                .toList();
    }

    private List<DnsRecord> full() {
        return records.stream()
                .filter(record -> record.scope() == DnsRecord.Scope.CLUSTER)
                .toList();
    }

    /** What the cluster's DNS serves, such as {@code cluster.local}. */
    String domain() {
        String name = full().getFirst().name();
        return name.substring(name.indexOf(".svc.") + ".svc.".length());
    }

    /** Where the names of the stack's namespace end. */
    String zone() {
        return namespace + ".svc." + domain();
    }

    /**
     * Asks for every name, as a pod of the namespace or of another one.
     *
     * @param port of the DNS server, on the loopback address
     * @param pods the addresses of all pods that run in the namespace, by name
     * @param services the addresses of its Services, by name
     */
    void verify(int port, Map<String, String> pods, Map<String, String> services) throws NamingException {
        Map<String, Set<String>> said = new LinkedHashMap<>();
        Map<String, Set<String>> answered = new LinkedHashMap<>();
        try (Resolver inside = new Resolver(port, namespace, domain());
                Resolver outside = new Resolver(port, "elsewhere", domain())) {
            for (DnsRecord record : records) {
                String key = record.name() + " " + record.type();
                Resolver asking = record.scope() == DnsRecord.Scope.NAMESPACE ? inside : outside;
                said.put(key, addresses(record, pods, services));
                answered.put(
                        key, asking.search(record.name(), record.type().name()).orElse(Set.of("no such name")));
            }
        }
        assertThat(answered).as(stack).isEqualTo(said);
    }

    /** The record's answers with addresses in the place of names. */
    private static Set<String> addresses(DnsRecord record, Map<String, String> pods, Map<String, String> services) {
        Set<String> addresses = new TreeSet<>();
        // The Service of a Deployment is called after it.
        String deployment = record.name().replaceFirst("^(?:_[^.]+\\.)*([^.]+?)(?:-headless)?(?:\\..*)?$", "$1");
        Map<String, String> backends = new TreeMap<>(pods);
        backends.keySet().removeIf(pod -> !pod.startsWith(deployment + "-"));
        for (String answer : record.answers()) {
            if (answer.startsWith("Service ")) {
                addresses.add(services.get(answer.substring("Service ".length())));
            } else if (answer.matches("\\d+ pods? that (is|are) ready")) {
                addresses.addAll(backends.values());
                assertThat(answer).startsWith(addresses.size() + " ");
            } else if (answer.contains("<dashed-address>")) {
                backends.values()
                        .forEach(pod -> addresses.add(answer.replace("<dashed-address>", pod.replace('.', '-'))));
            } else if (record.type() == DnsRecord.Type.SRV) {
                addresses.add(answer);
            } else {
                addresses.add(pods.get(answer));
            }
        }
        return addresses;
    }

    /**
     * Asks for every name that the namespace's Services could have: their own, and one for each pod and each port. Those
     * that there are have to be those that the stack says.
     *
     * @param port of the DNS server, on the loopback address
     */
    void verifyThatThereAreNoOthers(int port, Collection<String> pods, List<Field> services) throws NamingException {
        Set<String> ports = new TreeSet<>();
        for (Field service : services) {
            for (Field named : service.get("spec", "ports").items()) {
                ports.add("_" + named.get("name").text() + "._tcp.");
                ports.add("_" + named.get("name").text() + "._udp.");
            }
        }
        Set<String> known = new TreeSet<>();
        try (Resolver resolver = new Resolver(port, namespace, domain())) {
            for (Field service : services) {
                String name = Manifests.name(service) + "." + zone();
                Map<String, String> candidates = new LinkedHashMap<>();
                candidates.put(name, "A");
                pods.forEach(pod -> candidates.put(pod + "." + name, "A"));
                ports.forEach(named -> candidates.put(named + name, "SRV"));
                for (Map.Entry<String, String> candidate : candidates.entrySet()) {
                    if (resolver.ask(candidate.getKey(), candidate.getValue()).isPresent()) {
                        known.add(candidate.getKey() + " " + candidate.getValue());
                    }
                }
            }
        }
        assertThat(known).as(stack).containsExactlyInAnyOrderElementsOf(names());
    }
}
