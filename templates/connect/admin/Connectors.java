import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.*;
import java.sql.SQLException;
import java.time.Instant;
import java.util.*;
import java.util.concurrent.ExecutionException;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.common.KafkaException;

/**
 * Makes the connectors match connectors.json, in rounds. Each round reads all anew, so a rebalance or a kill loses nothing.
 *
 * <p>Arguments: that file, the directory with the workers' certificate, and the termination log.
 */
final class Connectors {
    /** This setting marks a declared connector, and holds its kind. The program changes no other connector. */
    static final String KIND = "statefulstack.kind";

    private static final long PAUSE_MILLIS = 5000;
    private static final Set<String> logged = new HashSet<>();
    private static final List<String> secrets = new ArrayList<>();

    private interface Step {
        void run() throws Exception;
    }

    private final Map<String, List<Difference>> differences = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();

    public static void main(String[] arguments) throws Exception {
        Clients.silenceLogging();
        HttpClient client = Api.client(Path.of(arguments[1]));
        String text = Files.readString(Path.of(arguments[0]));
        JsonNode declared = Api.JSON.readTree(text);
        for (JsonNode variable : declared.path("masked")) {
            secrets.add(Objects.requireNonNull(System.getenv(variable.asText()), "a newer Job has the variable " + variable).strip());
        }
        Map<String, Instant> since = new HashMap<>();
        Instant deadline = Instant.now().plusSeconds(900);
        boolean wasSettled = true;
        while (text.equals(Files.readString(Path.of(arguments[0])))) {
            Connectors round = new Connectors();
            round.attempt("Kafka Connect", () -> round.reconcile(Api.find(client, declared.path("workers")), declared));
            boolean isSettled = round.isSettled(since);
            // A task that has just started may fail with its first record.
            if ((isSettled && wasSettled) || Instant.now().isAfter(deadline)) {
                System.exit(round.report(Path.of(arguments[2])));
            }
            wasSettled = isSettled;
            Thread.sleep(PAUSE_MILLIS);
        }
        log("the declared connectors have changed; the next attempt reads them again");
        System.exit(1);
    }

    private void reconcile(Api api, JsonNode stack) throws Exception {
        JsonNode declared = stack.path("connectors");
        JsonNode all = api.call("GET", "/connectors?expand=status&expand=info");
        for (var live : all.properties()) {
            if (!declared.has(live.getKey()) && live.getValue().at("/info/config").has(KIND)) {
                attempt("the removed connector " + live.getKey(), () -> stop(api, live.getKey(), live.getValue(), declared));
            }
        }
        for (var each : declared.properties()) {
            String subject = "the connector " + each.getKey();
            Connector connector = new Connector(api, stack, each.getKey(), all.path(each.getKey()), of(subject), notes);
            attempt(subject, () -> {
                switch (connector.setting(KIND)) {
                    case "capture" -> Capture.run(connector);
                    case "mirror" -> Mirror.run(connector);
                    case "offsets" -> Mirror.runOffsets(connector);
                    default -> new Plugin(connector).run();
                }
            });
        }
    }

    private List<Difference> of(String subject) {
        return differences.computeIfAbsent(subject, key -> new ArrayList<>());
    }

    /** Workers report even a stopped connector as failed once its plugin is gone. Deleting it keeps its offsets too. */
    private static void stop(Api api, String name, JsonNode live, JsonNode declared) throws Exception {
        String type = live.at("/info/config/connector.class").asText();
        if (!live.at("/status/connector/state").asText().matches("STOPPED|FAILED") || !live.at("/status/tasks").isEmpty()) {
            api.call("PUT", "/connectors/" + name + "/stop");
            throw Difference.pending("it is stopping");
        }
        boolean keepsPlugin = type.startsWith("org.apache.kafka.") || declared.findValuesAsText("connector.class").contains(type);
        if (!keepsPlugin || live.at("/status/connector/state").asText().equals("FAILED")) {
            api.call("DELETE", "/connectors/" + name);
        }
    }

    private void attempt(String subject, Step step) throws Exception {
        try {
            step.run();
        } catch (Difference e) {
            of(subject).add(e);
        } catch (IOException | SQLException e) {
            of(subject).add(Difference.pending(String.valueOf(e.getMessage())));
        } catch (ExecutionException | KafkaException e) {
            of(subject).add(Difference.pending("Kafka does not answer: " + Clients.reason(e)));
        } catch (PatternSyntaxException e) {
            of(subject).add(Difference.failure("'" + e.getPattern() + "' is not a regular expression", "correct its declaration", 0));
        }
    }

    /** Returns whether waiting will change nothing. */
    private boolean isSettled(Map<String, Instant> since) {
        boolean isSettled = true;
        for (var each : differences.entrySet()) {
            for (Difference difference : each.getValue()) {
                Instant first = since.computeIfAbsent(each.getKey() + difference.fix, key -> Instant.now());
                if (difference.patienceSeconds > 0 && first.plusSeconds(difference.patienceSeconds).isAfter(Instant.now())) {
                    log("progress: " + each.getKey() + ": " + difference.getMessage());
                    isSettled = false;
                }
            }
        }
        return isSettled;
    }

    /** Returns the exit code. */
    private int report(Path terminationLog) throws IOException {
        notes.forEach(Connectors::log);
        List<String> lines = new ArrayList<>();
        differences.forEach((subject, all) -> all.forEach(each -> lines.add(each.severity + ": " + subject + ": " + line(each.getMessage()) + "; fix: " + each.fix)));
        System.out.println(lines.isEmpty() ? "the connectors are as declared" : String.join("\n", lines));
        Files.write(terminationLog, lines);
        return differences.values().stream().flatMap(List::stream).anyMatch(each -> each.failsJob) ? 1 : 0;
    }

    static void log(String text) {
        if (logged.add(text)) {
            System.out.println(line(text));
        }
    }

    /** Connect's messages quote the values of settings. */
    private static String line(String text) {
        String masked = text;
        for (String secret : secrets) {
            masked = secret.isEmpty() ? masked : masked.replace(secret, "***");
        }
        return masked.substring(0, Math.min(700, masked.length())).replaceAll("\\s+", " ");
    }
}
