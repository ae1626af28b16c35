package dev.statefulstack.internal.ops.cluster;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** A monotonic clock, which tests replace. */
public interface Timer {
    Timer SYSTEM = new Timer() {
        @Override
        public Duration now() {
            return Duration.ofNanos(System.nanoTime());
        }

        @Override
        public void sleep(Duration duration) {
            try {
                Thread.sleep(duration.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw StoppedException.failed("interrupted");
            }
        }
    };

    /** The time since an arbitrary origin. */
    Duration now();

    void sleep(Duration duration);

    /** Repeats a task in the background, and returns what stops it. The task must not throw. */
    @SuppressWarnings("FutureReturnValueIgnored") // the task has no result
    default Runnable every(Duration period, Runnable task) {
        ScheduledExecutorService background = Executors.newSingleThreadScheduledExecutor();
        background.scheduleWithFixedDelay(task, period.toMillis(), period.toMillis(), TimeUnit.MILLISECONDS);
        return background::shutdownNow;
    }

    default boolean hasPassed(Duration duration, Duration since) {
        return now().minus(since).compareTo(duration) >= 0;
    }
}
