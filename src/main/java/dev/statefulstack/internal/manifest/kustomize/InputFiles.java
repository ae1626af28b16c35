package dev.statefulstack.internal.manifest.kustomize;

import dev.statefulstack.internal.text.yaml.ParsedFile;
import dev.statefulstack.internal.text.yaml.Source;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The files that the user named, and those that their kustomizations refer to. Each is read and parsed once. */
final class InputFiles {
    private final FileTree tree;
    private final Function<List<Source>, List<ParsedFile>> parser;
    private final Map<String, Source> byPath = new LinkedHashMap<>();
    private final Set<String> missing = new HashSet<>();
    private final IdentityHashMap<Source, ParsedFile> parsed = new IdentityHashMap<>();

    InputFiles(List<Source> sources, FileTree tree, Function<List<Source>, List<ParsedFile>> parser) {
        this.parser = parser;
        this.tree = tree;
        sources.forEach(source -> byPath.putIfAbsent(tree.path(source.name()), source));
    }

    /** Whether the file was already read. Unlike {@link #find}, it never starts git. */
    boolean isKnown(String path) {
        return byPath.containsKey(path);
    }

    @Nullable
    Source find(String path) {
        if (!byPath.containsKey(path) && !missing.contains(path)) {
            tree.read(path)
                    .ifPresentOrElse(
                            bytes -> byPath.put(path, new Source(tree.name(path), bytes, false)),
                            () -> missing.add(path));
        }
        return byPath.get(path);
    }

    String path(Source source) {
        return tree.path(source.name());
    }

    String name(String path) {
        return tree.name(path);
    }

    ParsedFile parsed(Source source) {
        return parsed.computeIfAbsent(source, one -> parser.apply(List.of(one)).getFirst());
    }

    /** Parses those of the files that are not parsed yet, which is faster than one at a time. */
    void parse(List<Source> sources) {
        List<Source> rest =
                sources.stream().filter(source -> !parsed.containsKey(source)).toList();
        List<ParsedFile> read = parser.apply(rest);
        for (int i = 0; i < rest.size(); i++) {
            parsed.put(rest.get(i), read.get(i));
        }
    }

    List<Source> all() {
        return List.copyOf(byPath.values());
    }

    /** Returns the folder of a path or name; empty for the top. */
    static String folder(String path) {
        return path.substring(0, Math.max(0, path.lastIndexOf('/')));
    }

    /** Returns the path of a reference, or null if it is absolute or leaves the tree. */
    static @Nullable String resolve(String folder, String reference) {
        if (reference.startsWith("/") || reference.indexOf('\\') >= 0) {
            return null;
        }
        Deque<String> names = new ArrayDeque<>(List.of(folder.split("/", -1)));
        for (String name : reference.split("/", -1)) {
            if (name.equals("..")) {
                if (names.size() == 1) {
                    return null;
                }
                names.removeLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        return String.join("/", names);
    }
}
