package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Members that differ only by ordinal: one StatefulSet, or one Deployment.
 *
 * @param zone the zone that all members must run in, or null
 * @param labels the members' labels if they differ from the plan's, or null
 * @param wave how many {@linkplain SyncWave sync waves} after the plan's other objects the group is applied; 0 for the same wave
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
        /** A StatefulSet: members have stable names, ordinals and volumes. */
        STATEFUL,
        /** A Deployment: members are interchangeable. */
        STATELESS
    }

    public Group {
        ports = List.copyOf(ports);
    }

    /** Creates a StatefulSet group that is not pinned to a zone. */
    public static Group stateful(
            Identity identity, List<Port> ports, Container container, Storage storage, Lifecycle lifecycle) {
        return new Group(Kind.STATEFUL, identity, ports, container, storage, lifecycle, null, null, 0);
    }

    /** The same group with other environment variables. */
    public Group withEnv(List<Env> env) {
        return withContainer(container.withEnv(env));
    }

    public Group withContainer(Container other) {
        return new Group(kind, identity, ports, other, storage, lifecycle, zone, labels, wave);
    }

    /** The same group with other volumes. */
    public Group withStorage(Storage other) {
        return new Group(kind, identity, ports, container, other, lifecycle, zone, labels, wave);
    }

    public Group withLifecycle(Lifecycle other) {
        return new Group(kind, identity, ports, container, storage, other, zone, labels, wave);
    }

    /** Returns a copy with its own labels, for a plan whose other groups have another image and other files. */
    Group withLabels(Labels own) {
        return new Group(kind, identity, ports, container, storage, lifecycle, zone, own, wave);
    }

    /** Returns a copy that runs as a Deployment. */
    public Group stateless() {
        return new Group(Kind.STATELESS, identity, ports, container, storage, lifecycle, zone, labels, wave);
    }
}
