package dev.statefulstack.internal.model.action;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Workload;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Consumer;

/** What an {@link Action} does. {@link ShellLine} prints each kind for {@code plan}, and {@code apply} runs it. */
@Internal
public sealed interface Operation {
    /** A kubectl call that changes or reads an object, and returns at once. */
    record Call(List<String> arguments) implements Operation {
        public Call {
            arguments = List.copyOf(arguments);
        }
    }

    /**
     * A kubectl call that blocks until a condition holds: {@code wait} or {@code rollout status}.
     *
     * @param isRetried whether the object may not exist yet, which is an error for kubectl
     */
    record Wait(List<String> arguments, boolean isRetried) implements Operation {
        public Wait {
            arguments = List.copyOf(arguments);
        }
    }

    /** Waits until all PVCs have this capacity or more. */
    record AwaitCapacity(List<String> claims, BigDecimal bytes) implements Operation {
        public AwaitCapacity {
            claims = List.copyOf(claims);
        }

        /** The kubectl call that prints one capacity per line. */
        public List<String> arguments() {
            return Actions.concat(
                    Actions.concat(List.of("get", "pvc"), claims),
                    List.of("--no-headers", "-o", "custom-columns=:.status.capacity.storage"));
        }
    }

    /**
     * Applies manifests.
     *
     * @param source the file or kustomization that has them; empty if they came from standard input, or cannot be selected
     * @param selector of labels; empty for the whole source
     * @param documents those that are new or differ
     */
    record Apply(String source, String selector, List<Document> documents) implements Operation {
        public Apply {
            documents = List.copyOf(documents);
        }
    }

    /**
     * Runs a program in a container.
     *
     * @param input lines for its standard input
     */
    record Exec(String pod, String container, List<String> program, List<String> input) implements Operation {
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
            return Actions.concat(Actions.concat(exec, List.of(pod, "-c", container, "--")), program);
        }
    }

    /**
     * Runs a program with an id as its last argument, in an image that has no shell. If no row matches, there is nothing to do.
     *
     * @param list prints comma-separated rows whose first field is the id
     * @param row a string that only the wanted row contains
     * @param removesRow whether the program has succeeded only when the row is gone
     */
    record ExecWithId(Exec command, Exec list, String row, boolean removesRow) implements Operation {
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
    record ExecWithSecret(Exec exec, String format, SecretKey value) implements Operation {}

    /** Waits until a program prints a Secret's value, such as the file that the kubelet updates. */
    record AwaitValue(Exec exec, SecretKey value) implements Operation {}

    /** Deletes a Job, and those that a CronJob is running. */
    record DeleteRuns(String job, String cronJob) implements Operation {
        /** Returns the kubectl call without the CronJob's Jobs, which follow it. */
        public List<String> arguments() {
            return List.of("delete", "--cascade=foreground", "--ignore-not-found", "job", job);
        }
    }

    /** Waits until a CronJob has no running Job. */
    record AwaitRuns(String cronJob) implements Operation {}

    /**
     * Waits until no pod is terminating.
     *
     * @param selector the option that selects the pods
     */
    record AwaitTerminated(String selector) implements Operation {}

    /** Creates a Job that is not among the manifests, waits until it has completed, and deletes it. */
    record RunJob(Document job) implements Operation {}

    /**
     * A system's own procedure. It checks the system's health itself, and continues after an interruption.
     *
     * @param command the arguments of {@code statefulstack} that run it, the verb first
     */
    record Routine(List<String> command, Consumer<Console> body) implements Operation {}

    /** Checks that {@link MoveVolumes} will work, while the former StatefulSet still runs. */
    record CheckVolumes(Workload set) implements Operation {}

    /** Rebuilds each member whose PVCs differ from the StatefulSet's templates. It checks the system's health itself. */
    record MoveVolumes(Workload set) implements Operation {}

    record Sleep(int seconds) implements Operation {}

    /**
     * An exec that needs a variable of a person's shell.
     *
     * @param rest follows the exec, already quoted
     */
    record ExecInShell(Exec exec, String rest) implements Operation {}

    /** A command that {@code apply} never runs; empty where the step's title says everything. */
    record Text(String line) implements Operation {}
}
