import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.*;
import java.util.regex.*;

/** A declared connector, and what the workers have of it. {@code live} is a missing node if they have nothing. */
record Connector(Api api, String name, JsonNode config, JsonNode live) {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{env:([^}]+)}");
    private static final int RESTARTS = 3;
    private static final Map<String, Integer> restarts = new HashMap<>();

    String path() {
        return "/connectors/" + name;
    }

    String setting(String key) {
        return config.path(key).asText();
    }

    /** Returns the settings below a prefix, with the values of their variables. */
    Properties resolved(String prefix) {
        Properties found = new Properties();
        config.fieldNames().forEachRemaining(key -> {
            if (key.startsWith(prefix)) {
                found.put(key.substring(prefix.length()), REFERENCE.matcher(setting(key))
                        .replaceAll(each -> Matcher.quoteReplacement(System.getenv().getOrDefault(each.group(1), each.group()))));
            }
        });
        return found;
    }

    /** Makes one change at most, and returns only if the connector and all its tasks run with the declared settings. */
    void run() throws Difference, IOException, InterruptedException {
        if (!config.equals(live.at("/info/config"))) {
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
            api.call("PUT", path() + "/config", config.toString());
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
        return Difference.failure("it keeps failing: " + cause, "remove the cause, which this shows: " + command("GET", "/status"), 0);
    }

    private String command(String method, String suffix) {
        return "statefulstack shell {stack} -- connect-api " + method + " " + path() + suffix;
    }
}
