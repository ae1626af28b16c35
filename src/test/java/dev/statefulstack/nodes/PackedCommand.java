package dev.statefulstack.nodes;

import java.nio.file.Path;

/** The unpacked archive that users install. */
record PackedCommand(Path directory) {
    /** Returns that of this build. */
    static PackedCommand current() {
        return new PackedCommand(
                Path.of(RealNodes.outside("bash", "src/nodes/packed.sh").strip()));
    }

    static PackedCommand of(String commit) {
        return new PackedCommand(
                Path.of(RealNodes.outside("bash", "src/nodes/packed.sh", commit).strip()));
    }

    /** Returns the words that start it. Each copy has its own cache, because all commits have the same version. */
    String words() {
        return "env STATEFULSTACK_CACHE='%1$s/cache' '%1$s/bin/statefulstack' ".formatted(directory);
    }

    /** Returns its library, as a class path. */
    String library() {
        return directory.resolve("lib") + "/*";
    }
}
