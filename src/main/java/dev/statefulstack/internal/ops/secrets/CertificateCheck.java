package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Secrets;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.ops.secrets.CertificateStatus.Renewer;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks the certificate in one Secret: its names, its expiry, and whether the stack's CA can renew it. It only reads. */
final class CertificateCheck {
    /** What keeps the stack's CA from renewing a certificate that it has signed. */
    record Obstacle(String what, String fix) {}

    private final SecretInspection cluster;
    private final SecretNeed need;
    private final SecretNeed.ServerCertificate wanted;
    private final Instant now;

    CertificateCheck(SecretInspection cluster, SecretNeed need, Instant now) {
        this.cluster = cluster;
        this.need = need;
        wanted = Objects.requireNonNull(need.certificate());
        this.now = now;
    }

    /** Returns nothing for a certificate that is in order. */
    List<CertificateStatus> statuses(List<Document> manifests) {
        Document provider = manifests.stream()
                .filter(each -> each.namespace().equals(need.namespace())
                        && Secrets.providedBy(each).equals(need.name()))
                .findFirst()
                .orElse(null);
        Secret secret = cluster.stored(need.namespace(), need.name());
        List<CertificateStatus> found = new ArrayList<>();
        if (provider != null && Secrets.isCertificate(provider)) {
            found.addAll(ofCertManager(provider, secret));
        } else if (provider != null && provider.kind().equals("Secret")) {
            found.add(ofUser(declared(provider), null));
        } else if (secret != null) {
            boolean isOurs = provider == null && isOfStackCa(secret) && obstacle(secret) == null;
            found.add(isOurs ? ofStackCa(secret) : ofUser(secret, provider));
        }
        found.removeIf(status -> status.problems().isEmpty());
        return found;
    }

    /** A Secret among the manifests replaces the stored one. Its values may be placeholders. */
    private Secret declared(Document manifest) {
        Secret secret = Secret.empty(need.namespace(), need.name(), Secret.TLS);
        for (String key : List.of(SecretNeed.CERTIFICATE, SecretNeed.CA)) {
            String plain = Nodes.text(manifest.root(), "stringData", key);
            try {
                secret = secret.with(
                        key, plain.isEmpty() ? Secret.decode(Nodes.text(manifest.root(), "data", key)) : plain);
            } catch (IllegalArgumentException notBase64) {
                secret = secret.with(key, "");
            }
        }
        return secret;
    }

    boolean isOfStackCa(Secret secret) {
        return secret.certManager().isEmpty() && cluster.issuedByPrivateCa(need) != null;
    }

    /** For a certificate that {@link #isOfStackCa}. */
    CertificateStatus ofStackCa(Secret secret) {
        Set<String> names = Pem.names(Objects.requireNonNull(cluster.issuedByPrivateCa(need)));
        List<String> lacking = wanted.names().stream()
                .filter(name -> !need.namespace().isEmpty() && !names.contains(Pem.canonical(name)))
                .toList();
        CertificateExpiry expiry = expiry(secret);
        List<String> problems = problems(expiry, lacking);
        for (Secret copy : cluster.copies(need)) {
            CertificateExpiry late = expiry == null ? expiry(copy) : null;
            if (late != null) {
                problems.add("in the copy " + copy + ", " + late.what());
            }
        }
        String fix = "run statefulstack apply, or statefulstack secrets --renew";
        if (Renewal.of(secret) != null) {
            fix = problems.isEmpty() ? "run statefulstack apply" : fix;
            problems.add("an earlier apply renewed it, and stopped before the servers had loaded it");
        }
        return new CertificateStatus(
                need, Renewer.STACK_CA, problems, wanted.names(), !lacking.isEmpty(), hasExpired(expiry), null, fix);
    }

    private List<CertificateStatus> ofCertManager(Document certificate, @Nullable Secret secret) {
        List<String> requested = Secrets.requestedNames(certificate);
        List<String> omitted = new CertificateNames(requested).lacking(required(), need);
        CertificateStatus request = new CertificateStatus(
                need,
                Renewer.USER,
                omitted.isEmpty()
                        ? List.of()
                        : List.of(certificate + " does not request " + String.join(", ", omitted)),
                required(),
                true,
                false,
                null,
                "add the names to its dnsNames or ipAddresses");
        String fix = "see why cert-manager does not issue it: "
                + KubectlText.call(certificate, "describe", "certificate", certificate.name());
        if (!isIssued(secret)) {
            List<String> problems = List.of("it is not issued yet");
            return List.of(
                    request,
                    new CertificateStatus(
                            need, Renewer.CERT_MANAGER, problems, requested, true, false, certificate, fix));
        }
        Secret issued = Objects.requireNonNull(secret);
        List<String> lacking = lacking(issued, requested);
        CertificateExpiry expiry = expiry(issued);
        return List.of(
                request,
                new CertificateStatus(
                        need,
                        lacking.isEmpty() ? Renewer.USER : Renewer.CERT_MANAGER,
                        problems(expiry, lacking),
                        requested,
                        !lacking.isEmpty(),
                        hasExpired(expiry),
                        certificate,
                        fix));
    }

    /** For a certificate that somebody else has issued. */
    CertificateStatus ofUser(Secret secret, @Nullable Document controller) {
        List<String> lacking = lacking(secret, required());
        CertificateExpiry expiry = expiry(secret);
        List<String> problems = problems(expiry, lacking);
        String fix = "renew it where it was issued" + (lacking.isEmpty() ? "" : ", with these names added")
                + ", and update the Secret";
        Obstacle obstacle = secret.stored() == null ? null : obstacle(secret);
        if (obstacle != null && (!problems.isEmpty() || lostCa(secret) != null)) {
            problems.add(obstacle.what());
            fix = obstacle.fix();
        } else if (!secret.certManager().isEmpty()) {
            fix = lacking.isEmpty() && expiry != null
                    ? expiry.fix()
                    : "add the names to cert-manager's Certificate: "
                            + KubectlText.call(
                                    need.readers().getFirst().document(), "edit", "certificate", secret.certManager());
        }
        return new CertificateStatus(
                need, Renewer.USER, problems, required(), !lacking.isEmpty(), hasExpired(expiry), controller, fix);
    }

    /** Returns null if the stack's CA can renew the certificate, or has nothing to do with it. */
    @Nullable
    Obstacle obstacle(Secret secret) {
        Secret ca = cluster.stored(need.namespace(), wanted.ca());
        for (Secret each : ca == null ? List.of(secret) : List.of(secret, ca)) {
            if (!each.progress().isEmpty() && Renewal.of(each) == null) {
                return new Obstacle(
                        "it cannot be renewed during the unfinished rotation of " + each,
                        "run statefulstack secrets --rotate " + KubectlText.word(each.toString()));
            }
        }
        if (ca == null || !isOfStackCa(secret)) {
            return lostCa(secret);
        }
        CertificateExpiry caExpiry = CertificateExpiry.of(need, ca.text(SecretNeed.CERTIFICATE), "", "", now);
        String byCommand = "run statefulstack secrets --renew";
        if (caExpiry != null) {
            return new Obstacle(
                    "its CA cannot renew it: in " + ca + ", " + caExpiry.what(),
                    isGenerated(ca.text(SecretNeed.CERTIFICATE))
                            ? byCommand + ", which extends the CA, and give the clients the new ca.crt"
                            : "put a renewed certificate of your CA into " + ca + ", and " + byCommand);
        }
        if (!ca.has(SecretNeed.PRIVATE_KEY)) {
            return new Obstacle(
                    "its CA cannot renew it: " + ca + " has no tls.key", "restore the key from your backup");
        }
        List<Secret> written = new ArrayList<>(List.of(secret));
        cluster.copies(need).stream()
                .filter(copy -> RotationPlanner.KEY_PAIR.stream().anyMatch(copy::has))
                .forEach(written::add);
        for (Secret each : written) {
            String owner = need.provider().isEmpty() ? each.whyReadOnly() : "among the manifests";
            if (!owner.isEmpty()) {
                return new Obstacle(
                        "the Secret " + each + " is " + owner,
                        byCommand + " --print, and put the new values where the Secret comes from");
            }
        }
        return need.namespace().isEmpty()
                ? new Obstacle(
                        "a new certificate needs the namespace for its DNS names",
                        "set metadata.namespace in the manifests")
                : null;
    }

    /** Returns null unless a generated CA has signed the certificate, and the cluster no longer has that CA. */
    @Nullable
    Obstacle lostCa(Secret secret) {
        Secret ca = cluster.stored(need.namespace(), wanted.ca());
        if (!isGenerated(secret.text(SecretNeed.CERTIFICATE))
                || !secret.certManager().isEmpty()
                || cluster.issuedByPrivateCa(need) != null
                || (ca != null && !ca.progress().isEmpty())) {
            return null;
        }
        String name = Secret.id(need.namespace(), wanted.ca());
        return new Obstacle(
                "nothing can renew it, because the Secret " + name
                        + (ca == null ? " with its CA is missing" : " no longer holds its CA"),
                "restore " + name + " from your backup. Without a backup, plan downtime: delete " + need
                        + " and its copies, run statefulstack secrets --create --ignore-data "
                        + KubectlText.word(need.toString())
                        + ", and restart all servers and clients with the new ca.crt");
    }

    private boolean isGenerated(String chain) {
        List<X509Certificate> certificates = Pem.certificates(chain);
        return !certificates.isEmpty() && Pem.isOfGeneratedCa(certificates.getFirst(), wanted.ca());
    }

    /** Without a namespace, the manifests do not show the names. */
    private List<String> required() {
        return need.namespace().isEmpty() ? List.of() : wanted.required();
    }

    private static boolean isIssued(@Nullable Secret secret) {
        return secret != null
                && !Pem.certificates(secret.text(SecretNeed.CERTIFICATE)).isEmpty();
    }

    /** Returns why clients would reject the Secret's certificate; empty if they accept it. */
    List<String> rejections(@Nullable Secret secret, List<String> names) {
        if (secret == null || !isIssued(secret)) {
            return List.of("it is not issued yet");
        }
        CertificateExpiry expiry = expiry(secret);
        return problems(hasExpired(expiry) ? expiry : null, lacking(secret, names));
    }

    private List<String> lacking(Secret secret, List<String> names) {
        List<X509Certificate> chain = Pem.certificates(secret.text(SecretNeed.CERTIFICATE));
        return chain.isEmpty() ? List.of() : new CertificateNames(Pem.names(chain.getFirst())).lacking(names, need);
    }

    @Nullable
    CertificateExpiry expiry(Secret secret) {
        // A copy may have only the combined file.
        String chain = secret.text(secret.has(SecretNeed.CERTIFICATE) ? SecretNeed.CERTIFICATE : SecretNeed.COMBINED);
        return CertificateExpiry.of(need, chain, secret.text(SecretNeed.CA), secret.certManager(), now);
    }

    private static boolean hasExpired(@Nullable CertificateExpiry expiry) {
        return expiry != null && expiry.hasExpired();
    }

    private static List<String> problems(@Nullable CertificateExpiry expiry, List<String> lacking) {
        List<String> problems = new ArrayList<>(expiry == null ? List.of() : List.of(expiry.what()));
        if (!lacking.isEmpty()) {
            problems.add("the certificate lacks " + String.join(", ", lacking));
        }
        return problems;
    }
}
