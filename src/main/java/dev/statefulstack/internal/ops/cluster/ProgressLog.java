package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.check.Printable;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Locale;

/** Lines with the elapsed time. They are only appended, so a terminal and a CI log show the same. */
@Internal
public final class ProgressLog {
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private final PrintStream out;
    private final Timer timer;
    private final Duration start;
    private Duration last;
    private String status = "";
    private boolean isWaiting;

    public ProgressLog(PrintStream out, Timer timer) {
        this.out = out;
        this.timer = timer;
        start = timer.now();
        last = start;
    }

    public synchronized void heading(String text) {
        status = "";
        print(text);
    }

    public synchronized void line(String text) {
        heading("  " + text);
    }

    /** Prints it only if it differs from the previous status. */
    public synchronized void status(String text) {
        isWaiting = true;
        if (!text.equals(status) && !Interruption.hasBegun()) {
            line(text);
            status = text;
        }
    }

    /** Keeps the heartbeat from repeating the status of a wait that is over. */
    synchronized void endStatus() {
        isWaiting = false;
    }

    /** CI systems kill a job that prints nothing. */
    public synchronized void heartbeat() {
        if (timer.hasPassed(SILENCE, last)) {
            print("  " + (status.isEmpty() || !isWaiting ? "still running" : status));
        }
    }

    private void print(String text) {
        last = timer.now();
        long seconds = last.minus(start).toSeconds();
        out.println(String.format(Locale.ROOT, "%3d:%02d ", seconds / 60, seconds % 60) + Printable.line(text));
        out.flush();
    }
}
