package dev.statefulstack.script;

/** One run of a script. */
interface Evaluation {
    /**
     * Runs the script, to its end or to the first statement that fails.
     *
     * @throws Problem if a statement fails
     */
    void run() throws Problem;

    /** The line of the current statement. */
    String line();
}
