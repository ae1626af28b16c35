package dev.statefulstack.nodes;

import dev.statefulstack.kube.Await;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Writes one number after the other, at most four a second, and knows which were acknowledged. */
final class Writes {
    private static final long PAUSE_NANOS = 250_000_000;
    private static final Pattern NUMBER = Pattern.compile("\\d+");

    /** So many have to succeed one after the other: a Service may still lead some of them to a broken member. */
    private static final int IN_A_ROW = 6;

    private final Set<Integer> acknowledged = new ConcurrentSkipListSet<>();
    private final Set<Integer> reported = new TreeSet<>();
    private final Supplier<String> read;
    private final ReentrantLock turn = new ReentrantLock(true);
    private volatile boolean stopped;
    private volatile String refusal = "";
    private int inARow;
    private long last = System.nanoTime();
    private long longest;

    Writes(Consumer<String> write, Supplier<String> read) {
        this(write, read, 1);
    }

    Writes(Consumer<String> write, Supplier<String> read, int first) {
        this.read = read;
        Thread thread = new Thread(() -> writeOn(write, first), "writer");
        thread.setDaemon(true);
        thread.start();
    }

    private void writeOn(Consumer<String> write, int first) {
        for (int number = first; !stopped; number++) {
            turn.lock();
            try {
                write.accept(Integer.toString(number));
                acknowledged.add(number);
                note(true);
            } catch (AssertionError | UncheckedIOException e) {
                refusal = String.valueOf(e.getMessage());
                note(false);
            } finally {
                turn.unlock();
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private synchronized void note(boolean isAcknowledged) {
        inARow = isAcknowledged ? inARow + 1 : 0;
        if (isAcknowledged) {
            long now = System.nanoTime();
            longest = Math.max(longest, now - last);
            last = now;
        }
    }

    private synchronized boolean goOn() {
        return inARow >= IN_A_ROW;
    }

    /** Stops writing, gives replicas time to catch up, and writes again after the action. */
    void pausedFor(Runnable action) {
        turn.lock();
        try {
            LockSupport.parkNanos(Duration.ofSeconds(3).toNanos());
            action.run();
        } finally {
            turn.unlock();
        }
    }

    /** Forgets the waits so far. */
    synchronized void begin() {
        last = System.nanoTime();
        longest = 0;
    }

    /** The longest time between two acknowledged writes, in seconds. It waits until writes go on. */
    double longestWait() {
        note(false);
        Await.until("writes go on", Await.LONG, this::goOn, () -> refusal);
        synchronized (this) {
            return longest / 1e9;
        }
    }

    /** Reads all, and returns the acknowledged numbers that are missing for the first time. */
    Set<Integer> lost() {
        Set<Integer> lost = new TreeSet<>(acknowledged);
        NUMBER.matcher(Await.success("all is read", Await.LONG, Scenario.PAUSE, read::get))
                .results()
                .forEach(number -> lost.remove(Integer.valueOf(number.group())));
        lost.removeAll(reported);
        reported.addAll(lost);
        return lost;
    }

    /**
     * What the client has seen since {@link #begin}.
     *
     * @param downtime the longest time without an acknowledged write, in seconds
     * @param lost null if the writes were not read back
     */
    record Tally(double downtime, @Nullable Set<Integer> lost, int acknowledged) {}

    Tally tally() {
        // First, because the client cannot write while it reads.
        double downtime = downtime();
        return new Tally(downtime, lost(), acknowledged());
    }

    Tally tallyWithoutReading() {
        return new Tally(downtime(), null, acknowledged());
    }

    /** An outage that has not ended counts too. */
    private synchronized double downtime() {
        return Math.max(longest, System.nanoTime() - last) / 1e9;
    }

    int lostSoFar() {
        return reported.size();
    }

    int acknowledged() {
        return acknowledged.size();
    }

    void stop() {
        stopped = true;
    }
}
