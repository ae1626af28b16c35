package dev.statefulstack.command;

import dev.statefulstack.files.Utf8Stream;
import dev.statefulstack.project.Progress;
import java.io.Console;

/** A line on a terminal that tells how far long work has come, and goes away when it is done. */
final class ProgressLine implements Progress, AutoCloseable {
    /** Between two looks of a person, in nanoseconds. Short work shows nothing. */
    private static final long STEP = 500_000_000;

    private final Utf8Stream err;
    private final boolean isShown;
    private long next = System.nanoTime() + STEP;
    private int done;
    private int width;

    private ProgressLine(Utf8Stream err, boolean isShown) {
        this.err = err;
        this.isShown = isShown;
    }

    /** Silent where nobody looks: in a file, in a pipe, and under Maven. */
    static ProgressLine on(Utf8Stream err) {
        return new ProgressLine(err, err.isOfJvm() && isTerminal());
    }

    /** From Java 22 on there is a console without a terminal as well, and a method that tells. */
    @SuppressWarnings("SystemConsoleNull") // the other case is asked about below
    static boolean isTerminal() {
        Console console = System.console();
        if (console == null) {
            return false;
        }
        try {
            return (boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException before22) {
            return true;
        }
    }

    @Override
    public synchronized void add(int stacks) {
        done += stacks;
        if (isShown && System.nanoTime() > next) {
            next = System.nanoTime() + STEP;
            show(done + " stacks");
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
