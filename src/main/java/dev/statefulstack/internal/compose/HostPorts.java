package dev.statefulstack.internal.compose;

/** Chooses the ports of the host. Kafka advertises its port, so they are known before anything starts. */
public interface HostPorts {
    /**
     * Returns the host's port for a server's port, and the same one at each call.
     *
     * @param pods the workload, as {@code NAMESPACE/NAME}
     */
    int of(String pods, int port);
}
