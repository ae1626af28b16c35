package dev.statefulstack.nodes;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** What the pages tell a user to type. */
public final class Pages {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(?:sh|properties)[^\\n]*\\n(.*?)^```");

    private Pages() {}

    /** The first block of commands on a page of {@code src/doc} that has these words. */
    public static String block(String page, String words) {
        try {
            return BLOCK.matcher(Files.readString(Path.of("src/doc", page + ".md")))
                    .results()
                    .map(block -> block.group(1))
                    .filter(block -> block.contains(words))
                    .findFirst()
                    .orElseThrow(() -> new AssertionError(page + ".md has no commands with: " + words));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
