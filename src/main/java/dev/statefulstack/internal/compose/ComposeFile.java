package dev.statefulstack.internal.compose;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.generate.ImageList;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Trees;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Texts;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.stack.BuiltInBase;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Translates the manifests of local servers into {@code compose.yaml}, and the files that it refers to.
 *
 * <p>Each container becomes a service. They start in this order: {@link #PREPARE}; for each stack, after the stacks that it needs, its
 * servers and then its Jobs; and {@link #READY}.
 */
public final class ComposeFile {
    public static final String NAME = "compose.yaml";

    /** The directory of the files that containers and applications read. */
    public static final String FILES = "files/";

    /** Does what the kubelet does to volumes. No stack's name has an underscore. */
    static final String PREPARE = "prepare_volumes";

    /** Idles after all others. Without it, {@code up --wait} does not wait for a Job, and fails if one has completed. */
    public static final String READY = "all_ready";

    private final List<Finding> findings = new ArrayList<>();
    private final Interpolation secrets = new Interpolation();
    private final Map<String, List<PodServices>> stacks = new LinkedHashMap<>();
    private final SortedMap<String, PodInputs.Content> files = new TreeMap<>();
    private final Map<String, LocalApplication> applications = new TreeMap<>();
    private final LocalEnvironment environment;

    /**
     * @param systems by their names in labels
     * @param secretValues by {@code NAMESPACE/NAME}, and key
     * @param directory the project's, for the paths that applications get
     */
    public ComposeFile(
            LocalEnvironment environment,
            Map<String, StackOps> systems,
            HostPorts ports,
            Map<String, Map<String, byte[]>> secretValues,
            Path directory) {
        this.environment = environment;
        findings.addAll(environment.findings());
        LocalNetwork network = new LocalNetwork(environment, systems, ports, findings);
        PodInputs inputs = new PodInputs(Lists.concat(environment.documents(), network.objects()), secretValues);
        for (LocalPod pod : network.pods()) {
            PodServices services = new PodServices(pod, inputs, secrets, findings);
            stacks.computeIfAbsent(pod.stack(), _ -> new ArrayList<>()).add(services);
            files.putAll(services.volumes().files());
        }
        LocalAddresses addresses = new LocalAddresses(network.pods());
        for (LocalEnvironment.LocalStack stack : environment.applications()) {
            applications.put(stack.id(), LocalApplication.of(stack, inputs, addresses, directory, files, findings));
        }
    }

    /** Returns {@code compose.yaml} for the project of this name. */
    public String yaml(String project) {
        Map<String, MapNode> services = new LinkedHashMap<>();
        Map<String, String> everything = new TreeMap<>();
        Map<String, Object> volumes = new TreeMap<>();
        services.put(PREPARE, prepare(volumes));
        for (LocalEnvironment.LocalStack stack : environment.servers()) {
            Map<String, String> before = new TreeMap<>();
            needs(stack).forEach(id -> pods(id).forEach(pod -> before.putAll(pod.readiness())));
            // A pod waits for those that its stack lists before it: a pooler for its server, and a Job for both.
            for (PodServices pod : pods(stack.id())) {
                services.putAll(pod.services(before));
                before.putAll(pod.readiness());
            }
            everything.putAll(before);
        }
        MapNode idle = Trees.map("command", List.of("sleep", "infinity"), "user", "65534", "stop_signal", "SIGKILL");
        services.put(READY, finish(withBusyBox(idle), everything, "", false));
        // Without masquerading, no answer from outside the host reaches a container.
        MapNode network =
                Trees.map("driver_opts", Trees.map("com.docker.network.bridge.enable_ip_masquerade", "false"));
        return YamlWriter.write(List.of(Trees.map(
                "name",
                project,
                "services",
                Interpolation.escape(Trees.of(services)),
                "networks",
                Trees.map("default", network),
                "volumes",
                volumes)));
    }

    /** Returns the stacks to wait for. A custom stack waits for all servers: it may connect to any, and nothing restarts it after a failure. */
    private Set<String> needs(LocalEnvironment.LocalStack stack) {
        Set<String> needs = new TreeSet<>(stack.needs());
        if (!(stack.stack() instanceof BuiltInBase<?>)) {
            environment.servers().stream()
                    .filter(other -> other.stack() instanceof ServerBase<?>)
                    .forEach(other -> needs.add(other.id()));
        }
        return needs;
    }

    private List<PodServices> pods(String stack) {
        return stacks.getOrDefault(stack, List.of()).stream()
                .sorted(Comparator.comparing(pod -> pod.pod().workload().isJob()))
                .toList();
    }

    private MapNode prepare(Map<String, Object> volumes) {
        List<String> command = new ArrayList<>(List.of("sh", "-c", Texts.of("compose/prepare.sh"), "prepare"));
        Set<String> names = new TreeSet<>(List.of(HealthChecks.TOOLS));
        for (PodServices pod : stacks.values().stream().flatMap(List::stream).toList()) {
            PodVolumes own = pod.volumes();
            own.data().forEach(name -> command.add(name + ":" + pod.group() + ":"));
            own.scratch().forEach(name -> command.add(name + ":" + pod.group() + ":" + pod.revision()));
            own.subdirectories().forEach(path -> command.add(path + ":" + pod.group() + ":"));
            names.addAll(own.data());
            names.addAll(own.scratch());
        }
        names.forEach(name -> volumes.put(name, Collections.emptyMap()));
        List<MapNode> mounts = names.stream()
                .map(name -> PodVolumes.volume(name, "", "/volumes/" + name, false))
                .toList();
        MapNode service = Trees.map(
                "command",
                command,
                "volumes",
                mounts,
                "user",
                "0",
                "cap_add",
                List.of("CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID"));
        return finish(withBusyBox(service), Collections.emptyMap(), "", true);
    }

    private MapNode withBusyBox(MapNode service) {
        String image = new ImageList(environment.servers().getFirst().settings()).pulled(Storage.Copy.BUSYBOX);
        return new MapNode(Lists.concat(
                Trees.map("image", image, "network_mode", "none", "cap_drop", List.of("ALL"))
                        .entries(),
                service.entries()));
    }

    /**
     * Adds what every service has. Without the labels, Spring Boot and Quarkus would recognize a server by its image, and connect as
     * its administrator. Quarkus reads them only as booleans.
     *
     * @param before the conditions of the services that it waits for
     * @param revision a change recreates the container; empty for none
     * @param exits whether it runs only once at each start
     */
    static MapNode finish(MapNode service, Map<String, String> before, String revision, boolean exits) {
        Map<String, MapNode> conditions = new TreeMap<>();
        before.forEach((name, condition) -> conditions.put(name, Trees.map("condition", condition)));
        MapNode labels = Trees.map(
                "dev.statefulstack.revision",
                revision.isEmpty() ? null : revision,
                "org.springframework.boot.ignore",
                true,
                "io.quarkus.devservices.compose.ignore",
                true,
                "io.quarkus.devservices.compose.wait_for.ports.disable",
                exits ? true : null);
        return new MapNode(Lists.concat(
                service.entries(),
                Trees.map("labels", labels, "depends_on", conditions).entries()));
    }

    /** Returns {@code .env}, which has the values of the Secrets that {@link #yaml} refers to. */
    public String variables() {
        return "COMPOSE_REMOVE_ORPHANS=true\n" + secrets.file();
    }

    /** Receives a file that containers or applications read. */
    public interface FileSink {
        /** The path is relative to the project's directory. */
        void accept(String path, byte[] content, boolean isExecutable) throws IOException;
    }

    public void writeFiles(FileSink sink) throws IOException {
        for (Map.Entry<String, PodInputs.Content> file : files.entrySet()) {
            sink.accept(file.getKey(), file.getValue().bytes(), file.getValue().isExecutable());
        }
    }

    /** Returns the applications by {@code NAMESPACE/NAME}. */
    public Map<String, LocalApplication> applications() {
        return Collections.unmodifiableMap(applications);
    }

    /** Returns the host's ports of each service that has some. */
    public Map<String, List<Integer>> ports() {
        Map<String, List<Integer>> all = new TreeMap<>();
        stacks.values().stream()
                .flatMap(List::stream)
                .map(PodServices::pod)
                .filter(pod -> !pod.published().isEmpty())
                .forEach(pod -> all.put(
                        pod.service(),
                        pod.published().values().stream()
                                .map(LocalPod.PublishedPort::host)
                                .toList()));
        return all;
    }

    public List<Finding> findings() {
        return findings.stream().distinct().toList();
    }
}
