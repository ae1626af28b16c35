package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What is wrong with the certificate in one Secret, and who can fix it. It holds no value.
 *
 * @param names those that it must have
 * @param controller the manifest from which a controller writes the Secret; null for none
 * @param fix what a person does about it
 */
public record CertificateStatus(
        SecretNeed secret,
        Renewer renewer,
        List<String> problems,
        List<String> names,
        boolean lacksNames,
        boolean hasExpired,
        @Nullable Document controller,
        String fix) {
    /** Who replaces the certificate. */
    public enum Renewer {
        /** This program, with the stack's CA. */
        STACK_CA,

        /** cert-manager, once it has the Certificate of the manifests. */
        CERT_MANAGER,

        USER
    }

    /** Returns whether clients reject it. */
    public boolean isRejected() {
        return lacksNames || hasExpired;
    }

    /** Returns one line that begins with the word, and the problems and the further lines indented below it. */
    public String text(String word, List<String> more) {
        List<String> details = new ArrayList<>(problems);
        details.addAll(more);
        return SecretStatus.line(word, secret.toString(), List.of(), details);
    }
}
