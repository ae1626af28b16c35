package dev.statefulstack.internal.compose;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.manifest.ExternalPods;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.EnvFiles;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The variables of an application that runs on the host. Not a record, whose {@code toString} would show passwords. */
public final class LocalApplication {
    private final Map<String, String> variables;
    private final Connections connections;

    private LocalApplication(Map<String, String> variables, Connections connections) {
        this.variables = Collections.unmodifiableMap(variables);
        this.connections = connections;
    }

    /**
     * @param directory the project's
     * @param files receives the files that it mounts, by their paths in the project
     */
    static LocalApplication of(
            LocalEnvironment.LocalStack stack,
            PodInputs inputs,
            LocalAddresses addresses,
            Path directory,
            Map<String, PodInputs.Content> files,
            List<Finding> findings) {
        Workload pods = ExternalPods.andWorkloadsIn(stack.objects()).getFirst();
        Set<String> missing = new TreeSet<>();
        Map<String, String> variables =
                new TreeMap<>(Nodes.strings(pods.document().root(), "data"));
        variables.putAll(new PodVariables(pods, Forwarding.LOOPBACK, inputs, (_, value) -> value, missing::add)
                .of(pods.mainContainer()));
        variables.putAll(addresses.in(pods.namespace(), variables, name -> missing.add("a local address in " + name)));
        Map<String, String> paths = new TreeMap<>();
        for (MapNode mount : Nodes.maps(pods.mainContainer(), "volumeMounts")) {
            String name = Nodes.text(mount, "name");
            MapNode volume = Nodes.named(pods.volumes(), name);
            Map<String, PodInputs.Content> content =
                    volume == null ? null : inputs.files(pods.namespace(), volume, missing::add);
            if (content != null) {
                String folder = PodVolumes.directory(pods, name);
                files.putAll(PodVolumes.inDirectory(folder, content));
                Path source = directory.resolve(folder + Nodes.text(mount, "subPath"));
                paths.put(Nodes.text(mount, "mountPath"), source.toString().replace('\\', '/'));
            }
        }
        variables.replaceAll((_, value) -> EnvFiles.withPaths(value, paths));
        if (!missing.isEmpty()) {
            findings.add(ComposeRules.notTranslated(
                    pods.document(), "the application lacks " + String.join(", ", missing), ComposeRules.SUPPLY));
        }
        return new LocalApplication(variables, new Connections(stack.settings()));
    }

    /** Returns the variables of its pods, with local addresses and paths, sorted by name. */
    public Map<String, String> variables() {
        return variables;
    }

    /** Returns the variables, and each again as the property that its framework would read from it, sorted by name. */
    public Map<String, String> properties() {
        Map<String, String> all = new TreeMap<>(variables);
        variables.forEach((name, value) -> connections.property(name).ifPresent(property -> all.put(property, value)));
        return Collections.unmodifiableMap(all);
    }
}
