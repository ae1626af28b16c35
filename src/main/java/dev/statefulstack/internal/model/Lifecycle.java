package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Probe;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How members start, are probed, and stop.
 *
 * @param initContainers the init containers, in order
 * @param minReady seconds that a member must be ready before the next one is replaced
 */
public record Lifecycle(
        Start start,
        List<Container.OneShotCommand> initContainers,
        Probes probes,
        Stop stop,
        int minReady,
        List<Sidecar> sidecars) {
    public Lifecycle {
        sidecars = List.copyOf(sidecars);
        initContainers = List.copyOf(initContainers);
    }

    /** Without sidecars. */
    public Lifecycle(
            Start start, List<Container.OneShotCommand> initContainers, Probes probes, Stop stop, int minReady) {
        this(start, initContainers, probes, stop, minReady, List.of());
    }

    /** Returns a copy whose last init container is this one. */
    public Lifecycle withInitContainer(Container.OneShotCommand step) {
        List<Container.OneShotCommand> steps = new ArrayList<>(initContainers);
        steps.add(step);
        return new Lifecycle(start, steps, probes, stop, minReady, sidecars);
    }

    public Lifecycle withSidecar(Sidecar sidecar) {
        List<Sidecar> all = new ArrayList<>(sidecars);
        all.add(sidecar);
        return new Lifecycle(start, initContainers, probes, stop, minReady, all);
    }

    /** Returns a startup probe that allows a day. A restart would begin the recovery or the loading of the data again. */
    public static Probe patient(Probe startup) {
        return startup.failures(24 * 3600 / startup.period());
    }

    /** Without init containers. */
    public Lifecycle(Start start, Probes probes, Stop stop, int minReady) {
        this(start, List.of(), probes, stop, minReady);
    }

    /** The pod management policy. */
    public enum Start {
        /** All at once. Required if a member needs other members to become ready. */
        PARALLEL,
        /** One after the other, each ready before the next. */
        ORDERED
    }

    /**
     * A member's probes; each is null if absent.
     *
     * @param startup delays the other probes until it succeeds
     * @param readiness decides whether the member gets client traffic, and whether a rolling update continues
     * @param liveness must not depend on other members: losing the quorum would restart the survivors
     */
    public record Probes(
            @Nullable Probe startup,
            @Nullable Probe readiness,
            @Nullable Probe liveness) {
        public static final Probes NONE = new Probes(null, null, null);
    }

    /**
     * How a member is terminated.
     *
     * @param grace the termination grace period in seconds
     * @param hook the preStop hook, or null
     * @param probeFailureGrace the grace period after a failed probe. Such a member has nothing to hand over, so it can be shorter
     */
    public record Stop(int grace, @Nullable Hook hook, int probeFailureGrace) {
        /** With the same grace period after a failed probe. */
        public Stop(int grace, @Nullable Hook hook) {
            this(grace, hook, grace);
        }
    }

    /** A preStop hook. */
    public sealed interface Hook permits Run, Wait {}

    /** A command in the member's container. */
    public record Run(List<String> command) implements Hook {
        public Run {
            command = List.copyOf(command);
        }
    }

    /** A delay in which clients notice that the member is terminating. */
    public record Wait(int seconds) implements Hook {}
}
