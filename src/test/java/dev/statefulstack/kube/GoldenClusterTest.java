package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Golden;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.StackBase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import tools.jackson.databind.ObjectMapper;

/** Every stack that has a golden file, in a real control plane: each in a namespace of its own, as they share names. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GoldenClusterTest {
    private static final String KINDS = "pods,persistentvolumeclaims,services,endpointslices,poddisruptionbudgets,jobs";

    private static final int AT_ONCE = 10;

    private final Map<String, AnyStack> stacks = new LinkedHashMap<>();
    private final Map<String, Future<ControlPlane.Result>> applied = new LinkedHashMap<>();
    private Map<String, List<Field>> settled = Map.of();
    private boolean waited;

    @BeforeAll
    void apply() {
        ControlPlane cluster = ControlPlane.get();
        StringBuilder namespaces = new StringBuilder();
        for (Map.Entry<String, StackBase<?>> golden : Golden.all().entrySet()) {
            String namespace = "golden-" + stacks.size();
            // The Kafka that one of them connects to stays where its golden file has it.
            AnyStack stack =
                    golden.getValue().namespace(namespace).allow("secret-in-other-namespace", "only for this test");
            stacks.put(golden.getKey(), stack);
            namespaces.append("""
                    apiVersion: v1
                    kind: Namespace
                    metadata:
                      name: %s
                      labels:
                        pod-security.kubernetes.io/enforce: restricted
                        pod-security.kubernetes.io/warn: restricted
                    ---
                    """.formatted(namespace));
            for (String account : accounts(stack)) {
                namespaces.append("""
                        apiVersion: v1
                        kind: ServiceAccount
                        metadata:
                          name: %s
                          namespace: %s
                        ---
                        """.formatted(account, namespace));
            }
        }
        cluster.apply(namespaces.toString()).success();
        ExecutorService threads = Executors.newFixedThreadPool(4);
        // kubectl needs longer for its start than for a stack.
        List<String> names = List.copyOf(stacks.keySet());
        for (int first = 0; first < names.size(); first += AT_ONCE) {
            List<String> some = names.subList(first, Math.min(first + AT_ONCE, names.size()));
            String yaml = some.stream().map(name -> stacks.get(name).yaml()).collect(Collectors.joining("---\n"));
            applied.put(String.join(", ", some), threads.submit(() -> cluster.apply(yaml)));
        }
        threads.shutdown();
    }

    /** The accounts that the manifests expect. */
    private static Set<String> accounts(AnyStack stack) {
        TreeSet<String> accounts = new TreeSet<>();
        for (Field object : Manifests.read(stack.yaml()).documents()) {
            Field account = object.get("spec", "template", "spec", "serviceAccountName");
            if (account.present() && !account.text().equals("default")) {
                accounts.add(account.text());
            }
        }
        return accounts;
    }

    @Test
    void allAreAcceptedWithoutAWarning() throws Exception {
        for (Map.Entry<String, Future<ControlPlane.Result>> golden : applied.entrySet()) {
            ControlPlane.Result result = golden.getValue().get();
            assertThat(result.exitCode() + result.err()).as(golden.getKey()).isEqualTo("0");
        }
    }

    /** What the server, its controllers and the binder of volumes fill in is no difference. */
    @Test
    void planFindsNoDifferenceToTheCluster() throws Exception {
        assertAsPromised();
        String kinds = "statefulsets,deployments,services,configmaps,poddisruptionbudgets,networkpolicies,jobs,cronjobs"
                + ",serviceaccounts,roles,rolebindings";
        Map<String, List<Object>> stored = new LinkedHashMap<>();
        for (Field object : withoutScheduledRuns(kinds)) {
            stored.computeIfAbsent(Manifests.namespace(object), namespace -> new ArrayList<>())
                    .add(object.value());
        }
        ObjectMapper json = new ObjectMapper();
        for (Map.Entry<String, AnyStack> golden : stacks.entrySet()) {
            AnyStack stack = golden.getValue();
            String list = json.writeValueAsString(Map.of("kind", "List", "items", stored.get(stack.namespace())));
            Change change = Changes.between(Snapshot.ofText("cluster", list), Snapshot.ofText("stack", stack.yaml()));
            assertThat(change.text()).as(golden.getKey()).isEqualTo("nothing changes\n");
        }
    }

    /** With names, host names, claims, endpoints, evictions and finished Jobs. */
    @Test
    void theyBecomeWhatTheManifestsPromise() throws Exception {
        assertAsPromised();
    }

    @Test
    void dnsAnswersWhatTheStacksSayAndKnowsNoOtherNames() throws Exception {
        Map<String, List<Field>> objects = assertAsPromised();
        int port = ControlPlane.get().dnsPort();
        for (Map.Entry<String, AnyStack> golden : stacks.entrySet()) {
            Map<String, String> pods = new LinkedHashMap<>();
            Map<String, String> addresses = new LinkedHashMap<>();
            List<Field> services = new ArrayList<>();
            for (Field object : objects.get(golden.getValue().namespace())) {
                if (object.get("status", "phase").text().equals("Running")) {
                    pods.put(
                            Manifests.name(object),
                            object.get("status", "podIP").text());
                } else if (object.get("kind").text().equals("Service")) {
                    services.add(object);
                    addresses.put(
                            Manifests.name(object),
                            object.get("spec", "clusterIP").text());
                }
            }
            SaidNames said = SaidNames.of(golden.getKey(), golden.getValue());
            said.verify(port, pods, addresses);
            said.verifyThatThereAreNoOthers(port, pods.keySet(), services);
        }
    }

    /** Waits until all objects are what the manifests promise, and returns them by namespace. */
    private Map<String, List<Field>> assertAsPromised() throws Exception {
        // A rejected object would never appear.
        for (Future<ControlPlane.Result> result : applied.values()) {
            result.get().success();
        }
        if (settled.isEmpty()) {
            // Otherwise each test would wait as long again.
            assertThat(waited)
                    .as("an earlier test has waited for the pods in vain")
                    .isFalse();
            waited = true;
            // To list everything is work for the machine that is to make it.
            settled = Await.success("all pods are as promised", Duration.ofMinutes(30), Duration.ofSeconds(15), () -> {
                Map<String, List<Field>> objects =
                        withoutScheduledRuns(KINDS).stream().collect(Collectors.groupingBy(Manifests::namespace));
                stacks.forEach((name, stack) -> assertThat(real(objects.get(stack.namespace())))
                        .as(name)
                        .isEqualTo(promised(stack)));
                return objects;
            });
        }
        return settled;
    }

    /** The objects of these kinds. Whether a CronJob has started a Job depends on the time of day, so what such a run makes is left out. */
    private static List<Field> withoutScheduledRuns(String kinds) {
        return ControlPlane.get().list(kinds).stream()
                .filter(object -> object.get("metadata", "ownerReferences").items().stream()
                        .noneMatch(owner -> owner.get("kind").text().matches("CronJob|Job|Pod")))
                .toList();
    }

    /** What Kubernetes must make of the manifests, a line for each thing. */
    private static List<String> promised(AnyStack stack) {
        Manifests manifests = Manifests.read(stack.yaml());
        List<String> lines = new ArrayList<>();
        for (ExpectedPod pod : ExpectedPod.of(manifests)) {
            lines.add("pod %s: host name '%s' below '%s'".formatted(pod.name(), pod.hostname(), pod.subdomain()));
            for (Field claim :
                    pod.workload().get("spec", "volumeClaimTemplates").items()) {
                String size =
                        claim.get("spec", "resources", "requests", "storage").text();
                lines.add("claim %s-%s: %s".formatted(Manifests.name(claim), pod.name(), size));
            }
            for (Field service : manifests.all("Service")) {
                if (pod.isSelectedBy(service)) {
                    lines.add("service %s: %s".formatted(Manifests.name(service), pod.name()));
                }
            }
        }
        for (Field budget : manifests.all("PodDisruptionBudget")) {
            lines.add("budget %s: 1 eviction".formatted(Manifests.name(budget)));
        }
        for (Field job : manifests.all("Job")) {
            lines.add("job %s: complete".formatted(Manifests.name(job)));
        }
        return lines.stream().sorted().toList();
    }

    /** The same lines from the objects of a namespace. */
    private static List<String> real(List<Field> objects) {
        List<String> lines = new ArrayList<>();
        for (Field object : objects) {
            String name = Manifests.name(object);
            Field spec = object.get("spec");
            Field status = object.get("status");
            switch (object.get("kind").text()) {
                case "Pod" -> {
                    if (status.get("phase").text().equals("Running")) {
                        lines.add("pod %s: host name '%s' below '%s'"
                                .formatted(
                                        anonymous(name),
                                        spec.get("hostname").text(),
                                        spec.get("subdomain").text()));
                    }
                }
                case "PersistentVolumeClaim" ->
                    lines.add("claim %s: %s"
                            .formatted(name, status.get("capacity", "storage").text("not bound")));
                case "EndpointSlice" -> {
                    String service = object.get("metadata", "labels", "kubernetes.io/service-name")
                            .text();
                    for (Field endpoint : object.get("endpoints").items()) {
                        lines.add("service %s: %s"
                                .formatted(
                                        service,
                                        anonymous(endpoint.get("targetRef", "name")
                                                .text())));
                    }
                }
                case "PodDisruptionBudget" ->
                    lines.add("budget %s: %s eviction"
                            .formatted(name, status.get("disruptionsAllowed").text()));
                case "Job" ->
                    lines.add("job %s: %s"
                            .formatted(name, status.get("succeeded").text().equals("1") ? "complete" : "runs"));
                default -> {}
            }
        }
        return lines.stream().sorted().toList();
    }

    /** Pods of a Deployment have a name that nobody can tell. */
    private static String anonymous(String pod) {
        return pod.replaceAll("-[bcdfghjklmnpqrstvwxz2456789]{6,10}-[a-z0-9]+$", "-?");
    }
}
