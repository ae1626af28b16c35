package dev.statefulstack.cassandra;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.systems.cassandra.DataCenterSettings;

/**
 * The racks and size of one datacenter in a multi-datacenter cluster. Immutable: every method returns a copy.
 *
 * <pre>
 * {@code .dataCenter("dc1", dc -> dc.rack("r1", "zone-a").rack("r2", "zone-b").rack("r3", "zone-c").replicas(6))
 * }</pre>
 */
@CheckReturnValue
public final class DataCenter {
    final DataCenterSettings value;

    DataCenter(DataCenterSettings value) {
        this.value = value;
    }

    /** Adds a rack that can run in any zone. */
    public DataCenter rack(String name) {
        return new DataCenter(value.rack(name));
    }

    /** Adds a rack whose pods all run in one availability zone. */
    public DataCenter rack(String name, String zone) {
        return new DataCenter(value.rack(name, zone));
    }

    /** Adds several racks that can run in any zone. */
    public DataCenter racks(String... names) {
        return new DataCenter(value.racks(names));
    }

    /** Adds a rack to a cluster that is already running. None of its pods becomes a seed node, so they all stream data. */
    public DataCenter laterRack(String name) {
        return new DataCenter(value.laterRack(name));
    }

    /** Adds a rack in one availability zone to a cluster that is already running. None of its pods becomes a seed node. */
    public DataCenter laterRack(String name, String zone) {
        return new DataCenter(value.laterRack(name, zone));
    }

    /** Sets the number of pods in this datacenter, across all its racks. Default: the stack's replicas. */
    public DataCenter replicas(int replicas) {
        return new DataCenter(value.replicas(replicas));
    }

    /**
     * Sets the number of pods that this datacenter had at its first apply; only these can be seed nodes. Default: the
     * stack's value, otherwise the datacenter's replicas.
     */
    public DataCenter initialReplicas(int replicas) {
        return new DataCenter(value.initialReplicas(replicas));
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
