package dev.statefulstack.change;

import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.manifest.ServiceDocument;
import dev.statefulstack.manifest.Workload;
import dev.statefulstack.tree.MapNode;
import java.util.List;

/**
 * A Service that is no longer in the manifests. It may still have clients, and leads to pods that go on with other names of
 * ports.
 */
record ServiceLeft(Versions versions, Pair pair, ServiceDocument service) {
    private static final Rule PORT_LOST = Rule.error(
            "service-left-without-port",
            "a Service finds a named port by its name in each pod; clients of the old Service are refused as soon as the"
                    + " pods are replaced",
            "kubernetes/kubernetes staging/src/k8s.io/endpointslice/utils.go FindPort; kube-controller-manager 1.35.4,"
                    + " tried");

    void check(Verdicts verdicts) {
        for (Workload workload : versions.before().selected(pair.namespace(), service.selector())) {
            Workload next = versions.after().same(workload);
            List<MapNode> ports = service.ports();
            for (int i = 0; next != null && i < ports.size(); i++) {
                String target = Nodes.text(ports.get(i), "targetPort");
                String number = number(workload, target);
                if (!number.isEmpty() && number(next, target).isEmpty()) {
                    boolean isOpen = hasPort(next, number);
                    verdicts.add(
                            Effect.AT_RISK,
                            PORT_LOST,
                            pair.spot("spec", "ports"),
                            "the Service stays, and leads to the port '" + target + "', which the new pods of "
                                    + next.document() + " do not have"
                                    + (isOpen ? "" : "; they have no port " + number + " either"),
                            isOpen ? byNumber(i, number) : withoutPort(target));
                }
            }
        }
    }

    private Remedy byNumber(int port, String number) {
        String patch =
                "[{\"op\":\"replace\",\"path\":\"/spec/ports/" + port + "/targetPort\",\"value\":" + number + "}]";
        return Remedy.steps()
                .before(
                        "Let Services that stay behind find their ports by number.",
                        List.of(Actions.call(
                                service.document(), "patch", "service", service.name(), "--type=json", "-p", patch)));
    }

    private Remedy withoutPort(String name) {
        return Remedy.steps()
                .before(
                        name.contains("metrics")
                                ? "The metrics of " + service.document()
                                        + " end with the old pods. Change the dashboards and alerts that need them."
                                : "Give another address to the clients of Services that lead to a port which no new pod"
                                        + " has (service-left-without-port).",
                        List.of());
    }

    private static boolean hasPort(Workload workload, String number) {
        for (MapNode container : workload.containers()) {
            for (MapNode port : Nodes.maps(container, "ports")) {
                if (Nodes.text(port, "containerPort").equals(number)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** The number of the port that the pods call by the name; empty where they have none. */
    private static String number(Workload workload, String name) {
        for (MapNode container : workload.containers()) {
            MapNode port = name.isEmpty() ? null : Nodes.named(Nodes.maps(container, "ports"), name);
            if (port != null) {
                return Nodes.text(port, "containerPort");
            }
        }
        return "";
    }
}
