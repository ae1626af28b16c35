package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.findings.Rule;
import java.util.regex.Pattern;

/**
 * The kustomization that transforms an object. Applying the object's own file would skip the transformation.
 *
 * @param folder as the user would type it; in a git revision, from the top of the repository: {@code HEAD:deploy}
 * @param isUnrestricted whether it loads files outside its folder, which Kustomize refuses by default
 */
public record Kustomized(String folder, boolean isUnrestricted, State state) {
    /** How much is known about the object that is applied. */
    public enum State {
        /** The document is Kustomize's output. */
        BUILT,
        /** The document is the source file. Names, namespaces, labels, images and replicas may differ. */
        NOT_BUILT,
        /** The document is the source file, and a patch or transformer may change any of its fields. */
        NOT_PATCHED
    }

    /** The ids of rules about a single value of a kind that only a patch can change. */
    private static final Pattern ABOUT_ONE_VALUE = Pattern.compile(
            "yaml-.*|json-syntax|unknown-field|wrong-type|quantity-illegal|requests-over-limits|env-name-illegal"
                    + "|env-shell-syntax-in-ref|port-(duplicate|name-illegal|out-of-range)");

    /** Whether a finding of the rule is also true of the object that is applied. */
    boolean leaves(Rule rule) {
        return state == State.BUILT
                || (state == State.NOT_BUILT
                        && ABOUT_ONE_VALUE.matcher(rule.id()).matches());
    }
}
