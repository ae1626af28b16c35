package dev.statefulstack;

import dev.statefulstack.internal.cli.command.Commands;
import java.io.PrintStream;

/** The entry point of the command line. The Java API does not use it. */
public final class Main {
    private Main() {}

    /** Returns on success, because Maven runs this method in Maven's JVM. Otherwise exits with the command's exit code. */
    public static void main(String[] arguments) {
        int exitCode = run(System.out, System.err, arguments);
        if (exitCode != 0) {
            System.exit(exitCode);
        }
    }

    /** Runs one command, and writes failures to {@code err}. See {@link Commands#run}. */
    public static int run(PrintStream out, PrintStream err, String... arguments) {
        return run(out, err, err, arguments);
    }

    /**
     * Runs one command. The Maven goals call this method by reflection in the project's copy of this class, so it takes only
     * JDK types. See {@link Commands#run}.
     */
    public static int run(PrintStream out, PrintStream err, PrintStream failure, String... arguments) {
        return Commands.run(out, err, failure, arguments);
    }
}
