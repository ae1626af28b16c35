package dev.statefulstack.internal.model;

import dev.statefulstack.internal.text.values.PortRange;
import dev.statefulstack.plan.Port;
import java.util.List;

/**
 * The PodDisruptionBudget and the NetworkPolicy for the pods of a role.
 *
 * @param ports the pods' ports; each port's role determines who may connect
 * @param peerRanges additional ports that only the stack's pods may connect to
 * @param maxUnavailable how many of the pods may be evicted at once
 */
public record Safeguards(String name, PodRole role, List<Port> ports, List<PortRange> peerRanges, int maxUnavailable) {
    public Safeguards(String name, PodRole role, List<Port> ports, int maxUnavailable) {
        this(name, role, ports, List.of(), maxUnavailable);
    }

    public Safeguards {
        ports = List.copyOf(ports);
        peerRanges = List.copyOf(peerRanges);
    }
}
