package dev.statefulstack.internal.text.yaml;

import dev.statefulstack.internal.text.files.FileNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystems;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Finds and reads files: those that are named, those in folders, and those that a pattern matches. */
public final class Sources {
    /** Deeper folders are skipped. */
    private static final int DEPTH = 64;

    private final List<Source> sources = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    private final Set<Path> seen = new TreeSet<>();

    public List<Source> sources() {
        return sources;
    }

    /** What could not be read, each with the reason. */
    public List<String> failures() {
        return failures;
    }

    public void add(String name, byte[] bytes) {
        sources.add(new Source(name, bytes, true));
    }

    public void stream(String name, InputStream in) {
        try {
            add(name, in.readNBytes(YamlReader.maxBytes() + 1));
        } catch (IOException e) {
            failures.add(name + ": " + reason(e));
        }
    }

    /** A file, a folder, or a pattern with {@code *}, {@code **}, {@code ?} or {@code {a,b}}. */
    public void named(String name) {
        if (name.isEmpty()) {
            failures.add("'': the name is empty; is a variable not set?");
            return;
        }
        Path path;
        try {
            path = FileNames.path(name);
        } catch (InvalidPathException e) {
            if (isPattern(name)) {
                pattern(name);
            } else {
                failures.add(name + ": " + e.getReason());
            }
            return;
        }
        if (Files.isDirectory(path)) {
            folder(path, null, name);
        } else if (!Files.exists(path) && isPattern(name)) {
            pattern(name);
        } else {
            file(path, true);
        }
    }

    private static boolean isPattern(String name) {
        return name.indexOf('*') >= 0 || name.indexOf('?') >= 0 || name.indexOf('{') >= 0 || name.indexOf('[') >= 0;
    }

    private void pattern(String name) {
        int mark = 0;
        while (mark < name.length() && "*?{[".indexOf(name.charAt(mark)) < 0) {
            mark++;
        }
        int slash = name.lastIndexOf('/', mark);
        try {
            Path base = FileNames.path(slash < 0 ? "." : name.substring(0, slash + 1));
            PathMatcher matcher = FileSystems.getDefault().getPathMatcher("glob:" + name);
            if (!Files.isDirectory(base)) {
                failures.add(name + ": there is no folder " + base);
            } else {
                folder(base, matcher, name);
            }
        } catch (IllegalArgumentException e) {
            failures.add(name + ": it is neither a file nor a pattern");
        }
    }

    private void folder(Path named, @Nullable PathMatcher matcher, String name) {
        List<Path> found = new ArrayList<>();
        // A link to a folder is walked as that folder, not as a file.
        Path folder = Files.isSymbolicLink(named) ? named.resolve(".") : named;
        try {
            Files.walkFileTree(folder, EnumSet.noneOf(FileVisitOption.class), DEPTH, new SimpleFileVisitor<Path>() {
                @Override
                public FileVisitResult preVisitDirectory(Path visited, BasicFileAttributes attributes) {
                    return !visited.equals(folder) && isHidden(visited)
                            ? FileVisitResult.SKIP_SUBTREE
                            : FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFile(Path visited, BasicFileAttributes attributes) {
                    Path file = folder.equals(named) ? visited : named.resolve(folder.relativize(visited));
                    // Links lead to files, or to folders that were or will be visited by their own name.
                    boolean wanted = matcher == null
                            ? isManifest(folder.relativize(visited).toString())
                            : matcher.matches(file) || matcher.matches(file.normalize());
                    if (wanted && Files.isRegularFile(file)) {
                        found.add(file);
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException e) {
                    failures.add(file + ": " + reason(e));
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            failures.add(name + ": " + reason(e));
        }
        found.sort(null);
        if (found.isEmpty() && matcher != null) {
            failures.add(name + ": no file matches");
        }
        for (Path file : found) {
            file(file, false);
        }
    }

    private static boolean isHidden(Path path) {
        Path name = path.getFileName();
        return name != null
                && name.toString().startsWith(".")
                && name.toString().length() > 2;
    }

    /** Whether a relative path in a folder can be a manifest. Hidden files and folders belong to tools. */
    public static boolean isManifest(String path) {
        String name = path.toLowerCase(Locale.ROOT);
        boolean isBare = ("/" + path).endsWith("/Kustomization");
        return !name.startsWith(".")
                && !name.contains("/.")
                && (name.endsWith(".yaml") || name.endsWith(".yml") || name.endsWith(".json") || isBare);
    }

    private void file(Path file, boolean asked) {
        String name = (file.startsWith("./") ? file.normalize() : file).toString();
        // One file may be named twice, by itself and by its folder.
        if (!seen.add(file.toAbsolutePath().normalize())) {
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            // Baselines, indexes and kustomizations find the file by this name.
            FileNames.path(name);
            Source source = new Source(name, in.readNBytes(YamlReader.maxBytes() + 1), asked);
            String other = SplitFiles.otherHalf(source);
            int position = sources.size();
            if (other != null && Files.isRegularFile(FileNames.path(other))) {
                file(FileNames.path(other), asked);
            }
            // The programs come first, as in their folder.
            sources.add(name.endsWith(SplitFiles.PROGRAMS) ? position : sources.size(), source);
        } catch (InvalidPathException e) {
            failures.add(name + ": " + e.getReason());
        } catch (IOException e) {
            failures.add(name + ": " + reason(e));
        }
    }

    private static String reason(IOException e) {
        if (e instanceof NoSuchFileException) {
            return "there is no such file";
        }
        String message = e.getMessage();
        return e instanceof AccessDeniedException
                ? "permission denied"
                : message == null ? e.getClass().getSimpleName() : message;
    }
}
