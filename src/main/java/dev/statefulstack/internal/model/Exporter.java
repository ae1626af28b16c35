package dev.statefulstack.internal.model;

import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Port;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A Prometheus exporter: a Deployment with a Service and a NetworkPolicy. It is not a sidecar, so updating it restarts no member, and its
 * failure makes no member unready.
 *
 * @param pod its container and the ports it connects to. As with any task, member selectors do not match it
 * @param config null if it needs no ConfigMap
 */
public record Exporter(Task pod, Port port, @Nullable ConfigData config) {
    /** The ID of {@code nobody}, which the exporter images specify by name. */
    private static final long USER = 65534;

    public Exporter(Task pod, Port port) {
        this(pod, port, null);
    }

    /** Creates an exporter that runs its image's entrypoint. {@code purpose} names both the container and the port. */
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

    /** Returns a copy that mounts this ConfigMap, and has one more argument. */
    public Exporter withConfig(ConfigData files, String volume, String folder, String argument) {
        Container old = pod.container();
        Container container = new Container(
                old.name(),
                old.image(),
                new Container.Command(List.of(), Lists.concat(old.command().arguments(), List.of(argument))),
                old.env(),
                old.resources(),
                old.security());
        Storage.Files mount = new Storage.Files(volume, folder, Storage.Files.Source.CONFIG_MAP, files.name());
        Storage storage = pod.storage().with(new Storage(List.of(), List.of(), List.of(mount)));
        return new Exporter(new Task(pod.purpose(), container, storage, pod.reaches(), null), port, files);
    }

    /** Returns the exporter's Service. Its other objects have the same name. */
    public ServiceModel service(String stack) {
        return new ServiceModel(
                Task.name(stack, pod.purpose()), ServiceModel.Kind.BACKENDS, PodRole.ALL, List.of(port));
    }
}
