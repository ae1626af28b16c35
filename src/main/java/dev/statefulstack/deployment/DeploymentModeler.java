package dev.statefulstack.deployment;

import dev.statefulstack.internal.generate.ProcessModeler;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Identity;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.Safeguards;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Computes the model of a headless Deployment. */
final class DeploymentModeler {
    /** Seconds from a pod's deletion until its address leaves DNS: 5 for the controller, 30 for DNS caches, and a margin. */
    static final int DRAIN = 40;

    /** The minimum grace period in seconds: the drain, 10 for in-flight calls, and a margin of 10. */
    private static final int GRACE = 60;

    /** Seconds for calls that are in flight when the drain ends. */
    static final int IN_FLIGHT_SECONDS = 10;

    /** Seconds between pod replacements: a client that has just queried DNS may not query again for 30 seconds. */
    private static final int MIN_READY = 30;

    private DeploymentModeler() {}

    /** The ports that clients connect to. */
    static List<Port> clientPorts(Settings settings) {
        return Port.tcpClientPorts(new ProcessModeler(settings).ports());
    }

    static StackModel model(Settings settings) {
        ProcessModeler process = new ProcessModeler(settings);
        Identity identity = process.identity();
        List<Port> open = Port.withRole(process.ports(), Port.Role.CLIENT);
        Group pods = Group.stateful(
                        identity,
                        process.ports(),
                        process.container(),
                        process.storage(List.of()),
                        lifecycle(settings, process, clientPorts(settings).getFirst()))
                .stateless();
        List<Port> each = new ArrayList<>(open);
        each.addAll(Port.withRole(process.ports(), Port.Role.METRICS));
        List<ServiceModel> accesses = new ArrayList<>();
        accesses.add(new ServiceModel(identity.headless(), ServiceModel.Kind.BACKENDS, identity.role(), each));
        if (settings.options().get(DeploymentOptions.CLIENT_SERVICE)) {
            accesses.add(new ServiceModel(settings.name(), ServiceModel.Kind.CLIENTS, identity.role(), open));
        }
        Safeguards guard = new Safeguards(settings.name(), identity.role(), process.ports(), 1);
        return process.complete(settings.model(
                settings.name(),
                process.version(),
                new StackModel.Parts(List.of(pods), accesses, List.of(guard), List.of())));
    }

    /** DNS publishes ready pods, so the readiness probe queries the server. The startup probe allows it some minutes to start. */
    private static Lifecycle lifecycle(Settings settings, ProcessModeler process, Port port) {
        Probe serves = port.isGrpc() ? Probe.grpc(port.name()) : Probe.tcp(port.name());
        Probe readiness = Objects.requireNonNull(process.readiness(serves.every(5)));
        return new Lifecycle(
                Lifecycle.Start.PARALLEL,
                process.initContainers(),
                process.probes(readiness.failures(30), readiness),
                new Lifecycle.Stop(process.grace(Math.max(GRACE, drain(settings) + IN_FLIGHT_SECONDS)), hook(settings)),
                MIN_READY);
    }

    private static int drain(Settings settings) {
        return settings.options().get(DeploymentOptions.DRAIN);
    }

    private static Lifecycle.@Nullable Hook hook(Settings settings) {
        int seconds = drain(settings);
        if (seconds == 0) {
            return null;
        }
        return settings.target().kubernetes().isAtLeast(KubernetesVersion.SLEEP_ACTION)
                ? new Lifecycle.Wait(seconds)
                : new Lifecycle.Run(List.of("sleep", Integer.toString(seconds)));
    }
}
