package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.plan.SystemComparison;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The certificates in a namespace's Secrets, read with one call. kubectl prints no private key. */
public final class PublicCertificates {
    private static final String FIELDS = "{.metadata.name};{.data.tls\\.crt};{.data.ca\\.crt};{.metadata.annotations."
            + CertificateExpiry.CERT_MANAGER.replace(".", "\\.") + "}";

    /**
     * The public parts of one Secret.
     *
     * @param chain {@code tls.crt} in PEM
     * @param cas {@code ca.crt} in PEM
     * @param certManager the Certificate from which cert-manager renews the Secret; empty for none
     */
    public record Parts(String chain, String cas, String certManager) {
        /**
         * Returns a pod's name as the certificate has it. One from another CA may have only names with the cluster domain.
         *
         * @param host the pod's name in DNS, with or without that domain
         */
        public String covering(String host) {
            String wildcard = host.replaceFirst("^[^.]*", "*");
            String local = host.replaceFirst("\\.svc\\..*", ".svc") + ".";
            Set<String> names =
                    Pem.certificates(chain).stream().findFirst().map(Pem::names).orElseGet(TreeSet::new);
            return names.contains(host) || names.contains(wildcard)
                    ? host
                    : names.stream()
                            .filter(name -> (name + ".").startsWith(local)
                                    || (name + ".").startsWith(local.replaceFirst("^[^.]*", "*")))
                            .map(name -> host.replaceFirst("\\..*", "") + name.substring(name.indexOf('.')))
                            .findFirst()
                            .orElse(host);
        }

        /** Whether the certificate lists exactly this name. */
        public boolean hasName(String name) {
            return Pem.certificates(chain).stream()
                    .limit(1)
                    .anyMatch(first -> Pem.names(first).contains(name));
        }

        /** Returns when the certificate or its CA expires; empty if there is no certificate. */
        public Optional<Instant> end() {
            return CertificateExpiry.firstToExpire(chain, cas)
                    .map(first -> first.getNotAfter().toInstant());
        }
    }

    private final Map<String, Parts> bySecret = new HashMap<>();
    private String problem = "";

    private PublicCertificates() {}

    public static PublicCertificates read(Kube kube, String namespace, List<String> secrets) {
        PublicCertificates found = new PublicCertificates();
        String[] names =
                secrets.stream().distinct().map(name -> "secret/" + name).toArray(String[]::new);
        if (names.length == 0) {
            return found;
        }
        // kubectl prints a list only for several names.
        String template = names.length == 1 ? FIELDS : "{range .items[*]}" + FIELDS + " {end}";
        Read read = kube.readAs("jsonpath=" + template, namespace, names);
        if (read.isUnknown()) {
            found.problem = read.result().problem().lines().findFirst().orElse("");
            return found;
        }
        for (String secret : read.text().strip().split(" ", -1)) {
            String[] parts = secret.split(";", -1);
            if (parts.length == 4) {
                found.bySecret.put(parts[0], new Parts(Secret.decode(parts[1]), Secret.decode(parts[2]), parts[3]));
            }
        }
        return found;
    }

    /** Returns the names of the Secrets whose certificates these StatefulSets present. */
    public static List<String> presentedBy(List<Workload> sets, List<SystemComparison> systems) {
        return SecretNeeds.in(sets.stream().map(Workload::document).toList(), systems).stream()
                .filter(need -> need.certificate() != null)
                .map(SecretNeed::name)
                .toList();
    }

    /** Returns why the Secrets are unknown; empty if they were read. */
    public String problem() {
        return problem;
    }

    /** Empty if the Secret is absent or unknown. */
    public Optional<Parts> of(String secret) {
        return Optional.ofNullable(bySecret.get(secret));
    }
}
