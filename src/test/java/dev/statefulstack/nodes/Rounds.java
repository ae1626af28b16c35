package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Shows the doctor the state of the namespace again and again, and notes the false causes that it names. */
final class Rounds {
    /** What it may name as a cause, or as what follows from it, while all goes its normal way. */
    private static final String NORMAL =
            "it is (starting|terminating)|it is running but not ready|\\d of \\d pods? (is|are) missing$"
                    + "|its init container \\S+ has not completed|its PVC \\S+ is not bound: Waiting for a volume"
                    + "|it cannot be scheduled: .* unbound immediate PersistentVolumeClaims"
                    // Kubernetes deletes a claim only after its pod, and cannot make the next pod before.
                    + "|.*(pvc|persistentvolumeclaim) \\S+ is being deleted"
                    + "|the rolling update is waiting: |the rollout is held: |the PodDisruptionBudget \\S+ blocks evictions until more pods are ready"
                    + "|clients of the Service \\S+ cannot connect: |the StatefulSet \\S+ of the same system is unhealthy";

    private static final Pattern REASON = Pattern.compile("(?m)^  (?:cause: |- )(?:pods? [^:]*: )?(.*)$");
    private static final ObjectMapper JSON = new ObjectMapper();

    private final Workspace workspace;
    private final Path folder;
    private final List<String> expected = new CopyOnWriteArrayList<>(List.of(NORMAL));
    private final Map<String, String> wrong = new LinkedHashMap<>();
    private Map<String, Instant> suspects = Map.of();
    private volatile String report = "";

    Rounds(Workspace workspace) {
        this.workspace = workspace;
        folder = workspace.folder;
    }

    void expect(String cause) {
        expected.add(cause);
    }

    void expectNothing() {
        expected.retainAll(List.of(NORMAL));
    }

    String lastReport() {
        return report;
    }

    List<String> falseReports() {
        return List.copyOf(wrong.values());
    }

    /**
     * One round. The doctor reads a file, in this JVM: a new one each time would take the processor from the servers.
     *
     * @return whether all StatefulSets have their pods, and all of these are ready
     */
    synchronized boolean look() {
        Path state = folder.resolve("state.json");
        String kinds = "statefulsets,pods,services,endpointslices,persistentvolumeclaims,poddisruptionbudgets,events";
        try {
            var got = workspace.run("kubectl -n " + Namespace.NAME + " get " + kinds + " -o json");
            assertThat(got.exitCode()).as(got.err()).isZero();
            Files.writeString(state, got.out());
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);
            Main.run(printed, printed, "doctor", state.toString());
            report = out.toString(StandardCharsets.UTF_8);
            Files.writeString(
                    folder.resolve("doctor.log"),
                    Instant.now() + "\n" + report,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
            check();
            boolean isWhole = isWhole(JSON.readTree(got.out()).path("items"));
            assertThat(!isWhole || report.contains(" pods are ready"))
                    .as(report)
                    .isTrue();
            return isWhole;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** kubectl reads one kind after the other, and controllers need a moment. So a cause counts when it is still named 5 s later. */
    private void check() {
        Pattern allowed = Pattern.compile(String.join("|", expected));
        Instant now = Instant.now();
        Map<String, Instant> named = new LinkedHashMap<>();
        REASON.matcher(report)
                .results()
                .map(reason -> reason.group(1))
                .filter(reason -> !allowed.matcher(reason).lookingAt())
                .forEach(reason -> named.put(reason, suspects.getOrDefault(reason, now)));
        named.forEach((reason, since) -> {
            if (since.plusSeconds(5).isBefore(now)) {
                wrong.putIfAbsent(reason, report);
            }
        });
        suspects = named;
    }

    private static boolean isWhole(JsonNode objects) {
        int wanted = 0;
        int pods = 0;
        int ready = 0;
        for (JsonNode object : objects) {
            String kind = object.path("kind").asString("");
            if (kind.equals("StatefulSet")) {
                wanted += object.at("/spec/replicas").asInt(0);
            } else if (kind.equals("Pod")
                    && object.at("/metadata/ownerReferences/0/kind")
                            .asString("")
                            .equals("StatefulSet")) {
                pods++;
                ready += isReady(object) ? 1 : 0;
            }
        }
        return wanted > 0 && pods == wanted && ready == wanted;
    }

    private static boolean isReady(JsonNode pod) {
        for (JsonNode condition : pod.at("/status/conditions")) {
            if (condition.path("type").asString("").equals("Ready")) {
                return condition.path("status").asString("").equals("True")
                        && !pod.path("metadata").has("deletionTimestamp");
            }
        }
        return false;
    }
}
