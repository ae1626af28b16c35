package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.StringTokenizer;

/** Checks gRPC targets in environment variables. */
final class GrpcTargets implements ManifestCheck {
    private static final Rule SCHEME = Rule.warning(
            "grpc-target-scheme",
            "without dns:///, some clients resolve only one address, and send all calls to that pod",
            "grpc/grpc-go resolver/resolver.go; issues 5009 and 5621");
    private static final Rule CLUSTER_IP = Rule.info(
            "grpc-client-through-cluster-ip",
            "a gRPC client keeps one connection per address, so all its calls reach the same pod",
            "knative/serving issue 14011; coredns/coredns issue 2815");

    @Override
    public void check(Inventory all) {
        Map<String, ServiceDocument> services = new HashMap<>();
        Set<String> withTwin = new HashSet<>();
        for (ServiceDocument service : all.services()) {
            if (service.isGrpc()) {
                Document document = service.document();
                services.put(document.name() + "." + document.namespace(), service);
                if (service.isHeadless()) {
                    withTwin.add(document.namespace() + service.selector());
                }
            }
        }
        if (services.isEmpty()) {
            return;
        }
        for (Workload workload : all.workloads()) {
            for (MapNode container : workload.allContainers()) {
                for (MapNode variable : Nodes.maps(container, "env")) {
                    String path = Workload.containerName(container) + " env " + Nodes.text(variable, "name");
                    StringTokenizer tokens = new StringTokenizer(Nodes.text(variable, "value"), " \t\n,;\"'");
                    while (tokens.hasMoreTokens()) {
                        check(workload.document(), path, tokens.nextToken(), services, withTwin);
                    }
                }
            }
        }
    }

    private static void check(
            Document from, String path, String target, Map<String, ServiceDocument> services, Set<String> withTwin) {
        String bare = target.startsWith("dns:///") ? target.substring("dns:///".length()) : target;
        int port = bare.lastIndexOf(':');
        int namespace = bare.indexOf('.');
        if (namespace < 0 || port < namespace || bare.indexOf('/') >= 0) {
            return;
        }
        int end = bare.indexOf('.', namespace + 1);
        ServiceDocument service = services.get(bare.substring(0, end < 0 ? port : Math.min(end, port)));
        if (service == null) {
            return;
        }
        if (service.isHeadless() && bare.equals(target)) {
            from.report(SCHEME, path, target + " has no scheme", "write dns:///" + target);
        } else if (!service.isHeadless()
                && !withTwin.contains(service.document().namespace() + service.selector())) {
            from.report(
                    CLUSTER_IP,
                    path,
                    bare + " is one address for all pods of " + service.document(),
                    "add a headless Service for the same pods, and dial dns:///<its name>" + bare.substring(port));
        }
    }
}
