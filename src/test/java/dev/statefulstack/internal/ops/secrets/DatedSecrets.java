package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.systems.catalog.Systems;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Secrets as they were issued some days ago, for the tests of other packages. */
public final class DatedSecrets {
    private DatedSecrets() {}

    public static void create(String yaml, Cluster cluster, int daysAgo) {
        new SecretPlan(
                        SecretNeeds.in(Snapshot.ofText("test", yaml).documents(), Systems.changes()),
                        new KubectlStore(cluster),
                        List.of(),
                        ago(daysAgo))
                .create(message -> {});
    }

    /** Returns the data of a Secret with a certificate for one year, from a CA of no stack. */
    public static Map<String, String> foreign(List<String> names, int daysAgo) {
        CertificateAuthority ca = CertificateAuthority.of(
                CertificateAuthority.create(Secret.empty("", "company", Secret.TLS), ago(daysAgo)));
        return ca.issue(
                        Secret.empty("", "tls", Secret.TLS),
                        KeyPairs.forServer(),
                        "server",
                        names,
                        null,
                        ago(daysAgo),
                        Duration.ofDays(365))
                .with("ca.crt", ca.trusted())
                .data();
    }

    public static Set<String> names(String pem) {
        return Pem.names(Pem.certificates(pem).getFirst());
    }

    private static Instant ago(int days) {
        return Instant.now().minus(Duration.ofDays(days));
    }
}
