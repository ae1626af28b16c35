package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.FieldValue;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Names;
import java.util.List;

/**
 * A Service that was removed from the manifests. It may still have clients, and select pods whose ports are renamed.
 */
public record ServiceLeft(Versions versions, Pair pair, ServiceDocument service) {
    private static final Rule PORT_LOST = Rule.error(
            "service-left-without-port",
            "a Service resolves a named targetPort in each pod, so connections through the old Service are refused as soon as the"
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
                            "the Service stays, and targets the port '" + target + "', which the new pods of "
                                    + next.document() + " do not have"
                                    + (isOpen ? "" : "; they have no port " + number + " either"),
                            isOpen ? byNumber(i, number) : withoutPort(target));
                }
            }
        }
    }

    private Fix byNumber(int port, String number) {
        Object value = Names.isDecimal(number, 9) ? Integer.valueOf(number) : number;
        FieldValue target = FieldValue.of(value, "spec", "ports", Integer.toString(port), "targetPort");
        return Fix.steps()
                .before(
                        "numeric-target-ports",
                        "Switch the Services that are left behind to numeric target ports.",
                        List.of(Actions.jsonPatch(service.document(), List.of(target))));
    }

    private Fix withoutPort(String name) {
        return Fix.steps()
                .before(
                        name.contains("metrics") ? "update-dashboards:" + service.name() : "redirect-clients",
                        name.contains("metrics")
                                ? "The metrics of " + service.document()
                                        + " stop with the old pods. Update the dashboards and alerts that use them."
                                : "Point clients to another address if their Service targets a port that no new pod"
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

    /** The number of the named container port; empty if the pods have none. */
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
