package dev.statefulstack.internal.ops.secrets;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import java.util.List;
import java.util.Locale;

/**
 * What was found about some keys of one Secret. It holds no value.
 *
 * @param keys those that it is about; empty for the whole Secret
 * @param details further lines, such as {@code why:} and {@code fix:}
 */
public record SecretStatus(SecretNeed secret, State state, List<String> keys, List<String> details) {
    /** From harmless to blocking. */
    public enum State {
        /** The cluster has it. */
        EXISTS,
        /** The manifests contain it, or an object from which a controller creates it. */
        PROVIDED,
        /** It can be generated. */
        MISSING,
        /** Its certificate expires soon, lacks a name, or has lost its CA. */
        RENEW,
        /** Only a person has the value. */
        MANUAL,
        /** It could be generated, but data or running pods depend on the value that was lost. */
        REFUSED
    }

    /** One line, and the details indented below it. */
    @Override
    public String toString() {
        return line(state.name().toLowerCase(Locale.ROOT), secret.toString(), keys, details);
    }

    static String line(String word, String secret, List<String> keys, List<String> details) {
        StringBuilder text = new StringBuilder(Printable.line(String.format(Locale.ROOT, "%-9s", word)
                + secret
                + (keys.isEmpty() ? "" : ": " + String.join(", ", keys))));
        details.forEach(detail -> text.append("\n  ").append(Printable.line(detail)));
        return text.toString();
    }
}
