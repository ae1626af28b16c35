package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.stored.IndexText;
import dev.statefulstack.internal.text.files.FileNames;
import dev.statefulstack.internal.text.yaml.SplitFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** What the {@link Index} of an output folder says about manifests that were read from its files. */
public final class GeneratedFiles {
    /** A file, by its name in the index of a folder. */
    private record Listed(Path folder, String name, List<String> all, Map<String, String> contexts) {}

    private final Set<String> whole = new HashSet<>();
    private final Set<String> contexts = new TreeSet<>();
    private final Set<String> withoutContext = new TreeSet<>();

    /** The files in {@link Layout#SPLIT} whose other half was not read. */
    private final Set<String> halves = new TreeSet<>();

    /** The text of each folder's index; empty if it has none. */
    private final Map<Path, String> indexes = new HashMap<>();

    /** @param input the file or directory that the user named */
    public GeneratedFiles(String input, List<Document> documents) throws IOException {
        Map<String, Listed> files = new LinkedHashMap<>();
        Set<Path> read = new HashSet<>();
        Set<String> configMaps = new HashSet<>();
        Set<String> filesWithServices = new HashSet<>();
        Path named = existing(input);
        for (Document document : documents) {
            String file = document.root().position().file();
            if (document.kind().equals("ConfigMap")) {
                configMaps.add(document.name());
            } else if (document.kind().equals("Service")) {
                filesWithServices.add(file);
            }
            Path path = named == null || files.containsKey(file) ? null : existing(file);
            Listed listed = path == null ? null : listed(path);
            if (path != null && listed != null) {
                files.put(file, listed);
                read.add(path);
                // An overlay that includes generated files may be for another cluster.
                if (path.startsWith(named) || absolute(file).startsWith(absolute(input))) {
                    addContext(listed);
                }
            }
        }
        for (Document document : documents) {
            String file = document.root().position().file();
            Listed listed = files.get(file);
            if (lacksPrograms(document, configMaps, filesWithServices)
                    || (listed != null && document.kustomized() == null && lacksOtherHalf(listed, read))) {
                halves.add(file);
            } else if (listed != null
                    && document.kind().matches("StatefulSet|Deployment")
                    && isWhole(listed, document, read)) {
                whole.add(file);
            }
        }
    }

    private static Path absolute(String name) {
        return FileNames.path(name).toAbsolutePath().normalize();
    }

    /** Resolves links, because the index lies above their target. Null for standard input, a pipe, and a path in a git revision. */
    static @Nullable Path existing(String name) throws IOException {
        try {
            Path path = FileNames.path(name);
            return Files.isRegularFile(path) || Files.isDirectory(path) ? path.toRealPath() : null;
        } catch (InvalidPathException e) {
            return null;
        }
    }

    /** Null unless the nearest index lists the file. */
    private @Nullable Listed listed(Path file) throws IOException {
        for (Path folder = file.getParent(); folder != null; folder = folder.getParent()) {
            String index = index(folder);
            if (!index.isEmpty()) {
                String name = folder.relativize(file).toString().replace('\\', '/');
                List<String> all = IndexText.names(index);
                return all.contains(name) ? new Listed(folder, name, all, IndexText.contexts(index)) : null;
            }
        }
        return null;
    }

    private String index(Path folder) throws IOException {
        String text = indexes.get(folder);
        if (text == null) {
            text = Index.text(folder);
            indexes.put(folder, text);
        }
        return text;
    }

    private static boolean lacksOtherHalf(Listed file, Set<Path> read) {
        String other = SplitFiles.otherHalf(file.name());
        return other != null
                && !read.contains(file.folder().resolve(FileNames.path(other)))
                && file.all().contains(other);
    }

    /**
     * Recognizes a half without its index, as in a copy or on standard input: it has the stack's Services and pods, but not the
     * programs that those mount. What kubectl has printed is no half.
     */
    private static boolean lacksPrograms(Document document, Set<String> configMaps, Set<String> filesWithServices) {
        return document.isGenerated()
                && document.uid().isEmpty()
                && filesWithServices.contains(document.root().position().file())
                && ConfigNames.in(document.root()).stream()
                        .anyMatch(name -> !configMaps.contains(name)
                                && !name.equals(ConfigNames.withoutHash(name))
                                && ConfigNames.withoutHash(name).endsWith("-" + Labels.PROGRAMS));
    }

    /** A file is a whole stack. In {@link Layout#RESOURCE}, all files of its folder are. */
    private static boolean isWhole(Listed file, Document workload, Set<Path> read) {
        if (!file.name().endsWith("." + workload.kind().toLowerCase(Locale.ROOT) + ".yaml")) {
            return true;
        }
        String stack = file.name().substring(0, file.name().lastIndexOf('/') + 1);
        return file.all().stream()
                .filter(name -> name.startsWith(stack))
                .allMatch(name -> read.contains(file.folder().resolve(FileNames.path(name))));
    }

    private void addContext(Listed file) {
        String environment =
                WrittenFiles.environment(file.name(), file.contexts().keySet());
        String context = file.contexts().getOrDefault(environment, "");
        if (context.isEmpty()) {
            withoutContext.add(environment);
        } else {
            contexts.add(context);
        }
    }

    /**
     * Refuses half of a stack in {@link Layout#SPLIT}.
     *
     * @throws UserError if the other half was not found beside it
     */
    public void requireBothHalves() throws UserError {
        if (!halves.isEmpty()) {
            throw UserError.unreadable(
                    "only half of a stack is in " + String.join(", ", halves)
                            + "\n  why: the layout split writes NAME.yaml and NAME" + SplitFiles.PROGRAMS
                            + ", and the pods of the first do not start without the second"
                            + "\n  fix: pass the directory that generate wrote, or both files. If one was deleted, run generate again");
        }
    }

    /** Whether the manifests have all objects of the stack whose StatefulSet or Deployment is in this file. */
    public boolean isWhole(String file) {
        return whole.contains(file);
    }

    /**
     * Returns the kubectl context that the files' environment names.
     *
     * @throws UserError if they name several
     */
    public NamedContext context() throws UserError {
        if (contexts.size() > 1) {
            throw UserError.unreadable("the manifests are for several kubectl contexts: " + String.join(", ", contexts)
                    + "\n  fix: name the directory of one environment");
        }
        return contexts.isEmpty()
                ? NamedContext.NONE
                : new NamedContext(contexts.iterator().next(), withoutContext);
    }
}
