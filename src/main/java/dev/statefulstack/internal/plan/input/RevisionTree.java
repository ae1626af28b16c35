package dev.statefulstack.internal.plan.input;

import dev.statefulstack.internal.manifest.kustomize.FileTree;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The files of a git revision. Paths start at the top of the repository. */
public final class RevisionTree implements FileTree {
    private final Git git;

    /** With its colon. */
    private final String revision;

    private @Nullable String prefix;

    /** @param place {@code HEAD:deploy} */
    public RevisionTree(Git git, String place) {
        this.git = git;
        revision = place.indexOf(':') < 0 ? place + ":" : place.substring(0, place.indexOf(':') + 1);
    }

    @Override
    public String path(String name) {
        String path = name.substring(Math.min(revision.length(), name.length()));
        // Without a leading dot, git resolves the path from the top. Source: gitrevisions(7), <rev>:<path>.
        if (path.startsWith("./") || path.startsWith("../")) {
            prefix = prefix == null ? git.prefix() : prefix;
            path = prefix + path;
        }
        Deque<String> names = new ArrayDeque<>();
        for (String each : path.split("/", -1)) {
            if (each.equals("..")) {
                names.pollLast();
            } else if (!each.isEmpty() && !each.equals(".")) {
                names.add(each);
            }
        }
        return "/" + String.join("/", names);
    }

    @Override
    public String name(String path) {
        return revision + (path.isEmpty() ? "" : path.substring(1));
    }

    @Override
    public Optional<byte[]> read(String path) {
        return git.file(name(path));
    }
}
