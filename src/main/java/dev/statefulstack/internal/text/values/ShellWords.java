package dev.statefulstack.internal.text.values;

/** Quotes a string as one word for any POSIX shell. Manifests contain the results and journals sign them, so they must not change. */
public final class ShellWords {
    private ShellWords() {}

    /** Returns the string in single quotes. */
    public static String quote(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    /** Returns the string itself if it is safe as an argument, and otherwise quotes it. */
    public static String quoteIfNeeded(String text) {
        return !text.isEmpty() && Names.containsOnly(text, "._-/:=@,") ? text : quote(text);
    }
}
