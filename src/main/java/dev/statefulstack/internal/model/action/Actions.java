package dev.statefulstack.internal.model.action;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.plan.Names;
import dev.statefulstack.tree.MapNode;
import dev.statefulstack.tree.ScalarNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** The actions from which systems build their steps. */
@Internal
public final class Actions {
    /** Flux reverts the fields of kubectl's own managers. Source: Flux FAQ, "Why are kubectl edits rolled back by Flux?". */
    public static final String FLUX_KEEPS = "--field-manager=flux-client-side-apply";

    /** Stands for the current time in an argument of a call that is only printed. */
    public static final String NOW = "<now>";

    /** Kinds whose deletion takes stored data with it. */
    private static final List<String> WITH_DATA =
            List.of("PersistentVolumeClaim", "PersistentVolume", "Namespace", "CustomResourceDefinition");

    private Actions() {}

    /** A kubectl call in the namespace of the object. */
    public static Action call(Document target, String... arguments) {
        return new Action(new Operation.Call(List.of(arguments)), target);
    }

    /** A kubectl call that blocks until a condition holds. */
    public static Action await(Document target, String... arguments) {
        return new Action(new Operation.Wait(List.of(arguments), false), target);
    }

    /** Runs a program in a container of a running pod. */
    public static Action exec(Workload set, String pod, String container, String... program) {
        return of(set, new Operation.Exec(pod, container, List.of(program), List.of()));
    }

    public static Action of(Workload set, Operation operation) {
        return new Action(operation, set.document());
    }

    public static Action sleep(int seconds) {
        return new Action(new Operation.Sleep(seconds), null);
    }

    /** For a step that only informs: it prints no command, and {@code apply} does not stop. */
    public static Action notice() {
        return new Action(new Operation.Text(""), null);
    }

    /** A command for a person; empty where the step's title says what to do. */
    public static Action manual(String line) {
        return new Action(new Operation.Text(line), null).manual();
    }

    public static Action apply(String file, String selector, List<Document> documents) {
        return new Action(new Operation.Apply(file, selector, documents), null);
    }

    public static Action delete(Document document, String... options) {
        List<String> arguments = concat(List.of("delete", kind(document), document.name()), List.of(options));
        Action delete = new Action(new Operation.Call(arguments), document);
        return WITH_DATA.contains(document.kind()) ? delete.deletingData() : delete;
    }

    /** Waits until the rollout is over. */
    public static Action rolled(Document document) {
        return await(document, "rollout", "status", kind(document) + "/" + document.name());
    }

    /** Waits until the rollout is over; nothing for the strategy OnDelete, for which kubectl refuses to wait. */
    public static List<Action> rolled(Workload set) {
        return set.isOnDelete() ? List.of() : List.of(rolled(set.document()));
    }

    /** Waits until the pods are deleted. */
    public static Action gone(Workload set, List<String> pods) {
        List<String> arguments = new ArrayList<>(List.of("wait", "--for=delete", "--timeout=15m"));
        pods.forEach(pod -> arguments.add("pod/" + pod));
        return of(set, new Operation.Wait(arguments, false));
    }

    public static Action restart(Document document) {
        return call(document, "rollout", "restart", kind(document) + "/" + document.name())
                .disrupting()
                // kubectl refuses a second restart within the same second.
                .doneIf("restart has already been triggered");
    }

    public static Action scale(Workload workload, int replicas) {
        return call(
                workload.document(),
                "scale",
                kind(workload.document()) + "/" + workload.name(),
                "--replicas=" + replicas);
    }

    public static Action deletePod(Workload set, String pod) {
        return call(set.document(), "delete", "pod", pod).disrupting();
    }

    /** Replaces pods one by one, and waits for each. */
    public static List<Action> replace(Workload set, List<String> pods) {
        List<Action> actions = new ArrayList<>();
        for (String pod : pods) {
            actions.add(deletePod(set, pod));
            actions.add(of(
                    set,
                    new Operation.Wait(List.of("wait", "pod/" + pod, "--for=condition=Ready", "--timeout=10m"), true)));
        }
        return actions;
    }

    /** One shell line, for a message that is redacted later. */
    public static String printed(List<Action> actions) {
        return String.join(" && ", ShellLine.PLAIN.of(actions));
    }

    private static String kind(Document document) {
        return document.kind().toLowerCase(Locale.ROOT);
    }

    public static List<String> concat(List<String> first, List<String> second) {
        List<String> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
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
        return await(job, "wait", "job/" + job.name(), "--for=condition=Complete", "--timeout=15m");
    }

    /** Runs the CronJob once, and waits for the Job. */
    public static List<Action> runOnce(Document cronJob, String suffix) {
        String base = cronJob.name();
        String name = base.substring(0, Math.min(base.length(), Names.LABEL - suffix.length())) + suffix;
        Document job = jobOf(cronJob, name);
        return List.of(
                delete(job, "--ignore-not-found"),
                call(job, "create", "job", name, "--from=cronjob/" + base).doneIf("already exists"),
                // A resumed run creates the Job again if it has vanished.
                await(job, "wait", "--for=condition=Complete", "--timeout=23h", "job/" + name)
                        .needingPrevious());
    }
}
