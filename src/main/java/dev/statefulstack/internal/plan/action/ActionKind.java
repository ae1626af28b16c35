package dev.statefulstack.internal.plan.action;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.values.Lists;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What an {@link Action} does. {@link ShellLine} prints each kind for {@code plan}, and {@code apply} runs it. */
public sealed interface ActionKind {
    /** Returns what it always costs. A step can declare more: see {@link Action#disrupting}. */
    default Action.Impact impact() {
        return Action.Impact.NONE;
    }

    /** One kubectl call about objects. */
    sealed interface KubectlCall extends ActionKind permits Write, Wait, CheckSecrets {
        Selection objects();

        List<String> arguments();

        /** Returns what {@code apply} must be allowed to do to make the call, and to confirm its effect. */
        List<Permission> permissions(String namespace);
    }

    /** Runs a program in a pod of the action's workload. */
    sealed interface InPod extends ActionKind {}

    /** Fails unless the Secrets exist. With keys, it lists those of the Secret for a person to compare. */
    record CheckSecrets(List<String> names, List<String> keys) implements KubectlCall {
        @Override
        public Selection objects() {
            return Selection.named(ResourceType.SECRET, names);
        }

        @Override
        public List<String> arguments() {
            return Lists.concat(
                    List.of(keys.isEmpty() ? "get" : "describe"), objects().words());
        }

        @Override
        public List<Permission> permissions(String namespace) {
            return objects().permissions(namespace);
        }
    }

    /** Waits until all PVCs have this capacity or more. */
    record AwaitCapacity(List<String> claims, BigDecimal bytes) implements ActionKind {
        public AwaitCapacity {
            claims = List.copyOf(claims);
        }

        /** The kubectl call that prints one capacity per line. */
        public List<String> arguments() {
            return Lists.concat(
                    Lists.concat(List.of("get", "pvc"), claims),
                    List.of("--no-headers", "-o", "custom-columns=:.status.capacity.storage"));
        }
    }

    /**
     * Applies manifests.
     *
     * @param source the file or kustomization that has them; empty if they came from standard input, or cannot be selected
     * @param selector of labels; empty for the whole source
     * @param documents those that are new or differ
     * @param substitution how the documents differ from the source; null if they do not
     * @param namespace the only one to take from the source, and empty for objects without one; null for all
     * @param side of the printed command, which applies the source's unchanged objects too
     */
    record ApplyManifests(
            String source,
            String selector,
            List<Document> documents,
            @Nullable Substitution substitution,
            @Nullable String namespace,
            Side side)
            implements ActionKind {
        /** Where kubectl merges the manifests into the live objects. */
        public enum Side {
            CLIENT,
            SERVER,
            /** Server-side apply removes the former fields. Client-side apply then records the manifests for the next change. */
            BACK_TO_CLIENT
        }

        public ApplyManifests(
                String source, String selector, List<Document> documents, @Nullable Substitution substitution) {
            this(source, selector, documents, substitution, null, Side.CLIENT);
        }

        public ApplyManifests(String source, String selector, List<Document> documents) {
            this(source, selector, documents, null);
        }

        public ApplyManifests inNamespace(@Nullable String only) {
            return new ApplyManifests(source, selector, documents, substitution, only, side);
        }

        public ApplyManifests {
            documents = List.copyOf(documents);
        }
    }

    /**
     * Runs a program in a container.
     *
     * @param input lines for its standard input
     */
    record Exec(String pod, String container, List<String> program, List<String> input) implements InPod {
        public Exec {
            program = List.copyOf(program);
            input = List.copyOf(input);
        }

        /** Returns a copy with this line on its standard input. */
        public Exec withInput(String line) {
            return new Exec(pod, container, program, List.of(line));
        }

        public List<String> arguments() {
            List<String> exec = input.isEmpty() ? List.of("exec") : List.of("exec", "-i");
            return Lists.concat(Lists.concat(exec, List.of(pod, "-c", container, "--")), program);
        }
    }

    /**
     * Runs a program with an id as its last argument, in an image that has no shell. If no row matches, there is nothing to do.
     *
     * @param list prints comma-separated rows whose first field is the id
     * @param row a string that only the wanted row contains
     * @param removesRow whether the program has succeeded only when the row is gone
     */
    record ExecWithId(Exec command, Exec list, String row, boolean removesRow) implements InPod {
        public ExecWithId(Exec command, Exec list, String row) {
            this(command, list, row, true);
        }
    }

    /** A key of a Secret in the action's namespace. Its value is read when the action runs, and is never printed. */
    record SecretKey(String secret, String key) {}

    /**
     * Runs a program with a Secret's value on its standard input.
     *
     * @param format the line for the standard input, with {@code %s} for the value
     */
    record ExecWithSecret(Exec exec, String format, SecretKey value) implements InPod {}

    /** Waits until a program prints a Secret's value, such as the file that the kubelet updates. */
    record AwaitValue(Exec exec, SecretKey value) implements InPod {}

    /** Deletes a Job, and those that a CronJob is running. */
    record DeleteRuns(String job, String cronJob) implements ActionKind {
        /** Returns the deletion, given the Jobs that the CronJob is running. */
        public Write.Delete with(List<String> running) {
            return new Write.Delete(
                    Selection.named(ResourceType.JOB, Lists.concat(List.of(job), running)),
                    List.of(Write.Deletion.Flag.FOREGROUND));
        }

        /** Returns the kubectl call without the CronJob's Jobs, which follow it. */
        public List<String> arguments() {
            return List.of("delete", "--cascade=foreground", "--ignore-not-found", "job", job);
        }
    }

    /** Waits until a CronJob has no running Job. */
    record AwaitRuns(String cronJob) implements ActionKind {}

    /**
     * Waits until no pod is terminating.
     *
     * @param selector the option that selects the pods
     */
    record AwaitTerminated(String selector) implements ActionKind {}

    /** Makes the next apply keep a Deployment's replica count, although the manifest no longer has it. */
    record KeepReplicas(Selection deployment) implements ActionKind {
        public static final String MANAGER = "handover-to-autoscaler";

        /**
         * Returns the kubectl call that gives the field a second manager, so that a server-side apply keeps it. It names no count, and so
         * cannot race with the autoscaler.
         */
        public List<String> share() {
            String patch = "[{\"op\":\"add\",\"path\":\"/metadata/managedFields/-\",\"value\":{\"manager\":\"" + MANAGER
                    + "\",\"operation\":\"Update\",\"apiVersion\":\"apps/v1\",\"fieldsType\":\"FieldsV1\","
                    + "\"fieldsV1\":{\"f:spec\":{\"f:replicas\":{}}}}}]";
            return Lists.concat(List.of("patch"), deployment.words(), List.of("--type=json", "-p", patch));
        }
    }

    /** Creates a Job that is not among the manifests, waits until it has completed, and deletes it. */
    record RunJob(Document job) implements ActionKind {}

    /**
     * A system's own procedure. It checks the system's health itself, and continues after an interruption.
     *
     * @param command the arguments of {@code statefulstack} that run it, the verb first
     * @param ownsNotes false for a check that only reads, and leaves the notes of the procedure around it alone
     */
    record SystemProcedure(List<String> command, boolean ownsNotes, Consumer<Console> body) implements ActionKind {}

    /** Checks that {@link MoveVolumes} will work, while the former StatefulSet still runs. */
    record CheckVolumes(Workload set) implements ActionKind {}

    /**
     * Rebuilds each member whose PVCs differ from the StatefulSet's templates. It checks the system's health itself.
     *
     * @param pods those that the printed command rebuilds, which cannot look at the PVCs
     */
    record MoveVolumes(Workload set, List<String> pods) implements ActionKind {
        public MoveVolumes {
            pods = List.copyOf(pods);
        }

        /** Returns the key of its step. */
        public static String key(Workload set) {
            return "move-volumes:" + set.name();
        }

        @Override
        public Action.Impact impact() {
            return Action.Impact.DELETES_DATA;
        }
    }

    /** Rebuilds one member on new volumes, whatever its PVCs are. */
    record ReplaceMember(Workload set, String pod) implements ActionKind {

        @Override
        public Action.Impact impact() {
            return Action.Impact.DELETES_DATA;
        }
    }

    record Sleep(int seconds) implements ActionKind {}

    /**
     * An exec that needs a variable of a person's shell.
     *
     * @param rest follows the exec, already quoted
     */
    record ExecInShell(Exec exec, String rest) implements InPod {}

    /** An exec that prompts a person. */
    record ExecInTerminal(Exec exec) implements InPod {
        public List<String> arguments() {
            return Lists.concat(List.of("exec", "-it", exec.pod(), "-c", exec.container(), "--"), exec.program());
        }
    }

    /** A command that {@code apply} never runs; empty where the step's title says everything. */
    record ManualCommand(String line) implements ActionKind {}
}
