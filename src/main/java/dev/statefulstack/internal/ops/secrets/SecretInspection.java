package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.internal.manifest.credential.Credential.Format;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.ops.secrets.SecretStatus.State;
import dev.statefulstack.internal.plan.action.KubectlText;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the Secrets that manifests need with those that a cluster has. It only reads. */
final class SecretInspection {
    private final SecretStore store;
    private final Collection<String> ignoredData;
    private final Instant now;
    private final Map<String, SecretNeed> needs = new LinkedHashMap<>();
    private final Map<String, Secret> stored = new HashMap<>();
    private final Map<String, ExistingData> data = new HashMap<>();

    /** @param ignoredData Secrets to generate whatever depends on them, by name or as {@code namespace/name} */
    SecretInspection(List<SecretNeed> all, SecretStore store, Collection<String> ignoredData, Instant now) {
        this.store = store;
        this.ignoredData = ignoredData;
        this.now = now;
        Map<String, Set<String>> names = new TreeMap<>();
        for (SecretNeed need : all) {
            needs.put(need.toString(), need);
            Set<String> inNamespace = names.computeIfAbsent(need.namespace(), first -> new TreeSet<>());
            inNamespace.add(need.name());
            if (need.certificate() != null) {
                inNamespace.add(need.certificate().ca());
            }
        }
        names.forEach((namespace, inNamespace) ->
                store.read(namespace, inNamespace).forEach(secret -> stored.put(secret.toString(), secret)));
    }

    /** Reads the same Secrets again. */
    SecretInspection again() {
        return new SecretInspection(List.copyOf(needs()), store, ignoredData, now);
    }

    /** Returns the stored copies of a Secret that clients in other namespaces read. */
    List<Secret> copies(SecretNeed original) {
        return needs().stream()
                .filter(need -> need.isCopyOf(original))
                .flatMap(need -> Stream.ofNullable(stored(need.namespace(), need.name())))
                .toList();
    }

    boolean hasOneReader() {
        return store.hasOneReader();
    }

    Collection<SecretNeed> needs() {
        return needs.values();
    }

    @Nullable
    Secret stored(String namespace, String name) {
        return stored.get(Secret.id(namespace, name));
    }

    /** Returns the stored certificate if the stack's private CA has signed it, otherwise null. */
    @Nullable
    X509Certificate issuedByPrivateCa(SecretNeed need) {
        Secret secret = stored(need.namespace(), need.name());
        Secret ca = need.certificate() == null
                ? null
                : stored(need.namespace(), need.certificate().ca());
        if (secret == null || ca == null) {
            return null;
        }
        List<X509Certificate> own = Pem.certificates(secret.text(SecretNeed.CERTIFICATE));
        List<X509Certificate> issuer = Pem.certificates(ca.text(SecretNeed.CERTIFICATE));
        return !own.isEmpty() && !issuer.isEmpty() && Pem.isSignedBy(own.getFirst(), issuer.getFirst())
                ? own.getFirst()
                : null;
    }

    List<SecretStatus> statuses() {
        List<SecretStatus> all = new ArrayList<>();
        for (SecretNeed need : needs()) {
            Secret secret = stored(need.namespace(), need.name());
            List<SecretStatus> found = new ArrayList<>(need.provider().isEmpty() ? absent(need, secret) : List.of());
            if (secret != null && need.certificate() != null) {
                found.addAll(renewal(need, secret));
            }
            if (found.isEmpty()) {
                found.add(
                        secret == null
                                ? new SecretStatus(need, State.PROVIDED, List.of(), List.of())
                                : new SecretStatus(need, State.EXISTS, List.of(), wrongNames(need, secret)));
            }
            all.addAll(found);
        }
        return all;
    }

    private List<SecretStatus> absent(SecretNeed need, @Nullable Secret secret) {
        List<String> missing = new ArrayList<>();
        List<String> manual = new ArrayList<>();
        Map<String, List<String>> refused = new LinkedHashMap<>();
        need.keys().forEach((name, key) -> {
            if (secret != null && secret.has(name)) {
                return;
            }
            if (!canGenerate(need, name, key, secret)) {
                manual.add(name);
                return;
            }
            String objection = objection(need, name, key, secret != null);
            (objection.isEmpty() ? missing : refused.computeIfAbsent(objection, first -> new ArrayList<>())).add(name);
        });
        List<SecretStatus> found = new ArrayList<>();
        if (!missing.isEmpty()) {
            found.add(new SecretStatus(need, State.MISSING, missing, List.of()));
        }
        if (!manual.isEmpty() || (secret == null && need.keys().isEmpty())) {
            found.add(new SecretStatus(need, State.MANUAL, manual, ManualSteps.of(need, manual, secret)));
        }
        refused.forEach((why, keys) -> found.add(new SecretStatus(
                need,
                State.REFUSED,
                keys,
                List.of(
                        "why: " + why,
                        "fix: restore the Secret from your backup. If nothing depends on the old value, run"
                                + " statefulstack secrets --create --ignore-data "
                                + KubectlText.word(need.toString())))));
        return found;
    }

    private boolean canGenerate(SecretNeed need, String name, SecretNeed.Key key, @Nullable Secret secret) {
        if (secret != null && (secret.isImmutable() || !secret.manager().isEmpty())) {
            return false;
        }
        if (!key.original().isEmpty()) {
            SecretNeed original = needs.get(Secret.id(key.original(), need.name()));
            Secret source = stored(key.original(), need.name());
            if (source != null && source.has(name)) {
                return true;
            }
            SecretNeed.Key same = original == null
                    ? null
                    : original.keys().get(name.equals(SecretNeed.CA) ? SecretNeed.CERTIFICATE : name);
            return original != null
                    && same != null
                    && original.provider().isEmpty()
                    && canGenerate(original, name, same, source);
        }
        if (key.format() == Format.CERTIFICATE) {
            if (name.equals(SecretNeed.COMBINED)
                    && secret != null
                    && secret.has(SecretNeed.CERTIFICATE)
                    && secret.has(SecretNeed.PRIVATE_KEY)) {
                return true;
            }
            // The parts of a certificate belong together.
            return secret == null
                    || !(secret.has(SecretNeed.CERTIFICATE)
                            || secret.has(SecretNeed.PRIVATE_KEY)
                            || secret.has(SecretNeed.CA));
        }
        return key.format() != Format.MANUAL;
    }

    private String objection(SecretNeed need, String name, SecretNeed.Key key, boolean secretExists) {
        boolean hasCa = key.format() == Format.CERTIFICATE
                && need.certificate() != null
                && stored(need.namespace(), need.certificate().ca()) != null;
        if (hasCa
                || key.servers().isEmpty()
                || ignoredData.contains(need.name())
                || ignoredData.contains(need.toString())) {
            return "";
        }
        return data.computeIfAbsent(need.namespace(), namespace -> new ExistingData(store.claimsAndPods(namespace)))
                .objection(need, name, key, secretExists);
    }

    /** Returns a warning if somebody else's certificate lacks names. It changes no exit code, because no client may use those names. */
    private List<String> wrongNames(SecretNeed need, Secret secret) {
        CertificateStatus status =
                need.certificate() == null ? null : new CertificateCheck(this, need, now).ofUser(secret, null);
        return status == null || !status.lacksNames()
                ? List.of()
                : List.of("warning: " + String.join("; ", status.problems()), "fix: " + status.fix());
    }

    private List<SecretStatus> renewal(SecretNeed need, Secret secret) {
        CertificateCheck check = new CertificateCheck(this, need, now);
        CertificateExpiry expiry = check.expiry(secret);
        List<String> details = new ArrayList<>(expiry == null ? List.of() : List.of(expiry.what()));
        String fix = expiry == null || secret.certManager().isEmpty() ? "renew it where it was issued" : expiry.fix();
        if (check.isOfStackCa(secret)) {
            CertificateStatus status = check.ofStackCa(secret);
            details = new ArrayList<>(status.problems());
            fix = status.fix();
        }
        CertificateCheck.Obstacle obstacle = details.isEmpty() ? check.lostCa(secret) : check.obstacle(secret);
        if (obstacle != null) {
            details.add(obstacle.what());
            fix = obstacle.fix();
        }
        if (details.isEmpty()) {
            return List.of();
        }
        details.add("fix: " + fix);
        return List.of(new SecretStatus(need, State.RENEW, List.of(), details));
    }
}
