package dev.statefulstack.internal.compose;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;

/** The findings of {@code compose}. */
public final class ComposeRules {
    static final Rule NOT_TRANSLATED = Rule.warning(
            "compose-not-translated",
            "Compose has no equivalent, so a server or application can behave differently than in the cluster",
            "statefulstack");
    static final Rule NOT_RUN =
            Rule.warning("compose-not-run", "local servers touch no real store or cluster", "statefulstack");
    public static final Rule UNKNOWN_SECRET = Rule.warning(
            "compose-secret-unknown", "only you have the value, and no cluster is asked for it", "statefulstack");

    static final String OVERRIDE = "if the server needs it, add an equivalent in compose.override.yaml";
    static final String DECLARE = "declare it with StatefulStack.of(name)";
    static final String DECLARE_OR_OVERRIDE = DECLARE + ", or add a service in compose.override.yaml";

    private static final String OR_SET =
            ", or set the variable yourself. For a server of this environment, call .uses(server)";
    static final String SUPPLY = "save a Secret's value as secrets/NAMESPACE/NAME/KEY" + OR_SET;

    private ComposeRules() {}

    /** Returns the finding with a fix that names no file of the project's directory, which a test does not keep. */
    public static Finding inTest(Finding finding) {
        String fix = finding.rule().equals(UNKNOWN_SECRET)
                ? "if the server needs a certain value, pass it with LocalServers.secret(name, key, value)"
                : switch (finding.fix()) {
                    case OVERRIDE ->
                        "if the server needs it, give the test's environment a variant of the stack that works without it";
                    case DECLARE_OR_OVERRIDE -> DECLARE;
                    case SUPPLY -> "pass a Secret's value with LocalServers.secret(name, key, value)" + OR_SET;
                    default -> finding.fix();
                };
        return new Finding(finding.rule(), finding.path(), finding.position(), finding.what(), fix, finding.origin());
    }

    static Finding notTranslated(Document object, String what, String fix) {
        return new Finding(NOT_TRANSLATED, object.toString(), what, fix, object.origin());
    }
}
