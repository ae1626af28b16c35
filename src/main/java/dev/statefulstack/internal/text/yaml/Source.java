package dev.statefulstack.internal.text.yaml;

import java.util.regex.Pattern;

/**
 * The content of a file or of standard input.
 *
 * @param name as the user named it, for positions
 * @param bytes the content, truncated one byte after the size limit
 * @param explicit whether the user named this file explicitly, as opposed to a folder or pattern that matches it
 */
@SuppressWarnings("ArrayRecordComponent") // sources are never compared
public record Source(String name, byte[] bytes, boolean explicit) {
    private static final Pattern KIND = Pattern.compile("apiVersion[\"']?[ \\t]*:|(?m)^[ \\t{\"]*kind\"?[ \\t]*:");

    /** Configuration files of tools declare a schema, and may mention manifests. */
    private static final String SCHEMA = "\"$schema\"";

    /** Whether it was named explicitly or looks like a manifest. Other files in a folder may not be YAML at all. */
    public boolean isMeantAsManifest() {
        String text = explicit ? "" : SourceText.lenient(bytes);
        // NUL is a sign of compression or of another encoding, which would hide a manifest.
        return text.isEmpty() || text.indexOf(0) >= 0 || (KIND.matcher(text).find() && !text.contains(SCHEMA));
    }
}
