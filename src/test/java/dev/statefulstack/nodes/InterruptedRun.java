package dev.statefulstack.nodes;

import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.sweep.Interrupter;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Runs one command whose {@code kubectl} first asks an {@link Interrupter}. The cluster has its own network, so the two talk through
 * named pipes.
 */
final class InterruptedRun {
    private static final String END = "end";

    /** Volumes are folders, so this also does the storage driver's part of an expansion. */
    private static final String KUBECTL = """
            #!/bin/bash
            call=$CALLS/$$
            PATH=${PATH#*:}
            printf '%s\\0' "$@" >"$call.arguments"
            cat >"$call.input"
            mkfifo "$call.fate"
            echo $$ >"$CALLS/queue"
            read -r fate error <"$call.fate"
            exec <"$call.input"
            rm "$call".*
            admin() { KUBECONFIG=$ADMIN_KUBECONFIG kubectl "$@" </dev/null; }
            case $fate in
              RUNS_BEFORE_THE_KILL) : >"$CALLS/last" ;;
              # A renewal of the lock must not cut the last write short.
              IS_KILLED) [ -e "$CALLS/last" ] || kill -KILL "$COMMAND_PID"; exit 1 ;;
              IS_*) echo "$error" >&2; exit 1 ;;
              RUNS_WITH_SLOW_PODS) if mkdir "$CALLS/slow" 2>/dev/null; then admin cordon -l kubernetes.io/os >/dev/null; fi ;;
            esac
            [[ $fate = RUNS_BEFORE_THE_KILL || " $* " = *' patch '* ]] || exec kubectl "$@"
            kubectl "$@"
            status=$?
            admin -n production get pvc --no-headers -o custom-columns=:.metadata.name,:.spec.resources.requests.storage,:.status.capacity.storage |
              while read -r pvc wanted capacity; do
                [[ $capacity = "$wanted" || $capacity = '<none>' ]] ||
                  admin -n production patch pvc "$pvc" --subresource=status -p "{\\"status\\": {\\"capacity\\": {\\"storage\\": \\"$wanted\\"}}}"
              done >/dev/null 2>&1
            [ "$fate" != RUNS_BEFORE_THE_KILL ] || kill -KILL "$COMMAND_PID"
            exit $status
            """;

    private InterruptedRun() {}

    /** Runs the command as the {@link NamespaceAdmin}. Slow pods are those that cannot be scheduled until the nodes are uncordoned. */
    static Result of(Scenario scenario, String command, Interrupter interrupter) {
        scenario.file("kubectl", KUBECTL);
        Path calls = Path.of(scenario.type("""
                calls=$(mktemp -d "$PWD/calls.XXXXXX")
                install kubectl "$calls"
                mkfifo "$calls/queue"
                echo "$calls"
                """).strip());
        // With a writer of its own, the pipe never reaches its end between two calls.
        try (RandomAccessFile queue =
                new RandomAccessFile(calls.resolve("queue").toFile(), "rw")) {
            var answers = CompletableFuture.runAsync(
                    () -> answer(queue, calls, interrupter), task -> new Thread(task, "interrupter").start());
            try {
                return scenario.run("""
                        export CALLS='%s' COMMAND_PID=$$ ADMIN_KUBECONFIG=$KUBECONFIG KUBECONFIG=$%s
                        PATH=$CALLS:$PATH exec %s
                        """.formatted(calls, NamespaceAdmin.VARIABLE, command), Duration.ofHours(1));
            } finally {
                queue.writeBytes(END + "\n");
                answers.join();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void answer(RandomAccessFile queue, Path calls, Interrupter interrupter) {
        try {
            for (String call = queue.readLine(); !call.equals(END); call = queue.readLine()) {
                List<String> words = List.of(
                        Files.readString(calls.resolve(call + ".arguments")).split("\0", -1));
                Interrupter.Fate fate = interrupter.decide(
                        words.subList(words.getFirst().equals("--context") ? 2 : 0, words.size() - 1),
                        Files.readString(calls.resolve(call + ".input")));
                Files.writeString(calls.resolve(call + ".fate"), fate + " " + fate.error + "\n");
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
