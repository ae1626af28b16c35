package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.cli.script.ClassPath;
import dev.statefulstack.internal.cli.script.ScriptCache;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.yaml.SplitFiles;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The starter project of {@code init}: one cluster in two environments, with its manifests.
 *
 * @param system the factory method of {@code StatefulStack}
 * @param staging system-specific calls for staging
 * @param production system-specific calls for production
 * @param name the cluster's name, which must be a DNS label
 * @param image the cluster's image, pinned so that a library upgrade does not change it
 */
public record NewProject(String system, List<String> staging, List<String> production, String name, String image) {
    /** The file that the user edits next. */
    public static final String SOURCE = "src/main/java/com/example/Platform.java";

    private static final String JVM_CONFIG = ".mvn/jvm.config";

    private static final String MANIFESTS = "manifests";

    /** The owner that the Maven goal "check" derives from the POM. */
    private static final String OWNER = "com.example:platform";

    /** All files except the manifests, by their paths in the project. */
    public Map<String, String> files() {
        Map<String, String> files = new LinkedHashMap<>();
        // Otherwise Git on Windows converts line endings, and the manifests no longer match.
        files.put(
                ".gitattributes",
                "* text=auto eol=lf\n*" + SplitFiles.PROGRAMS + " linguist-generated gitlab-generated\n");
        files.put(".gitignore", "target/\n");
        // On a few cores, the C2 compiler doubles the time of a goal.
        files.put(JVM_CONFIG, Template.load("project/jvm.config").fill());
        files.put("pom.xml", Template.load("project/pom.xml").fill());
        files.put(SOURCE, source());
        return files;
    }

    private String source() {
        return Template.load("project/Platform.java")
                .fill(
                        "system",
                        system,
                        "name",
                        name,
                        "image",
                        image,
                        "staging",
                        lines(staging),
                        "production",
                        lines(production));
    }

    private static String lines(List<String> calls) {
        StringBuilder lines = new StringBuilder();
        calls.forEach(call -> lines.append("\n                ").append(call));
        return lines.toString();
    }

    /**
     * Writes the project.
     *
     * @throws UserError if one of its files exists, or the name is invalid for the system; nothing is written then
     */
    public void write(Path folder) throws UserError, IOException {
        Map<String, String> files = files();
        if (Files.exists(folder.resolve(".mvn"), LinkOption.NOFOLLOW_LINKS)) {
            // The user has configured Maven already, for example its wrapper.
            files.remove(JVM_CONFIG);
        }
        refuseExisting(folder, files);
        Path classes = Files.createTempDirectory("statefulstack");
        try {
            ClassPath.compile("Platform", source(), classes);
            StackSources sources = new StackSources(List.of(classes), List.of(), null, ScriptCache.none(), false);
            // Findings about the example, such as its single node in staging, are reported after the first change.
            PrintStream nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
            new Project(sources, nowhere, false, Progress.NONE)
                    .generate(new Project.Target(folder.resolve(MANIFESTS), Layout.SPLIT, false, OWNER, List.of()));
        } finally {
            delete(classes);
        }
        OutputFolder project = new OutputFolder(folder);
        for (Map.Entry<String, String> file : files.entrySet()) {
            project.write(file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8));
        }
    }

    /** Rejects existing top-level folders too: other sources may not compile, and other manifests would not match the stacks. */
    private static void refuseExisting(Path folder, Map<String, String> files) throws UserError {
        if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS) && !Files.isDirectory(folder)) {
            throw UserError.unreadable(folder + " is not a folder\n  fix: specify a new folder");
        }
        List<String> names = new ArrayList<>(files.keySet());
        names.add(MANIFESTS);
        List<String> there = new ArrayList<>();
        for (String name : names) {
            String top = name.split("/", 2)[0];
            if (Files.exists(folder.resolve(top), LinkOption.NOFOLLOW_LINKS)) {
                there.add(top);
            }
        }
        if (!there.isEmpty()) {
            throw UserError.unreadable(
                    folder.toAbsolutePath().normalize() + " already contains " + String.join(", ", there)
                            + "\n  why: init never overwrites files, so nothing was written"
                            + "\n  fix: move these away, or specify a new folder: init FOLDER, with Maven -Dstatefulstack.folder=FOLDER");
        }
    }

    private static void delete(Path folder) throws IOException {
        OutputFolder files = new OutputFolder(folder);
        for (String name : files.list()) {
            files.delete(name);
        }
        Files.delete(folder);
    }
}
