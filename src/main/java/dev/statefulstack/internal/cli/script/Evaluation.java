package dev.statefulstack.internal.cli.script;

/** One run of a script. */
interface Evaluation {
    /**
     * Runs the script, to its end or to the first statement that fails.
     *
     * @throws UserError if a statement fails
     */
    void run() throws UserError;

    /** The line of the current statement. */
    String line();
}
