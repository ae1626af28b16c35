package dev.statefulstack.compat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/**
 * Reads the fixtures of stored data in {@code src/test/compat/<commit>}. That commit wrote them, and every later release must open them,
 * so never edit or delete one.
 */
public final class StoredData {
    private StoredData() {}

    /** Returns the text of a fixture, which is decompressed if its name ends with {@code .gz}. */
    public static String read(String commit, String file) throws IOException {
        Path path = Path.of("src/test/compat", commit, file);
        return file.endsWith(".gz") ? gunzip(path) : Files.readString(path);
    }

    static String gunzip(Path file) throws IOException {
        try (InputStream packed = Files.newInputStream(file);
                InputStream text = new GZIPInputStream(packed)) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
