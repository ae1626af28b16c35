package dev.statefulstack.nodes;

import dev.statefulstack.compat.LastRelease;
import dev.statefulstack.script.Processes;
import java.nio.file.Path;

/** The unpacked archive that users install. */
record PackedCommand(Path directory) {
    /** Returns that of this build. */
    static PackedCommand current() {
        return new PackedCommand(
                Path.of(RealNodes.outside("bash", "src/nodes/packed.sh").strip()));
    }

    static PackedCommand lastRelease() {
        return new PackedCommand(Path.of(RealNodes.outside("bash", "src/nodes/packed.sh", LastRelease.COMMIT)
                .strip()));
    }

    /** Returns the words that start it. Without a cache, 0.3.0 has no stale class archive to warn about in its YAML. */
    String words() {
        return "env STATEFULSTACK_CACHE=off '%s/bin/statefulstack' ".formatted(directory);
    }

    /** Returns the words that start a test class with its library in place of this build's. */
    String java(Class<?> main) {
        return Processes.JAVA.replace("-cp '", "-cp '" + directory.resolve("lib") + "/*:") + main.getName() + " ";
    }
}
