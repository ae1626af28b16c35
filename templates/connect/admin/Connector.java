import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.*;
import java.util.regex.*;

/**
 * A declared connector in one round.
 *
 * @param stack all of connectors.json
 * @param live what the workers have of it; a missing node if they have nothing
 */
record Connector(Api api, JsonNode stack, String name, JsonNode live, List<Difference> differences, List<String> notes) {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{env:([^}]+)}");
    private static final int RESTARTS = 3;
    private static final Map<String, Integer> restarts = new HashMap<>();
    private static final Map<String, Progress> progresses = new HashMap<>();
    private static final Set<String> failed = new HashSet<>();

    JsonNode config() {
        return stack.path("connectors").path(name);
    }

    String path() {
        return "/connectors/" + name;
    }

    String setting(String key) {
        return config().path(key).asText();
    }

    /** Returns the settings below a prefix, with the values of their variables. */
    Properties resolved(String prefix) {
        return resolved(config(), prefix);
    }

    private static Properties resolved(JsonNode settings, String prefix) {
        Properties found = new Properties();
        settings.fieldNames().forEachRemaining(key -> {
            if (key.startsWith(prefix)) {
                found.put(key.substring(prefix.length()), REFERENCE.matcher(settings.path(key).asText())
                        .replaceAll(each -> Matcher.quoteReplacement(System.getenv().getOrDefault(each.group(1), each.group()))));
            }
        });
        return found;
    }

    /** Connects to the workers' Kafka. */
    Records kafka() {
        return new Records(resolved(stack.path("client"), ""));
    }

    JsonNode offsets() throws IOException, InterruptedException {
        return live.isMissingNode() ? live : api.call("GET", path() + "/offsets").path("offsets");
    }

    Progress progress() {
        return progresses.computeIfAbsent(name, key -> new Progress());
    }

    void forgetProgress() {
        progresses.remove(name);
    }

    /** Whether this run has seen it fail. */
    boolean hasFailed() {
        return failed.contains(name);
    }

    boolean isAsDeclared() {
        return config().equals(live.at("/info/config"));
    }

    /** Adds a difference after which the checks can continue. */
    void add(Difference difference) {
        differences.add(difference);
    }

    boolean hasDifferences() {
        return !differences.isEmpty();
    }

    /** Adds a line to the log, if this round is the last. */
    void note(String line) {
        notes.add(line);
    }

    /** Makes one change at most, and returns only if the connector and all its tasks run with the declared settings. */
    void run() throws Difference, IOException, InterruptedException {
        if (live.path("status").findValuesAsText("state").contains("FAILED")) {
            failed.add(name);
        }
        try {
            requireRunning();
        } catch (Difference e) {
            forgetProgress();
            throw e;
        }
    }

    private void requireRunning() throws Difference, IOException, InterruptedException {
        if (!isAsDeclared()) {
            write();
            throw Difference.pending("it is starting");
        }
        List<JsonNode> parts = new ArrayList<>(List.of(live.at("/status/connector")));
        live.at("/status/tasks").forEach(parts::add);
        for (JsonNode part : parts) {
            switch (part.path("state").asText()) {
                case "RUNNING" -> {}
                case "PAUSED" -> throw Difference.warning("somebody has paused it", command("PUT", "/resume"), 0);
                case "FAILED" -> throw restart(part.path("trace").asText());
                case "STOPPED" -> {
                    api.call("PUT", path() + "/resume");
                    throw Difference.pending("it is resuming");
                }
                default -> throw Difference.pending("it waits for a worker");
            }
        }
        if (parts.size() - 1 < live.at("/info/tasks").size()) {
            throw Difference.pending("its tasks are starting");
        }
    }

    void requireTask() throws Difference {
        if (live.at("/status/tasks").isEmpty()) {
            throw Difference.warning("it has no task", "check that its settings select some data, and read the workers' logs", 90);
        }
    }

    /** Connect validates the settings first, and keeps the former ones if they are invalid. */
    private void write() throws Difference, IOException, InterruptedException {
        try {
            api.call("PUT", path() + "/config", config().toString());
            Connectors.log("configured the connector " + name);
        } catch (Api.Refusal e) {
            if (e.getMessage().contains("Failed to find any class")) {
                throw Difference.failure(
                        "the workers have no class " + setting("connector.class"), "add its .plugin(...), or correct the name", 15);
            }
            if (e.status != 400) {
                throw e;
            }
            throw Difference.failure(e.getMessage().replaceFirst("\\s*You can also find.*", ""), "correct its declaration", 15);
        }
    }

    /** Connect never restarts a failed task by itself. */
    private Difference restart(String trace) throws IOException, InterruptedException {
        if (restarts.merge(name, 1, Integer::sum) <= RESTARTS) {
            api.call("POST", path() + "/restart?includeTasks=true&onlyFailed=true");
            return Difference.pending("it has failed, and is restarting");
        }
        String cause = trace.lines().reduce((last, line) -> line.startsWith("Caused by: ") ? line.substring(11) : last).orElse("");
        return Difference.failure("it keeps failing: " + cause, fix(trace), 0);
    }

    private String fix(String trace) {
        String kafka = stack.path("kafka").asText().replaceFirst(".*/", "");
        if (trace.contains("RecordTooLargeException")) {
            Matcher size = Pattern.compile("message is (\\d{1,9}) bytes").matcher(trace);
            String limit = size.find() ? "\"" + 2 * Long.highestOneBit(Long.parseLong(size.group(1)) + 1024) + "\"" : "bytes";
            String ofTopic = ".topicConfig(topic, \"max.message.bytes\", " + limit + ")";
            // A mirror's topics have their own limits.
            return setting(Connectors.KIND).equals("mirror")
                    ? "declare the topic on " + kafka + ", with " + ofTopic + ". The workers' logs name it"
                    : "call .config(\"message.max.bytes\", " + limit + ") on " + kafka + ", or declare the topic with " + ofTopic;
        }
        if (trace.contains("TopicAuthorizationException") || trace.contains("Task failed to create new topic")) {
            return "declare the topic on " + kafka + " with .topic(...), and grant it to the workers with .uses(...)";
        }
        return "remove the cause, which this shows: " + command("GET", "/status");
    }

    private String command(String method, String suffix) {
        return "statefulstack shell {stack} -- connect-api " + method + " " + path() + suffix;
    }
}
