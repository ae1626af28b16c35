package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Kustomized;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Write.Deletion.Flag;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Orders the fixes of one {@link StepGroup}: preparations, then the manifests (one at a time for StatefulSets that must not restart
 * together), then the clients of rotated passwords, then the rest. A change that must not be applied has no such steps.
 */
public final class StepOrder {
    static final String APPLY_CLIENTS = "apply-clients";

    private final List<Verdict> verdicts;
    private final WithheldSettings withheld;

    /** The fixes of each object, by its document in the new version. */
    private final IdentityHashMap<Document, List<Fix>> fixes = new IdentityHashMap<>();

    private final Map<Heading, List<Action>> first = new LinkedHashMap<>();
    private final Map<Heading, List<Action>> before = new LinkedHashMap<>();

    /** The commands that take members out. They follow the other preparations, which may pause. */
    private final Map<Heading, List<Action>> removals = new LinkedHashMap<>();

    private final Map<Heading, List<Action>> justBefore = new LinkedHashMap<>();
    private final Map<Heading, List<Action>> awaited = new LinkedHashMap<>();
    private final Map<Heading, List<Action>> after = new LinkedHashMap<>();

    /** What gets rotated passwords first, and what gets them last; by {@link Document#key}. */
    private final Set<String> servers = new HashSet<>();

    private final Set<String> clients = new HashSet<>();

    /** The stacks whose new StatefulSets make a rollback impossible, by {@link Document#stackId}. */
    private final Set<String> withoutRollback = new HashSet<>();

    /** The objects that later step groups apply, by file. */
    private final Map<String, List<Document>> later;

    private final Set<String> filesWithNamesakes;

    private StepOrder(List<Verdict> verdicts, List<Document> manifests, Map<String, List<Document>> later) {
        this.later = later;
        this.verdicts = verdicts;
        withheld = new WithheldSettings(verdicts, manifests);
        filesWithNamesakes = Namesakes.files(manifests);
    }

    /** The reasons not to apply the change, each with its fix. If there are any, they replace all other steps. */
    public static List<Step> stops(List<Verdict> verdicts) {
        Set<Step> stops = new LinkedHashSet<>();
        for (Verdict verdict : verdicts) {
            if (verdict.blocksApply()) {
                stops.add(new Step(
                        "refused",
                        verdict.spot().object().document() + ": "
                                + verdict.remedy().fix(),
                        List.of()));
            }
        }
        return List.copyOf(stops);
    }

    /**
     * What to do, in order.
     *
     * @param applied the documents of the new version that are new or differ
     */
    static List<Step> steps(
            List<Verdict> verdicts,
            List<Document> applied,
            List<Document> manifests,
            Map<String, List<Document>> later) {
        LargeObjects large = new LargeObjects(verdicts, manifests);
        return new StepOrder(verdicts, manifests, later)
                .steps(applied).stream()
                        .map(step -> new Step(step.key(), step.title(), large.in(Action.distinct(step.actions()))))
                        .toList();
    }

    private List<Step> steps(List<Document> applied) {
        Map<String, Workload> sequential = new LinkedHashMap<>();
        Set<Fix> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Verdict verdict : verdicts) {
            Fix fix = verdict.remedy();
            if (!seen.add(fix)) {
                continue;
            }
            fixes.computeIfAbsent(verdict.spot().object().document(), document -> new ArrayList<>())
                    .add(fix);
            collect(fix.before(), fix.isFirst() ? first : fix.leavesUnready() ? removals : before);
            collect(fix.justBefore(), justBefore);
            collect(fix.reruns().stream().map(StepOrder::rerun).toList(), awaited);
            collect(fix.awaited(), awaited);
            collect(fix.after(), after);
            if (fix.endsRollback()) {
                withoutRollback.add(verdict.stackId());
            }
            fix.servers().forEach(server -> servers.add(server.key()));
            fix.clients().forEach(client -> clients.add(client.key()));
            for (Workload set : fix.sequential()) {
                sequential.putIfAbsent(set.document().key(), set);
            }
        }
        List<Step> steps = new ArrayList<>(listed(first));
        steps.addAll(listed(before));
        steps.addAll(listed(removals));
        steps.addAll(scaleDown(sequential.values()));
        steps.addAll(listed(justBefore));
        servers.addAll(sequential.keySet());
        JointApply last = new JointApply();
        apply(applied, sequential, steps, last);
        steps.addAll(listed(awaited));
        if (!last.isEmpty()) {
            steps.add(last.step(APPLY_CLIENTS, "Apply the clients, now that the servers accept their credentials."));
        }
        // A member can be rebuilt only when the other steps have put all replicas in place.
        listed(after).stream()
                .sorted(Comparator.comparing(
                        step -> step.actions().getFirst().kind() instanceof ActionKind.MoveVolumes))
                .forEach(steps::add);
        return steps;
    }

    /** Members that have left are not ready. In the StatefulSets that roll later, they would block the rollout of the first. */
    private List<Step> scaleDown(Collection<Workload> sequential) {
        List<Action> commands = sequential.stream()
                .flatMap(set -> fixes.getOrDefault(set.document(), List.of()).stream())
                .flatMap(fix -> fix.scaleDown().stream())
                .toList();
        return commands.isEmpty()
                ? List.of()
                : List.of(new Step("scale-down", "Stop the removed members before the others restart.", commands));
    }

    /** Applies one object. Its labels keep the rest of its file out of the printed command. */
    static Action applyAlone(Document object) {
        StringJoiner labels = new StringJoiner(",");
        Nodes.strings(object.root(), "metadata", "labels").forEach((key, value) -> labels.add(key + "=" + value));
        return Actions.apply(file(object), labels.toString(), List.of(object));
    }

    /** A completed Job runs again only if it is deleted. */
    private static Step rerun(Document job) {
        List<Action> commands = List.of(Actions.delete(job, Flag.IF_PRESENT), applyAlone(job));
        return new Step(
                "rerun-job:" + job.name(),
                "Delete " + job + " and apply it again, so that it reads the new values.",
                commands);
    }

    /** Steps merge by key. Those of different stacks stay apart if their titles name the stack or its version. */
    private record Heading(String key, String title) {}

    private static void collect(Collection<Step> steps, Map<Heading, List<Action>> all) {
        for (Step step : steps) {
            all.computeIfAbsent(new Heading(step.key(), step.title()), heading -> new ArrayList<>())
                    .addAll(step.actions());
        }
    }

    private List<Step> listed(Map<Heading, List<Action>> steps) {
        List<Step> listed = new ArrayList<>();
        steps.forEach((heading, commands) -> listed.add(new Step(
                heading.key(),
                heading.title(),
                commands.stream().map(this::withoutNamesakes).toList())));
        return listed;
    }

    /** The labels of an {@link #applyAlone} also match the object's namesakes. */
    private Action withoutNamesakes(Action action) {
        return action.kind() instanceof ActionKind.ApplyManifests apply
                        && apply.documents().size() == 1
                        && filesWithNamesakes.contains(apply.source())
                ? action.withKind(apply.inNamespace(apply.documents().getFirst().namespace()))
                : action;
    }

    // ---- the manifests

    /** A file, or one {@link ActionKind.ApplyManifests#namespace} of it. */
    private record ManifestSource(String file, @Nullable String namespace) {
        ActionKind.ApplyManifests apply(String selector, List<Document> documents) {
            return new ActionKind.ApplyManifests(file, selector, documents).inNamespace(namespace);
        }
    }

    /** Where steps select parts of a file by their labels, namesakes are taken one namespace at a time. */
    private ManifestSource source(Document document, Map<String, Workload> sequential) {
        String file = file(document);
        boolean selects = later.containsKey(file) || !sequential.isEmpty() || !clients.isEmpty() || !withheld.isEmpty();
        return new ManifestSource(file, selects && filesWithNamesakes.contains(file) ? document.namespace() : null);
    }

    private void apply(List<Document> applied, Map<String, Workload> sequential, List<Step> steps, JointApply last) {
        Map<ManifestSource, List<Document>> files = new LinkedHashMap<>();
        Map<ManifestSource, List<Workload>> setsOfFiles = new HashMap<>();
        for (Document document : applied) {
            ManifestSource file = source(document, sequential);
            files.computeIfAbsent(file, name -> new ArrayList<>()).add(document);
            if (sequential.containsKey(document.key())) {
                setsOfFiles.computeIfAbsent(file, name -> new ArrayList<>()).add(new Workload(document));
            }
        }
        Map<ManifestSource, FileParts> selections = new HashMap<>();
        JointApply common = new JointApply();
        for (Map.Entry<ManifestSource, List<Document>> file : files.entrySet()) {
            DeferredClients deferred = DeferredClients.in(file.getValue(), clients, servers);
            if (!deferred.documents().isEmpty()) {
                last.add(file.getKey().apply(deferred.selector(), List.copyOf(deferred.documents())));
            }
            List<Document> documents = file.getValue().stream()
                    .filter(document -> !deferred.has(document))
                    .toList();
            if (documents.isEmpty()) {
                continue;
            }
            FileParts selection = FileParts.of(
                    file.getKey(), documents, setsOfFiles.getOrDefault(file.getKey(), List.of()), deferred.others());
            selections.put(file.getKey(), selection);
            if (selection.hasCommon()) {
                common.add(selection.common());
            }
        }
        if (!common.isEmpty()) {
            steps.add(common.step(
                    "apply",
                    sequential.isEmpty()
                            ? (last.isEmpty()
                                            ? "Apply the manifests."
                                            : "Apply everything except the clients, whose credentials the servers need first.")
                                    + unsaved(files.keySet())
                            : "Apply everything except the StatefulSets that must not restart at the same time."
                                    + unsaved(files.keySet())));
        }
        for (Workload set : sequential.values()) {
            FileParts selection = selections.get(source(set.document(), sequential));
            if (selection != null) {
                JointApply unit = new JointApply();
                unit.add(selection.of(set));
                steps.add(unit.step(
                        "apply:" + set.name(),
                        "Apply " + set.document() + " alone, and wait until its pods are replaced."
                                + (selection.isApart(set) ? "" : separation(set))));
            }
        }
    }

    private static String separation(Workload set) {
        return set.document().kustomized() == null
                ? " Move it to a separate file for this."
                : " Give it a distinct label for this, and select it with kubectl apply -l.";
    }

    /** What was read from standard input cannot be read again. */
    private static String unsaved(Set<ManifestSource> files) {
        return files.contains(new ManifestSource("", null))
                ? " The manifests are not in a file: generate them again, and pipe them to kubectl apply."
                : "";
    }

    /** What has to be applied for the document: its file or its kustomization. */
    static String file(Document document) {
        Kustomized kustomized = document.kustomized();
        if (kustomized != null) {
            return kustomized.folder();
        }
        Position position = document.root().position();
        return position.equals(Position.NONE) || position.file().equals(Snapshot.STANDARD_INPUT) ? "" : position.file();
    }

    /** Narrows a {@code kubectl apply} to this step group. If labels cannot do that, it has no command, and gets a note. */
    private ActionKind.ApplyManifests withoutLaterGroups(ActionKind.ApplyManifests file, Set<String> notes) {
        Set<String> others = later.getOrDefault(file.source(), List.of()).stream()
                .filter(each -> file.namespace() == null || each.namespace().equals(file.namespace()))
                .map(StepGroupOrder::instance)
                .collect(Collectors.toCollection(TreeSet::new));
        if (others.isEmpty() || file.source().isEmpty()) {
            return file;
        }
        Set<String> own =
                file.documents().stream().map(StepGroupOrder::instance).collect(Collectors.toCollection(TreeSet::new));
        if (!Collections.disjoint(own, others)) {
            notes.add("Move its objects to a separate file for this, or use statefulstack apply.");
            return new ActionKind.ApplyManifests("", "", file.documents());
        }
        String stacks = Labels.INSTANCE
                + (own.contains("") ? " notin (" + String.join(",", others) : " in (" + String.join(",", own)) + ")";
        return new ActionKind.ApplyManifests(
                        file.source(),
                        file.selector().isEmpty() ? stacks : file.selector() + "," + stacks,
                        file.documents())
                .inNamespace(file.namespace());
    }

    private boolean endsRollback(Document applied) {
        return applied.kind().equals("StatefulSet") && withoutRollback.contains(applied.stackId());
    }

    /** What is applied at the same time. */
    private final class JointApply {
        private final List<ActionKind.ApplyManifests> files = new ArrayList<>();

        void add(ActionKind.ApplyManifests file) {
            files.add(file);
        }

        boolean isEmpty() {
            return files.stream().allMatch(file -> file.documents().isEmpty());
        }

        Step step(String key, String title) {
            Set<String> notes = new LinkedHashSet<>();
            // Several documents can share a fix, and so its actions.
            Set<Action> stop = new LinkedHashSet<>();
            Set<Action> apply = new LinkedHashSet<>();
            Set<Action> start = new LinkedHashSet<>();
            Set<Action> then = new LinkedHashSet<>();
            for (ActionKind.ApplyManifests file : files) {
                boolean deletesData = false;
                Set<Action> checks = new LinkedHashSet<>();
                for (Document document : file.documents()) {
                    if (document.placeholders().needDecryption()) {
                        notes.add("Decrypt " + document + " first: kubectl would store its placeholders.");
                    }
                    for (Fix fix : fixes.getOrDefault(document, List.of())) {
                        notes.addAll(fix.notes());
                        stop.addAll(fix.stop());
                        // Directly before its own file: if another one fails, the object is still there.
                        apply.addAll(fix.replace());
                        start.addAll(fix.start());
                        then.addAll(fix.then());
                        deletesData |= fix.deletesData();
                        checks.addAll(fix.preconditions());
                    }
                }
                for (ActionKind.ApplyManifests part : withheld.split(withoutLaterGroups(file, notes), notes)) {
                    Action action = new Action(part, null).requiring(List.copyOf(checks));
                    if (part.documents().stream().anyMatch(StepOrder.this::endsRollback)) {
                        action = action.endingRollback();
                    }
                    apply.add(deletesData ? action.deletingData() : action);
                }
            }
            List<Action> all = new ArrayList<>(stop);
            all.addAll(apply);
            all.addAll(start);
            all.addAll(then);
            StringJoiner text = new StringJoiner(" ").add(title);
            notes.forEach(text::add);
            return new Step(key, text.toString(), all);
        }
    }

    /**
     * Splits one file by label: one part for each StatefulSet that is applied separately, and one for the common objects.
     *
     * @param label by which the sets differ; empty where there is one set or none, or no such label
     * @param within a label selector that all parts have to match; empty for none
     */
    private record FileParts(
            ManifestSource file, List<Document> documents, List<Workload> sets, String label, String within) {
        static FileParts of(ManifestSource file, List<Document> documents, List<Workload> sets, String within) {
            return new FileParts(file, documents, sets, sets.size() < 2 ? "" : distinguishing(sets), within);
        }

        private static String distinguishing(List<Workload> sets) {
            Set<String> keys = new TreeSet<>();
            for (Workload set : sets) {
                keys.addAll(labels(set.document()).keySet());
            }
            for (String key : keys) {
                Set<String> values = new TreeSet<>();
                for (Workload set : sets) {
                    values.add(value(set.document(), key));
                }
                if (values.size() == sets.size()) {
                    return key;
                }
            }
            return "";
        }

        private static Map<String, String> labels(Document document) {
            return Nodes.strings(document.root(), "metadata", "labels");
        }

        private static String value(Document document, String key) {
            return labels(document).getOrDefault(key, "");
        }

        /** Pods may need what is common, so it comes first; a single set is applied with its file. */
        boolean hasCommon() {
            return sets.isEmpty() || !commonDocuments().isEmpty();
        }

        List<Document> commonDocuments() {
            if (sets.isEmpty()) {
                return documents;
            }
            List<Document> common = new ArrayList<>();
            for (Document document : documents) {
                if (sets.stream().noneMatch(set -> belongs(document, set))) {
                    common.add(document);
                }
            }
            return common;
        }

        List<Document> documentsOf(Workload set) {
            return documents.stream().filter(document -> belongs(document, set)).toList();
        }

        /** Whether the two are applied together. */
        private boolean belongs(Document document, Workload set) {
            return label.isEmpty()
                    ? sets.size() == 1 || document.key().equals(set.document().key())
                    : value(document, label).equals(value(set.document(), label));
        }

        ActionKind.ApplyManifests common() {
            if (label.isEmpty()) {
                return apply(sets.isEmpty(), "", commonDocuments());
            }
            List<String> values = new ArrayList<>();
            sets.forEach(set -> values.add(value(set.document(), label)));
            // What has no such label belongs to the set without it.
            String labelled = values.remove("") ? label + "," : "";
            return apply(true, labelled + label + " notin (" + String.join(",", values) + ")", commonDocuments());
        }

        /** Whether the set can be applied without the others. */
        boolean isApart(Workload set) {
            return file.file().isEmpty() || !of(set).source().isEmpty();
        }

        ActionKind.ApplyManifests of(Workload set) {
            String value = value(set.document(), label);
            return label.isEmpty()
                    ? apply(sets.size() == 1, "", documentsOf(set))
                    : apply(true, value.isEmpty() ? "!" + label : label + "=" + value, documentsOf(set));
        }

        private ActionKind.ApplyManifests apply(boolean isSelectable, String selector, List<Document> selected) {
            String both = selector + (selector.isEmpty() || within.isEmpty() ? "" : ",") + within;
            return isSelectable ? file.apply(both, selected) : new ActionKind.ApplyManifests("", both, selected);
        }
    }
}
