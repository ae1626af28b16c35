package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.stored.IndexText;
import dev.statefulstack.internal.text.files.FileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The kubectl contexts of the environments at or below an argument of {@code plan}, from the {@link Index} files there or above. */
public final class FolderContexts {
    private final String input;
    private final BiFunction<String, Collection<String>, Map<String, String>> reader;

    /** By the environment's folder below the input, which is empty for the input itself. */
    private final Map<String, String> contexts = new TreeMap<>();

    /**
     * Reads the indexes.
     *
     * @param input a file or folder, which may be in a git revision
     * @param manifests what was read from it
     * @param reader returns those of the named files that a folder has
     */
    public FolderContexts(
            String input, List<Document> manifests, BiFunction<String, Collection<String>, Map<String, String>> reader)
            throws IOException {
        this.reader = reader;
        this.input = input;
        Path real = input.isEmpty() ? null : GeneratedFiles.existing(input);
        if (real == null && input.indexOf(':') <= 0) {
            return;
        }
        String revision = real == null ? input.substring(0, input.indexOf(':') + 1) : "";
        Path path = real == null ? FileNames.path(input.substring(revision.length())) : real;
        Set<String> below = new TreeSet<>(List.of(Index.FILE));
        for (Document document : manifests) {
            String file = relative(document.root().position().file());
            for (int slash = file.indexOf('/');
                    slash > 0 && !file.startsWith("../");
                    slash = file.indexOf('/', slash + 1)) {
                below.add(file.substring(0, slash + 1) + Index.FILE);
            }
        }
        Map<String, String> indexes = reader.apply(input, below);
        for (String file : below) {
            IndexText.contexts(indexes.getOrDefault(file, ""))
                    .forEach((environment, context) ->
                            contexts.put(slashes(FileNames.path(file).resolveSibling(environment)), context));
        }
        if (!indexes.containsKey(Index.FILE)) {
            readAbove(revision, path);
        }
    }

    private void readAbove(String revision, Path path) {
        for (Path folder = parent(path); folder != null; folder = parent(folder)) {
            String index = reader.apply(
                            revision + slashes(folder) + (slashes(folder).isEmpty() ? "" : "/"), List.of(Index.FILE))
                    .get(Index.FILE);
            if (index != null) {
                String prefix = slashes(folder.relativize(path)) + "/";
                Map<String, String> all = IndexText.contexts(index);
                // An overlay beside the generated files may be for another cluster.
                if (IndexText.names(index).stream().anyMatch(name -> (name + "/").startsWith(prefix))) {
                    contexts.put("", all.getOrDefault(WrittenFiles.environment(prefix, all.keySet()), ""));
                }
                all.forEach((environment, context) -> {
                    if (environment.startsWith(prefix)) {
                        contexts.put(environment.substring(prefix.length()), context);
                    }
                });
                return;
            }
        }
    }

    /** Returns the context of an environment in the text of an index; empty for none. */
    public static String in(String index, String environment) {
        return IndexText.contexts(index).getOrDefault(environment, "");
    }

    /** Lets both versions agree: the new one names an environment's context, unless it knows nothing of that environment. */
    public void replace(FolderContexts old) {
        // Two environments can be compared with each other, so the input itself inherits nothing.
        old.contexts.remove("");
        old.contexts.putAll(contexts);
        contexts.putAll(old.contexts);
    }

    /** Returns the context of a manifest that was read from the input; empty for none. */
    public String of(Document manifest) {
        String file = manifest.root().position().file();
        return contexts.getOrDefault(WrittenFiles.environment(relative(file), contexts.keySet()), "");
    }

    private String relative(String file) {
        String folder = normal(input);
        String name = normal(file);
        if (folder.isEmpty() || folder.endsWith(":")) {
            return name.startsWith(folder) ? name.substring(folder.length()) : "";
        }
        return name.startsWith(folder + "/") ? name.substring(folder.length() + 1) : "";
    }

    private static String normal(String name) {
        int start = name.indexOf(':') + 1;
        return name.substring(0, start)
                + slashes(FileNames.path(name.substring(start)).normalize());
    }

    private static String slashes(Path path) {
        return path.toString().replace('\\', '/');
    }

    /** In a revision, a path without a leading dot starts at the repository's root, which is the empty path. */
    private static @Nullable Path parent(Path path) {
        boolean isTop = path.isAbsolute() || path.toString().matches("\\.{0,2}");
        return path.getParent() != null || isTop ? path.getParent() : Path.of("");
    }
}
