package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.secrets.RotationPlan.Subject;
import dev.statefulstack.internal.text.values.Names;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Changes the Secrets of a rotation in a cluster. One write records a step together with its values in the plan's Secret. All other
 * Secrets follow from that one, so a step can be repeated, and no value exists only in this process.
 */
public final class RotationValues {
    private static final String SPARE = SecurePaths.SPARE;
    private static final List<String> OF_CA = List.of(SecretNeed.CERTIFICATE, SecretNeed.PRIVATE_KEY, SecretNeed.CA);
    private static final int LAST_USER_NUMBER = 999;

    /**
     * A step whose values were written.
     *
     * @param step its index in the plan
     * @param time identifies the restarts that belong to it
     * @param hasPaused whether a person was asked to update other clients after it
     */
    public record RotationProgress(int step, Instant time, boolean hasPaused) {}

    /**
     * The users of a login before the switch.
     *
     * @param isAdded whether the Secret has the next one already
     */
    public record UserNames(String old, String next, boolean isAdded) {}

    private final RotationPlan plan;
    private final SecretStore store;

    RotationValues(RotationPlan plan, SecretStore store) {
        this.plan = plan;
        this.store = store;
    }

    public static RotationValues of(RotationPlan plan, Cluster cluster) {
        return new RotationValues(plan, new KubectlStore(cluster));
    }

    /** Returns null unless an earlier run has begun this rotation. */
    public @Nullable RotationProgress progress() {
        Secret secret = anchor();
        if (secret.progress().isEmpty()) {
            return null;
        }
        if (Renewal.of(secret) != null) {
            throw new UnusableInputException("an apply has renewed the Secret " + secret
                    + ", and stopped before the servers had loaded it\n  fix: run statefulstack apply first");
        }
        String[] words = secret.progress().split(" ", -1);
        for (int step = 0;
                words.length >= 3
                        && words[0].equals(plan.toString())
                        && step < plan.steps().size();
                step++) {
            if (plan.steps().get(step).kind().name().equals(words[1])) {
                try {
                    return new RotationProgress(step, Instant.parse(words[2]), words.length > 3);
                } catch (DateTimeParseException e) {
                    break;
                }
            }
        }
        throw new UnusableInputException("the Secret " + secret + " records another rotation in its annotation "
                + Secret.PROGRESS + "\n  fix: finish it first, with --rotate " + words[0]);
    }

    /** Throws unless this command may change all Secrets of the rotation. */
    public void check() {
        String byHand = "\n  fix: add --print-steps, and change the values where they come from";
        List<Secret> all = new ArrayList<>();
        for (SecretNeed need : plan.steps().getFirst().secrets()) {
            if (!need.provider().isEmpty()) {
                throw new UnusableInputException("the manifests provide " + need + " as a " + need.provider() + byHand);
            }
            all.add(read(need.namespace(), need.name()));
        }
        for (Secret secret : all) {
            if (!secret.whyReadOnly().isEmpty()) {
                throw new UnusableInputException("the Secret " + secret + " is " + secret.whyReadOnly() + byHand);
            }
        }
        if (!plan.key().isEmpty()) {
            Secret secret = anchor();
            if (!secret.has(plan.key())) {
                throw new UnusableInputException(
                        "the Secret " + secret + " has no key " + plan.key() + "\n  fix: run statefulstack secrets");
            }
            if (secret.progress().isEmpty() && secret.has(SPARE + plan.key())) {
                throw new UnusableInputException("somebody else has added " + SPARE + plan.key() + " to " + secret
                        + ", and clients may use it\n  fix: finish that rotation first; --print-steps shows how");
            }
            return;
        }
        for (SecretNeed need : plan.originals()) {
            List<Secret> ca = store.read(need.namespace(), List.of(wanted(need).ca()));
            boolean isOurs = !ca.isEmpty()
                    && (plan.subject() != Subject.CA
                            || CertificateAuthority.of(ca.getFirst()).isOurs())
                    && Stream.of("", SPARE)
                            .anyMatch(prefix -> isSigned(read(need.namespace(), need.name()), ca.getFirst(), prefix));
            if (!isOurs) {
                throw new UnusableInputException(
                        "the certificate in " + need + " is not from a CA that statefulstack created" + byHand);
            }
        }
    }

    /** Writes the values of the next step into the plan's Secret. */
    public RotationProgress begin(int index, Instant now) {
        RotationStep step = plan.steps().get(index);
        Secret secret = switch (plan.subject()) {
            case PASSWORD, LOGIN -> password(anchor(), step);
            case CERTIFICATE -> issued(plan.originals().getFirst(), anchor(), now);
            case CA -> authority(anchor(), step, now);
        };
        store.write(secret.withProgress(plan + " " + step.kind() + " " + now));
        return new RotationProgress(index, now, false);
    }

    private static Secret password(Secret secret, RotationStep step) {
        Secret changed = secret;
        for (String key : step.keys()) {
            changed = switch (step.kind()) {
                case ADD ->
                    changed.with(
                            SPARE + key,
                            key.equals(step.keys().getFirst()) ? RandomValues.password() : nextUser(secret.text(key)));
                case SWITCH -> changed.swapping(key, SPARE + key);
                case REVOKE -> changed.without(SPARE + key);
            };
        }
        return changed;
    }

    /** Returns the login's current user, and the one that replaces it. */
    public UserNames userNames() {
        Secret secret = anchor();
        String old = secret.text(SecurePaths.USERNAME).strip();
        boolean isAdded = secret.has(SPARE + SecurePaths.USERNAME);
        return new UserNames(
                old, isAdded ? secret.text(SPARE + SecurePaths.USERNAME).strip() : nextUser(old), isAdded);
    }

    /** A former name is not reused soon: in Kafka, a session that is still open would get its permissions back. */
    private static String nextUser(String user) {
        String[] parts = user.strip().split("\\.", 2);
        int number = parts.length == 2 && Names.isDecimal(parts[1], 3) ? Integer.parseInt(parts[1]) : 1;
        return parts[0] + "." + (number >= LAST_USER_NUMBER ? 2 : number + 1);
    }

    /** The old CA stays until {@link #finish}, because the last step must recognize it. */
    private static Secret authority(Secret secret, RotationStep step, Instant now) {
        Secret changed = secret;
        if (step.kind() == RotationStep.Kind.ADD) {
            Secret fresh =
                    CertificateAuthority.create(Secret.empty(secret.namespace(), secret.name(), Secret.TLS), now);
            for (String key : OF_CA) {
                changed = changed.with(SPARE + key, fresh.text(key));
            }
        } else if (step.kind() == RotationStep.Kind.SWITCH) {
            for (String key : OF_CA) {
                changed = changed.swapping(key, SPARE + key);
            }
        }
        return changed;
    }

    /** Brings the other Secrets in line with the plan's, and tells which it has changed. */
    public void spread(RotationProgress progress, Consumer<String> changed) {
        RotationStep step = plan.steps().get(progress.step());
        for (SecretNeed need : plan.subject() == Subject.CA ? plan.originals() : List.<SecretNeed>of()) {
            Secret secret = read(need.namespace(), need.name());
            write(secret, signed(need, secret, step, progress.time()), changed);
        }
        for (SecretNeed need : step.secrets()) {
            if (!need.namespace().equals(plan.namespace())) {
                Secret original = read(plan.namespace(), need.name());
                Secret before = read(need.namespace(), need.name());
                Secret copy = before;
                for (String key : step.keys()) {
                    copy = copy.has(key) && original.has(key) ? copy.withCopy(key, original) : copy;
                }
                write(before, copy, changed);
            }
        }
    }

    private Secret signed(SecretNeed need, Secret secret, RotationStep step, Instant now) {
        Secret ca = anchor();
        if (step.kind() == RotationStep.Kind.SWITCH) {
            return isSigned(secret, ca, "") ? secret : issued(need, secret, now);
        }
        // The spare CA is the new one in the first step, and the old one in the last.
        X509Certificate spare =
                Pem.certificates(ca.text(SPARE + SecretNeed.CERTIFICATE)).getFirst();
        StringBuilder bundle = new StringBuilder();
        for (X509Certificate trusted : Pem.certificates(secret.text(SecretNeed.CA))) {
            bundle.append(trusted.getPublicKey().equals(spare.getPublicKey()) ? "" : Pem.write(trusted));
        }
        return secret.with(SecretNeed.CA, bundle + (step.kind() == RotationStep.Kind.ADD ? Pem.write(spare) : ""));
    }

    /** Kafka reloads a certificate only if it keeps the subject and all names. */
    private Secret issued(SecretNeed need, Secret secret, Instant now) {
        SecretNeed.ServerCertificate wanted = wanted(need);
        X509Certificate previous =
                Pem.certificates(secret.text(SecretNeed.CERTIFICATE)).getFirst();
        Set<String> names = Pem.names(previous);
        wanted.names().forEach(name -> names.add(Pem.canonical(name)));
        Secret fresh = CertificateAuthority.of(read(need.namespace(), wanted.ca()))
                .issue(
                        secret,
                        KeyPairs.forServer(),
                        wanted.commonName(),
                        names,
                        previous,
                        now,
                        Duration.ofDays(wanted.days()));
        return secret.has(SecretNeed.COMBINED) ? SecretGeneration.combined(fresh) : fresh;
    }

    /** Records that the current step has reached everybody in the cluster, and waits for a person. */
    public void pause() {
        Secret secret = anchor();
        store.write(secret.withProgress(secret.progress() + " paused"));
    }

    /** Ends the rotation. */
    public void finish() {
        Secret secret = anchor();
        for (String key : plan.subject() == Subject.CA ? OF_CA : List.<String>of()) {
            secret = secret.without(SPARE + key);
        }
        store.write(secret.withProgress(""));
    }

    private void write(Secret before, Secret after, Consumer<String> changed) {
        if (!before.data().equals(after.data())) {
            store.write(after);
            changed.accept(after.toString());
        }
    }

    private static boolean isSigned(Secret secret, Secret ca, String prefix) {
        List<X509Certificate> own = Pem.certificates(secret.text(SecretNeed.CERTIFICATE));
        List<X509Certificate> issuer = Pem.certificates(ca.text(prefix + SecretNeed.CERTIFICATE));
        return !own.isEmpty() && !issuer.isEmpty() && Pem.isSignedBy(own.getFirst(), issuer.getFirst());
    }

    private static SecretNeed.ServerCertificate wanted(SecretNeed need) {
        return Objects.requireNonNull(need.certificate());
    }

    private Secret anchor() {
        return read(plan.namespace(), plan.secret());
    }

    private Secret read(String namespace, String name) {
        List<Secret> found = store.read(namespace, List.of(name));
        if (found.isEmpty()) {
            throw new UnusableInputException("the Secret " + Secret.id(namespace, name)
                    + " does not exist\n  fix: check the context, or run statefulstack apply first");
        }
        return found.getFirst();
    }
}
