package dev.statefulstack.internal.ops.shell;

import java.util.List;

/** Starts the programs of a {@link Shell}, in a pod or on this machine. */
interface ClientLauncher {
    /** Runs a program with the output of this process, and returns its exit code. */
    int run(List<String> program, boolean readsInput);
}
