package dev.statefulstack.cassandra;

import com.google.errorprone.annotations.CheckReturnValue;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The racks and size of one datacenter in a multi-datacenter cluster. Immutable: every method returns a copy.
 *
 * <pre>
 * {@code .dataCenter("dc1", dc -> dc.rack("r1", "zone-a").rack("r2", "zone-b").rack("r3", "zone-c").replicas(6))
 * }</pre>
 */
@CheckReturnValue
public final class DataCenter {
    private final String name;
    private final List<Rack> racks;
    private final @Nullable Integer replicas;
    private final @Nullable Integer initialReplicas;
    private final boolean complete;

    private DataCenter(
            String name,
            List<Rack> racks,
            @Nullable Integer replicas,
            @Nullable Integer initialReplicas,
            boolean complete) {
        this.name = name;
        this.racks = List.copyOf(racks);
        this.replicas = replicas;
        this.initialReplicas = initialReplicas;
        this.complete = complete;
    }

    static DataCenter named(String name) {
        return new DataCenter(name, List.of(), null, null, true);
    }

    /** Adds a rack that can run in any zone. */
    public DataCenter rack(String name) {
        return with(rack(name, null, true), name != null);
    }

    /** Adds a rack whose pods all run in one availability zone. */
    public DataCenter rack(String name, String zone) {
        return with(rack(name, zone, true), name != null && zone != null);
    }

    /** Adds several racks that can run in any zone. */
    public DataCenter racks(String... names) {
        if (names == null) {
            return with(Rack.DEFAULT, false);
        }
        DataCenter changed = this;
        for (String rack : names) {
            changed = changed.rack(rack);
        }
        return changed;
    }

    /** Adds a rack to a cluster that is already running. None of its pods becomes a seed node, so they all stream data. */
    public DataCenter laterRack(String name) {
        return with(rack(name, null, false), name != null);
    }

    /** Adds a rack in one availability zone to a cluster that is already running. None of its pods becomes a seed node. */
    public DataCenter laterRack(String name, String zone) {
        return with(rack(name, zone, false), name != null && zone != null);
    }

    /** Sets the number of pods in this datacenter, across all its racks. Default: the stack's replicas. */
    public DataCenter replicas(int replicas) {
        return new DataCenter(name, racks, replicas, initialReplicas, complete);
    }

    /**
     * Sets the number of pods that this datacenter had at its first apply; only these can be seed nodes. Default: the
     * stack's value, otherwise the datacenter's replicas.
     */
    public DataCenter initialReplicas(int replicas) {
        return new DataCenter(name, racks, this.replicas, replicas, complete);
    }

    private DataCenter with(Rack rack, boolean isComplete) {
        List<Rack> more = new ArrayList<>(racks);
        more.add(rack);
        return new DataCenter(name, more, replicas, initialReplicas, complete && isComplete);
    }

    /** Tolerates a null name, which validation reports later. */
    private static Rack rack(@Nullable String name, @Nullable String zone, boolean founding) {
        return new Rack(String.valueOf(name), zone, founding);
    }

    DataCenter withRacks(List<Rack> racks) {
        return new DataCenter(name, racks, replicas, initialReplicas, complete);
    }

    String name() {
        return name;
    }

    /** The declared racks, or the default rack if there are none. */
    List<Rack> racks() {
        return racks.isEmpty() ? List.of(Rack.DEFAULT) : racks;
    }

    /** The racks that the user named, as {@code east/r1}. */
    List<String> rackNames() {
        return racks.stream().map(rack -> name + "/" + rack.name()).toList();
    }

    @Nullable
    Integer replicas() {
        return replicas;
    }

    @Nullable
    Integer initialReplicas() {
        return initialReplicas;
    }

    /** Whether no argument was null. */
    boolean isComplete() {
        return complete;
    }

    /** The equivalent Java expression, for findings: {@code dc -> dc.rack("r1").rack("r2").replicas(4)}. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("dc -> dc");
        for (Rack rack : racks) {
            text.append(rack);
        }
        if (replicas != null) {
            text.append(".replicas(").append(replicas).append(')');
        }
        if (initialReplicas != null) {
            text.append(".initialReplicas(").append(initialReplicas).append(')');
        }
        return text.toString();
    }
}
