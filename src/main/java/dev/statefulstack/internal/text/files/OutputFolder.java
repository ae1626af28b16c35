package dev.statefulstack.internal.text.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * A folder for generated files. Files are named by their relative path, with slashes.
 *
 * <p>Nothing outside of it is written or deleted, neither through {@code ..} nor through a symbolic link. Each file is
 * replaced atomically, so that neither a reader nor an interrupted run ever sees a partial file.
 */
public final class OutputFolder {
    /** The temporary file of a write: hidden, and with a UUID that no user would choose. */
    private static final Pattern DRAFT = Pattern.compile("\\.[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\\.tmp");

    /** A concurrent run removes drafts once, so a write loses at most one draft to each of them. */
    private static final int ATTEMPTS = 10;

    private final Path folder;

    /** Absolute, because {@code startsWith} does not work with an empty path. */
    private final Path root;

    /** The directories from which stale drafts were removed already. */
    private final Set<Path> cleaned = ConcurrentHashMap.newKeySet();

    public OutputFolder(Path folder) {
        this.folder = folder;
        root = folder.toAbsolutePath().normalize();
    }

    /** The path as the caller gave it. */
    public Path path() {
        return folder;
    }

    /**
     * Checks the name without accessing the file system.
     *
     * @throws IllegalArgumentException if it points outside the folder
     */
    public void requireInside(String name) {
        resolve(name);
    }

    /** Whether the file exists with exactly these bytes. */
    public boolean hasContent(String name, byte[] bytes) throws IOException {
        Optional<byte[]> there = read(name);
        return there.isPresent() && Arrays.equals(there.get(), bytes);
    }

    /** The file's bytes; empty if it does not exist. */
    public Optional<byte[]> read(String name) throws IOException {
        Path path = resolve(name);
        return Files.isRegularFile(path) ? Optional.of(Files.readAllBytes(path)) : Optional.empty();
    }

    /**
     * Writes or replaces a file, and removes the drafts that a killed run left beside it.
     *
     * @throws IOException if it cannot be written, or a symbolic link leads to another folder; the message names the file
     */
    public void write(String name, byte[] bytes) throws IOException {
        Path path = resolve(name);
        Path parent = parent(path);
        for (int attempt = 1; ; attempt++) {
            try {
                // Again in each attempt: a concurrent run removes a directory together with its last draft.
                Files.createDirectories(parent);
                requireNoLinkOutside(parent, name);
                if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
                    throw new IOException("it is a folder, so it cannot be written as a file");
                }
                removeDrafts(parent);
                replace(path, bytes);
                return;
            } catch (IOException e) {
                if (!(e instanceof NoSuchFileException) || attempt == ATTEMPTS) {
                    throw failure(name, e);
                }
            }
        }
    }

    private static void replace(Path path, byte[] bytes) throws IOException {
        // A unique name: concurrent writers do not share a draft, and no existing link is followed.
        Path draft = path.resolveSibling("." + UUID.randomUUID() + ".tmp");
        try {
            Files.write(draft, bytes, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
            Files.move(draft, path, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(draft);
        }
    }

    /** Names the target file. The JDK names the draft, or on a full disk no file at all. */
    private IOException failure(String name, IOException cause) {
        String reason = cause instanceof FileSystemException named ? named.getReason() : cause.getMessage();
        if (reason == null) {
            reason = cause instanceof AccessDeniedException ? "Permission denied" : cause.toString();
        }
        IOException failure =
                new FileSystemException(folder.resolve(FileNames.path(name)).toString(), null, reason);
        failure.initCause(cause);
        return failure;
    }

    /** Removes the drafts that killed runs left anywhere in the folder. A run that is still writing starts its draft again. */
    public void removeDrafts() throws IOException {
        for (String name : list()) {
            if (isDraft(name)) {
                delete(name);
            }
        }
    }

    /** Whether this is the temporary file of a write. */
    public static boolean isDraft(String name) {
        return DRAFT.matcher(name.substring(name.lastIndexOf('/') + 1)).matches();
    }

    private void removeDrafts(Path directory) throws IOException {
        if (!cleaned.add(directory)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                if (DRAFT.matcher(String.valueOf(file.getFileName())).matches() && Files.isRegularFile(file)) {
                    Files.deleteIfExists(file);
                }
            }
        }
    }

    /** Deletes a file if it exists, and then the folders that it leaves empty. */
    public void delete(String name) throws IOException {
        Path path = resolve(name);
        Path parent = parent(path);
        if (!Files.isDirectory(parent)) {
            return;
        }
        requireNoLinkOutside(parent, name);
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            Files.deleteIfExists(path);
        }
        for (Path empty = parent; !empty.equals(root); empty = parent(empty)) {
            try {
                Files.delete(empty);
            } catch (DirectoryNotEmptyException e) {
                return;
            }
        }
    }

    /** The sorted names of all files; empty if the folder does not exist. Links in it are not followed. */
    public List<String> list() throws IOException {
        if (!Files.exists(root)) {
            return List.of();
        }
        if (!Files.isDirectory(root)) {
            throw new NotDirectoryException(folder + " is a file, and a folder is needed");
        }
        TreeSet<String> names = new TreeSet<>();
        // The folder itself may be a link.
        Path real = root.toRealPath();
        Files.walkFileTree(real, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                names.add(real.relativize(file).toString().replace('\\', '/'));
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof NoSuchFileException) {
                    // A concurrent run has renamed its draft.
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
        return List.copyOf(names);
    }

    private Path resolve(String name) {
        Path path = root.resolve(FileNames.path(name)).normalize();
        if (!path.startsWith(root) || path.equals(root)) {
            throw new IllegalArgumentException("the file " + name + " would be outside of " + folder);
        }
        return path;
    }

    private static Path parent(Path path) {
        return Objects.requireNonNull(path.getParent());
    }

    private void requireNoLinkOutside(Path parent, String name) throws IOException {
        Path real = parent.toRealPath();
        if (!real.startsWith(root.toRealPath())) {
            throw new IOException(
                    "the file " + name + " would be outside of " + folder + ": a symbolic link leads to " + real);
        }
    }
}
