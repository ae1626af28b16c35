package dev.statefulstack.internal.systems.cassandra;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The state of a {@code DataCenter}: its racks and its number of nodes. */
public final class DataCenterSettings {
    private final String name;
    private final List<Rack> racks;
    private final @Nullable Integer replicas;
    private final @Nullable Integer initialReplicas;
    private final boolean complete;

    private DataCenterSettings(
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

    public static DataCenterSettings named(String name) {
        return new DataCenterSettings(name, List.of(), null, null, true);
    }

    public DataCenterSettings rack(String name) {
        return with(rack(name, null, true), name != null);
    }

    public DataCenterSettings rack(String name, String zone) {
        return with(rack(name, zone, true), name != null && zone != null);
    }

    public DataCenterSettings racks(String... names) {
        if (names == null) {
            return with(Rack.DEFAULT, false);
        }
        DataCenterSettings changed = this;
        for (String rack : names) {
            changed = changed.rack(rack);
        }
        return changed;
    }

    public DataCenterSettings laterRack(String name) {
        return with(rack(name, null, false), name != null);
    }

    public DataCenterSettings laterRack(String name, String zone) {
        return with(rack(name, zone, false), name != null && zone != null);
    }

    public DataCenterSettings replicas(int replicas) {
        return new DataCenterSettings(name, racks, replicas, initialReplicas, complete);
    }

    public DataCenterSettings initialReplicas(int replicas) {
        return new DataCenterSettings(name, racks, this.replicas, replicas, complete);
    }

    private DataCenterSettings with(Rack rack, boolean isComplete) {
        List<Rack> more = new ArrayList<>(racks);
        more.add(rack);
        return new DataCenterSettings(name, more, replicas, initialReplicas, complete && isComplete);
    }

    /** Tolerates a null name, which validation reports later. */
    private static Rack rack(@Nullable String name, @Nullable String zone, boolean founding) {
        return new Rack(String.valueOf(name), zone, founding);
    }

    DataCenterSettings withRacks(List<Rack> racks) {
        return new DataCenterSettings(name, racks, replicas, initialReplicas, complete);
    }

    public String name() {
        return name;
    }

    /** The declared racks, or the default rack if there are none. */
    public List<Rack> racks() {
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
    public boolean isComplete() {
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
