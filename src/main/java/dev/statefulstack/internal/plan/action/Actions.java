package dev.statefulstack.internal.plan.action;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.action.Write.Deletion.Flag;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The actions from which systems build their steps. */
public final class Actions {
    /** Flux reverts the fields of kubectl's own managers. Source: Flux FAQ, "Why are kubectl edits rolled back by Flux?". */
    public static final String FIELD_MANAGER = "flux-client-side-apply";

    public static final String FLUX_KEEPS = "--field-manager=" + FIELD_MANAGER;

    /** Stands for the current time in an argument of a call that is only printed. */
    public static final String NOW = "<now>";

    private Actions() {}

    /** Runs a program in a container of a running pod. */
    public static Action exec(Workload set, String pod, String container, String... program) {
        return of(set, new ActionKind.Exec(pod, container, List.of(program), List.of()));
    }

    public static Action of(Workload set, ActionKind kind) {
        return new Action(kind, set.document());
    }

    public static Action sleep(int seconds) {
        return new Action(new ActionKind.Sleep(seconds), null);
    }

    /** For a step that only informs: it prints no command, and {@code apply} does not stop. */
    public static Action notice() {
        return new Action(new ActionKind.ManualCommand(""), null);
    }

    /** A command for a person; empty where the step's title says what to do. */
    public static Action manual(String line) {
        return new Action(new ActionKind.ManualCommand(line), null).manual();
    }

    public static Action apply(String file, String selector, List<Document> documents) {
        return new Action(new ActionKind.ApplyManifests(file, selector, documents), null);
    }

    public static Action delete(Document document, Flag... flags) {
        return delete(document, Selection.of(document), flags);
    }

    /** Deletes objects that belong to the owner, such as its pods. */
    public static Action delete(Document owner, Selection objects, Flag... flags) {
        return new Action(new Write.Delete(objects, List.of(flags)), owner);
    }

    public static Action deleteClaim(Workload set, String claim, Flag... flags) {
        return delete(set.document(), Selection.named(ResourceType.PVC, claim), flags);
    }

    public static Action patch(Document document, FieldValue field) {
        return patch(document, Selection.of(document), field);
    }

    /** Patches objects that belong to the owner, such as its PVCs. */
    public static Action patch(Document owner, Selection objects, FieldValue field) {
        return new Action(new Write.Patch(objects, List.of(field), false), owner);
    }

    /** Replaces existing fields, which may be in lists. */
    public static Action jsonPatch(Document document, List<FieldValue> fields) {
        return new Action(new Write.Patch(Selection.of(document), List.copyOf(fields), true), document);
    }

    /** Waits until the rollout is over. */
    public static Action rolled(Document document) {
        return new Action(new Wait.RolledOut(Selection.of(document)), document);
    }

    /** Waits until the rollout is over; nothing for the strategy OnDelete, for which kubectl refuses to wait. */
    public static List<Action> rolled(Workload set) {
        return set.isOnDelete() ? List.of() : List.of(rolled(set.document()));
    }

    /** Waits until the pods are deleted. */
    public static Action gone(Workload set, List<String> pods) {
        return of(set, new Wait.Deleted(Selection.named(ResourceType.POD, pods)));
    }

    public static Action restart(Document document) {
        return new Action(new Write.RolloutRestart(Selection.of(document)), document)
                // kubectl refuses a second restart within the same second.
                .doneIf("restart has already been triggered");
    }

    public static Action scale(Workload workload, int replicas) {
        return of(workload, new Write.Scale(Selection.of(workload.document()), replicas));
    }

    public static Action deletePod(Workload set, String pod) {
        return of(set, new Write.DeletePod(pod));
    }

    /** Replaces pods one by one, and waits for each. */
    public static List<Action> replace(Workload set, List<String> pods) {
        List<Action> actions = new ArrayList<>();
        for (String pod : pods) {
            actions.add(deletePod(set, pod));
            actions.add(of(set, new Wait.PodReady(pod)));
        }
        return actions;
    }

    /** One shell line, for a message that is redacted later. */
    public static String printed(List<Action> actions) {
        return String.join(" && ", ShellLine.PLAIN.of(actions));
    }

    /** Returns the Job that {@code kubectl create job --from} makes of a CronJob, as the target of actions. */
    public static Document jobOf(Document cronJob, String name) {
        MapNode root = cronJob.root();
        MapNode metadata =
                ((MapNode) Objects.requireNonNull(root.get("metadata"))).with("name", ScalarNode.string(name));
        return new Document(
                root.with("kind", ScalarNode.string("Job")).with("metadata", metadata), "", cronJob.namespace());
    }

    /** Waits until the Job has completed. */
    public static Action completed(Document job) {
        return new Action(new Wait.JobComplete(job.name(), false), job);
    }

    /** Runs the CronJob once, and waits for the Job. */
    public static List<Action> runOnce(Document cronJob, String suffix) {
        String base = cronJob.name();
        String name = base.substring(0, Math.min(base.length(), Names.LABEL - suffix.length())) + suffix;
        Document job = jobOf(cronJob, name);
        return List.of(
                delete(job, Flag.IF_PRESENT),
                new Action(new Write.CreateJob(name, base), job).doneIf("already exists"),
                // A resumed run creates the Job again if it has vanished.
                new Action(new Wait.JobComplete(name, true), job).needingPrevious());
    }

    /** Returns the manifests that the actions apply. */
    public static List<Document> applied(List<Action> actions) {
        List<Document> documents = new ArrayList<>();
        for (Action action : actions) {
            if (action.kind() instanceof ActionKind.ApplyManifests apply) {
                documents.addAll(apply.documents());
            }
        }
        return documents;
    }
}
