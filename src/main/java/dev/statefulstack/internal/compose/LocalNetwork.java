package dev.statefulstack.internal.compose;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.generate.ImageList;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.health.LocalHost;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.stack.BuiltInBase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Replaces Kubernetes' Services and DNS: it gives each pod its names as aliases, and publishes the ports of clients on the host. */
final class LocalNetwork {
    private final List<LocalPod> pods = new ArrayList<>();
    private final List<Document> objects = new ArrayList<>();
    private final Map<String, Integer> redirected = new HashMap<>();
    private final HostPorts ports;
    private final List<Finding> findings;

    /** Lets each system adapt its stack first. The systems are keyed by their names in labels. */
    LocalNetwork(LocalEnvironment environment, Map<String, StackOps> systems, HostPorts ports, List<Finding> findings) {
        this.ports = ports;
        this.findings = findings;
        Map<String, List<Document>> stacks = new LinkedHashMap<>();
        Map<String, Integer> names = new HashMap<>();
        for (LocalEnvironment.LocalStack server : environment.servers()) {
            List<Document> local = adapted(server, systems);
            stacks.put(server.id(), local);
            objects.addAll(local);
            local.stream()
                    .filter(each -> LocalPod.runs(each) || isService(each))
                    .map(each -> isService(each) ? each.name() : LocalPod.stableName(new Workload(each)))
                    .distinct()
                    .forEach(name -> names.merge(name, 1, Integer::sum));
        }
        // All namespaces share one network, so a name without its namespace works only if it is unique.
        stacks.forEach((id, stack) -> addPods(id, stack, name -> names.getOrDefault(name, 0) == 1));
    }

    private List<Document> adapted(LocalEnvironment.LocalStack server, Map<String, StackOps> systems) {
        StackOps system = server.stack() instanceof BuiltInBase<?>
                ? systems.get(
                        Workload.in(server.objects()).getFirst().document().system())
                : null;
        if (system == null) {
            return server.objects();
        }
        return system.local(server.objects(), new LocalHost() {
            @Override
            public int redirect(Workload pods, int port, int listener) {
                redirected.put(LocalPod.id(pods) + ":" + port, listener);
                return ports.of(LocalPod.id(pods), port);
            }

            @Override
            public String image(String name) {
                return new ImageList(server.settings())
                        .pulled(Objects.requireNonNull(systems.get(name)).spec().defaultImage());
            }
        });
    }

    private static boolean isService(Document object) {
        return object.kind().equals("Service");
    }

    private static boolean isHeadless(Document service) {
        return Nodes.text(service.root(), "spec", "clusterIP").equals("None");
    }

    private void addPods(String id, List<Document> stack, Predicate<String> isUnique) {
        List<Document> services = stack.stream().filter(LocalNetwork::isService).toList();
        boolean hasOnlyHeadless = services.stream().allMatch(LocalNetwork::isHeadless);
        for (Workload workload :
                Workload.in(stack.stream().filter(LocalPod::runs).toList())) {
            String name = LocalPod.stableName(workload);
            String qualified = name + "." + workload.namespace();
            LocalPod pod = new LocalPod(
                    workload, id, isUnique.test(name) ? name : qualified, new LinkedHashSet<>(), new TreeMap<>());
            String domain = workload.clusterDomain(stack);
            if (workload.isStatefulSet()) {
                String own = workload.firstPod() + "." + workload.serviceName();
                addNames(pod, own, domain, isUnique.test(workload.serviceName()));
            }
            for (Document service : services) {
                Map<String, String> selector = Labels.withoutState(Nodes.strings(service.root(), "spec", "selector"));
                if (!workload.isJob() && Workload.selects(selector, workload.podLabels())) {
                    addNames(pod, service.name(), domain, isUnique.test(service.name()));
                    if (hasOnlyHeadless || !isHeadless(service)) {
                        Nodes.maps(service.root(), "spec", "ports").forEach(port -> publish(pod, service, port));
                    }
                }
            }
            pod.aliases().add(qualified);
            pods.add(pod);
        }
    }

    private static void addNames(LocalPod pod, String name, String domain, boolean isUnique) {
        String inNamespace = name + "." + pod.workload().namespace();
        pod.aliases().addAll(List.of(inNamespace + ".svc." + domain, inNamespace + ".svc", inNamespace));
        if (isUnique) {
            pod.aliases().add(name);
        }
    }

    private void publish(LocalPod pod, Document service, MapNode entry) {
        int port = Nodes.integer(entry, 0, "port");
        int target =
                entry.get("targetPort") == null ? port : LocalPod.port(pod.workload(), Nodes.text(entry, "targetPort"));
        if (!List.of("", "TCP").contains(Nodes.text(entry, "protocol")) || target == 0) {
            findings.add(ComposeRules.notTranslated(
                    service, "port " + port + " is not published on the host", ComposeRules.OVERRIDE));
            return;
        }
        if (target != port) {
            findings.add(ComposeRules.notTranslated(
                    service,
                    "other containers reach the pod on port " + target + ", and not on " + port,
                    "give the Service the container's port"));
        }
        String id = LocalPod.id(pod.workload());
        pod.published()
                .put(
                        port,
                        new LocalPod.PublishedPort(
                                ports.of(id, port), redirected.getOrDefault(id + ":" + port, target)));
    }

    List<LocalPod> pods() {
        return pods;
    }

    /** Returns the servers' objects, after their systems have adapted them. */
    List<Document> objects() {
        return objects;
    }
}
