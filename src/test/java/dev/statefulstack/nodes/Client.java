package dev.statefulstack.nodes;

import dev.statefulstack.kube.Await;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** A program in a pod: a line in, a line out. */
public final class Client {
    /** Makes bash such a program: each line is a command. */
    static final String SHELL = """
            while IFS= read -r line; do
              if said=$(eval "$line" 2>&1 </dev/null); then word=ok; else word=failed; fi
              echo "$word ${said//[$'\\r\\n']/ }"
            done
            """;

    /** With the value "true", on the pods of all clients. */
    static final String LABEL = "test-client";

    /** No drain takes the pod of a DaemonSet. Its name, node and image are missing. */
    static final String POD = """
            apiVersion: apps/v1
            kind: DaemonSet
            metadata: {name: NAME, namespace: production}
            spec:
              selector: {matchLabels: {client: NAME}}
              template:
                metadata: {labels: {client: NAME, %s: "true"}}
                spec:
                  nodeSelector: {kubernetes.io/hostname: "NODE"}
                  terminationGracePeriodSeconds: 1
                  securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
                  containers:
                  - name: client
                    image: IMAGE
                    command: [sleep, infinity]
                    resources: {requests: {cpu: 200m, memory: 0}, limits: {memory: 1Gi}}
                    securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            """.formatted(LABEL);

    private final Process process;
    private final PrintStream commands;
    private final BufferedReader answers;

    Client(Process process) {
        this.process = process;
        commands = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
        answers = process.inputReader(StandardCharsets.UTF_8);
    }

    /** Repeats a command with a large value as its last word, until some megabytes are written. */
    void flood(String... words) {
        for (int i = 0; i < 8; i++) {
            // Kafka's client sends it twice, as key and value, and refuses a record above 1 MB.
            ask(String.join("\t", words), "x".repeat(450_000));
        }
    }

    /**
     * The answer to a command.
     *
     * @throws AssertionError with the client's message where it could not be done
     */
    public synchronized String ask(String... words) {
        commands.println(String.join("\t", words));
        try {
            String answer = answers.readLine();
            if (answer == null || !answer.startsWith("ok ")) {
                throw new AssertionError(String.join(" ", words) + ": " + answer);
            }
            return answer.substring(3);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Asks until it can be done. */
    public String insist(String... words) {
        return Await.success(String.join(" ", words), Await.LONG, Scenario.PAUSE, () -> ask(words));
    }

    boolean isAlive() {
        return process.isAlive();
    }

    void end() {
        RealNodes.end(process);
    }
}
