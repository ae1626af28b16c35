package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The names of a certificate that somebody else has issued, compared as a TLS client would. */
final class CertificateNames {
    private final Set<String> names;

    CertificateNames(Collection<String> names) {
        this.names = names.stream().map(CertificateNames::normal).collect(Collectors.toSet());
    }

    private static String normal(String name) {
        return Pem.canonical(name).toLowerCase(Locale.ROOT);
    }

    /** Returns those of the wanted names for which the certificate is not valid. */
    List<String> lacking(List<String> wanted, SecretNeed need) {
        List<Workload> servers =
                need.readers().stream().filter(Workload::isStatefulSet).toList();
        return wanted.stream()
                .filter(name -> !covers(normal(name)) && !listsEachPod(normal(name), servers))
                .toList();
    }

    private boolean covers(String name) {
        return names.contains(name) || (!domain(name).isEmpty() && names.contains("*" + domain(name)));
    }

    /** Some CAs sign no wildcard. The manifests do not show each pod's external name, so those are only counted. */
    private boolean listsEachPod(String wildcard, List<Workload> servers) {
        if (!wildcard.startsWith("*.") || servers.isEmpty()) {
            return false;
        }
        String domain = domain(wildcard);
        List<Workload> governed = servers.stream()
                .filter(set -> domain.startsWith("." + set.serviceName() + "."))
                .toList();
        if (!governed.isEmpty()) {
            return governed.stream().flatMap(set -> set.pods().stream()).allMatch(pod -> covers(pod + domain));
        }
        return names.stream().filter(name -> domain(name).equals(domain)).count()
                >= Math.max(1, servers.stream().mapToInt(Workload::replicas).sum());
    }

    /** With its leading dot; empty for a single label. */
    private static String domain(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? "" : name.substring(dot);
    }
}
