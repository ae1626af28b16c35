package dev.statefulstack.internal.text.yaml;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Recognizes the lines that Git writes around a merge conflict. Source: git-merge(1), "How conflicts are presented". */
public final class ConflictMarkers {
    /** What a file with markers is reported as. */
    public static final String PROBLEM = "the file has Git's conflict markers";

    /** The attribute {@code conflict-marker-size} can make them longer. */
    private static final Pattern MARKER = Pattern.compile("(?:<{7,}|\\|{7,}|>{7,})(?: .*)?|={7,}");

    private static final Pattern OPENING = Pattern.compile("(?m)^<{7,} .*\\R");

    private ConflictMarkers() {}

    public static boolean isMarker(String line) {
        return MARKER.matcher(line).matches();
    }

    /** Returns the offset of the first conflict; -1 if there is none. */
    public static int firstIn(String text) {
        Matcher opening = OPENING.matcher(text);
        return opening.find() ? opening.start() : -1;
    }

    /** Returns the text without a marker in its first line. */
    public static String withoutOpening(String text) {
        Matcher opening = OPENING.matcher(text);
        return opening.lookingAt() ? text.substring(opening.end()) : text;
    }
}
