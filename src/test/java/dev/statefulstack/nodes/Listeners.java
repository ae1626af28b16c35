package dev.statefulstack.nodes;

import static java.util.stream.Collectors.toMap;

import dev.statefulstack.kube.Field;
import dev.statefulstack.kube.Manifests;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The TCP ports of a running stack.
 *
 * @param declaredPorts those in its pods and Services
 * @param all the sockets that listen in its pods, except on loopback
 */
record Listeners(Set<Integer> declaredPorts, List<Listener> all) {
    record Listener(String pod, String component, String ip, int port) {
        String address() {
            return (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + port;
        }

        /** A command that opens a connection as descriptor 3. */
        String open() {
            return "exec 3<>/dev/tcp/" + ip + "/" + port;
        }

        @Override
        public String toString() {
            return pod + ":" + port;
        }
    }

    static Listeners of(Scenario scenario, String stack) {
        Set<Integer> declared = new TreeSet<>();
        List<Listener> all = new ArrayList<>();
        String objects =
                scenario.type("kubectl -n production get pods,services -o yaml -l app.kubernetes.io/instance=" + stack);
        for (Field object :
                Manifests.read(objects).documents().getFirst().get("items").items()) {
            for (Field port : object.get("spec", "ports").items()) {
                // A named target is a container's port.
                String target = String.valueOf(port.get("targetPort").value());
                if (target.matches("\\d+")) {
                    declared.add(Integer.valueOf(target));
                }
            }
            for (Field container : object.get("spec", "containers").items()) {
                container
                        .get("ports")
                        .items()
                        .forEach(port -> declared.add(port.get("containerPort").number(0)));
            }
            if (object.get("status", "phase").text("").equals("Running")
                    && !object.get("metadata", "labels", "job-name").present()) {
                all.addAll(inPod(scenario, object));
            }
        }
        return new Listeners(declared, all);
    }

    /** Asks from outside, because some images have no shell. */
    private static List<Listener> inPod(Scenario scenario, Field pod) {
        String container = pod.get("status", "containerStatuses")
                .items()
                .getFirst()
                .get("containerID")
                .text();
        return scenario.type(
                        "nsenter --net --target $(cat /run/%s/containerd/*/k8s.io/%s/init.pid) ss -Hltn | awk '{print $4}'"
                                .formatted(pod.get("spec", "nodeName").text(), container.replace("containerd://", "")))
                .lines()
                .filter(socket -> !socket.matches("(127\\.|\\[::1]|\\[::ffff:127\\.).*"))
                .map(socket -> new Listener(
                        Manifests.name(pod),
                        pod.get("metadata", "labels", "app.kubernetes.io/component")
                                .text(""),
                        pod.get("status", "podIP").text(),
                        Integer.parseInt(socket.substring(socket.lastIndexOf(':') + 1))))
                .distinct()
                .toList();
    }

    /** Pods of one component have the same settings. */
    List<Listener> onePerComponent(int port) {
        return List.copyOf(all.stream()
                .filter(listener -> listener.port() == port)
                .collect(toMap(Listener::component, listener -> listener, (first, second) -> first, TreeMap::new))
                .values());
    }
}
