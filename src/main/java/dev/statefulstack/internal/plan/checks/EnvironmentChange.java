package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.LabelSelectors;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.steps.StepGroupOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Compares the environment that manifests are for with the one that the live objects of their stacks record. */
public final class EnvironmentChange {
    private static final Rule OTHER = Rule.fatal(
            "environment-mismatch",
            "the manifests would replace another environment's images, sizes and backup settings",
            "statefulstack");
    private static final Rule UNNAMED = Rule.warning(
            "environment-removed",
            "the manifests may be meant for another cluster, and afterwards nothing protects this one from such a mistake",
            "statefulstack");

    /**
     * The live objects in one namespace that record another environment than the manifests of their stacks.
     *
     * @param manifest one of those manifests
     */
    public record Mismatch(Document manifest, List<Document> live) {
        public String what() {
            String wanted = environment(manifest);
            return "the cluster runs the environment '" + environment(live.getFirst()) + "' in " + manifest.namespace()
                    + ", but these manifests "
                    + (wanted.isEmpty() ? "name no environment" : "are for '" + wanted + "'");
        }

        /** Says what to do, with commands for this kubectl context; an empty one is the current one. */
        public String fix(String context) {
            String wanted = environment(manifest);
            String fix = "select the right cluster with --context, or use the manifests of '"
                    + environment(live.getFirst()) + "'";
            if (wanted.isEmpty()) {
                return fix;
            }
            Set<String> kinds = new TreeSet<>();
            Set<String> stacks = new TreeSet<>();
            for (Document object : live) {
                kinds.add(object.kind().toLowerCase(Locale.ROOT)
                        + (object.group().isEmpty() ? "" : "." + object.group()));
                stacks.add(StepGroupOrder.instance(object));
            }
            return fix + ". If you have renamed the environment, first run: "
                    + KubectlText.inContext(
                            context,
                            KubectlText.call(
                                    manifest,
                                    "annotate",
                                    "--overwrite",
                                    String.join(",", kinds),
                                    "-l",
                                    LabelSelectors.ofGenerated(live) + "," + Labels.INSTANCE + " in ("
                                            + String.join(",", stacks) + ")",
                                    Labels.ENVIRONMENT + "=" + wanted));
        }
    }

    private EnvironmentChange() {}

    private static String environment(Document document) {
        return Nodes.text(document.root(), "metadata", "annotations", Labels.ENVIRONMENT);
    }

    /** Live objects that record no environment match any. Other stacks do not count: environments may share a namespace. */
    public static List<Mismatch> mismatches(List<Document> live, List<Document> manifests) {
        Map<String, Document> stacks = new HashMap<>();
        for (Document manifest : manifests) {
            if (manifest.isGenerated()) {
                stacks.merge(manifest.stackId(), manifest, (one, next) -> rank(next) > rank(one) ? next : one);
            }
        }
        Map<List<String>, Mismatch> found = new LinkedHashMap<>();
        for (Document object : live) {
            Document manifest = stacks.get(object.stackId());
            String recorded = environment(object);
            // A Deployment copies its annotations to its ReplicaSets.
            boolean isOwned =
                    !Nodes.items(object.root(), "metadata", "ownerReferences").isEmpty();
            if (manifest != null
                    && object.isGenerated()
                    && !isOwned
                    && !recorded.isEmpty()
                    && !recorded.equals(environment(manifest))) {
                found.computeIfAbsent(
                                List.of(object.namespace(), recorded, environment(manifest)),
                                first -> new Mismatch(manifest, new ArrayList<>()))
                        .live()
                        .add(object);
            }
        }
        return List.copyOf(found.values());
    }

    /** Which manifest speaks for its stack. An edit may have replaced the annotations of some. */
    private static int rank(Document manifest) {
        return (environment(manifest).isEmpty() ? 0 : 2) + (manifest.kind().matches("StatefulSet|Deployment") ? 1 : 0);
    }

    public static void checkCluster(List<Document> live, List<Document> manifests, Verdicts verdicts) {
        for (Mismatch mismatch : mismatches(live, manifests)) {
            verdicts.add(
                    Effect.AT_RISK,
                    environment(mismatch.manifest()).isEmpty() ? UNNAMED : OTHER,
                    new Pair(null, mismatch.manifest()).spot(),
                    mismatch.what(),
                    mismatch.fix(""));
        }
    }

    /** Whether an existing object records its environment for the first time. */
    public static boolean isAdopted(Pair pair) {
        return pair.before() != null
                && pair.after() != null
                && environment(pair.before()).isEmpty()
                && !environment(pair.after()).isEmpty();
    }

    /** The old object as if it had the annotation of the new one, which {@link #reportAdopted} reports once for all. */
    public static Document adopted(Document before, Document after) {
        return before.withAnnotation(Labels.ENVIRONMENT, environment(after));
    }

    public static void reportAdopted(Versions versions, Verdicts verdicts) {
        Map<String, List<Pair>> adopted = new LinkedHashMap<>();
        for (Pair pair : versions.pairs()) {
            if (isAdopted(pair)) {
                adopted.computeIfAbsent(environment(pair.document()), first -> new ArrayList<>())
                        .add(pair);
            }
        }
        adopted.forEach((environment, pairs) -> verdicts.add(
                Effect.NOTHING,
                CommonRules.METADATA,
                pairs.getFirst().spot("metadata"),
                "annotations." + Labels.ENVIRONMENT + ": new: " + environment
                        + (pairs.size() == 1 ? "" : "; also on " + Counts.of(pairs.size() - 1, "other object"))));
    }
}
