package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.BackupCredentials;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Generates all new values in memory, so that nothing is written if one cannot be made. */
final class SecretGeneration {
    /** A Secret to write, with the keys that are new in it and what the user has to do afterwards. */
    record SecretWrite(Secret secret, List<String> keys, List<String> notes) {}

    private final SecretInspection cluster;
    private final Instant now;
    private final KeyPairs keyPairs;

    /** A CA precedes what it signs and an original its copies, so an interrupted run can be repeated. */
    private final Map<String, SecretWrite> writes = new LinkedHashMap<>();

    SecretGeneration(SecretInspection cluster, Instant now) {
        this.cluster = cluster;
        this.now = now;
        keyPairs = new KeyPairs(cluster.hasOneReader());
    }

    Collection<SecretWrite> writes() {
        return writes.values();
    }

    /** Adds the keys that are missing, and changes no other. */
    void create(List<SecretStatus> missing) {
        keyPairs.prepare(missing.stream()
                .filter(status -> status.keys().contains(SecretNeed.PRIVATE_KEY)
                        && key(status.secret(), SecretNeed.PRIVATE_KEY).format() == Credential.Format.CERTIFICATE)
                .count());
        for (SecretStatus status : missing) {
            SecretNeed need = status.secret();
            for (String name : status.keys()) {
                switch (key(need, name).format()) {
                    case PASSWORD -> {
                        SecretWrite write = put(current(need).with(name, RandomValues.password()), List.of(name));
                        if (key(need, name).holds().equals(BackupCredentials.PASSPHRASE)) {
                            write.notes()
                                    .add(
                                            "keep a copy of the passphrase outside the cluster: no backup can be restored without it");
                            write.notes()
                                    .add(KubectlText.call(
                                                    need.readers().getFirst().document(),
                                                    "get",
                                                    "secret",
                                                    need.name(),
                                                    "-o",
                                                    "jsonpath={.data." + name + "}")
                                            + " | base64 -d");
                        }
                    }
                    case BASE64_UUID -> put(current(need).with(name, RandomValues.base64Uuid()), List.of(name));
                    case TEXT -> put(current(need).with(name, key(need, name).text()), List.of(name));
                    case CERTIFICATE -> {
                        if (name.equals(SecretNeed.COMBINED) && current(need).has(SecretNeed.PRIVATE_KEY)) {
                            put(combined(current(need)), current(need).has(name) ? List.of() : List.of(name));
                        } else if (!current(need).has(name)) {
                            issue(need, null, false);
                        }
                    }
                    case MANUAL -> {}
                }
            }
        }
        for (SecretStatus status : missing) {
            for (String name : status.keys()) {
                String original = key(status.secret(), name).original();
                if (!original.isEmpty()) {
                    Secret source = current(original, status.secret().name(), Secret.OPAQUE);
                    put(current(status.secret()).withCopy(name, source), List.of(name));
                }
            }
        }
    }

    private static SecretNeed.Key key(SecretNeed need, String name) {
        return Objects.requireNonNull(need.keys().get(name));
    }

    /** Signs again each certificate of a private CA, unless cert-manager does. */
    void renew() {
        List<SecretNeed> due =
                cluster.needs().stream().filter(this::isRenewable).toList();
        keyPairs.prepare(due.size());
        due.forEach(need -> issue(need, cluster.issuedByPrivateCa(need), true));
        for (SecretNeed need : cluster.needs()) {
            need.keys().forEach((name, key) -> {
                SecretWrite original =
                        key.original().isEmpty() ? null : writes.get(Secret.id(key.original(), need.name()));
                if (original != null
                        && original.keys().contains(name)
                        && current(need).has(name)) {
                    put(current(need).withCopy(name, original.secret()), List.of(name));
                }
            });
        }
    }

    private boolean isRenewable(SecretNeed need) {
        X509Certificate previous = cluster.issuedByPrivateCa(need);
        return previous != null && current(need).certManager().isEmpty() && !outlastsRenewal(need, previous);
    }

    /** Signs one certificate again. Its CA stays as it is, so clients need nothing new. */
    SecretWrite renewed(SecretNeed need) {
        return issue(need, Objects.requireNonNull(cluster.issuedByPrivateCa(need)), false);
    }

    /** A new members' certificate needs a restart, so one that is complete and lasts another two years stays. */
    private boolean outlastsRenewal(SecretNeed need, X509Certificate certificate) {
        Set<String> names = Pem.names(certificate);
        return certificate.getNotAfter().toInstant().isAfter(now.plus(Duration.ofDays(730)))
                && Objects.requireNonNull(need.certificate()).names().stream()
                        .allMatch(name -> names.contains(Pem.canonical(name)));
    }

    private SecretWrite issue(SecretNeed need, @Nullable X509Certificate previous, boolean mayExtendCa) {
        SecretNeed.ServerCertificate wanted = Objects.requireNonNull(need.certificate());
        if (need.namespace().isEmpty()) {
            throw new UnusableInputException("the certificate in " + need + " needs the namespace for its DNS names"
                    + "\n  fix: set metadata.namespace in the manifests");
        }
        // Kafka reloads a certificate only if it keeps all names of the old one.
        Set<String> names = new LinkedHashSet<>(previous == null ? List.of() : Pem.names(previous));
        wanted.names().forEach(name -> names.add(Pem.canonical(name)));
        try {
            CertificateAuthority ca = authority(need.namespace(), wanted.ca(), mayExtendCa);
            Secret secret = ca.issue(
                    current(need),
                    keyPairs.next(),
                    wanted.commonName(),
                    names,
                    previous,
                    now,
                    Duration.ofDays(wanted.days()));
            List<String> keys = new ArrayList<>(List.of(SecretNeed.CERTIFICATE, SecretNeed.PRIVATE_KEY));
            // A bundle that the user has extended stays as it is, unless it lacks the CA's current certificate.
            String bundle = secret.text(SecretNeed.CA);
            if (!Pem.certificates(bundle).containsAll(Pem.certificates(ca.trusted()))) {
                secret = secret.with(SecretNeed.CA, ca.trusted() + withoutPredecessors(bundle, ca.trusted()));
                keys.addFirst(SecretNeed.CA);
            }
            if (need.keys().containsKey(SecretNeed.COMBINED) || secret.has(SecretNeed.COMBINED)) {
                secret = combined(secret);
                keys.add(SecretNeed.COMBINED);
            }
            SecretWrite write = put(secret, keys);
            if (previous != null) {
                write.notes().addAll(afterRenewal(need, wanted, keys.contains(SecretNeed.CA)));
            }
            return write;
        } catch (NoClassDefFoundError e) {
            throw new UnusableInputException("certificates need Bouncy Castle, which is not on the class path"
                    + "\n  fix: use the packed command or the Maven goal, or add org.bouncycastle:bcpkix-jdk18on");
        }
    }

    static Secret combined(Secret secret) {
        String key = secret.text(SecretNeed.PRIVATE_KEY);
        return secret.with(SecretNeed.COMBINED, key.stripTrailing() + "\n" + secret.text(SecretNeed.CERTIFICATE));
    }

    /** Some clients stop at an expired certificate of a CA, although the bundle has a newer one with the same key. */
    private static String withoutPredecessors(String bundle, String trusted) {
        List<X509Certificate> current = Pem.certificates(trusted);
        StringBuilder others = new StringBuilder();
        for (X509Certificate each : Pem.certificates(bundle)) {
            if (current.stream().noneMatch(ca -> ca.getPublicKey().equals(each.getPublicKey()))) {
                others.append(Pem.write(each));
            }
        }
        return others.toString();
    }

    private CertificateAuthority authority(String namespace, String name, boolean mayExtend) {
        Secret secret = current(namespace, name, Secret.TLS);
        if (secret.stored() == null && !secret.has(SecretNeed.CERTIFICATE)) {
            secret = CertificateAuthority.create(secret, now);
            put(secret, List.of(SecretNeed.CA, SecretNeed.CERTIFICATE, SecretNeed.PRIVATE_KEY))
                    .notes()
                    .add("the private CA; no pod mounts it");
        }
        CertificateAuthority ca = CertificateAuthority.of(secret);
        Secret extended = mayExtend ? ca.extended(now) : null;
        if (extended == null) {
            return ca;
        }
        put(extended, List.of(SecretNeed.CA, SecretNeed.CERTIFICATE));
        return CertificateAuthority.of(extended);
    }

    private static List<String> afterRenewal(SecretNeed need, SecretNeed.ServerCertificate wanted, boolean hasNewCa) {
        List<String> notes = new ArrayList<>();
        if (!wanted.reload().isEmpty()) {
            notes.add(wanted.reload());
        } else {
            notes.add("the servers read it only when they start; restart one workload after the other:");
            for (Workload reader : need.readers()) {
                String kind = reader.document().kind().toLowerCase(Locale.ROOT);
                if (reader.isStatefulSet() || reader.isDeployment()) {
                    notes.add(KubectlText.call(reader.document(), "rollout", "restart", kind + "/" + reader.name()));
                }
            }
        }
        if (hasNewCa) {
            notes.add("clients need the new ca.crt before the old one expires");
        }
        return notes;
    }

    private Secret current(SecretNeed need) {
        return current(need.namespace(), need.name(), need.certificate() == null ? Secret.OPAQUE : Secret.TLS);
    }

    private Secret current(String namespace, String name, String type) {
        SecretWrite write = writes.get(Secret.id(namespace, name));
        Secret secret = write == null ? cluster.stored(namespace, name) : write.secret();
        return secret == null ? Secret.empty(namespace, name, type) : secret;
    }

    private SecretWrite put(Secret secret, List<String> keys) {
        SecretWrite before = writes.remove(secret.toString());
        SecretWrite write = before == null
                ? new SecretWrite(secret, new ArrayList<>(), new ArrayList<>())
                : new SecretWrite(secret, before.keys(), before.notes());
        write.keys().addAll(keys);
        writes.put(secret.toString(), write);
        return write;
    }
}
