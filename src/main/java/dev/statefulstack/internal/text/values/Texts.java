package dev.statefulstack.internal.text.values;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Reads the files of {@code templates} and {@code src/main/texts}, which the build puts on the class path. */
public final class Texts {
    /** Every stack of a fleet asks for the same files. */
    private static final Map<String, String> READ = new ConcurrentHashMap<>();

    private Texts() {}

    /** Returns the text of a file, by its path in its folder. */
    public static String of(String file) {
        return READ.computeIfAbsent(file, Texts::read);
    }

    private static String read(String file) {
        try (InputStream in = Texts.class.getResourceAsStream("/dev/statefulstack/texts/" + file)) {
            if (in == null) {
                throw new IllegalArgumentException("the class path has no resource dev/statefulstack/texts/" + file);
            }
            // A build from a checkout with CRLF must generate the same bytes.
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("\r\n", "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
