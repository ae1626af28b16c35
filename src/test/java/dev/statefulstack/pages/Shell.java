package dev.statefulstack.pages;

import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs what a reader types, with the real Java, Maven and git, and with the plugin of this build. */
final class Shell {
    private static final Path PROJECT = Path.of("").toAbsolutePath();

    private final Path programs;

    /**
     * A shell that knows {@code mvn}.
     *
     * @param programs a new folder, which comes first on the path
     */
    Shell(Path programs) throws IOException {
        this(programs, PROJECT.resolve("target/it-repository"));
    }

    /** The same with another local Maven repository, which has the plugin. */
    Shell(Path programs, Path local) throws IOException {
        this.programs = Files.createDirectories(programs);
        String repository =
                Path.of(System.getProperty("maven.repo.local")).toUri().toString();
        Path settings = Files.writeString(
                programs.resolve("settings.xml"),
                Files.readString(Path.of("src/it/settings.xml")).replace("@localRepositoryUrl@", repository));
        // Most of these runs end before the second compiler would pay off.
        program(
                "mvn",
                "MAVEN_OPTS=\"$MAVEN_OPTS -XX:TieredStopAtLevel=1\" exec '"
                        + Path.of(System.getProperty("maven.home"), "bin/mvn")
                        + "' $([ -t 0 ] || echo --batch-mode) --settings '"
                        + settings + "' -Dmaven.repo.local='" + local + "' \"$@\"");
    }

    /** Adds a program, or puts one in the place of the real one. */
    void program(String name, String text) throws IOException {
        Path file = Files.writeString(programs.resolve(name), "#!/usr/bin/env bash\n" + text + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /**
     * Runs bash.
     *
     * @param more variables besides those that every command gets
     */
    Processes.Result run(Path folder, Map<String, String> more, String... arguments)
            throws IOException, InterruptedException {
        Map<String, String> environment = new HashMap<>();
        environment.put("PATH", programs + ":" + System.getProperty("java.home") + "/bin:" + System.getenv("PATH"));
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("PROJECT", PROJECT.toString());
        environment.put("HOME", folder.toString());
        environment.put("STATEFULSTACK_CACHE", "off");
        environment.put("APPROVALTESTS_DISABLE_SCRIPT_DOWNLOADS", "1");
        for (String who : List.of("AUTHOR", "COMMITTER")) {
            environment.put("GIT_" + who + "_NAME", "A reader");
            environment.put("GIT_" + who + "_EMAIL", "reader@example.com");
        }
        environment.putAll(more);
        List<String> command = new ArrayList<>(List.of("bash"));
        command.addAll(List.of(arguments));
        return Processes.run(folder, environment, command);
    }
}
