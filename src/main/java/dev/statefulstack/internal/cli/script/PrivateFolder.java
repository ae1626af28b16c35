package dev.statefulstack.internal.cli.script;

import com.sun.security.auth.module.UnixSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A folder of small files that only the current user can write, or replace through a parent folder. Anyone else with write
 * access could run code as this user. That happens, for example, when sudo runs root with another user's home directory.
 *
 * <p>The size is bounded, and the oldest files are evicted. Writes are atomic, so several processes may use it at once.
 */
final class PrivateFolder {
    private static final int MAX_FILE_BYTES = 4 << 20;

    private static final long MAX_BYTES = 32L << 20;

    private static final int MAX_FILES = 256;

    private static final long ROOT = 0;

    /** Mode bits of stat(2): write permission for group and others, and the sticky bit. */
    private static final int WRITABLE_BY_OTHERS = 0022;

    private static final int STICKY = 01000;

    private final Path folder;

    PrivateFolder(Path folder) {
        this.folder = folder.toAbsolutePath();
    }

    /**
     * The content of a file.
     *
     * @throws IOException if the file does not exist, or another user could have written it
     */
    byte[] read(String name) throws IOException {
        Path file = folder.resolve(name);
        requirePrivate();
        if (!isOurs(file) || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(file + " is not private to this user");
        }
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            return in.readNBytes(MAX_FILE_BYTES);
        }
    }

    /**
     * Writes a file, unless it is too large.
     *
     * @throws IOException if writing fails, or another user can write to the folder
     */
    void write(String name, byte[] bytes) throws IOException {
        if (bytes.length >= MAX_FILE_BYTES) {
            return;
        }
        create();
        requirePrivate();
        // With 0600, as all temporary files.
        Path temporary = Files.createTempFile(folder, name + "-", ".tmp");
        try {
            Files.write(temporary, bytes);
            Files.move(temporary, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(temporary);
        }
        evict();
    }

    void delete(String name) throws IOException {
        requirePrivate();
        Files.deleteIfExists(folder.resolve(name));
    }

    private void create() throws IOException {
        if (Files.isDirectory(folder)) {
            return;
        }
        Path there = folder;
        while (there != null && !Files.exists(there)) {
            there = there.getParent();
        }
        // Root must not create files in another user's home directory.
        if (there == null || !isOurs(there.toRealPath())) {
            throw new IOException(there + " is not private to this user");
        }
        Files.createDirectories(
                folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    private void requirePrivate() throws IOException {
        if (!folder.getFileSystem().supportedFileAttributeViews().contains("unix")) {
            throw new IOException("this file system has no Unix permissions");
        }
        Path real = folder.toRealPath();
        if (!isOurs(real)) {
            throw new IOException(real + " is not private to this user");
        }
        for (Path above = real.getParent(); above != null; above = above.getParent()) {
            Map<String, Object> attributes = attributes(above);
            boolean isWritable = (mode(attributes) & WRITABLE_BY_OTHERS) != 0 && (mode(attributes) & STICKY) == 0;
            if (isWritable || (user(attributes) != ROOT && user(attributes) != thisUser())) {
                throw new IOException(above + " can be changed by others");
            }
        }
    }

    private static boolean isOurs(Path path) throws IOException {
        Map<String, Object> attributes = attributes(path);
        return user(attributes) == thisUser() && (mode(attributes) & WRITABLE_BY_OTHERS) == 0;
    }

    private static Map<String, Object> attributes(Path path) throws IOException {
        return Files.readAttributes(path, "unix:uid,mode", LinkOption.NOFOLLOW_LINKS);
    }

    private static long user(Map<String, Object> attributes) {
        return ((Number) attributes.getOrDefault("uid", -1)).longValue();
    }

    private static int mode(Map<String, Object> attributes) {
        return ((Number) attributes.getOrDefault("mode", WRITABLE_BY_OTHERS)).intValue();
    }

    private static long thisUser() throws IOException {
        try {
            return new UnixSystem().getUid();
        } catch (LinkageError e) {
            throw new IOException("this JDK does not show which user runs the process", e);
        }
    }

    private void evict() throws IOException {
        record Kept(Path file, BasicFileAttributes attributes) {}
        List<Kept> files = new ArrayList<>();
        long bytes = 0;
        try (DirectoryStream<Path> all = Files.newDirectoryStream(folder)) {
            for (Path file : all) {
                try {
                    Kept kept = new Kept(
                            file, Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS));
                    if (kept.attributes.isRegularFile()) {
                        files.add(kept);
                        bytes += kept.attributes.size();
                    }
                } catch (NoSuchFileException e) {
                    // Another process evicted it.
                }
            }
        }
        files.sort(Comparator.comparing(kept -> kept.attributes.lastModifiedTime()));
        int left = files.size();
        for (Kept oldest : files) {
            if (left <= MAX_FILES && bytes <= MAX_BYTES) {
                return;
            }
            Files.deleteIfExists(oldest.file);
            left--;
            bytes -= oldest.attributes.size();
        }
    }
}
