package dev.statefulstack.internal.manifest.kustomize;

import java.util.Optional;

/**
 * The files that kustomizations can refer to: those on disk, or those of a git revision. A <em>name</em> is what the user
 * types and sees. A <em>path</em> is absolute and normalized, with slashes, so that each file has only one.
 */
public interface FileTree {
    /** Returns the path of a name. */
    String path(String name);

    /** Returns a name for a path. */
    String name(String path);

    /** Returns the content of a file, or nothing if it is missing, a folder, or outside the repository. */
    Optional<byte[]> read(String path);
}
