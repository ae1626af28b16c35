package dev.statefulstack.plan;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Members that differ by ordinal only: what becomes one StatefulSet, or one Deployment where they have no identity.
 *
 * @param zone the zone that all members must run in, or null
 * @param labels those of the members where they differ from the plan's, or null
 * @param wave how many {@linkplain SyncWave waves} they come after the plan's other objects; 0 for together with them
 */
public record Group(
        Kind kind,
        Identity identity,
        List<Port> ports,
        Container container,
        Storage storage,
        Lifecycle lifecycle,
        @Nullable String zone,
        @Nullable Labels labels,
        int wave) {
    public enum Kind {
        /** Members have names, numbers and volumes that they keep. */
        STATEFUL,
        /** Members are all alike and come and go. */
        STATELESS
    }

    public Group {
        ports = List.copyOf(ports);
    }

    /** Members with an identity, in any zone. */
    public static Group stateful(
            Identity identity, List<Port> ports, Container container, Storage storage, Lifecycle lifecycle) {
        return new Group(Kind.STATEFUL, identity, ports, container, storage, lifecycle, null, null, 0);
    }

    /** The same group with other environment variables. */
    public Group withEnv(List<Env> env) {
        return new Group(kind, identity, ports, container.withEnv(env), storage, lifecycle, zone, labels, wave);
    }

    /** The same group with other volumes. */
    public Group withStorage(Storage other) {
        return new Group(kind, identity, ports, container, other, lifecycle, zone, labels, wave);
    }

    /** The same group in a plan for another image and other files. */
    Group withLabels(Labels own) {
        return new Group(kind, identity, ports, container, storage, lifecycle, zone, own, wave);
    }

    /** The same group with members that are all alike, and need neither names nor volumes. */
    public Group stateless() {
        return new Group(Kind.STATELESS, identity, ports, container, storage, lifecycle, zone, labels, wave);
    }
}
