package dev.statefulstack.internal.ops.record;

import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.live.StackName;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The locks of one run, one for each stack that it is changing. They are kept in a {@link JointLease} in each namespace. */
public final class Lock implements AutoCloseable {
    static final Duration DURATION = Duration.ofSeconds(30);
    public static final Duration RENEWAL = Duration.ofSeconds(8);
    private static final Duration POLL = Duration.ofSeconds(2);

    /** Another run is changing a stack. */
    public static final class BusyException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        BusyException(String message) {
            super(message);
        }

        public StoppedException asFailure() {
            return StoppedException.failed(getMessage() + "\n  fix: wait until it has finished");
        }
    }

    private final Kube kube;
    private final Timer timer;
    private final String holder;
    private final Duration patience;
    private final ProgressLog log;
    private final Map<String, JointLease> leases = new ConcurrentSkipListMap<>();
    private boolean isClosed;
    private volatile Runnable alsoChecked = () -> {};

    /**
     * Creates one that holds nothing.
     *
     * @param holder unique for this run
     * @param patience how long {@link #check} waits for an API server that does not answer
     */
    public Lock(Kube kube, Timer timer, String holder, Duration patience, ProgressLog log) {
        this.kube = kube;
        this.timer = timer;
        this.holder = holder;
        this.patience = patience;
        this.log = log;
    }

    /** Locks these stacks, and unlocks all others. It waits for the locks of a killed run to expire. */
    public void hold(Collection<StackName> stacks) {
        stacks.forEach(
                stack -> leases.computeIfAbsent(stack.namespace(), each -> new JointLease(kube, timer, each, holder)));
        leases.forEach((namespace, lease) -> {
            Set<String> names = stacks.stream()
                    .filter(stack -> stack.namespace().equals(namespace))
                    .map(StackName::name)
                    .collect(Collectors.toSet());
            while (!whileOpen(() -> lease.tryToHold(names, log))) {
                timer.sleep(POLL);
            }
        });
    }

    /** Runs a call that must not overlap with a renewal, or with Ctrl-C. */
    private synchronized <T> T whileOpen(Supplier<T> call) {
        if (isClosed) {
            throw StoppedException.failed("interrupted");
        }
        return call.get();
    }

    /** Call it every {@link #RENEWAL}. A failure that lasts shows in {@link #check}. */
    public synchronized void renew() {
        leases.values().forEach(JointLease::renew);
    }

    /**
     * Returns when the locks are renewed. A renewal tests that nobody has taken them over, so it is safe however long the connection was
     * down, or a laptop has slept.
     */
    public void check() {
        Duration start = whileOpen(timer::now);
        for (JointLease lease : leases.values()) {
            for (String failure = whileOpen(lease::renew); !failure.isEmpty(); failure = whileOpen(lease::renew)) {
                if (lease.isLost()) {
                    throw lost("another run has taken it over");
                }
                if (timer.hasPassed(patience, start)) {
                    throw lost(failure);
                }
                log.status("retrying the renewal of the lock: " + failure);
                timer.sleep(POLL);
            }
        }
        alsoChecked.run();
    }

    static StoppedException lost(String why) {
        return StoppedException.failed("the Lease " + JointLease.NAME + " cannot be renewed: " + why);
    }

    /** Sets the part of {@link #check} that keeps out other writers than statefulstack, which know no Lease. */
    public void alsoCheck(Runnable check) {
        alsoChecked = check;
    }

    /** Releases the locks that are still ours. One that cannot be released expires. */
    @Override
    public synchronized void close() {
        isClosed = true;
        leases.values().forEach(JointLease::leave);
        leases.clear();
    }
}
