import java.time.Instant;
import java.util.concurrent.Callable;

/**
 * What this run has seen of a connector since it last started. A task that fails on one record is RUNNING for some seconds after each
 * restart. So a connector is healthy only when it has reached a mark, or keeps advancing towards it.
 */
final class Progress {
    /** Offsets are flushed every 10 seconds, and a task may flush once more before it fails again. */
    private static final int ADVANCES = 3;
    private static final int WATCHED_SECONDS = 30;
    private static final int STALLED_SECONDS = 180;
    private static final String FIX = "read the workers' logs: statefulstack doctor --ask-servers names them";

    private final Instant began = Instant.now();
    private Instant advanced = began;
    private Object mark;
    private Object position;
    private int advances;

    /** Returns what there was to do when this method was first called. Writes that come later do not move it. */
    @SuppressWarnings("unchecked")
    <T> T mark(Callable<T> present) throws Exception {
        if (mark == null) {
            mark = present.call();
        }
        return (T) mark;
    }

    /** Returns only if a connector that has work to do keeps advancing. */
    void require(Object now, String work) throws Difference {
        if (isStalled(now)) {
            throw Difference.error("it does not advance, although " + work, FIX, 0);
        }
        await(work);
    }

    /** The same for a plugin, which may be idle, or commit only once in hours. */
    void expect(Object now) throws Difference {
        if (isStalled(now)) {
            throw Difference.warning("it has restarted after a failure, and has not advanced since", "check that its data arrives", 0);
        }
        await("it has restarted after a failure");
    }

    private boolean isStalled(Object now) {
        if (position == null || !position.equals(now)) {
            advances += position == null ? 0 : 1;
            advanced = Instant.now();
        }
        position = now;
        return advanced.plusSeconds(STALLED_SECONDS).isBefore(Instant.now());
    }

    private void await(String work) throws Difference {
        if (advances < ADVANCES || began.plusSeconds(WATCHED_SECONDS).isAfter(Instant.now())) {
            throw Difference.error(work, FIX, (ADVANCES + 1) * STALLED_SECONDS);
        }
    }
}
