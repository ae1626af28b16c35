package dev.statefulstack.internal.cli.script;

/** A command's failure, with a message for the user and an exit code. */
public final class UserError extends Exception {
    private static final long serialVersionUID = 1;

    private final int exitCode;

    private UserError(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** Exit code 1: a script or stack has errors, or a folder is out of date. */
    public static UserError wrong(String message) {
        return new UserError(1, message);
    }

    /** Exit code 2: the input cannot be read, such as a missing file or a class that cannot be loaded. */
    public static UserError unreadable(String message) {
        return new UserError(2, message);
    }

    public int exitCode() {
        return exitCode;
    }
}
