package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.cli.project.Progress;
import dev.statefulstack.internal.findings.Counts;
import java.io.Console;
import java.io.PrintStream;

/** A progress indicator on a terminal, which is erased when the work is done. */
final class ProgressLine implements Progress, AutoCloseable {
    /** The interval between updates, in nanoseconds. Work that finishes sooner shows no progress. */
    private static final long STEP = 500_000_000;

    private final PrintStream err;
    private final boolean isShown;
    private long next = System.nanoTime() + STEP;
    private int done;
    private int width;

    private ProgressLine(PrintStream err, boolean isShown) {
        this.err = err;
        this.isShown = isShown;
    }

    /** Shows nothing in a file, in a pipe or under Maven. */
    static ProgressLine on(Commands main) {
        return new ProgressLine(main.err, main.isStandardErr && isTerminal());
    }

    /** Returns whether standard input and output are a terminal. */
    @SuppressWarnings("SystemConsoleNull") // since Java 25, it is null again without a terminal
    static boolean isTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }

    @Override
    public synchronized void add(int stacks) {
        done += stacks;
        if (isShown && System.nanoTime() > next) {
            next = System.nanoTime() + STEP;
            show(Counts.of(done, "stack"));
        }
    }

    private void show(String text) {
        width = text.length();
        err.print("\r" + text);
        err.flush();
    }

    @Override
    public synchronized void close() {
        if (width > 0) {
            err.print("\r" + " ".repeat(width) + "\r");
            err.flush();
        }
    }
}
