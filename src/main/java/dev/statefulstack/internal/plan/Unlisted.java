package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.plan.diff.ConfigVersions;
import dev.statefulstack.internal.plan.report.ShortList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Sorts the live objects that the manifests do not list. That an object is missing from the input shows that the user removed
 * it only if the input holds its whole stack.
 */
public final class Unlisted {
    /** {@code kubectl create job --from=cronjob/NAME} sets it. */
    private static final String FROM_CRON_JOB = "cronjob.kubernetes.io/instantiate";

    private final List<Document> removed = new ArrayList<>();
    private final List<Document> staying = new ArrayList<>();
    private final Set<String> otherStacks = new TreeSet<>();

    /** These three are by {@link #owner}. */
    private final Set<String> listed = new HashSet<>();

    private final Set<String> withWorkload = new HashSet<>();
    private final Set<String> whole = new HashSet<>();

    /** @param isWhole whether the input holds all objects of the stack of this StatefulSet or Deployment */
    Unlisted(List<Pair> pairs, Predicate<Document> isWhole) {
        List<Document> input = new ArrayList<>();
        for (Pair pair : pairs) {
            if (pair.after() != null) {
                input.add(pair.after());
                addListed(pair.after(), isWhole.test(pair.after()));
                if (pair.before() != null) {
                    addListed(pair.before(), isWhole.test(pair.after()));
                }
            }
        }
        Set<String> configMaps = ConfigVersions.families(input);
        Set<String> jobs = new HashSet<>();
        input.forEach(document -> jobs.add(task(document)));
        jobs.remove("");
        List<Document> earlierVersions = new ArrayList<>();
        for (Pair pair : pairs) {
            Document live = pair.document();
            if (pair.after() != null || !isOfStack(live)) {
                continue;
            }
            if (!listed.contains(owner(live))) {
                otherStacks.add(live.stackId());
            } else if (whole.contains(owner(live)) || jobs.contains(task(live))) {
                removed.add(live);
            } else {
                (configMaps.contains(ConfigVersions.family(live)) ? earlierVersions : staying).add(live);
            }
        }
        for (Pair pair : pairs) {
            if (pair.before() != null && pair.isRenamed()) {
                earlierVersions.add(pair.before());
            }
        }
        // A workload that stays keeps its version of a ConfigMap, even if the input has the next one.
        Set<String> used = ConfigVersions.referenced(
                staying.stream().filter(each -> !each.kind().equals("Job")).toList());
        earlierVersions.stream()
                .filter(each -> used.contains(ConfigVersions.id(each)))
                .forEach(staying::add);
        input.forEach(document -> otherStacks.remove(document.stackId()));
    }

    /** Other objects prove nothing: a custom object or an ExternalSecret has the labels of a stack that is in another file. */
    private void addListed(Document document, boolean isWhole) {
        if (document.isGenerated()) {
            listed.add(owner(document));
            if (document.kind().matches("StatefulSet|Deployment")) {
                withWorkload.add(owner(document));
                if (isWhole) {
                    whole.add(owner(document));
                }
            }
        }
    }

    /** Stacks that took over parts of one Helm release have the same instance label. */
    private static String owner(Document document) {
        return document.stackId() + "/" + document.system();
    }

    /** Whether a stack generated it. Pods and PVCs only inherit its labels, and pods have no owner after an orphan delete. */
    private static boolean isOfStack(Document live) {
        return live.isGenerated()
                && Nodes.items(live.root(), "metadata", "ownerReferences").isEmpty()
                && !live.kind().matches("Secret|Pod|PersistentVolumeClaim|ReplicaSet|ControllerRevision")
                && Nodes.find(live.root(), "metadata", "annotations", FROM_CRON_JOB) == null;
    }

    /** What all versions of a Job that is named by its content have in common; empty for other objects. */
    public static String task(Document job) {
        int end = job.name().length() - Task.CHECKSUM;
        if (!job.kind().equals("Job") || end < 1 || !job.name().substring(end).matches("-[0-9a-f]+")) {
            return "";
        }
        // A long name is cut, but the label has the whole purpose.
        return owner(job) + "/" + job.name().substring(0, end) + "/"
                + new Workload(job).podLabels().get(Labels.NAME);
    }

    /** What the user has removed, or a Job in the input replaces. */
    List<Document> removed() {
        return removed;
    }

    /** The other objects of the stacks of which the input may have only a part. */
    List<Document> staying() {
        return staying;
    }

    /** The stacks of which the input has nothing, each with its namespace. */
    Set<String> otherStacks() {
        return otherStacks;
    }

    /** One note for each stack with objects that stay. */
    List<String> notes() {
        Map<String, List<Document>> stacks = new TreeMap<>();
        staying.forEach(each ->
                stacks.computeIfAbsent(owner(each), first -> new ArrayList<>()).add(each));
        List<String> notes = new ArrayList<>();
        stacks.forEach((owner, objects) -> notes.add("note: these manifests may be only a part of the stack "
                + objects.getFirst().stackId() + ", so its other objects are left alone: "
                + ShortList.of(objects.stream()
                        .map(each -> each.kind() + " " + each.name())
                        .toList())
                + "\n  To delete what you have removed, pass the script, the project or the generated directory"
                + (withWorkload.contains(owner) ? ". If these manifests are the whole stack, add --prune" : "")));
        return notes;
    }
}
