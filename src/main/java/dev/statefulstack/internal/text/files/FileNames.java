package dev.statefulstack.internal.text.files;

import dev.statefulstack.annotation.Internal;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Converts between paths and strings without losing non-ASCII characters.
 *
 * <p>{@code Path.toString} and {@code Path.of} use the locale's charset. In a container or a cron job, that is ASCII: the
 * string gets replacement characters, and cannot be converted back to the path. URIs preserve the bytes of the name.
 */
@Internal
public final class FileNames {
    /** The replacement character for a byte that cannot be decoded. */
    private static final char REPLACEMENT = '\uFFFD';

    private FileNames() {}

    /** The path as a string, with its non-ASCII characters. */
    public static String text(Path path) {
        String text = path.toString();
        if (text.indexOf(REPLACEMENT) < 0) {
            return text;
        }
        String whole = path.toUri().getPath();
        int end = whole.endsWith("/") ? whole.length() - 1 : whole.length();
        if (path.isAbsolute()) {
            return whole.substring(0, end);
        }
        int start = end;
        for (int i = 0; i < path.getNameCount(); i++) {
            start = whole.lastIndexOf('/', start - 1);
        }
        return whole.substring(start + 1, end);
    }

    /**
     * The path that a string names. The JVM may replace characters of the command line before the program sees them; such a name
     * resolves to the only file that matches it.
     *
     * @throws InvalidPathException if there is no such path
     */
    public static Path path(String name) {
        if (name.indexOf(REPLACEMENT) < 0) {
            try {
                return Path.of(name);
            } catch (InvalidPathException e) {
                if (name.chars().allMatch(c -> c < 0x80)) {
                    throw e;
                }
            }
        }
        Path path = Path.of(name.startsWith("/") ? "/" : "");
        for (String part : name.split("/", -1)) {
            if (part.indexOf(REPLACEMENT) >= 0) {
                path = path.resolve(onlyMatch(path, part, name));
            } else if (!part.isEmpty()) {
                path = path.resolve(exact(part));
            }
        }
        return path;
    }

    private static Path exact(String part) {
        StringBuilder uri = new StringBuilder("file:///");
        for (byte b : part.getBytes(StandardCharsets.UTF_8)) {
            uri.append('%').append(Character.forDigit(b >> 4 & 0xF, 16)).append(Character.forDigit(b & 0xF, 16));
        }
        return Objects.requireNonNull(Path.of(URI.create(uri.toString())).getFileName());
    }

    private static Path onlyMatch(Path folder, String part, String name) {
        List<Path> meant = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(
                folder, file -> String.valueOf(file.getFileName()).equals(part))) {
            files.forEach(file -> meant.add(file.getFileName()));
        } catch (IOException e) {
            // An unreadable directory has no match.
        }
        if (meant.size() != 1) {
            throw new InvalidPathException(
                    name, "the locale cannot encode this name, so the file cannot be identified; set LC_ALL=C.UTF-8");
        }
        return meant.getFirst();
    }
}
