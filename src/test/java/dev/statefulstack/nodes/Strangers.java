package dev.statefulstack.nodes;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Two pods that have the address of the stack {@code db}, and no login: one in its namespace, and one in another. */
final class Strangers implements AutoCloseable {
    private static final String POD = """
            apiVersion: v1
            kind: Pod
            metadata: {name: visitor}
            spec:
              terminationGracePeriodSeconds: 0
              securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
              containers:
              - name: visitor
                image: test/pause:1
                envFrom: [{configMapRef: {name: visitor}}]
                securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
            ---
            {apiVersion: v1, kind: ConfigMap, metadata: {name: visitor}, data: {URL: "http://db.production.svc:2379"}}
            """;

    final String namespace;
    private final Scenario scenario;

    Strangers(Scenario scenario) {
        this.scenario = scenario;
        namespace = "elsewhere-" + Long.toHexString(System.nanoTime());
        scenario.type("kubectl create namespace " + namespace);
        for (String each : List.of(namespace, scenario.namespace)) {
            scenario.eventually(
                    "the visitor exists",
                    () -> scenario.type("kubectl -n " + each + " apply -f " + scenario.file("visitor.yaml", POD)));
        }
    }

    /** Tries the Services, and every port on which a pod listens, whether it is declared or not. */
    void reachNothing() {
        Map<String, String> targets = services();
        for (JsonNode pod : items("pods --field-selector=status.phase=Running")) {
            for (String port : listening(pod)) {
                targets.put(
                        pod.at("/metadata/name").asString() + ":" + port,
                        pod.at("/status/podIP").asString() + "/" + port);
            }
        }
        assertThat(targets).hasSizeGreaterThan(services().size());
        scenario.eventually(
                "the stranger reaches nothing",
                () -> assertThat(reached(namespace, targets)).isEmpty());
    }

    Set<String> reachedByStranger() {
        return reached(namespace, services());
    }

    Set<String> reachedByNeighbour() {
        return reached(scenario.namespace, services());
    }

    Set<String> clientPorts() {
        return services().keySet();
    }

    private Map<String, String> services() {
        Map<String, String> targets = new TreeMap<>();
        for (JsonNode service : items("services")) {
            String address = service.at("/spec/clusterIP").asString();
            for (JsonNode port : address.equals("None") ? List.<JsonNode>of() : service.at("/spec/ports")) {
                targets.put(
                        service.at("/metadata/name").asString() + ":" + port.path("port"),
                        address + "/" + port.path("port"));
            }
        }
        return targets;
    }

    /** The node reads the sockets of the pod's network, because an image may have no shell. */
    private List<String> listening(JsonNode pod) {
        String container =
                pod.at("/status/containerStatuses/0/containerID").asString("").replace("containerd://", "");
        return scenario.run("cat /proc/$(cat /run/node-?/containerd/*/k8s.io/" + container + "/init.pid)/net/tcp{,6}")
                .out()
                .lines()
                .map(line -> line.strip().split(" +", -1))
                .filter(fields -> fields.length > 3 && fields[3].equals("0A"))
                .map(fields -> Integer.toString(Integer.parseInt(fields[1].replaceFirst(".*:", ""), 16)))
                .toList();
    }

    private JsonNode items(String kind) {
        return new ObjectMapper()
                .readTree(scenario.kubectl("get -o json " + kind))
                .path("items");
    }

    /** Tries all targets at once: a dropped connection takes the whole timeout. */
    private Set<String> reached(String from, Map<String, String> targets) {
        String script = targets.entrySet().stream()
                .map(each -> "timeout 5 bash -c ': </dev/tcp/" + each.getValue() + " && echo " + each.getKey()
                        + "' 2>/dev/null &\n")
                .collect(joining());
        scenario.type("kubectl -n " + from + " wait pod/visitor --for=condition=Ready --timeout=4m");
        return new TreeSet<>(
                scenario.type("kubectl -n " + from + " exec -i visitor -- bash <<'END'\n" + script + "wait\nEND")
                        .lines()
                        .toList());
    }

    @Override
    public void close() {
        scenario.type("kubectl delete --wait=false namespace " + namespace);
    }
}
