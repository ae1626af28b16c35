package dev.statefulstack.internal.compose;

import dev.statefulstack.internal.compose.project.ComposeProject;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Environments;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** A Compose project on disk, and what tests read from it. */
public record WrittenProject(Path directory, ComposeProject project) {
    public static WrittenProject of(Environment environment, Path directory, String... applications)
            throws IOException {
        var request = new ComposeProject.ComposeRequest(
                Environments.declared(environment), List.of(applications), Map.of(), true);
        return new WrittenProject(
                directory, new ComposeProject(request, directory, Systems.stackOps(), Systems.changes()));
    }

    public String read(String path) throws IOException {
        return Files.readString(directory.resolve(path));
    }

    String yaml() throws IOException {
        return read(ComposeFile.NAME);
    }

    /** Returns the services by name. */
    Map<String, Node> services() throws IOException {
        Node root =
                YamlReader.read(ComposeFile.NAME, yaml()).documents().getFirst().root();
        Map<String, Node> services = new TreeMap<>();
        Nodes.entries(root, "services").forEach(each -> services.put(each.key().text(), each.value()));
        return services;
    }

    /** Returns each finding as {@code ID: WHAT}. */
    public List<String> findings() {
        return project.findings().stream()
                .map(each -> each.id() + ": " + each.what())
                .toList();
    }

    Properties properties(String application) throws IOException {
        Properties properties = new Properties();
        try (Reader reader =
                Files.newBufferedReader(directory.resolve(application + ".properties"), StandardCharsets.ISO_8859_1)) {
            properties.load(reader);
        }
        return properties;
    }

    /** Returns the content of each file below a directory, by its relative path. */
    public static Map<String, String> contents(Path directory) throws IOException {
        OutputFolder folder = new OutputFolder(directory);
        Map<String, String> all = new TreeMap<>();
        for (String path : folder.list()) {
            all.put(path, new String(folder.read(path).orElseThrow(), StandardCharsets.ISO_8859_1));
        }
        return all;
    }
}
