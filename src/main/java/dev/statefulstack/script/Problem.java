package dev.statefulstack.script;

import dev.statefulstack.annotation.Internal;

/** A command's failure, with a message for the user and an exit code. */
@Internal
public final class Problem extends Exception {
    private static final long serialVersionUID = 1;

    private final int exitCode;

    private Problem(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Exit code 1: a script or stack has errors, or a folder is out of date. */
    public static Problem wrong(String message) {
        return new Problem(1, message);
    }

    /** Exit code 2: the input cannot be read, such as a missing file or a class that cannot be loaded. */
    public static Problem unreadable(String message) {
        return new Problem(2, message);
    }

    public int exitCode() {
        return exitCode;
    }
}
