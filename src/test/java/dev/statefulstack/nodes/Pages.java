package dev.statefulstack.nodes;

import dev.statefulstack.pages.Page;
import java.util.regex.Pattern;

/** What the pages tell a user to type. */
public final class Pages {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(?:sh|properties)[^\\n]*\\n(.*?)^```");

    private Pages() {}

    /** The first block of commands on a page of {@code src/doc} that has these words. */
    public static String block(String page, String words) {
        return BLOCK.matcher(text(page))
                .results()
                .map(block -> block.group(1))
                .filter(block -> block.contains(words))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + ".md has no commands with: " + words));
    }

    /** Returns the first block that has this text after its three backticks, such as {@code diff}. */
    static String fenced(String page, String info) {
        return first(page, "^```" + Pattern.quote(info));
    }

    /** Returns the output that the page shows directly below the {@link #block} with these words. */
    static String output(String page, String words) {
        return first(page, Pattern.quote(block(page, words)) + "```\\s+```text");
    }

    private static String first(String page, String opening) {
        return Pattern.compile("(?ms)" + opening + "\\n(.*?)^```")
                .matcher(text(page))
                .results()
                .map(block -> block.group(1))
                .findFirst()
                .orElseThrow(() -> new AssertionError(page + ".md has no block after: " + opening));
    }

    static String text(String page) {
        return Page.named(page).text();
    }
}
