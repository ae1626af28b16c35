package dev.statefulstack.internal.text.files;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/** Explains why {@link Path#of} rejects a non-ASCII name: it uses the locale's charset, which is ASCII in many containers. */
public final class FileNames {
    private FileNames() {}

    /**
     * Returns the path that a string names.
     *
     * @throws InvalidPathException if there is no such path
     */
    public static Path path(String name) {
        try {
            return Path.of(name);
        } catch (InvalidPathException e) {
            throw e.getReason().contains("unmappable")
                    ? new InvalidPathException(name, "the locale cannot encode this name; set LC_ALL=C.UTF-8")
                    : e;
        }
    }
}
