package dev.statefulstack.internal.stored;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ConfigMap in which commit 6c90cb7b kept one command's progress for one stack. It has the keys of that command's section in a record. */
public record FormerNote(String command, String stack) {
    private static final Pattern NAME = Pattern.compile("statefulstack-(replace|rebalance|restart)-(.+)");

    /** Returns the note that a ConfigMap of this name is; empty for any other. */
    public static Optional<FormerNote> named(String configMap) {
        Matcher name = NAME.matcher(configMap);
        return name.matches() ? Optional.of(new FormerNote(name.group(1), name.group(2))) : Optional.empty();
    }
}
