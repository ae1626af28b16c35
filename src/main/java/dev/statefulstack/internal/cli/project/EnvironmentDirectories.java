package dev.statefulstack.internal.cli.project;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.manifest.kustomize.Kustomize;
import dev.statefulstack.internal.plan.SnapshotParts;
import dev.statefulstack.internal.plan.input.SharedTrees;
import dev.statefulstack.internal.stored.IndexText;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The environments in a directory that {@code generate} wrote, for commands that have no stacks. */
public final class EnvironmentDirectories {
    private final String place;
    private final String index;
    private final Map<String, List<String>> files;

    private EnvironmentDirectories(String place, String index, Map<String, String> texts) {
        this.place = place;
        this.index = index;
        files = new TreeMap<>(WrittenFiles.byEnvironment(index, WrittenFiles.environments(index, texts)));
        files.values().removeIf(List::isEmpty);
    }

    /**
     * Reads a directory, which may be in a Git revision.
     *
     * @param place empty for one that does not exist yet
     * @throws UserError if it has no index
     */
    public static EnvironmentDirectories of(String place) throws UserError {
        if (place.isEmpty()) {
            return new EnvironmentDirectories(place, "", Collections.emptyMap());
        }
        String index = index(place);
        if (index.isEmpty()) {
            throw UserError.unreadable("--environment: " + place + " has no environments, because it has no "
                    + Index.FILE + "\n  fix: name the directory that generate wrote, or leave out --environment");
        }
        return new EnvironmentDirectories(place, index, Snapshot.texts(place, IndexText.names(index)));
    }

    /** Returns the text of the index of a directory, which may be in a Git revision; empty if it has none. */
    public static String index(String place) {
        return Snapshot.texts(place, List.of(Index.FILE)).getOrDefault(Index.FILE, "");
    }

    /**
     * Returns the files of the environments that the directory's index records as pending.
     *
     * @param declared the project's environments
     */
    public static Map<String, Project.Folder> pending(String directory, Set<String> declared) {
        String index = index(directory);
        Map<String, Project.Folder> pending = new LinkedHashMap<>();
        Set<String> known = WrittenFiles.environments(index, Collections.emptyMap());
        known.addAll(declared);
        Map<String, List<String>> files = WrittenFiles.byEnvironment(index, known);
        Map<String, String> contexts = IndexText.contexts(index);
        for (String name : IndexText.pending(index).keySet()) {
            Map<String, String> texts = new LinkedHashMap<>();
            Snapshot.texts(directory, files.getOrDefault(name, List.of()))
                    .forEach((file, text) -> texts.put(file.substring(name.isEmpty() ? 0 : name.length() + 1), text));
            NamedContext context = new NamedContext(contexts.getOrDefault(name, ""), Collections.emptySet());
            pending.put(name, new Project.Folder(texts, Collections.emptyMap(), context));
        }
        return pending;
    }

    /** Returns the names of those that have files, sorted. */
    public Set<String> names() {
        return files.keySet();
    }

    /**
     * Returns the environment that has a subdirectory, such as a stack's or a chart's. It is empty if another one of the same context is
     * below that, because their files would be in one plan.
     */
    Optional<String> onlyOneIn(String subdirectory) {
        String name = WrittenFiles.environment(subdirectory + "/", names());
        boolean isAlone = names().stream()
                .noneMatch(other ->
                        other.startsWith(subdirectory + "/") && context(other).equals(context(name)));
        return isAlone && !name.isEmpty() && names().contains(name) ? Optional.of(name) : Optional.empty();
    }

    public String directory(String environment) {
        return environment.isEmpty() || place.endsWith(":") || place.endsWith("/")
                ? place + environment
                : place + "/" + environment;
    }

    /** Returns its kubectl context; empty for none. */
    public String context(String environment) {
        return FolderContexts.in(index, environment);
    }

    /** Reads an environment's directory, without the environments below it. One that is absent has no manifests. */
    public Snapshot read(String environment, Kustomize kustomize, SharedTrees trees) {
        if (!files.containsKey(environment)) {
            return Snapshot.ofFiles(directory(environment), Collections.emptyMap());
        }
        Snapshot all = Snapshot.read(directory(environment), kustomize, trees);
        String prefix = environment.isEmpty() ? "" : environment + "/";
        List<String> below = files.entrySet().stream()
                .filter(other ->
                        !other.getKey().equals(environment) && other.getKey().startsWith(prefix))
                .flatMap(other -> other.getValue().stream())
                .toList();
        return below.isEmpty()
                ? all
                : SnapshotParts.of(all, document -> {
                    String file = "/" + document.root().position().file().replace(':', '/');
                    return below.stream().noneMatch(name -> file.endsWith("/" + name));
                });
    }
}
