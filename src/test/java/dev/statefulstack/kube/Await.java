package dev.statefulstack.kube;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits by asking again and again: machines that run tests get throttled, so no time is ever the right one. */
public final class Await {
    /** Long for what takes ten seconds on an idle machine: it only matters where something is wrong. */
    public static final Duration LONG = Duration.ofMinutes(10);

    private static final Duration PAUSE = Duration.ofMillis(50);

    /** A call that can fail asks a server, and takes the processor from those that it waits for. */
    private static final Duration BETWEEN_CALLS = Duration.ofMillis(500);

    /** A long wait prints its last failure this often, so that a test that cannot pass shows why before its limit. */
    private static final Duration REPORT = Duration.ofSeconds(90);

    private Await() {}

    /**
     * Until the condition is true.
     *
     * @param state what is said where it does not come true in time
     */
    public static void until(String what, Duration limit, BooleanSupplier condition, Supplier<String> state) {
        long end = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() > end) {
                throw new AssertionError(
                        "after " + limit.toSeconds() + " s still not so: " + what + "\n" + state.get());
            }
            pause();
        }
    }

    /** Until the call neither throws nor fails an assertion; its last failure is the cause. */
    public static <T> T success(String what, Duration limit, Callable<T> call) {
        return success(what, limit, BETWEEN_CALLS, call);
    }

    /** With a longer pause between two calls, for those that are expensive. */
    public static <T> T success(String what, Duration limit, Duration pause, Callable<T> call) {
        long end = System.nanoTime() + limit.toNanos();
        long report = System.nanoTime() + REPORT.toNanos();
        while (true) {
            try {
                return call.call();
            } catch (Exception | AssertionError e) {
                if (System.nanoTime() > end) {
                    throw new AssertionError("after " + limit.toSeconds() + " s still not so: " + what, e);
                }
                if (System.nanoTime() > report) {
                    System.out.println("still waiting until " + what + ": " + e);
                    report = System.nanoTime() + REPORT.toNanos();
                }
                pause(pause);
            }
        }
    }

    static void pause() {
        pause(PAUSE);
    }

    static void pause(Duration time) {
        try {
            Thread.sleep(time.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
