package dev.statefulstack.internal.compose.project;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.compose.ComposeFile;
import dev.statefulstack.internal.compose.ComposeRules;
import dev.statefulstack.internal.compose.LocalApplication;
import dev.statefulstack.internal.compose.LocalEnvironment;
import dev.statefulstack.internal.generate.DeclaredEnvironment;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.ops.health.LocalHost;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.secrets.LocalSecrets;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.internal.text.values.EnvFiles;
import dev.statefulstack.internal.text.values.JavaProperties;
import dev.statefulstack.internal.text.values.ShellWords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Writes the directory of a Compose project. Only its owner can open it, and git ignores it.
 *
 * <p>A run keeps the Secrets, the ports and the user's own files, and replaces the rest. It touches no file that is up to date, because
 * running containers mount them.
 */
public final class ComposeProject {
    private static final String IGNORE = ".gitignore";
    private static final String SECRETS = "secrets";

    /**
     * What to write.
     *
     * @param applications {@code [NAMESPACE/]NAME}; none for all servers and applications
     * @param secrets values that replace generated ones, by {@code NAMESPACE/NAME/KEY}
     * @param usesAnyPort whether the system chooses the host's ports
     */
    public record ComposeRequest(
            DeclaredEnvironment environment,
            List<String> applications,
            Map<String, String> secrets,
            boolean usesAnyPort) {}

    private final OutputFolder folder;
    private final Set<String> written = new HashSet<>();
    private final List<Finding> findings = new ArrayList<>();
    private final List<Path> applicationFiles = new ArrayList<>();
    private final LocalSecrets secrets;
    private final List<String> notes = new ArrayList<>();
    private final ComposeFile file;
    private final String name;

    /**
     * Writes the project.
     *
     * @param systems by their names in labels
     * @param credentials know the systems' Secrets
     * @throws dev.statefulstack.stack.InvalidStackException if a stack has errors; nothing is written then
     * @throws UnusableInputException if the request or the directory cannot be used
     */
    public ComposeProject(
            ComposeRequest request, Path directory, Map<String, StackOps> systems, List<SystemComparison> credentials)
            throws IOException {
        LocalEnvironment environment = new LocalEnvironment(request.environment(), request.applications());
        folder = new OutputFolder(directory);
        checkIsOurs();
        folder.removeDrafts();
        ProjectState state = new ProjectState(folder, request.usesAnyPort());
        name = state.name();
        Files.createDirectories(directory);
        setMode(directory, "rwx------");
        writeWithHeader(IGNORE, "*\n");
        secrets = new LocalSecrets(directory.resolve(SECRETS));
        try {
            request.secrets().forEach((path, value) -> {
                int slash = path.lastIndexOf('/');
                secrets.put(
                        path.substring(0, slash), path.substring(slash + 1), value.getBytes(StandardCharsets.UTF_8));
            });
            secrets.provide(environment.documents(), credentials, environment::runs, this::reportInvented);
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
        file = new ComposeFile(
                environment,
                systems,
                state,
                secrets.values(),
                directory.toAbsolutePath().normalize());
        findings.addAll(file.findings());
        state.occupied()
                .forEach(port -> notes.add("Port " + port
                        + " is in use, so another one was chosen. docker compose ls lists earlier projects"));
        write(ProjectState.FILE, state.text());
        deleteStaleMounts();
        file.writeFiles(this::writeMounted);
        writeApplications();
        writeWithHeader(".env", file.variables());
        writeWithHeader(ComposeFile.NAME, file.yaml(name));
        deleteStaleApplications();
    }

    private void checkIsOurs() throws IOException {
        // A run that was killed at its first write has left only a draft.
        if (!isGenerated(IGNORE) && !folder.list().stream().allMatch(OutputFolder::isDraft)) {
            throw new UnusableInputException(folder.path() + " has files that statefulstack compose has not written"
                    + "\n  why: the directory gets passwords, so it becomes private, and git ignores it"
                    + "\n  fix: name a new directory with --output");
        }
    }

    private boolean isGenerated(String path) throws IOException {
        return new String(folder.read(path).orElse(new byte[0]), StandardCharsets.UTF_8).startsWith(header(path));
    }

    private void reportInvented(SecretNeed secret, String key) {
        Path path = folder.path().resolve(SECRETS).resolve(secret.toString());
        findings.add(new Finding(
                ComposeRules.UNKNOWN_SECRET,
                "Secret " + secret,
                key.isEmpty() ? "it has no keys" : "the key " + key + " gets a random value",
                key.isEmpty()
                        ? "save each key as a file in " + path + ", and run the command again"
                        : "if the server needs a certain value, save it as " + path.resolve(key)
                                + " without a final newline, and run the command again",
                ""));
    }

    private void writeApplications() throws IOException {
        Map<String, Long> names = file.applications().keySet().stream()
                .collect(Collectors.groupingBy(ComposeProject::withoutNamespace, Collectors.counting()));
        for (Map.Entry<String, LocalApplication> each : file.applications().entrySet()) {
            String own = withoutNamespace(each.getKey());
            boolean isFree = names.getOrDefault(own, 0L) == 1 && !ProjectState.FILE.startsWith(own + ".");
            String base = isFree ? own : each.getKey().replace('/', '.');
            StringBuilder properties = new StringBuilder();
            each.getValue()
                    .properties()
                    .forEach((key, value) -> properties
                            .append(JavaProperties.escape(key).replaceAll("[ :=#!]", "\\\\$0"))
                            .append('=')
                            .append(JavaProperties.escape(value).replaceFirst("^ ", "\\\\ "))
                            .append('\n'));
            writeWithHeader(base + ".env", EnvFiles.lines(each.getValue().variables()));
            writeWithHeader(base + ".properties", properties.toString());
            applicationFiles.add(folder.path().resolve(base));
        }
    }

    private static String withoutNamespace(String id) {
        return id.substring(id.indexOf('/') + 1);
    }

    /** It names the file, so that the user's copy under another name is never deleted as stale. */
    private static String header(String path) {
        return "# statefulstack compose replaces " + path + " at each run.";
    }

    private void writeWithHeader(String path, String text) throws IOException {
        write(path, header(path) + "\n" + text);
    }

    private void write(String path, String text) throws IOException {
        write(path, text.getBytes(StandardCharsets.UTF_8));
    }

    private void write(String path, byte[] content) throws IOException {
        written.add(path);
        if (!folder.hasContent(path, content)) {
            folder.write(path, content);
        }
    }

    /** Containers run as other users, whatever the umask is. */
    private void writeMounted(String path, byte[] content, boolean isExecutable) throws IOException {
        write(path, content);
        setMode(folder.path().resolve(path), isExecutable ? "rwxr-xr-x" : "rw-r--r--");
        for (int slash = path.indexOf('/'); slash > 0; slash = path.indexOf('/', slash + 1)) {
            setMode(folder.path().resolve(path.substring(0, slash)), "rwxr-xr-x");
        }
    }

    private static void setMode(Path path, String mode) throws IOException {
        PosixFileAttributeView attributes = Files.getFileAttributeView(path, PosixFileAttributeView.class);
        if (attributes != null) {
            attributes.setPermissions(PosixFilePermissions.fromString(mode));
        }
    }

    /** Runs before the new files are written, because a file may have become a directory. */
    private void deleteStaleMounts() throws IOException {
        Set<String> needed = new HashSet<>();
        file.writeFiles((path, _, _) -> needed.add(path));
        for (String path : folder.list()) {
            if (path.startsWith(ComposeFile.FILES) && !needed.contains(path)) {
                folder.delete(path);
            }
        }
    }

    private void deleteStaleApplications() throws IOException {
        for (String path : folder.list()) {
            if (!written.contains(path) && path.matches("[^/]+\\.(env|properties)") && isGenerated(path)) {
                folder.delete(path);
                notes.add("Deleted " + folder.path().resolve(path) + ", because its application is not selected");
            }
        }
    }

    /** Returns the path of {@code compose.yaml}. */
    public Path path() {
        return folder.path().resolve(ComposeFile.NAME);
    }

    /** Returns the name of the Compose project. */
    public String name() {
        return name;
    }

    public ComposeFile file() {
        return file;
    }

    /** Returns the values of all Secrets by {@code NAMESPACE/NAME}, and key. */
    public Map<String, Map<String, byte[]>> secrets() {
        return secrets.values();
    }

    /** Returns the warnings about what differs from the declarations. */
    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    /** Returns what was written, and the command that starts it. */
    public String summary() {
        List<String> lines = new ArrayList<>();
        int width =
                file.ports().keySet().stream().mapToInt(String::length).max().orElse(0);
        file.ports()
                .forEach((service, ports) -> lines.add("  " + service + " ".repeat(width - service.length() + 2)
                        + ports.stream()
                                .map(port -> LocalHost.NAME + ":" + port)
                                .collect(Collectors.joining(", "))));
        lines.addFirst("Wrote " + path());
        applicationFiles.forEach(base -> lines.add("Wrote " + base + ".env and " + base + ".properties"));
        lines.addAll(notes);
        lines.add("Start the servers: docker compose --project-directory "
                + ShellWords.quoteIfNeeded(folder.path().toString()) + " up --wait");
        return String.join("\n", lines) + "\n";
    }
}
