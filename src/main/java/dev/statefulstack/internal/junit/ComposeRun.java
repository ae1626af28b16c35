package dev.statefulstack.internal.junit;

import dev.statefulstack.internal.compose.project.ComposeProject;
import dev.statefulstack.internal.text.files.Subprocess;
import dev.statefulstack.internal.text.values.Lists;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Runs {@code docker compose up}, and explains a failure. */
final class ComposeRun {
    private static final int SHOWN_LINES = 20;

    /** More than is shown, so that a secret of several lines is still recognized. */
    private static final int READ_LINES = 200;

    /** The wordings of Linux, of the engine's own allocator, and of Docker Desktop. */
    private static final Pattern PORT_IN_USE =
            Pattern.compile("(?i)address already in use|port is already allocated|ports are not available");

    private static final String LONGER = "if it only needs more time, call .startTimeout(duration)";

    private record ServiceState(String name, String state, String exitCode, String health) {
        boolean hasFailed() {
            return (state.matches("exited|dead") && !exitCode.equals("0"))
                    || state.equals("restarting")
                    || (state.equals("running") && health.equals("unhealthy"));
        }

        boolean isPending() {
            return state.equals("running") && !health.equals("healthy");
        }

        String describe() {
            return switch (state) {
                case "running" -> health.isEmpty() ? "is still running" : "is not ready";
                case "restarting" -> "has failed, and is restarting";
                default -> "exited with code " + exitCode;
            };
        }
    }

    private final DockerEngine engine;
    private final ComposeProject project;
    private final LogRedactor redactor;

    ComposeRun(DockerEngine engine, ComposeProject project, LogRedactor redactor) {
        this.engine = engine;
        this.project = project;
        this.redactor = redactor;
    }

    /** Names everything, so that the user's {@code COMPOSE_*} variables cannot select another project. */
    private List<String> compose(String... arguments) {
        return Lists.concat(
                List.of(
                        "compose",
                        "--ansi=never",
                        "--project-name=" + project.name(),
                        "--file=" + project.path(),
                        "--env-file=" + project.path().resolveSibling(".env")),
                List.of(arguments));
    }

    /** Returns the command that removes the containers, volumes and network. */
    List<String> removal() {
        return engine.command(compose("down", "--volumes", "--remove-orphans", "--timeout=0"));
    }

    /** Waits until all servers are ready and all Jobs have completed. */
    void up(Duration timeout) {
        int seconds = Math.clamp(timeout.toSeconds(), 1, Integer.MAX_VALUE);
        Subprocess result;
        try {
            result = engine.run(compose("up", "--wait", "--quiet-pull"), seconds);
        } catch (Subprocess.TimedOut _) {
            throw new StartFailure("the local servers were not ready within " + seconds + " s" + explainTimeout());
        }
        if (result.exitCode() != 0) {
            throw new StartFailure("the local servers did not start" + explainFailure(result.err()));
        }
    }

    private String explainTimeout() {
        List<ServiceState> all = services();
        List<ServiceState> waiting = all.stream()
                .filter(each -> each.hasFailed() || each.isPending())
                .toList();
        List<String> images = all.isEmpty() ? missingImages() : List.of();
        return logs(waiting)
                + (images.isEmpty() ? "" : "\n  the engine is still pulling " + String.join(", ", images))
                + "\n  fix: " + LONGER;
    }

    private String explainFailure(String output) {
        Optional<String> port =
                output.lines().filter(line -> PORT_IN_USE.matcher(line).find()).findFirst();
        if (port.isPresent()) {
            return ": " + portOf(port.get()) + " is in use"
                    + "\n  why: it was free when it was chosen, and another program has taken it since"
                    + "\n  fix: run the tests again, which chooses other ports";
        }
        List<ServiceState> all = services();
        List<ServiceState> failed = all.stream().filter(ServiceState::hasFailed).toList();
        if (!failed.isEmpty()) {
            return logs(failed) + "\n  fix: correct what the log reports in the stack's declaration."
                    + " If it needs the value of a Secret, call .secret(name, key, value)";
        }
        // A server without a probe may exit with 0, which only Compose's own message names.
        List<String> images = all.isEmpty() ? missingImages() : List.of();
        String said = "\n  docker compose says:" + tail(output);
        return images.isEmpty()
                ? said + "\n  fix: to investigate, write the same project with statefulstack compose, and start it"
                : ": the engine lacks " + String.join(", ", images) + said
                        + "\n  fix: check each image with docker pull. Run docker login for a private registry,"
                        + " or name a mirror with Environment.registry(mirror)";
    }

    private String portOf(String message) {
        for (Map.Entry<String, List<Integer>> service : project.file().ports().entrySet()) {
            for (int port : service.getValue()) {
                if (Pattern.compile(":" + port + "\\b").matcher(message).find()) {
                    return "the port " + port + " of " + service.getKey();
                }
            }
        }
        return "a port";
    }

    private List<ServiceState> services() {
        Subprocess answer =
                engine.ask(compose("ps", "--all", "--format={{.Service}}|{{.State}}|{{.ExitCode}}|{{.Health}}"));
        return DockerEngine.text(answer)
                .lines()
                .map(line -> line.split("\\|", -1))
                .filter(fields -> fields.length == 4)
                .map(fields -> new ServiceState(fields[0], fields[1], fields[2], fields[3]))
                .toList();
    }

    private List<String> missingImages() {
        return DockerEngine.text(engine.ask(compose("config", "--images")))
                .lines()
                .distinct()
                .sorted()
                .filter(image -> engine.ask(List.of("image", "inspect", image)).exitCode() != 0)
                .toList();
    }

    private String logs(List<ServiceState> services) {
        StringBuilder text = new StringBuilder();
        for (ServiceState service : services) {
            Subprocess answer = engine.ask(compose("logs", "--no-log-prefix", "--tail=" + READ_LINES, service.name()));
            String log = (DockerEngine.text(answer) + "\n" + answer.err()).strip();
            text.append("\n  ")
                    .append(service.name())
                    .append(' ')
                    .append(service.describe())
                    .append(log.isEmpty() ? ". Its log is empty." : ". Its log ends with:" + tail(log));
        }
        return text.toString();
    }

    private String tail(String output) {
        List<String> lines = redactor.redact(output).lines().toList();
        return lines.stream()
                .skip(Math.max(0, lines.size() - SHOWN_LINES))
                .map(line -> "\n    " + line)
                .collect(Collectors.joining());
    }
}
