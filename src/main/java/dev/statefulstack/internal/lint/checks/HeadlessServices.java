package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** Checks for fields that have no effect, or an unexpected one, on a headless Service. */
final class HeadlessServices implements ManifestCheck {
    private static final String SERVICE =
            "kubernetes/kubernetes pkg/api/service/warnings.go; kubernetes/api core/v1/types.go";

    private static final Rule PORT = Rule.warning(
            "headless-port-differs-from-target",
            "a headless Service does not translate ports: clients connect to the port number that they were"
                    + " configured with",
            SERVICE);
    private static final Rule IGNORED = Rule.info(
            "headless-ignored-field",
            "traffic to a headless Service bypasses kube-proxy, so the field has no effect: clients get all addresses",
            SERVICE);
    private static final Rule APP_PROTOCOL =
            Rule.info("grpc-appprotocol-missing", "service meshes and gateways treat the port as plain TCP", SERVICE);

    private static final List<String> WITHOUT_EFFECT = List.of(
            "sessionAffinity",
            "internalTrafficPolicy",
            "externalTrafficPolicy",
            "trafficDistribution",
            "loadBalancerIP");

    @Override
    public void check(Inventory all) {
        for (ServiceDocument service : all.services()) {
            if (service.isHeadless()) {
                check(service);
            }
        }
    }

    private static void check(ServiceDocument service) {
        Document document = service.document();
        for (String field : WITHOUT_EFFECT) {
            String value = Nodes.text(document.root(), "spec", field);
            // The API server sets these two values as defaults.
            if (!value.isEmpty() && !value.equals("None") && !value.equals("Cluster")) {
                document.report(IGNORED, "spec." + field, field + " is " + value, "remove the field");
            }
        }
        for (MapNode port : service.ports()) {
            String name = Nodes.text(port, "name");
            int number = Nodes.integer(port, -1, "port");
            int target = Nodes.integer(port, number, "targetPort");
            // Another rule reports a port without a number.
            if (number >= 0 && target != number) {
                document.report(
                        PORT,
                        "spec.ports " + name,
                        "port is " + number + ", but targetPort is " + target,
                        "use the port that the container listens on for both");
            }
            if (name.equals("grpc") && Nodes.text(port, "appProtocol").isEmpty()) {
                document.report(
                        APP_PROTOCOL,
                        "spec.ports " + name,
                        "the port has no appProtocol",
                        "set appProtocol: kubernetes.io/h2c, or https with TLS");
            }
        }
    }
}
