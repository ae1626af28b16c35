package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.PasswordGenerators;
import dev.statefulstack.internal.manifest.Secrets;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.manifest.credential.SecretUse;
import dev.statefulstack.internal.plan.SystemComparison;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The steps that replace one credential, as far as the manifests show them. It holds no value.
 *
 * @param secret the name of the Secret that records the progress: the credential's own, or that of a CA
 * @param key of a password; empty for certificates
 * @param originals the Secrets in that namespace that servers read
 * @param uses how servers and Jobs read them
 * @param possibleCopies Secrets of the same names in other namespaces that may be copies
 */
public record RotationPlan(
        Subject subject,
        String namespace,
        String secret,
        String key,
        List<SecretNeed> originals,
        List<SecretUse> uses,
        List<RotationStep> steps,
        List<SecretNeed> possibleCopies) {
    /** What is replaced. */
    public enum Subject {
        PASSWORD,

        /** A user with its password. */
        LOGIN,

        CERTIFICATE,

        /** A CA with all certificates that it has signed. */
        CA
    }

    /**
     * Plans the rotation of a credential.
     *
     * @param name {@code [NAMESPACE/]SECRET[:KEY]}
     * @throws UnusableInputException if the name is unknown or ambiguous, or the credential cannot be rotated
     */
    public static RotationPlan of(List<Document> documents, List<SystemComparison> systems, String name) {
        RotationPlan plan = new RotationPlanner(
                        SecretNeeds.in(documents, systems), SecretNeeds.uses(documents, systems))
                .plan(name);
        documents.forEach(plan::checkProvider);
        return plan;
    }

    /** Returns the one step that replaces a Secret's certificate under the same CA; null if no server of these objects presents it. */
    public static @Nullable RotationPlan ofRenewal(
            List<Document> documents, List<SystemComparison> systems, SecretNeed secret) {
        List<SecretNeed> needs = SecretNeeds.in(documents, systems);
        return needs.stream()
                .filter(need -> need.certificate() != null && need.toString().equals(secret.toString()))
                .findFirst()
                .map(new RotationPlanner(needs, SecretNeeds.uses(documents, systems))::certificate)
                .orElse(null);
    }

    /** Refuses where not even a person could follow the steps. */
    private void checkProvider(Document provider) {
        String provided = Secrets.providedBy(provider);
        if (!provider.namespace().equals(namespace)
                || originals.stream().noneMatch(need -> need.name().equals(provided))) {
            return;
        }
        String start =
                "--rotate: " + this + " cannot be rotated while the manifests have the " + provider + "\n  why: ";
        if (PasswordGenerators.isImmutable(provider)) {
            throw new UnusableInputException(start + "its Secret is immutable"
                    + "\n  fix: remove that object, or .externalSecrets(), and save the Secret. Delete the object from the cluster, and"
                    + " recreate the Secret with the same values, but without 'immutable' and the operator's labels");
        }
        if (subject == Subject.CA && Secrets.isCertificate(provider)) {
            throw new UnusableInputException(
                    start + "cert-manager replaces ca.crt together with the certificate, so no pod trusts both CAs"
                            + "\n  fix: remove the Certificates of this CA from the manifests and the cluster, keep their Secrets, and add"
                            + " --print-steps. Give the issuer the new CA before you restore them");
        }
    }

    /** Returns the namespaces of the credential and of its copies, sorted. */
    public List<String> namespaces() {
        Set<String> all = new TreeSet<>();
        steps.forEach(step -> step.secrets().forEach(need -> all.add(need.namespace())));
        return List.copyOf(all);
    }

    /** Returns the name that selects this rotation. */
    @Override
    public String toString() {
        return Secret.id(namespace, secret) + (subject == Subject.PASSWORD ? ":" + key : "");
    }
}
