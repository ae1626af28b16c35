package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.ApiAccess;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import java.util.List;

/** Pods that lose the token of a ServiceAccount that keeps its roles, through their own setting or the ServiceAccount's. */
public final class LostToken {
    private static final Rule RULE = Rule.warning(
            "service-account-token-removed",
            "the roles suggest that the pods call the Kubernetes API, which they cannot do without the token",
            "Kubernetes documentation: configure service accounts for pods");

    private LostToken() {}

    public static void check(Versions versions, Verdicts verdicts) {
        ApiAccess before = new ApiAccess(versions.before().all());
        ApiAccess after = new ApiAccess(versions.after().all());
        for (Workload now : Workload.in(versions.after().all())) {
            List<String> roles = after.roles(now);
            if (roles.isEmpty() || !after.lacksToken(now)) {
                continue;
            }
            Pair pair = versions.pairOf(now.document());
            if (pair.before() != null && !before.lacksToken(new Workload(pair.before()))) {
                verdicts.add(
                        Effect.AT_RISK,
                        RULE,
                        pair.spot("spec"),
                        "new pods get no token, but the ServiceAccount " + ApiAccess.accountName(now) + " has "
                                + String.join(", ", roles),
                        "set automountServiceAccountToken: true in the pod spec, or also remove the bindings if no"
                                + " container calls the API");
            }
        }
    }
}
