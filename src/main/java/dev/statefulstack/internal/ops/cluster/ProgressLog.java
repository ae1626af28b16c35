package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.text.redact.Redactor;
import java.io.PrintStream;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;

/**
 * Lines with the elapsed time. They are only appended, so a terminal and a CI log show the same.
 *
 * <p>No line shows a secret of the command's manifests. Only text from outside is also searched for what looks like a secret, because
 * a line of ours such as {@code pod/auth-0: not ready} looks like one too.
 */
public final class ProgressLog {
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private final PrintStream out;
    private final Timer timer;
    private final Duration start;
    private final Set<List<Document>> hidden = new HashSet<>();
    private Function<String, String> known = Function.identity();
    private Duration last;
    private String status = "";
    private String prefix = "";
    private boolean isWaiting;

    public ProgressLog(PrintStream out, Timer timer) {
        this.out = out;
        this.timer = timer;
        start = timer.now();
        last = start;
    }

    /** Sets what later lines begin with, such as the name of one of several environments. */
    public synchronized void setPrefix(String text) {
        prefix = text;
    }

    /** From now on, hides the secrets of these manifests. Each step group passes the same ones, which are scanned once. */
    public synchronized void hideSecretsOf(List<Document> documents) {
        if (hidden.add(List.copyOf(documents))) {
            known = known.andThen(Document.redactor(documents)::message);
        }
    }

    /** Returns a message of ours without the secrets of the manifests. */
    synchronized String withoutKnownSecrets(String message) {
        return known.apply(message);
    }

    /** Returns what kubectl or a server has printed, without secrets. Pass all of it, before it is split or shortened. */
    public String redacted(String output) {
        return Redactor.text(withoutKnownSecrets(output));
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
        out.println(String.format(Locale.ROOT, "%3d:%02d ", seconds / 60, seconds % 60)
                + Printable.line(prefix + withoutKnownSecrets(text)));
        out.flush();
    }
}
