package dev.statefulstack.internal.ops.health;

import dev.statefulstack.internal.manifest.Workload;

/** The machine on which Compose runs a stack. See {@link StackOps#local}. */
public interface LocalHost {
    /** The name by which programs on the host reach a published port. Every server's certificate has it. */
    String NAME = "localhost";

    /**
     * Leads the host's connections for one port of these pods to another one.
     *
     * @return the port on the host
     */
    int redirect(Workload pods, int port, int listener);

    /** Returns the default image of a system, such as {@code etcd}, under the name by which the stack would pull it. */
    String image(String system);
}
