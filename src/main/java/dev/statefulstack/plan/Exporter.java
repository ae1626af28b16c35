package dev.statefulstack.plan;

import java.util.List;

/**
 * A pod that asks the members and tells Prometheus: what becomes a Deployment with a Service and a network policy. It is no sidecar, so
 * it restarts no member, and no member stops being ready with it.
 *
 * @param pod what it runs and reaches; as for any task, nothing that selects members counts it
 */
public record Exporter(Task pod, Port port) {
    /** The user nobody, whom the images of Prometheus' exporters name in words. */
    private static final long USER = 65534;

    /** A program with the entrypoint of its image, which is called like its port. */
    public static Exporter of(
            String purpose,
            int port,
            String image,
            List<String> arguments,
            List<Env> env,
            List<Storage.Files> files,
            Port reaches) {
        Container container = new Container(
                purpose,
                image,
                new Container.Command(List.of(), arguments),
                env,
                new Resources("20m", null, "128Mi"),
                new Container.Security(USER, true));
        return new Exporter(
                new Task(purpose, container, new Storage(List.of(), List.of(), files), List.of(reaches), null),
                new Port(purpose, port, Port.Role.METRICS, "http"));
    }

    /** Its Service, which has the name of all its objects. */
    public ServicePlan access(String stack) {
        return new ServicePlan(Task.name(stack, pod.purpose()), ServicePlan.Kind.BACKENDS, Role.ALL, List.of(port));
    }
}
