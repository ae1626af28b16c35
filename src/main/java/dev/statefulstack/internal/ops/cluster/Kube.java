package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.redact.Redactor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/**
 * The kubectl client of all commands, in one context. Every call has a timeout. A {@link Read} tells absent from unknown, and a
 * {@link #write} is confirmed by its effect.
 */
@FunctionalInterface
public interface Kube {
    /** For a call that the API server answers at once. */
    Duration QUICK = Duration.ofMinutes(2);

    String NO_EFFECT = "it reported success, but the cluster does not show the change";

    /** The exit code and the output of one call. */
    record Result(int exitCode, String out, String err) {
        private static final int NO_EXIT = -1;
        private static final Pattern DISCONNECTED = Pattern.compile(
                "Unable to connect|connection to the server|connection (reset|refused|lost)|error dialing backend|EOF|i/o timeout|websocket: close|Error from server: etcdserver|ServiceUnavailable|TooManyRequests");

        /** Returns the result of a kubectl that timed out, or could not be started. */
        public static Result unfinished(String why) {
            return new Result(NO_EXIT, "", why);
        }

        public Result withStdout(String text) {
            return new Result(exitCode, text, err);
        }

        public boolean isSuccess() {
            return exitCode == 0;
        }

        public boolean isUnfinished() {
            return exitCode == NO_EXIT;
        }

        /** Whether the user lacks a permission, so that another try is useless. */
        public boolean isForbidden() {
            return !isSuccess() && err.contains("(Forbidden)");
        }

        /** Whether kubectl has lost or not got its connection, so that another try may work. */
        public boolean isDisconnected() {
            return !isSuccess()
                    && !err.contains("command terminated with exit code")
                    && DISCONNECTED.matcher(err).find();
        }

        public String output() {
            return (out.strip() + "\n" + err).strip();
        }

        /** Returns why the call failed, without secrets; never empty. */
        public String problem() {
            return err.isBlank() ? "kubectl exited with code " + exitCode + " and no message" : Redactor.text(err);
        }
    }

    /** Runs kubectl. A call that times out is killed, and its result {@linkplain Result#isUnfinished says so}. */
    Result run(Duration timeout, String input, List<String> arguments);

    /** Like {@link #run}, but a call that times out keeps what it has printed. The caller must tell which part is complete. */
    default Result runKeepingOutput(Duration timeout, String input, List<String> arguments) {
        return run(timeout, input, arguments);
    }

    /** Puts the namespace first, because what follows {@code --} belongs to a program in a pod. */
    static List<String> in(String namespace, List<String> arguments) {
        List<String> all = new ArrayList<>();
        if (!namespace.isEmpty()) {
            all.add("--namespace=" + namespace);
        }
        all.addAll(arguments);
        return all;
    }

    /** Returns the option that selects a workload's pods. */
    static String selector(Document workload) {
        return new Workload(workload).selectorOption();
    }

    default Result call(String namespace, String input, String... arguments) {
        return run(QUICK, input, in(namespace, List.of(arguments)));
    }

    /**
     * Reads objects by name, such as {@code secret/db}, or by kind and selector.
     *
     * @param output kubectl's output format, such as {@code name} or a JSONPath
     */
    default Read readAs(String output, String namespace, String... objects) {
        List<String> arguments = new ArrayList<>(List.of("get", "--ignore-not-found", "-o", output));
        arguments.addAll(List.of(objects));
        return new Read(run(QUICK, "", in(namespace, arguments)));
    }

    /** Reads whole objects. */
    default Read read(String namespace, String... objects) {
        return readAs("yaml", namespace, objects);
    }

    /**
     * Returns those of the objects that exist.
     *
     * @throws UnusableInputException if that is unknown
     */
    default List<Document> get(String namespace, String... objects) {
        return read(namespace, objects).orThrow(String.join(" ", objects)).documents();
    }

    /**
     * Changes the cluster, and returns only if the change is there. The exit code proves nothing: a response can be lost after
     * the change, and kubectl exits with 0 if it has asked for a confirmation and got none.
     *
     * @param purpose completes "kubectl cannot"
     * @param hasEffect reads the cluster, and tells whether the change is there
     * @throws StoppedException if it is not
     */
    default void write(String purpose, BooleanSupplier hasEffect, String namespace, String input, String... arguments) {
        Result result = call(namespace, input, arguments);
        if (!hasEffect.getAsBoolean()) {
            throw StoppedException.failed("kubectl cannot " + purpose + ": " + withoutEffect(result));
        }
    }

    /** Deletes a ConfigMap, if it exists. */
    default void deleteConfigMap(String namespace, String name) {
        write(
                "delete the ConfigMap " + name,
                () -> get(namespace, "configmap/" + name).isEmpty(),
                namespace,
                "",
                "delete",
                "configmap",
                name,
                "--ignore-not-found");
    }

    /** Returns why a write has had no effect. */
    static String withoutEffect(Result result) {
        return result.isSuccess() ? NO_EFFECT : result.problem();
    }
}
