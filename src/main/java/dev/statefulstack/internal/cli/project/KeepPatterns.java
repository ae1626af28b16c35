package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.text.files.FileNames;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;

/** The patterns of {@code --keep}: the user's files in the output folder. */
final class KeepPatterns {
    private final List<String> patterns;
    private final List<PathMatcher> matchers = new ArrayList<>();

    KeepPatterns(List<String> patterns) throws UserError {
        this.patterns = patterns;
        for (String pattern : patterns) {
            try {
                matchers.add(FileSystems.getDefault().getPathMatcher("glob:" + pattern));
            } catch (IllegalArgumentException e) {
                throw UserError.unreadable("'" + pattern + "' is not a valid pattern of files to keep: "
                        + e.getMessage() + "\n  fix: kustomization.yaml, *.yaml, or base/** for a whole folder");
            }
        }
    }

    boolean matches(String name) {
        Path path = FileNames.path(name);
        return matchers.stream().anyMatch(matcher -> matcher.matches(path));
    }

    /** Whether a pattern is exactly this path, and not a wildcard that also matches generated files. */
    boolean names(String name) {
        return patterns.contains(name);
    }

    /** The options that would keep these files too, for the command line and for Maven. */
    String adding(List<String> names) {
        List<String> all = new ArrayList<>(patterns);
        all.addAll(names);
        return "--keep " + String.join(" --keep ", names) + "; in a POM, with <keep>" + String.join(",", all)
                + "</keep>";
    }
}
