package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.steps.Recreation;
import java.util.HashSet;
import java.util.Set;

/** Reports {@code Environment.development()} on a stack that already has volumes. */
public final class DevelopmentChange {
    public static final Rule ON_DATA = Rule.error(
            "development-on-existing-data",
            "development() leaves one member with little memory and no replication, which may not start with the existing data, or"
                    + " may have only a part of it",
            "statefulstack");

    private DevelopmentChange() {}

    /** Compares stacks, not StatefulSets: removing dedicated controllers or masters changes their names. */
    public static void check(Versions versions, Verdicts verdicts) {
        Set<String> withData = new HashSet<>();
        for (Pair pair : versions.pairs()) {
            Document before = pair.before();
            if (before != null
                    && pair.kind().equals("StatefulSet")
                    && !isForDevelopment(before)
                    && !Recreation.claims(new Workload(before)).isEmpty()) {
                withData.add(before.stackId());
            }
        }
        for (Pair pair : versions.pairs()) {
            Document after = pair.after();
            if (after != null
                    && pair.kind().equals("StatefulSet")
                    && isForDevelopment(after)
                    && withData.remove(after.stackId())) {
                verdicts.add(
                        Effect.AT_RISK,
                        ON_DATA,
                        pair.spot("metadata", "annotations"),
                        "the stack has PVCs, and its environment now calls development()",
                        "remove .development() from this environment, or give the development environment another namespace or"
                                + " Kubernetes cluster");
            }
        }
    }

    private static boolean isForDevelopment(Document set) {
        return Nodes.find(set.root(), "metadata", "annotations", Labels.DEVELOPMENT) != null;
    }
}
