package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The certificates that need attention before a rollout, and the writes that renew them. Each write is safe to repeat. Methods
 * throw {@link UnusableInputException} if kubectl fails.
 */
public final class CertificatePlan {
    private final SecretInspection planned;
    private final SecretStore store;
    private final Instant now;
    private final List<CertificateStatus> statuses = new ArrayList<>();

    CertificatePlan(SecretInspection planned, List<Document> manifests, SecretStore store, Instant now) {
        this.planned = planned;
        this.store = store;
        this.now = now;
        for (SecretNeed need : planned.needs()) {
            if (need.certificate() != null) {
                statuses.addAll(new CertificateCheck(planned, need, now).statuses(manifests));
            }
        }
    }

    /** Returns what was wrong before anything was written. */
    public List<CertificateStatus> statuses() {
        return List.copyOf(statuses);
    }

    /** Returns whether the cluster had the Secret when the plan was made. */
    public boolean existed(SecretNeed need) {
        return planned.stored(need.namespace(), need.name()) != null;
    }

    /** Reads the Secret again, and returns why clients would reject its certificate; empty if they accept it. */
    public List<String> rejections(CertificateStatus status) {
        return new CertificateCheck(planned, status.secret(), now).rejections(read(status.secret()), status.names());
    }

    /**
     * Renews a certificate of the stack's CA unless an earlier run has, and updates its copies.
     *
     * @param pods lists the pods that read it. It is called after the writes, so that it misses none with the former certificate
     * @return null if somebody else has renewed it since the plan was made
     */
    public @Nullable Renewal renew(SecretNeed need, Supplier<Set<String>> pods, Consumer<String> progress) {
        SecretInspection cluster = planned.again();
        CertificateCheck check = new CertificateCheck(cluster, need, now);
        Secret secret = cluster.stored(need.namespace(), need.name());
        if (secret == null || !check.isOfStackCa(secret) || check.obstacle(secret) != null) {
            throw new UnusableInputException("the Secret " + need + " or its CA has changed since the plan was made"
                    + "\n  fix: run the same command again");
        }
        CertificateStatus status = check.ofStackCa(secret);
        if (status.problems().isEmpty()) {
            return null;
        }
        Renewal renewal = Renewal.of(secret);
        if (renewal == null || status.lacksNames() || check.expiry(secret) != null) {
            renewal = new Renewal(now, null);
            SecretGeneration.SecretWrite write = new SecretGeneration(cluster, now).renewed(need);
            secret = write.secret().withProgress(renewal.text());
            store.write(secret);
            progress.accept(SecretStatus.line("renewed", need.toString(), write.keys(), List.of()));
        }
        for (Secret copy : cluster.copies(need)) {
            update(copy, secret, progress);
        }
        if (renewal.oldPods() == null) {
            renewal = new Renewal(renewal.time(), pods.get());
            record(need, renewal.text());
        }
        return renewal;
    }

    private void update(Secret copy, Secret original, Consumer<String> progress) {
        List<String> keys = new ArrayList<>(RotationPlanner.KEY_PAIR);
        // A bundle that the user has extended stays as it is.
        if (!Pem.certificates(copy.text(SecretNeed.CA)).containsAll(Pem.certificates(original.text(SecretNeed.CA)))) {
            keys.addFirst(SecretNeed.CA);
        }
        keys.removeIf(
                key -> !copy.has(key) || !original.has(key) || copy.text(key).equals(original.text(key)));
        if (keys.isEmpty()) {
            return;
        }
        if (!copy.whyReadOnly().isEmpty()) {
            progress.accept(SecretStatus.line(
                    "warning",
                    copy.toString(),
                    keys,
                    List.of(
                            "the copy is outdated, but it is " + copy.whyReadOnly(),
                            "fix: copy the keys from " + original + " to where it comes from")));
            return;
        }
        Secret changed = copy;
        for (String key : keys) {
            changed = changed.withCopy(key, original);
        }
        store.write(changed);
        progress.accept(SecretStatus.line("renewed", copy.toString(), keys, List.of()));
    }

    /** Records that all readers have the renewed certificate, or load it by themselves. */
    public void finish(SecretNeed need) {
        record(need, "");
    }

    /** Records which pods have yet to load the certificate. */
    public void update(SecretNeed need, Renewal renewal) {
        record(need, renewal.text());
    }

    private void record(SecretNeed need, String progress) {
        Secret secret = read(need);
        if (secret == null) {
            throw new UnusableInputException(
                    "the Secret " + need + " was deleted during its renewal\n  fix: run the same command again");
        }
        store.write(secret.withProgress(progress));
    }

    private @Nullable Secret read(SecretNeed need) {
        return store.read(need.namespace(), List.of(need.name())).stream()
                .findFirst()
                .orElse(null);
    }
}
