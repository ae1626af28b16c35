package dev.statefulstack.internal.ops.cluster;

/** Ctrl-C reaches kubectl too. The failure of that call is no fault of the cluster, and is not reported. */
public final class Interruption {
    private Interruption() {}

    /** Whether a signal is ending the JVM. */
    public static boolean hasBegun() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException shuttingDown) {
            return true;
        }
    }
}
