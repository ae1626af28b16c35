package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A certificate that has expired, or does so within 30 days.
 *
 * @param what such as {@code tls.crt expires on 2027-01-05, in 9 days}
 */
public record CertificateExpiry(String secret, String what, boolean hasExpired, String fix) {
    /** The annotation on the Secrets that cert-manager writes. */
    static final String CERT_MANAGER = "cert-manager.io/certificate-name";

    private static final Duration NOTICE = Duration.ofDays(30);

    /**
     * Checks the certificates that running StatefulSets present, for {@code doctor}.
     *
     * @param unseen gets a line for each Secret that kubectl may not read
     */
    public static List<CertificateExpiry> in(
            List<Document> objects, List<SystemComparison> systems, Cluster cluster, List<String> unseen) {
        List<Document> sets = objects.stream()
                .filter(object -> object.kind().equals("StatefulSet"))
                .toList();
        List<CertificateExpiry> found = new ArrayList<>();
        for (SecretNeed need : SecretNeeds.in(sets, systems)) {
            if (need.certificate() == null) {
                continue;
            }
            PublicCertificates read = PublicCertificates.read(cluster.kube(), need.namespace(), List.of(need.name()));
            if (!read.problem().isEmpty()) {
                unseen.add("when the certificate in the Secret " + need + " expires: " + read.problem());
            }
            read.of(need.name())
                    .map(parts -> of(need, parts.chain(), parts.cas(), parts.certManager(), Instant.now()))
                    .ifPresent(found::add);
        }
        return found;
    }

    /**
     * Returns null if there is time, or no certificate.
     *
     * @param certManager the Certificate from which cert-manager renews the Secret; empty for none
     */
    static @Nullable CertificateExpiry of(SecretNeed need, String chain, String cas, String certManager, Instant now) {
        X509Certificate first = firstToExpire(chain, cas).orElse(null);
        if (first == null) {
            return null;
        }
        boolean isCa = !Pem.certificates(chain).contains(first);
        Instant end = first.getNotAfter().toInstant();
        Duration left = Duration.between(now, end);
        // cert-manager renews with a third of the lifetime left, so its certificates are late only after that.
        Duration quarter =
                Duration.between(first.getNotBefore().toInstant(), end).dividedBy(4);
        if (left.compareTo(NOTICE) > 0 || (!certManager.isEmpty() && left.compareTo(quarter) > 0)) {
            return null;
        }
        LocalDate day = LocalDate.ofInstant(end, ZoneOffset.UTC);
        return new CertificateExpiry(
                need.toString(),
                (isCa ? SecretNeed.CA : SecretNeed.CERTIFICATE)
                        + (left.isNegative()
                                ? " expired on " + day
                                : " expires on " + day + ", in " + Counts.of(left.toDays(), "day")),
                left.isNegative(),
                certManager.isEmpty()
                        ? "run statefulstack secrets --renew with your manifests, or renew it where it was issued"
                        : "see why cert-manager does not renew it: "
                                + KubectlText.call(
                                        need.readers().getFirst().document(), "describe", "certificate", certManager));
    }

    /** Empty if the chain has no certificate. */
    static Optional<X509Certificate> firstToExpire(String chain, String cas) {
        Comparator<X509Certificate> byEnd = Comparator.comparing(X509Certificate::getNotAfter);
        // A bundle may keep a retired CA.
        Optional<X509Certificate> ca = Pem.certificates(cas).stream().max(byEnd);
        return Pem.certificates(chain).stream()
                .min(byEnd)
                .map(own -> ca.filter(issuer -> byEnd.compare(issuer, own) < 0).orElse(own));
    }

    /** As {@code doctor} prints it. */
    @Override
    public String toString() {
        return (hasExpired ? "error" : "warning") + ": Secret " + secret + ": " + what
                + "\n  why: clients and members refuse an expired certificate\n  fix: " + fix;
    }
}
