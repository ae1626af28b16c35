package dev.statefulstack.internal.ops.health;

/**
 * A member's part in replication.
 *
 * @param pod empty for the pod that answered
 * @param name the system's own term, such as {@code replica}
 * @param lag how far a follower is behind, or {@link #UNKNOWN}
 * @param position in the replication log, for a system that reports no lag itself; or {@link #UNKNOWN}
 * @param obstacle why a follower must not become the leader, with the fix; empty if it may
 */
public record Role(String pod, String name, Kind kind, long lag, long position, String obstacle) {
    public static final long UNKNOWN = -1;

    /** Only a follower has a lag. */
    public enum Kind {
        LEADER,
        FOLLOWER,
        OTHER
    }

    public static Role leader(String name) {
        return new Role("", name, Kind.LEADER, UNKNOWN, UNKNOWN, "");
    }

    public static Role follower(String name) {
        return new Role("", name, Kind.FOLLOWER, UNKNOWN, UNKNOWN, "");
    }

    /** A member that does not replicate from the leader. */
    public static Role other(String name) {
        return new Role("", name, Kind.OTHER, UNKNOWN, UNKNOWN, "");
    }

    public Role about(String other) {
        return new Role(other, name, kind, lag, position, obstacle);
    }

    public Role behind(long amount) {
        return new Role(pod, name, kind, amount, position, obstacle);
    }

    public Role at(long logPosition) {
        return new Role(pod, name, kind, lag, logPosition, obstacle);
    }

    public Role unfitToLead(String reason) {
        return new Role(pod, name, kind, lag, position, reason);
    }
}
