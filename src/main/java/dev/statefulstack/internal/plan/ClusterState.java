package dev.statefulstack.internal.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.checks.ReplicasHandover;
import dev.statefulstack.internal.plan.checks.RequiredSpread;
import dev.statefulstack.internal.plan.checks.TemplateChange;
import dev.statefulstack.internal.plan.diff.Comparison;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.diff.StoredObject;
import dev.statefulstack.internal.plan.report.ShortList;
import dev.statefulstack.internal.plan.steps.RecentlyReadyPods;
import dev.statefulstack.internal.plan.steps.StuckPods;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** The objects of a live cluster as the old version of the manifests, and their drift from what was last applied. */
public final class ClusterState {
    private static final Rule EDITED = Rule.warning(
            "edited-in-cluster",
            "the object was edited after its manifest was applied, so the cluster has drifted from the manifests",
            "Kubernetes documentation: declarative management of objects");

    public static final Rule STUCK = Rule.warning(
            "sts-rollout-stuck",
            "the controller waits for pods to become ready before it replaces these, so the rollout never finishes if they"
                    + " cannot",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_control.go processReplica, updateStatefulSet");

    public static final Rule ADOPTS = Rule.warning(
            "sts-adopts-pods",
            "their StatefulSet was deleted without them, so the plan cannot show what changes; pods that differ from the manifest restart one at a time",
            "statefulstack");

    private final List<Document> created = new ArrayList<>();
    private final List<Document> before = new ArrayList<>();
    private final List<Document> after = new ArrayList<>();
    private final Set<String> unknown = new LinkedHashSet<>();
    private final List<Document> leftAlone = new ArrayList<>();
    private final Unlisted unlisted;
    private final List<Kept> kept = new ArrayList<>();
    private final Map<String, Document> pods = new HashMap<>();
    private final String unused;

    private record Kept(StoredObject object, Document before, Document after) {}

    /** @param live all that was looked for, or an export with only some kinds */
    ClusterState(Snapshot live, Snapshot manifests) {
        List<Document> stored = live.documents();
        List<Document> now = manifests.documents();
        Set<String> kinds = new HashSet<>();
        stored.forEach(document -> kinds.add(document.kind()));
        unused = UnusedConfigMaps.note(stored, now);
        for (Document document : stored) {
            if (document.kind().equals("Pod")) {
                pods.put(document.namespace() + "/" + document.name(), document);
            }
        }
        List<Pair> pairs = Matching.of(stored, now);
        // An export is compared like any other file, and nothing runs that plan.
        unlisted = new Unlisted(pairs, workload -> !live.isComplete() || manifests.hasWholeStackOf(workload));
        Set<String> stays = new HashSet<>();
        unlisted.staying().forEach(document -> stays.add(document.key()));
        for (Pair pair : pairs) {
            Document old = pair.before();
            Document fresh = pair.after();
            if (pair.kind().equals("Secret")) {
                // Secrets are never read from the cluster.
                unknown.add(pair.kind());
            } else if (fresh != null && old != null && !stays.contains(old.key())) {
                StoredObject object = StoredObject.of(old);
                Document same = object.over(fresh.root());
                before.add(same);
                after.add(fresh);
                kept.add(new Kept(object, same, fresh));
            } else if (fresh != null && (live.isComplete() || kinds.contains(fresh.kind()))) {
                created.add(fresh);
                after.add(fresh);
            } else if (fresh != null) {
                unknown.add(fresh.kind());
            }
        }
        unlisted.removed()
                .forEach(document -> before.add(StoredObject.of(document).over(null)));
        // In both versions, so that every rule sees the stack as it will be.
        unlisted.staying()
                .forEach(document -> leftAlone.add(StoredObject.of(document).over(null)));
        before.addAll(leftAlone);
        after.addAll(leftAlone);
    }

    List<Document> leftAlone() {
        return leftAlone;
    }

    List<Document> before() {
        return before;
    }

    /** The new version without what cannot be compared, and with what is {@link #leftAlone}. */
    List<Document> after() {
        return after;
    }

    /**
     * Notes on what could not be compared; empty for none.
     *
     * @param isPart whether other files may hold other stacks
     */
    String hint(boolean isPart) {
        StringJoiner hint = new StringJoiner("\n");
        if (!unknown.isEmpty()) {
            hint.add("note: not compared with the cluster: " + String.join(", ", unknown));
        }
        unlisted.notes().forEach(hint::add);
        Set<String> others = unlisted.otherStacks();
        if (!others.isEmpty() && !isPart) {
            hint.add("note: the cluster also has stacks that are not in these manifests: " + String.join(", ", others)
                    + ". They stay as they are.");
        }
        if (!unused.isEmpty()) {
            hint.add(unused);
        }
        return hint.toString();
    }

    /** Reports drift from the last applied manifests, and pods that block a rollout. */
    void check(Verdicts verdicts) {
        Workload.statefulSetsIn(created).forEach(set -> checkOrphans(set, verdicts));
        for (Kept each : kept) {
            StoredObject object = each.object();
            if (StuckPods.mayExist(object.document())) {
                new StuckPods(new Pair(each.before(), each.after()), object.document(), pods).check(verdicts);
            }
            Document edited = object.over(null);
            Map<String, Difference> changing = new HashMap<>();
            for (Difference difference : differences(each.before(), each.after())) {
                if (!ReplicasHandover.covers(new Pair(each.before(), each.after()), difference)) {
                    changing.put(difference.path(0), difference);
                }
            }
            StringJoiner lines = new StringJoiner("\n");
            boolean isScaled = false;
            for (Difference difference : differences(new Document(object.applied(), ""), edited)) {
                Difference change = changing.get(difference.path(0));
                if (change != null && !change.keepsItemsOf(difference)) {
                    isScaled |= difference.startsWith("spec", "replicas");
                    lines.add(difference.path(0) + ": " + difference.values() + "; the manifests overwrite it");
                }
            }
            for (Difference difference : differences(each.before(), object.document())) {
                // Other fields are also written by the API server and by controllers.
                if (difference.startsWith("spec", "template", "spec")
                        || difference.startsWith("data")
                        || (difference.startsWith("spec", "selector")
                                && each.after().kind().equals("Service"))) {
                    lines.add(difference.path(0) + ": " + difference.values() + "; the manifests do not set it");
                }
            }
            if (lines.length() > 0) {
                verdicts.add(
                        Effect.EDITED,
                        EDITED,
                        new Pair(each.before(), each.after()).spot(),
                        lines.toString(),
                        "add the edits that you want to keep to the manifests"
                                + (isScaled
                                        ? "; if an autoscaler sets the replicas, remove them from the manifests"
                                                + (each.after().isGenerated()
                                                                && each.after()
                                                                        .kind()
                                                                        .equals("Deployment")
                                                        ? ", as .autoscaled() does"
                                                        : "")
                                        : ""));
            }
        }
    }

    private void checkOrphans(Workload set, Verdicts verdicts) {
        List<String> orphans = set.pods().stream()
                .map(name -> pods.get(set.namespace() + "/" + name))
                .filter(pod -> pod != null
                        && Nodes.items(pod.root(), "metadata", "ownerReferences")
                                .isEmpty()
                        && Nodes.text(pod.root(), "metadata", "deletionTimestamp")
                                .isEmpty()
                        && Workload.selects(
                                Nodes.strings(set.document().root(), "spec", "selector", "matchLabels"),
                                Nodes.strings(pod.root(), "metadata", "labels")))
                .map(Document::name)
                .sorted()
                .toList();
        if (!orphans.isEmpty()) {
            verdicts.add(
                    Effect.IN_PLACE,
                    ADOPTS,
                    new Pair(null, set.document()).spot(),
                    "it adopts the running pods " + ShortList.of(orphans));
        }
    }

    /** Adjusts the rollout verdicts to the live status of each StatefulSet, and of its pods. */
    List<Verdict> withLiveStatus(List<Verdict> verdicts) {
        Map<String, Document> sets = new HashMap<>();
        for (Kept each : kept) {
            if (each.after().kind().equals("StatefulSet")) {
                sets.put(each.after().key(), each.object().document());
            }
        }
        List<Verdict> all = new ArrayList<>();
        for (Verdict verdict : verdicts) {
            if (verdict.rule().equals(TemplateChange.MAY_STAY_PENDING)) {
                RequiredSpread.withPods(verdict, pods.values()).ifPresent(all::add);
                continue;
            }
            Document stored = sets.get(verdict.spot().object().document().key());
            all.add(
                    stored != null && verdict.effect() == Effect.ROLLS
                            ? RecentlyReadyPods.waitFor(verdict, stored)
                            : verdict);
        }
        return all;
    }

    private static List<Difference> differences(Document before, Document after) {
        return Comparison.of(before, after).found();
    }
}
