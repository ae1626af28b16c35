package dev.statefulstack.internal.ops.health;

import java.util.List;

/**
 * What a server's answer or log line proves. It is about the pod that answered or logged, unless {@link #about} names another.
 *
 * <pre>{@code
 * Fact.degraded("it does not stream from the primary").about("shop-2")
 * Fact.cause("no connection is free").why("raise max_connections").next("psql", "-c", "table pg_stat_activity")
 * Fact.volumeFull("the disk alarm blocks publishers")
 * Fact.hasData()
 * }</pre>
 *
 * @param pod empty for the pod that answered; {@link #CLUSTER} for no pod in particular
 * @param what is wrong, with the values
 * @param next a command that shows more or fixes it, to run in the container that answered; empty to repeat the health check
 * @param position how recent a member's data is; larger is newer. For a degraded member, see {@link #behind}
 */
public record Fact(Kind kind, String pod, String what, Advice advice, List<String> next, long position) {
    /** In place of a pod's name. */
    public static final String CLUSTER = "*";

    /** What {@code doctor} does with it. */
    public enum Kind {
        PROBLEM,
        WARNING,
        DEGRADED,
        SOLE_COPY,
        CAUSE,
        VOLUME_FULL,
        EMPTY,
        HAS_DATA,
        MEMBER_OF,
        UNCHECKED
    }

    public Fact {
        next = List.copyOf(next);
    }

    /** Something is wrong, perhaps only because of something else, such as a member that is down. */
    public static Fact problem(String what) {
        return of(Kind.PROBLEM, what, 0);
    }

    /** The user should know this, but the system is healthy. */
    public static Fact warning(String what) {
        return of(Kind.WARNING, what, 0);
    }

    /** A problem of membership or replication, in which {@code apply} takes down no further member. */
    public static Fact degraded(String what) {
        return of(Kind.DEGRADED, what, 0);
    }

    /** Like {@link #degraded}, but a rollout may replace the other members, which is what gives the data a second copy. */
    public static Fact soleCopy(String what) {
        return of(Kind.SOLE_COPY, what, 0);
    }

    /** A root cause, which ranks above crashes and failed probes. */
    public static Fact cause(String what) {
        return of(Kind.CAUSE, what, 0);
    }

    /** The server rejects writes for lack of disk space, even if some is left. {@code doctor} adds the PVC and the fix. */
    public static Fact volumeFull(String evidence) {
        return of(Kind.VOLUME_FULL, evidence, 0);
    }

    /** The member has none of the cluster's data. */
    public static Fact empty() {
        return of(Kind.EMPTY, "", 0);
    }

    /** The member has the cluster's data. */
    public static Fact hasData() {
        return hasData(0, "");
    }

    /**
     * The same with its log position: recovery starts from the survivor with the largest.
     *
     * @param note is printed after the survivor's name, such as {@code 5 MB behind the last primary}; may be empty
     */
    public static Fact hasData(long position, String note) {
        return of(Kind.HAS_DATA, note, position);
    }

    /** The member runs in the cluster with this ID. {@code doctor} reports members that name different ones. */
    public static Fact memberOf(String clusterId) {
        return of(Kind.MEMBER_OF, clusterId, 0);
    }

    /** The check cannot work in this pod, so only readiness shows the member's health. See {@link HealthCheck#unless}. */
    static Fact unchecked() {
        return of(Kind.UNCHECKED, "", 0);
    }

    private static Fact of(Kind kind, String what, long position) {
        return new Fact(kind, "", what, Advice.of(""), List.of(), position);
    }

    /** About this pod of the same StatefulSet, whichever pod answered. */
    public Fact about(String other) {
        return new Fact(kind, other, what, advice, next, position);
    }

    /** Sets how much is left to replicate, in the system's own unit. A wait continues while the sum of these amounts shrinks. */
    public Fact behind(long amount) {
        return new Fact(kind, pod, what, advice, next, amount);
    }

    /** About no pod in particular, so that the one that answered is not blamed. */
    public Fact aboutCluster() {
        return about(CLUSTER);
    }

    /** Why it matters, and how to fix it. The fix must destroy no data: see {@link #destructive}. */
    public Fact why(String text) {
        return new Fact(kind, pod, what, new Advice(text, advice.destructive()), next, position);
    }

    /** A fix that destroys the member's data. See {@link Advice#destructive}. */
    public Fact destructive(String text) {
        return new Fact(kind, pod, what, new Advice(advice.text(), text), next, position);
    }

    /** The program for {@code next:}. It must destroy no data. */
    public Fact next(String... program) {
        return new Fact(kind, pod, what, advice, List.of(program), position);
    }
}
