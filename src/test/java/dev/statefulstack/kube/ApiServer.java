package dev.statefulstack.kube;

import dev.statefulstack.script.Processes;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The API server's own code, without a server: {@code src/kube/check}. It decodes, fills in defaults, validates and
 * merges as a server of its version does, some thousand objects a second.
 *
 * <p>Tests that use it are annotated with {@link NeedsApiServer}, except extended tests, which wait for its build.
 */
public enum ApiServer {
    /** The newest version that is published. */
    NEWEST("check"),
    /** The oldest version whose sources can still be built. That takes minutes, so only extended tests use it. */
    OLDEST("check-oldest");

    /** What becomes of an object, as {@code src/kube/check/main.go} names it. */
    public enum Effect {
        /** A custom resource, or another kind of which nothing is known. */
        UNKNOWN,
        /** The manifest that was applied earlier is refused already. */
        INVALID,
        REJECTED,
        CREATED,
        /** Its controller sees another pod template. */
        TEMPLATE,
        /** Other fields differ. */
        CHANGED,
        /** Only labels, annotations or finalizers differ. */
        METADATA,
        /** What is stored does not change. */
        SAME
    }

    /**
     * What the API server says to one object.
     *
     * @param object {@code StatefulSet production/kafka}
     * @param why it is rejected; else empty
     * @param warnings as kubectl prints them
     * @param restricted what the Pod Security Standard of that name forbids in its pods; else empty
     */
    public record Answer(String object, Effect effect, String why, List<String> warnings, String restricted) {
        public boolean isRejected() {
            return effect == Effect.REJECTED;
        }
    }

    /** As the program writes it; what is empty is left out there. */
    private record Line(
            String object, String effect, String why, List<String> warnings, String restricted, JsonNode stored) {
        Answer answer() {
            return new Answer(
                    object,
                    Effect.valueOf(effect.toUpperCase(java.util.Locale.ROOT)),
                    Objects.requireNonNullElse(why, ""),
                    Objects.requireNonNullElse(warnings, List.of()),
                    Objects.requireNonNullElse(restricted, ""));
        }
    }

    private static final ObjectMapper JSON = new ObjectMapper();

    private final String program;

    @SuppressWarnings("ImmutableEnumChecker") // The first who asks starts the process.
    private @Nullable BufferedWriter requests;

    @SuppressWarnings("ImmutableEnumChecker")
    private @Nullable BufferedReader answers;

    ApiServer(String program) {
        this.program = program;
    }

    /** Applies the manifests to an empty cluster. */
    public List<Answer> create(String yaml) {
        return ask(Map.of("after", yaml));
    }

    /** Applies manifests where others were applied before, and says what happens to each object of the new ones. */
    public List<Answer> apply(String before, String after) {
        Map<String, String> request = new LinkedHashMap<>();
        request.put("before", before);
        request.put("after", after);
        return ask(request);
    }

    /** What {@code kubectl get} shows of one new object, as JSON: with all that the server fills in. */
    public String stored(String manifest) {
        return Objects.requireNonNull(answer(Map.of("after", manifest, "stored", true))[0].stored())
                .toString();
    }

    /** The types that Kubernetes removed, a line for each. */
    public String removed() throws IOException {
        Process process = new ProcessBuilder(Objects.requireNonNull(path()).toString(), "removed")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private List<Answer> ask(Map<String, ?> request) {
        return Arrays.stream(answer(request)).map(Line::answer).toList();
    }

    private synchronized Line[] answer(Map<String, ?> request) {
        try {
            if (requests == null || answers == null) {
                start();
            }
            requests.write(JSON.writeValueAsString(request));
            requests.write('\n');
            requests.flush();
            return JSON.readValue(Objects.requireNonNull(answers.readLine(), "kube-check has ended"), Line[].class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The process ends with this one, since its standard input does. */
    private void start() throws IOException {
        if (!isBuilt()) {
            Processes.output(new ProcessBuilder("bash", "src/kube/programs.sh", "build", program));
        }
        ProcessBuilder builder =
                new ProcessBuilder(Objects.requireNonNull(path()).toString());
        // It answers one question at a time, and its heap is small.
        builder.environment().putAll(Map.of("GOGC", "800", "GOMAXPROCS", "1"));
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        requests = process.outputWriter(StandardCharsets.UTF_8);
        answers = process.inputReader(StandardCharsets.UTF_8);
    }

    /** Another text for other sources of the program. */
    public String sources() {
        return Objects.requireNonNull(path()).getFileName().toString();
    }

    /** Whether it is built. */
    boolean isBuilt() {
        return isBuilt(program);
    }

    static boolean isBuilt(String program) {
        Path path = path(program);
        return path != null && Files.isExecutable(path);
    }

    private @Nullable Path path() {
        return path(program);
    }

    /** Where a program of {@code programs.sh} is or would be; null where no shell can tell. */
    public static @Nullable Path path(String program) {
        try {
            Process process = new ProcessBuilder("bash", "src/kube/programs.sh", "path", program)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String path = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return path.isEmpty() ? null : Path.of(path);
        } catch (IOException e) {
            return null;
        }
    }
}
