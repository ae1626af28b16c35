package dev.statefulstack.internal.compose;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.Trees;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.internal.text.values.Sha256;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Translates a pod into Compose services: its init containers one after the other, and then its containers in one network namespace. */
final class PodServices {
    static final String COMPLETED = "service_completed_successfully";
    static final String HEALTHY = "service_healthy";
    static final String STARTED = "service_started";

    /** The fields that are translated, or that only matter with several nodes or members. */
    private static final Pattern POD_FIELDS = Pattern.compile("containers|initContainers|volumes|securityContext"
            + "|terminationGracePeriodSeconds|restartPolicy|activeDeadlineSeconds|enableServiceLinks|imagePullSecrets"
            + "|serviceAccountName|automountServiceAccountToken|affinity|topologySpreadConstraints|nodeSelector|tolerations"
            + "|priorityClassName|schedulerName|readinessGates|runtimeClassName|dnsPolicy|dnsConfig|hostUsers|os");

    private static final Pattern CONTAINER_FIELDS = Pattern.compile("name|image|imagePullPolicy|command|args|workingDir"
            + "|env|envFrom|ports|resources|resizePolicy|volumeMounts|securityContext|lifecycle|restartPolicy"
            + "|(readiness|startup|liveness)Probe|terminationMessagePolicy");

    /** Linux refuses a longer domain name. */
    private static final int MAX_DOMAIN = 64;

    private final LocalPod pod;
    private final Workload workload;
    private final PodVolumes volumes;
    private final PodVariables variables;
    private final List<Finding> findings;
    private final Map<String, MapNode> services = new LinkedHashMap<>();

    /** The condition on which each container is ready. */
    private final Map<String, String> readiness = new LinkedHashMap<>();

    /** The services that must come before each one, with their conditions. */
    private final Map<String, Map<String, String>> order = new HashMap<>();

    private final String revision;

    PodServices(LocalPod pod, PodInputs inputs, Interpolation secrets, List<Finding> findings) {
        this.pod = pod;
        this.findings = findings;
        workload = pod.workload();
        Consumer<String> missing = what -> report("the pod lacks " + what);
        volumes = new PodVolumes(pod, inputs, missing);
        variables = new PodVariables(workload, pod.address(), inputs, secrets::placeholder, missing);
        checkFields();
        Map<String, String> before = Collections.singletonMap(ComposeFile.PREPARE, COMPLETED);
        List<MapNode> running = new ArrayList<>(workload.containers());
        for (MapNode container : workload.initContainers()) {
            if (Nodes.text(container, "restartPolicy").equals("Always")) {
                running.add(container);
            } else {
                before = Collections.singletonMap(add(container, before, false), COMPLETED);
            }
        }
        for (MapNode container : running) {
            String name = add(container, before, true);
            boolean isChecked = Nodes.find(services.get(name), "healthcheck") != null;
            boolean completes = workload.isJob() && container.get("restartPolicy") == null;
            readiness.put(name, completes ? COMPLETED : isChecked ? HEALTHY : STARTED);
        }
        revision = Sha256.hex(YamlWriter.write(List.copyOf(services.values())) + volumes.files(), 8);
    }

    private String add(MapNode container, Map<String, String> before, boolean isInPod) {
        boolean isMain = workload.isMain(container);
        String name = isMain ? pod.service() : pod.service() + "_" + Nodes.text(container, "name");
        Map<String, String> values = variables.of(container);
        MapNode check = isInPod && !workload.isJob() ? HealthChecks.of(pod, container, values, this::report) : null;
        List<MapNode> mounts = new ArrayList<>(volumes.mounts(container, values, !isInPod));
        if (HealthChecks.needsTools(check)) {
            mounts.add(PodVolumes.volume(HealthChecks.TOOLS, "", HealthChecks.MOUNT, true));
        }
        String directory = Nodes.text(container, "workingDir");
        List<MapNode.Entry> fields = new ArrayList<>(Trees.map(
                        "image",
                        Nodes.text(container, "image"),
                        "entrypoint",
                        words(container, "command", values),
                        "command",
                        words(container, "args", values),
                        "working_dir",
                        directory.isEmpty() ? null : directory,
                        "environment",
                        values,
                        "volumes",
                        mounts,
                        "healthcheck",
                        check,
                        // JVMs size their heaps by it.
                        "mem_limit",
                        Quantities.parseBytes(Nodes.text(container, "resources", "limits", "memory")),
                        "stop_grace_period",
                        Nodes.integer(workload.template(), 30, "spec", "terminationGracePeriodSeconds") + "s",
                        // Scripts write a termination message there, and also print it.
                        "devices",
                        List.of("/dev/null:/dev/termination-log"),
                        "restart",
                        workload.isJob() && isMain ? "on-failure:2" : null)
                .entries());
        fields.addAll(security(container).entries());
        fields.addAll(network(isMain, isInPod).entries());
        services.put(name, new MapNode(fields));
        order.put(name, before);
        return name;
    }

    private static List<String> words(MapNode container, String field, Map<String, String> values) {
        return Nodes.items(container, field).stream()
                .map(word -> EnvReferences.expand(Nodes.text(word), values))
                .toList();
    }

    private MapNode network(boolean isMain, boolean isInPod) {
        if (isInPod && !isMain) {
            return Trees.map("network_mode", "service:" + pod.service());
        }
        String host = LocalPod.hostName(workload);
        String domain = workload.isStatefulSet() ? pod.address().substring(host.length() + 1) : "";
        List<String> ports = pod.published().values().stream()
                .map(port -> Forwarding.LOOPBACK + ":" + port.host() + ":" + port.container())
                .toList();
        return Trees.map(
                "hostname",
                host,
                "domainname",
                domain.isEmpty() || domain.length() > MAX_DOMAIN ? null : domain,
                "ports",
                isMain ? ports : null,
                "networks",
                Trees.map("default", Trees.map("aliases", pod.aliases())));
    }

    /** Translates the security context. No container gets additional privileges. */
    private MapNode security(MapNode container) {
        Node own = container.get("securityContext");
        UnaryOperator<String> setting =
                key -> Nodes.text(Nodes.find(own, key) == null ? workload.pod("securityContext") : own, key);
        String user = setting.apply("runAsUser");
        String group = setting.apply("runAsGroup");
        if (setting.apply("privileged").equals("true") || Nodes.find(own, "capabilities", "add") != null) {
            report("the container " + Nodes.text(container, "name") + " gets no additional privileges");
        }
        List<String> groups =
                new ArrayList<>(Nodes.texts(Nodes.find(workload.pod("securityContext"), "supplementalGroups")));
        groups.add(group());
        return Trees.map(
                "user", user.isEmpty() ? null : user + (group.isEmpty() ? "" : ":" + group),
                "group_add",
                        groups.stream()
                                .filter(each -> !each.isEmpty())
                                .distinct()
                                .toList(),
                "read_only", Nodes.find(own, "readOnlyRootFilesystem"),
                "cap_drop", Nodes.find(own, "capabilities", "drop"),
                "security_opt", List.of("no-new-privileges:true"));
    }

    private void checkFields() {
        reportOthers(Nodes.find(workload.template(), "spec"), POD_FIELDS);
        for (MapNode container : workload.allContainers()) {
            reportOthers(container, CONTAINER_FIELDS);
            // A preStop hook only hands work over to other members, so one member does not need it.
            reportOthers(container.get("lifecycle"), Pattern.compile("preStop"));
        }
        reportOthers(workload.pod("securityContext"), Pattern.compile("(?!sysctls).*"));
        if (Nodes.text(workload.pod("automountServiceAccountToken")).equals("true")) {
            report("the pod cannot reach a Kubernetes API");
        }
    }

    private void reportOthers(@Nullable Node map, Pattern known) {
        Nodes.entries(map).stream()
                .map(entry -> entry.key().text())
                .filter(known.asMatchPredicate().negate())
                .forEach(field -> report("the field " + field + " has no effect"));
    }

    private void report(String what) {
        findings.add(ComposeRules.notTranslated(workload.document(), what, ComposeRules.OVERRIDE));
    }

    /**
     * Returns the services by name.
     *
     * @param first the services of other pods that its containers wait for, with their conditions
     */
    Map<String, MapNode> services(Map<String, String> first) {
        Map<String, MapNode> all = new LinkedHashMap<>();
        services.forEach((name, service) -> {
            Map<String, String> before = new TreeMap<>(Objects.requireNonNull(order.get(name)));
            if (readiness.containsKey(name) || !workload.isJob()) {
                before.putAll(first);
            }
            boolean exits = readiness.getOrDefault(name, COMPLETED).equals(COMPLETED);
            all.put(name, ComposeFile.finish(service, before, revision, exits));
        });
        return all;
    }

    LocalPod pod() {
        return pod;
    }

    PodVolumes volumes() {
        return volumes;
    }

    /** Returns the conditions on which the pod is ready, or its Job complete, by service. */
    Map<String, String> readiness() {
        return readiness;
    }

    /** Changes with each of the pod's containers and files. Compose itself would not notice a changed file. */
    String revision() {
        return revision;
    }

    /** Returns the group that owns the pod's volumes; empty for none. */
    String group() {
        return Nodes.text(workload.pod("securityContext"), "fsGroup");
    }
}
