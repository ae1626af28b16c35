package dev.statefulstack.internal.systems.cassandra;

import org.jspecify.annotations.Nullable;

/**
 * A declared rack.
 *
 * @param zone the zone that its pods must run in, or null for any
 * @param initial whether it existed when the cluster was bootstrapped
 */
public record Rack(String name, @Nullable String zone, boolean initial) {
    /** The default rack. Source: the image's cassandra-rackdc.properties. */
    static final Rack DEFAULT = new Rack("rack1", null, true);

    /** The call that declared it, for findings: {@code .rack("r1", "zone-a")}. */
    @Override
    public String toString() {
        return (initial ? ".rack(\"" : ".laterRack(\"") + name + (zone == null ? "" : "\", \"" + zone) + "\")";
    }
}
