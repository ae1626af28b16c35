package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.text.tree.Node;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Workloads from whose manifest {@code serviceAccountName} was removed. */
public final class ServiceAccountKept {
    static final Rule RULE = Rule.warning(
            "service-account-kept",
            "the API server also stores the name in the deprecated field serviceAccount, which an apply does not remove,"
                    + " so pods keep the ServiceAccount and its permissions",
            "kubernetes/kubernetes pkg/apis/core/v1/conversion.go Convert_core_PodSpec_To_v1_PodSpec");

    private ServiceAccountKept() {}

    public static void check(Pair pair, Document before, Document after, Verdicts verdicts) {
        Node old = account(before);
        if (old != null && !Nodes.text(old).equals("default") && account(after) == null) {
            verdicts.add(
                    Effect.IGNORED,
                    RULE,
                    pair.spot("serviceAccountName", old, null),
                    "the manifest no longer names " + Nodes.text(old) + ", but the pods still use it",
                    "set serviceAccountName: default instead; this replaces the pods");
        }
    }

    /** The field that names the ServiceAccount; null if it is absent, or the object is not a workload. */
    private static @Nullable Node account(Document document) {
        for (Workload workload : Workload.in(List.of(document))) {
            Node name = Nodes.find(workload.template(), "spec", "serviceAccountName");
            return name == null ? Nodes.find(workload.template(), "spec", "serviceAccount") : name;
        }
        return null;
    }
}
