package dev.statefulstack.internal.manifest.kustomize;

import dev.statefulstack.internal.text.files.FileNames;
import dev.statefulstack.internal.text.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Files on disk. A pull request must not be able to copy a file from outside its repository into a plan. */
public final class DiskTree implements FileTree {
    private final List<String> arguments;
    private @Nullable List<Path> repositories;

    /** @param arguments the files, folders and patterns that the user named; without any, nothing is read from disk */
    public DiskTree(List<String> arguments) {
        this.arguments = List.copyOf(arguments);
    }

    @Override
    public String path(String name) {
        try {
            return text(FileNames.path(name).toAbsolutePath().normalize());
        } catch (InvalidPathException e) {
            // The name of a string, such as <stdin> on Windows.
            return name;
        }
    }

    @Override
    public String name(String path) {
        if (!arguments.isEmpty()
                && path(arguments.getFirst()).equals(arguments.getFirst().replaceFirst("(?<=.)/$", ""))) {
            return path;
        }
        String name = text(Path.of("").toAbsolutePath().relativize(FileNames.path(path)));
        return name.isEmpty() ? "." : name;
    }

    @Override
    public Optional<byte[]> read(String path) {
        try {
            Path file = FileNames.path(path);
            if (!Files.isRegularFile(file) || !isInRepository(file.toRealPath())) {
                return Optional.empty();
            }
            try (InputStream in = Files.newInputStream(file)) {
                return Optional.of(in.readNBytes(YamlReader.maxBytes() + 1));
            }
        } catch (IOException | InvalidPathException e) {
            return Optional.empty();
        }
    }

    private boolean isInRepository(Path file) throws IOException {
        if (repositories == null) {
            repositories = new ArrayList<>();
            for (String argument : arguments) {
                repositories.add(repository(FileNames.path(path(argument))).toRealPath());
            }
        }
        return repositories.stream().anyMatch(file::startsWith);
    }

    /** The outermost one, because a submodule may refer to its superproject. Without git, the whole file system. */
    private static Path repository(Path start) {
        Path found = null;
        Path folder = start;
        for (Path next = start; next != null; next = next.getParent()) {
            folder = next;
            if (Files.exists(folder.resolve(".git"))) {
                found = folder;
            }
        }
        return found == null ? folder : found;
    }

    private static String text(Path path) {
        return path.toString().replace('\\', '/');
    }
}
