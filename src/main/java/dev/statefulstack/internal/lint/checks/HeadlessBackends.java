package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodIndex;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks Deployments behind headless Services, whose clients balance load over the DNS records. */
final class HeadlessBackends implements ManifestCheck {
    private static final Rule NOT_READY = Rule.error(
            "headless-deploy-publishes-not-ready",
            "clients are sent to pods that are unready or terminating; only members that must discover each other"
                    + " before they are ready need this",
            "kubernetes/kubernetes staging/src/k8s.io/endpointslice/utils.go podToEndpoint");
    private static final Rule HOSTNAME = Rule.warning(
            "headless-deploy-hostname-set",
            "all pods get the same hostname, so it identifies none of them",
            "kubernetes/kubernetes staging/src/k8s.io/endpointslice/utils.go ShouldSetHostname");
    private static final Rule FOREIGN = ServiceCheck.FOREIGN;
    private static final Rule MESH = Rule.info(
            "headless-deploy-mesh",
            "a service mesh already balances each call, and often does not balance headless Services",
            "emissary-ingress/emissary issue 4197");
    private static final Rule MIN_READY = Rule.warning(
            "grpc-min-ready-too-short",
            "a client re-resolves DNS at most every 30 seconds: if all pods are replaced within that time, it has only"
                    + " stale addresses",
            "grpc/grpc-go internal/resolver/dns/dns_resolver.go MinResolutionInterval; issue 6990");
    private static final Rule PRE_STOP = Rule.warning(
            "grpc-prestop-too-short",
            "a client that loses its connection re-resolves DNS once, and then not for 30 seconds, so the pod's address"
                    + " must leave DNS before the pod stops; in-flight calls need a few more seconds",
            "grpc/grpc-go MinResolutionInterval; grpc/grpc-java issue 8574");
    private static final Rule ALL_AT_ONCE = Rule.warning(
            "grpc-max-unavailable-all",
            "while no pod is ready, the name does not resolve, and clients cache that answer",
            "coredns plugin/kubernetes/kubernetes.go findServices");

    private static final int RESOLUTION_INTERVAL = 30;

    /** With more pods than this, a rollout takes longer than the interval anyway. */
    private static final int FEW = 4;

    /** Seconds for in-flight calls. */
    private static final int CALLS = 10;

    private static final List<String> INJECTED =
            List.of("sidecar.istio.io/inject", "linkerd.io/inject", "kuma.io/sidecar-injection");

    @Override
    public void check(Inventory all) {
        List<Workload> workloads = all.workloads();
        boolean any = false;
        for (Workload workload : workloads) {
            any |= workload.isDeployment();
        }
        if (!any) {
            return;
        }
        PodIndex pods = all.pods();
        for (ServiceDocument service : all.services()) {
            if (service.isHeadless()) {
                check(service, pods.selectedBy(service.document().namespace(), service.selector()), all);
            }
        }
    }

    private static void check(ServiceDocument service, List<Workload> selected, Inventory all) {
        List<Workload> deployments = new ArrayList<>();
        for (Workload workload : selected) {
            if (workload.isDeployment()) {
                deployments.add(workload);
            }
        }
        if (deployments.isEmpty()) {
            return;
        }
        Document document = service.document();
        if (selected.size() > 1 && deployments.size() == selected.size() && !haveNames(deployments, service)) {
            document.report(
                    FOREIGN,
                    "spec.selector",
                    "the Service selects the pods of " + selected.get(0).document() + " and of "
                            + selected.get(1).document(),
                    "use labels that only one of them has");
        } else if (selected.size() == 1 && service.publishesNotReady()) {
            document.report(
                    withSeverity(NOT_READY, service, all),
                    "spec.publishNotReadyAddresses",
                    "the Service publishes pods of " + deployments.getFirst().document() + " that are not ready",
                    "remove the field");
        }
        for (Workload deployment : deployments) {
            check(deployment);
            if (service.isGrpc()) {
                checkRollout(deployment, service, all);
            }
        }
    }

    /** Whether each Deployment has a single pod with its own DNS name under the Service. */
    private static boolean haveNames(List<Workload> deployments, ServiceDocument service) {
        for (Workload deployment : deployments) {
            if (!hasName(deployment) || !Nodes.text(deployment.pod("subdomain")).equals(service.name())) {
                return false;
            }
        }
        return true;
    }

    /** The name of a single pod identifies it. */
    private static boolean hasName(Workload deployment) {
        return deployment.replicas() < 2
                && !Nodes.text(deployment.pod("hostname")).isEmpty();
    }

    /**
     * Lowers the severity for third-party manifests: the pods may be members that discover each other, or clients may
     * re-resolve more often than gRPC does. Only a {@code dns:///} target proves that the rule applies.
     */
    private static Rule withSeverity(Rule rule, ServiceDocument service, Inventory all) {
        if (!service.document().isFromFile()) {
            return rule;
        }
        for (Workload workload : all.workloads()) {
            for (String text : all.addressesIn(workload)) {
                if (text.contains("dns:///" + service.name())) {
                    return rule.severity() == Severity.ERROR ? rule.as(Severity.WARNING) : rule;
                }
            }
        }
        return rule.as(Severity.INFO);
    }

    private static void check(Workload deployment) {
        Node pod = deployment.document().root();
        for (String field : List.of("hostname", "subdomain")) {
            String value = Nodes.text(pod, "spec", "template", "spec", field);
            if (!value.isEmpty() && !hasName(deployment)) {
                deployment.report(HOSTNAME, field, field + " is " + value, "remove the field");
            }
        }
        for (String source : List.of("labels", "annotations")) {
            Map<String, String> marks = Nodes.strings(pod, "spec", "template", "metadata", source);
            for (String key : INJECTED) {
                String value = marks.getOrDefault(key, "");
                if (value.equals("true") || value.equals("enabled")) {
                    deployment
                            .document()
                            .report(
                                    MESH,
                                    source + " " + key,
                                    "a service mesh sidecar is injected",
                                    "point clients at a Service with a cluster IP");
                }
            }
        }
    }

    private static void checkRollout(Workload deployment, ServiceDocument service, Inventory all) {
        Document document = deployment.document();
        int minReady = Nodes.integer(document.root(), 0, "spec", "minReadySeconds");
        if (minReady < RESOLUTION_INTERVAL && deployment.replicas() <= FEW) {
            document.report(
                    withSeverity(MIN_READY, service, all),
                    "spec.minReadySeconds",
                    "minReadySeconds is " + minReady + ", and the Deployment has "
                            + Counts.of(deployment.replicas(), "pod"),
                    "use " + RESOLUTION_INTERVAL + " or more");
        }
        String unavailable = Nodes.text(document.root(), "spec", "strategy", "rollingUpdate", "maxUnavailable");
        if (Nodes.text(document.root(), "spec", "strategy", "type").equals("Recreate")
                || unavailable.equals("100%")
                || Nodes.integer(document.root(), 0, "spec", "strategy", "rollingUpdate", "maxUnavailable")
                        >= deployment.replicas()) {
            document.report(
                    withSeverity(ALL_AT_ONCE, service, all),
                    "spec.strategy",
                    "a rollout may stop "
                            + (deployment.replicas() == 1
                                    ? "the only pod"
                                    : "all " + deployment.replicas() + " pods at once"),
                    "use RollingUpdate with maxUnavailable: 0");
        }
        preStop(deployment, withSeverity(PRE_STOP, service, all));
    }

    private static void preStop(Workload deployment, Rule rule) {
        Document document = deployment.document();
        int longest = 0;
        for (MapNode container : deployment.containers()) {
            longest = Math.max(longest, sleep(container));
        }
        int grace = Nodes.integer(document.root(), 30, "spec", "template", "spec", "terminationGracePeriodSeconds");
        if (longest == 0) {
            document.report(
                    rule,
                    "lifecycle.preStop",
                    "no container has a preStop sleep",
                    "add a preStop sleep of 40 seconds, or of 15 if the DNS TTL is 5 seconds");
        } else if (longest + CALLS > grace) {
            document.report(
                    rule,
                    "lifecycle.preStop",
                    "preStop waits " + Counts.of(longest, "second") + ", and the pod is killed after " + grace,
                    "set terminationGracePeriodSeconds to " + (longest + CALLS) + " or more");
        }
    }

    /** Returns the seconds of the preStop sleep, or 0 if the hook is absent or does something else. */
    private static int sleep(MapNode container) {
        int seconds = Nodes.integer(container, 0, "lifecycle", "preStop", "sleep", "seconds");
        List<Node> command = Nodes.items(container, "lifecycle", "preStop", "exec", "command");
        if (command.size() == 2 && Nodes.text(command.get(0)).equals("sleep")) {
            String text = Nodes.text(command.get(1));
            return Names.isDecimal(text, 9) ? Integer.parseInt(text) : 0;
        }
        return seconds;
    }
}
