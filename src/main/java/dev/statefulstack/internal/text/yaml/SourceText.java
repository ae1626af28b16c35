package dev.statefulstack.internal.text.yaml;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.yaml.snakeyaml.reader.UnicodeReader;

/** Decodes manifests and scripts: UTF-8, or UTF-16 with a byte order mark, which PowerShell 5 writes and kubectl reads. */
public final class SourceText {
    private SourceText() {}

    /**
     * Returns the text without its byte order mark.
     *
     * @throws IOException if the bytes have another encoding
     */
    public static String decode(byte[] bytes) throws IOException {
        // Several times faster than a reader, and the same unless there is a byte order mark or an invalid byte.
        String text = new String(bytes, StandardCharsets.UTF_8);
        return text.startsWith("\uFEFF") || text.indexOf('\uFFFD') >= 0
                ? new UnicodeReader(new ByteArrayInputStream(bytes)).readAllAsString()
                : text;
    }

    /** Returns the text of any file, to search or quote it. Bytes that cannot be decoded become U+FFFD. */
    public static String lenient(byte[] bytes) {
        try {
            return decode(bytes);
        } catch (IOException e) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }
}
