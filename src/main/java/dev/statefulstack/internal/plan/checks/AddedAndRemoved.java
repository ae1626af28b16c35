package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.RemainingObjects;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Rotations;
import dev.statefulstack.internal.plan.StackSystems;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.diff.ConfigVersions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.Recreation;
import dev.statefulstack.internal.plan.steps.RequiredSecrets;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** Objects that are in only one version, including StatefulSets that were renamed. */
public final class AddedAndRemoved {
    private static final Rule SET_LEFT = Rule.warning(
            "sts-left",
            "kubectl apply never deletes objects, so the pods run until the StatefulSet is deleted; its PVCs stay even then",
            "Kubernetes documentation: declarative management of objects");
    private static final Rule VOLUMES_LOST = Rule.error(
            "volumes-deleted-when-pruned",
            "tools that prune, such as Helm, Argo CD and kubectl apply --prune, delete the data together with the"
                    + " object",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go updateClaimOwnerRefForSetAndPod");
    private static final Rule NO_NAMESPACE = Rule.warning(
            "namespace-removed",
            "kubectl apply uses the namespace of its context, where it may create everything a second time",
            "Kubernetes documentation: namespaces");
    private static final Rule TOO_LONG = Rule.error(
            "sts-name-too-long",
            "each pod gets a label with the StatefulSet's name and up to 11 more characters, and a label value has at most"
                    + " 63; pod creation then fails with FailedCreate events, possibly only after a later change",
            "kubernetes/kubernetes pkg/controller/history ControllerRevisionName; kubernetes issue 64023");

    private final Versions versions;
    private final List<SystemComparison> systems;
    private final Rotations rotations;
    private final Verdicts verdicts;

    /** The Helm releases whose StatefulSets a stack adopts. */
    private final Set<String> adoptedReleases = new HashSet<>();

    private final RemainingObjects besides;

    public AddedAndRemoved(Versions versions, List<SystemComparison> systems, Rotations rotations, Verdicts verdicts) {
        this.versions = versions;
        this.systems = systems;
        this.rotations = rotations;
        this.verdicts = verdicts;
        for (StatefulSetPair set : versions.sets()) {
            if (set.leavesHelm()) {
                adoptedReleases.add(release(set.before().document()));
            }
        }
        besides = new RemainingObjects(
                adoptedReleases.isEmpty() ? List.of() : versions.before().all());
    }

    public void check() {
        Map<List<String>, RenameCandidates> sets = renameCandidates();
        Set<String> families = ConfigVersions.families(versions.after().all());
        // StatefulSets are deleted first, because their pods need the other objects.
        for (boolean set : new boolean[] {true, false}) {
            for (Pair pair : versions.pairs()) {
                if (pair.after() == null
                        && pair.before() != null
                        && pair.kind().equals("StatefulSet") == set
                        && !isEarlierVersion(pair.before(), families)) {
                    removed(pair, pair.before(), sets);
                }
            }
        }
        Set<String> running = new HashSet<>();
        Workload.in(versions.before().all())
                .forEach(workload -> running.add(workload.document().stackId()));
        for (Pair pair : versions.pairs()) {
            if (pair.before() == null && pair.after() != null) {
                created(pair, pair.after(), running);
            }
        }
        withoutNamespace();
    }

    /** Such a ConfigMap is meant to stay: see {@code UnusedConfigMaps}. */
    private static boolean isEarlierVersion(Document document, Set<String> families) {
        return families.contains(ConfigVersions.family(document));
    }

    /** Reported once, since it usually affects whole files. */
    private void withoutNamespace() {
        for (Pair pair : versions.pairs()) {
            String was = pair.before() == null ? "" : pair.before().namespace();
            if (pair.after() != null && pair.after().namespace().isEmpty() && !was.isEmpty()) {
                verdicts.add(
                        Effect.AT_RISK,
                        NO_NAMESPACE,
                        pair.spot("metadata", "namespace"),
                        was + " was removed",
                        Fix.steps()
                                .before(
                                        "select-namespace",
                                        "Select the namespace " + was + ", which the manifests no longer name.",
                                        List.of(Actions.manual("kubectl config set-context --current --namespace="
                                                + KubectlText.word(was)))));
                return;
            }
        }
    }

    /** A first installation needs all its Secrets, which is no news. An application that joins it needs some more. */
    private boolean isAddedApplication(Document document, Set<String> running) {
        return !running.isEmpty()
                && !running.contains(document.stackId())
                && document.isGenerated()
                && (document.kind().equals("Deployment")
                        || (document.kind().equals("StatefulSet")
                                && StackSystems.of(new Workload(document), systems) == null));
    }

    /** Takes the stacks that have a workload in the old version, by {@link Document#stackId}. */
    private void created(Pair pair, Document document, Set<String> running) {
        RequiredSecrets secrets = isAddedApplication(document, running)
                ? RequiredSecrets.ofNew(new Workload(document), rotations)
                : RequiredSecrets.of(pair, rotations);
        verdicts.add(Effect.CREATED, CommonRules.CREATED, pair.spot(), "new", secrets.check());
        if (document.kind().equals("StatefulSet") && document.name().length() > Names.STATEFUL_SET) {
            verdicts.add(
                    Effect.IGNORED,
                    TOO_LONG,
                    pair.spot("metadata", "name"),
                    "the name has " + document.name().length() + " characters, but at most " + Names.STATEFUL_SET
                            + " are safe: the API server accepts the StatefulSet but rejects its pods",
                    "choose a shorter name");
        }
    }

    /**
     * Why an object of a Helm release must stay when a stack adopts the release's StatefulSets; empty if it can be deleted.
     */
    private String besides(Document document) {
        if (!StatefulSetPair.isOfHelm(document)
                || !adoptedReleases.contains(release(document))
                || !besides.keeps(document)) {
            return "";
        }
        Document user = besides.userOf(document);
        return user == null ? "no stack replaces it" : user + " needs it";
    }

    private static String release(Document document) {
        return document.namespace() + "/" + Nodes.text(document.root(), "metadata", "labels", Labels.INSTANCE);
    }

    private void removed(Pair pair, Document document, Map<List<String>, RenameCandidates> sets) {
        Fix delete = Fix.steps().delete(document);
        if (!document.kind().equals("StatefulSet")) {
            boolean holdsData = document.kind().equals("PersistentVolumeClaim")
                    || document.kind().equals("Namespace");
            Document user = versions.after().userOf(document);
            String need = user != null ? "the pods of " + user + " need it" : besides(document);
            boolean stays = holdsData || !need.isEmpty();
            verdicts.add(
                    Effect.LEFT_BEHIND,
                    CommonRules.GONE,
                    pair.spot(),
                    "the object was removed from the manifests, "
                            + (stays ? "but stays in the cluster" : "so a step deletes it")
                            + (need.isEmpty() ? "" : "; do not delete it: " + need),
                    stays ? Fix.steps() : delete);
            if (document.kind().equals("Service")) {
                new ServiceLeft(versions, pair, new ServiceDocument(document)).check(verdicts);
            }
            // Only Helm prunes the objects that it created.
            if (holdsData && !StatefulSetPair.isOfHelm(document)) {
                verdicts.add(
                        Effect.AT_RISK,
                        VOLUMES_LOST,
                        pair.spot(),
                        "the " + document.kind() + " was removed from the manifests",
                        "keep it in the manifests, or exclude it from pruning");
            }
            return;
        }
        Workload set = new Workload(document);
        RenameCandidates alike = sets.getOrDefault(traits(set), new RenameCandidates());
        // Only if old and new StatefulSets pair up one to one, as when all racks are renamed together.
        if (alike.added.size() == alike.removed) {
            new RenamedStatefulSet(versions, systems, verdicts).check(pair, set, alike.added.get(alike.reported++));
        }
        verdicts.add(
                Effect.LEFT_BEHIND,
                SET_LEFT,
                pair.spot(),
                "the StatefulSet was removed from the manifests, so a step deletes it with its "
                        + Counts.of(set.replicas(), "pod")
                        + (claims(set).isEmpty() ? "" : "; its PVCs stay: " + claims(set)),
                delete);
        if (set.losesVolumesWhenDeleted()) {
            verdicts.add(
                    Effect.AT_RISK,
                    VOLUMES_LOST,
                    pair.spot("spec", "persistentVolumeClaimRetentionPolicy", "whenDeleted"),
                    "whenDeleted: Delete, so deleting the StatefulSet deletes " + claims(set),
                    Fix.steps().keepVolumes(set));
        }
    }

    /** Removed and added StatefulSets with the same images and volume claim templates. */
    private static final class RenameCandidates {
        private final List<Workload> added = new ArrayList<>();
        private int removed;
        private int reported;
    }

    private Map<List<String>, RenameCandidates> renameCandidates() {
        Map<List<String>, RenameCandidates> sets = new HashMap<>();
        for (Pair pair : versions.pairs()) {
            if (pair.kind().equals("StatefulSet") && !pair.isKept()) {
                Workload set = new Workload(pair.document());
                RenameCandidates alike = sets.computeIfAbsent(traits(set), traits -> new RenameCandidates());
                if (pair.after() == null) {
                    alike.removed++;
                } else {
                    alike.added.add(set);
                }
            }
        }
        return sets;
    }

    private static List<String> traits(Workload set) {
        List<String> traits = new ArrayList<>();
        for (MapNode container : set.containers()) {
            ImageReference image = Workload.image(container);
            // Not the container's name, which often follows that of the StatefulSet.
            traits.add(image == null ? "" : image.lastSegment());
        }
        for (Map.Entry<String, MapNode> claim : Recreation.claims(set).entrySet()) {
            traits.add(claim.getKey());
        }
        return traits;
    }

    static String claims(Workload set) {
        StringJoiner claims = new StringJoiner(", ");
        for (String claim : Recreation.claims(set).keySet()) {
            List<String> pods = set.pods();
            if (!pods.isEmpty()) {
                claims.add(
                        claim + "-" + pods.getLast() + (pods.size() > 1 ? " to " + claim + "-" + pods.getFirst() : ""));
            }
        }
        return claims.toString();
    }
}
