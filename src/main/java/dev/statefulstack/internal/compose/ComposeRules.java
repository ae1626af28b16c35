package dev.statefulstack.internal.compose;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;

/** The findings of {@code compose}. */
public final class ComposeRules {
    static final Rule NOT_TRANSLATED = Rule.warning(
            "compose-not-translated",
            "Compose has no equivalent, so the local server can behave differently",
            "statefulstack");
    static final Rule NOT_RUN =
            Rule.warning("compose-not-run", "local servers touch no real store or cluster", "statefulstack");
    public static final Rule UNKNOWN_SECRET = Rule.warning(
            "compose-secret-unknown", "only you have the value, and no cluster is asked for it", "statefulstack");

    static final String OVERRIDE = "if the server needs it, add an equivalent in compose.override.yaml";

    private ComposeRules() {}

    static Finding notTranslated(Document object, String what, String fix) {
        return new Finding(NOT_TRANSLATED, object.toString(), what, fix, object.origin());
    }
}
