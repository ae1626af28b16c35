package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Description;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import java.util.HashSet;
import java.util.Set;

/**
 * Reports stacks that must be upgraded through 0.3.0. Manifests have no version of the library, but since 0.3.0 each generated object has
 * a {@link Description}. Third-party manifests and Helm releases name another manager.
 *
 * <p>It is a warning, and so no refusal: an unfinished operation is planned again from its old baseline, and must keep its steps.
 */
public final class SkippedRelease {
    private static final Rule RULE = Rule.warning(
            "manifests-too-old",
            "only 0.3.0 has the steps and scripts that keep the data safe while pods of an older snapshot are replaced",
            "statefulstack");

    private SkippedRelease() {}

    public static void check(Versions versions, Verdicts verdicts) {
        Set<String> stacks = new HashSet<>();
        for (Pair pair : versions.pairs()) {
            Document before = pair.before();
            Document after = pair.after();
            if (before != null
                    && after != null
                    && pair.kind().matches("StatefulSet|Deployment")
                    && before.isGenerated()
                    && Description.textIn(before.root()).isEmpty()
                    && after.description().exists()
                    && stacks.add(after.stackId())) {
                verdicts.add(
                        Effect.AT_RISK,
                        RULE,
                        pair.spot(),
                        "a statefulstack older than 0.3.0 generated the old manifests",
                        "upgrade through 0.3.0: generate and apply the manifests with that version first, as its changelog says");
            }
        }
    }
}
